// Describes how to recognise and evaluate a cluster of etcd.
#include <algorithm>
#include <set>

#include "planner/input/systems/known/readers.hpp"

namespace planner::systems::known {
namespace {

OptionalConfig read_etcd(const ProgramSettings& in, std::string_view /*image*/, std::string_view /*name*/) {
  const auto makes_proxy = [](const Setting& each) {
    return (each.key == "proxy" || each.key == "etcd_proxy") && (each.value == "on" || each.value == "readonly");
  };
  if (in.runs({"grpc-proxy", "gateway"}) || std::ranges::any_of(in.settings, makes_proxy)) return {};
  const std::string list = in.value({"initial_cluster"});
  std::set<std::string> names;  // A member with two addresses is listed twice.
  for (const std::string& entry : entries_of(list, "=")) names.insert(entry.substr(0, entry.find('=')));
  return MemberConfig{.sign = name_of(in.find({"initial_cluster", "discovery", "discovery_srv", "discovery_token",
                                               "cluster_size", "config_file"})),
                      .cluster = in.value({"discovery", "discovery_srv", "discovery_token", "initial_cluster_token"}),
                      .peers = addresses_in(list),
                      .listed = static_cast<int>(names.size()),
                      .plain = true,
                      .silent_alone = in.find({"listen_metrics_urls"}) == nullptr};
}

}  // namespace

extern const System kEtcd{
    .name = "etcd",
    .images = "etcd",
    .servers = "etcd",
    .clients = "etcdctl etcdutl",
    .rule = "A majority of the members. Proxies and gateways do not vote.",
    .without = "takes no writes",
    .source = "https://etcd.io/docs/v3.5/faq/#what-is-failure-tolerance",
    .server_keys = "initial_cluster",
    .read = read_etcd,
    .replication = model::Replication::majority,
    .settings = {.marks = "force_new_cluster",
                 .harmless = "force_new_cluster=off pre_vote max_learners election_tick_advance"},
    .peer_checks =
        "endpoint health,endpoint status,member list,alarm list,cluster-health,"
        "etcdctl get,/health,/readyz,etcd/healthcheck.sh",
    .identity = "etcd_name name",
};

}  // namespace planner::systems::known
