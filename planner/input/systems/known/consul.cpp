// Describes how to recognise and evaluate a cluster of Consul.
#include <algorithm>

#include "planner/input/systems/known/readers.hpp"
#include "planner/input/systems/nested_settings.hpp"

namespace planner::systems::known {
namespace {

OptionalConfig read_consul(const ProgramSettings& in, std::string_view /*image*/, std::string_view name) {
  const Setting *expect = in.find({"bootstrap_expect"}), *local = in.find({"local_config"});
  const auto flag = std::ranges::find(in.settings, "server", &Setting::key);
  const bool client = in.value({"agent_mode"}) == "client" || configured(in.text, "\"server\"") == "false" ||
                      (flag != in.settings.end() && flag->is_off());
  const bool by_file =
      has_word(name, {"server", "servers"}) && has_word(in.files, {"config", "configs", ".json", ".hcl"});
  const int expected = number_in(expect != nullptr ? expect->value : configured(in.text, "bootstrap_expect"));
  const bool server = flag != in.settings.end() || expect != nullptr || expected > 0 || by_file ||
                      configured(in.text, "\"server\"") == "true" || in.value({"agent_mode"}) == "server" ||
                      // Bitnami's images run a server by default.
                      has_word(in.image, {"bitnami", "bitnamilegacy", "bitnamisecure"});
  if (client || !server || in.runs({"-dev"})) return {};
  const Setting* join = in.find({"join", "join_address"});
  const std::string joined = std::string(configured(in.text, "retry_join\"")) + in.all({"join", "join_address"});
  const bool votes = !is_on(with_nested_settings(in).find({"non_voting_member", "non_voting_server", "read_replica"}));
  MemberConfig config{.cluster = in.value({"datacenter", "dc"}), .peers = addresses_in(joined), .expected = expected};
  if (config.cluster.empty()) config.cluster = configured(in.text, "\"datacenter\"");
  if (expected > 1 || join != nullptr || !config.peers.empty() || (expect != nullptr && expected == 0))
    config.sign = name_of(expect != nullptr ? expect : join != nullptr ? join : local);
  if (config.sign.empty() && (expected > 1 || (by_file && expected == 0)))
    config.sign = "the configuration of a server";
  config.weight = votes ? 1 : 0;
  return config;
}

}  // namespace

extern const System kConsul{
    .name = "Consul",
    .images = "consul",
    .servers = "consul",
    .rule = "A majority of the servers of a datacenter. Clients and read replicas do not vote.",
    .without = "takes no writes",
    .source = "https://developer.hashicorp.com/consul/docs/architecture/consensus",
    .read = read_consul,
    .replication = model::Replication::majority,
    .settings = {.marks = "redundancy_zone",
                 .read = "non_voting_member non_voting_server read_replica",
                 .harmless = "min_quorum weights"},
    .peer_checks = "operator raft,catalog services,consul kv",
    .own_check = "consul members",
    .announce = "consul_bind_interface bind bind_addr advertise advertise_addr",
};

}  // namespace planner::systems::known
