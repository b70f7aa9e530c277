// Describes how to recognise and evaluate a cluster of NATS with JetStream.
#include "planner/input/systems/known/readers.hpp"

namespace planner::systems::known {
namespace {

OptionalConfig read_nats(const ProgramSettings& in, std::string_view /*image*/, std::string_view /*name*/) {
  const bool streams = is_on(in.find({"js", "jetstream"}));
  const Setting* sign = in.find({"routes", "cluster_name", "cluster"});
  const bool by_file = streams && sign == nullptr && has_word(in.text + in.files, {"cluster.conf"});
  if (!streams) return {};
  return MemberConfig{.sign = by_file       ? "its configuration file"
                              : is_on(sign) ? sign->written
                                            : "",
                      .cluster = in.value({"cluster_name"}),
                      .peers = addresses_in(in.all({"routes"}))};
}

}  // namespace

extern const System kJetStream{
    .name = "NATS JetStream",
    .images = "nats",
    .servers = "nats-server",
    .rule = "A majority of the servers that have JetStream enabled, and of the replicas of each stream.",
    .without = "cannot create or move streams",
    .source = "https://docs.nats.io/running-a-nats-service/configuration/clustering/jetstream_clustering",
    .read = read_nats,
    .copies = {.of = "stream", .assumed = 3, .basis = "JetStream's own default is 1", .majority = true},
    .clients_learn = true,
    .peer_checks = "/healthz",
    .own_check = "wget -qO- 'localhost:8222/healthz?js-enabled-only=true'",
    .identity = "server_name name",
};

}  // namespace planner::systems::known
