// Describes how to recognise and evaluate a cluster of ZooKeeper.
#include <algorithm>

#include "planner/input/systems/known/readers.hpp"

namespace planner::systems::known {
namespace {

/// Reads ZOOKEEPER_WEIGHTS="3;1;1" or weight.1=3. Weights count only together with groups.
void add_zookeeper_weight(const ProgramSettings& in, int id, MemberConfig& config) {
  const std::vector<std::string> groups = split_at(in.value({"zookeeper_groups"}), ";");
  if (groups.empty() && !has_word(in.text, {"group."})) return;
  const std::vector<std::string> weights = split_at(in.value({"zookeeper_weights"}), ";");
  const bool weighted = !weights.empty() || has_word(in.text, {"weight."});
  if (groups.size() > 1 || has_word(in.text, {"group.2"}))
    config.uncertainty = "its servers vote in several groups, which swarmplan does not count";
  else if (id < 1 && weighted)
    config.uncertainty = "its servers have weights, and the settings do not show which one has which";
  else if (config.weight > 0)
    config.weight = id > 0 && id <= std::ssize(weights)
                        ? number_in(weights[static_cast<std::size_t>(id - 1)], 1)
                        : number_in(after(in.text, "weight." + std::to_string(id) + "="), 1);
}

OptionalConfig read_zookeeper(const ProgramSettings& in, std::string_view /*image*/, std::string_view /*name*/) {
  const Setting *servers = in.find({"zoo_servers", "zookeeper_servers"}), *id = in.find({"my_id", "server_id", "myid"});
  MemberConfig config{.sign = name_of(servers != nullptr || !has_word(in.files, {".cfg"}) ? servers : id),
                      .plain = true};
  if (in.value({"peer_type"}) == "observer" || has_word(in.text, {"peertype=observer"})) config.weight = 0;
  int position = 0;
  for (const std::string& entry : entries_of(servers == nullptr ? "" : servers->value, ":")) {
    if (std::ranges::count(entry, ':') < 2) continue;  // This entry is the address for clients.
    const int number = number_in(after(entry, entry.starts_with("server.") ? "server." : "::"), ++position);
    const bool observer = has_word(entry, {":observer"});
    if (observer && id != nullptr && number_in(id->value, -1) == number) config.weight = 0;
    if (!observer) ++config.listed;
    for (std::string& address : addresses_in(entry)) config.peers.push_back(std::move(address));
  }
  add_zookeeper_weight(in, id == nullptr ? 0 : number_in(id->value), config);
  return config;
}

}  // namespace

extern const System kZooKeeper{
    .name = "ZooKeeper",
    .images = "zookeeper zk",
    .servers = "zkserver.sh zookeeper-server-start.sh",
    .clients = "zkcli.sh zookeeper-shell",
    .own_programs = "zkserver.sh zookeeper-server-start.sh",
    .rule = "A majority of the servers, by their weights. Observers do not vote.",
    .without = "serves no clients",
    .source = "https://zookeeper.apache.org/doc/current/zookeeperAdmin.html#sc_zkMulitServerSetup",
    .read = read_zookeeper,
    .replication = model::Replication::majority,
    .binds_other_stores = true,
    .settings = {.prefixes = "zoo",
                 .marks = "oraclepath",
                 .read = "zookeeper_weights",
                 .harmless = "weight* zookeeper_quorum election_alg"},
    .peer_checks = "zkserver.sh status,grep mode,zkcli.sh,zookeeper-shell,zk-ready",
    .own_check = "echo srvr | nc localhost 2181",
};

}  // namespace planner::systems::known
