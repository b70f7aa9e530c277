// Reads the settings of the stores that have a primary, or that keep a number of copies.
#include <algorithm>
#include <set>

#include "planner/input/systems/read_settings.hpp"

namespace planner::systems::read {
namespace {

constexpr int kMostDrives = 1000;

/// "minio1" and "minio2" for "minio{1...2}". Empty if there are too many.
std::vector<std::string> expanded(const std::string& pattern) {
  std::vector<std::string> names{pattern};
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string name = names[i];
    const std::size_t dots = name.find("..."), open = name.rfind('{', dots), close = name.find('}', dots);
    if (dots == std::string::npos || open == std::string::npos || close == std::string::npos) continue;
    const std::size_t digits = name[open + 1] == '0' ? dots - open - 1 : 0;
    for (int n = number_in(name.substr(open + 1)), last = number_in(name.substr(dots + 3), -1); n <= last; ++n) {
      std::string number = std::to_string(n);
      number.insert(0, digits - std::min(digits, number.size()), '0');
      names.push_back(name.substr(0, open) + number + name.substr(close + 1));
      if (names.size() > kMostDrives) return {};
    }
    names[i].clear();
  }
  std::erase(names, "");
  return names;
}

/// The servers of a pool that may be down. Each erasure set takes its drives from the servers in turn. It needs its
/// data drives to read what it has, and more than half of its drives to write.
int tolerated_by_pool(int drives, int servers, int parity) {
  constexpr int kLargestSet = 16;
  int set = 1;
  for (const bool symmetric : {false, true})
    for (int size = 2; size <= kLargestSet; ++size)
      if (drives % size == 0 && (!symmetric || size % servers == 0 || servers % size == 0)) set = size;
  if (parity < 0) parity = std::min(set / 2, 4);
  return std::min(parity, (set - 1) / 2) / ((set + servers - 1) / servers);
}

}  // namespace

Found patroni(const ProgramSettings& in, std::string_view image, std::string_view name) {
  const Setting* sign = in.find({"patroni_scope", "patroni_name", "patroni_configuration", "patroni_raft_partner_addrs",
                                 "patroni_raft_self_addr"});
  if (sign == nullptr && !in.runs({"patroni", "patroni.py"}) && !contains_any(image, {"patroni", "spilo"})) return {};
  Seat seat{.sign = sign != nullptr ? sign->written : "its name", .by_image = sign == nullptr && !in.runs({"patroni"})};
  seat.cluster = in.value({"scope"}) + in.value({"patroni_namespace"}) + in.value({"citus_group"});
  if (contains_any(seat.cluster, {"{{"})) seat.cluster += name;
  if (const Setting* partners = in.find({"raft_partner_addrs"})) {
    seat.voting = Voting::majority;
    seat.peers = addresses_in(partners->value);
  }
  const std::string_view strict = after(in.text, "synchronous_mode_strict").substr(0, 8);
  if (contains_any(strict, {"true", "on"})) seat.at_least = 2;
  if (is_on(in.find({"nofailover"})) || contains_any(after(in.text, "nofailover").substr(0, 8), {"true"}))
    seat.weight = 0;
  return seat;
}

Found repmgr(const ProgramSettings& in, std::string_view, std::string_view) {
  Seat seat{.peers = addresses_in(in.value({"repmgr_primary_host"})),
            .weight = in.value({"repmgr_node_type"}) == "witness" || in.value({"node_priority"}) == "0" ? 0 : 1};
  if (in.value({"repmgr_failover"}) == "manual") seat.tolerates = 0;
  if (number_in(in.value({"num_synchronous_replicas"})) > 0)
    seat.assumption = "writes do not wait for a synchronous standby that is lost";
  return seat;
}

Found stolon(const ProgramSettings& in, std::string_view, std::string_view) {
  const Setting* sign = in.find({"stkeeper_cluster_name"});
  if (!in.runs({"stolon-keeper"}) && (sign == nullptr || in.runs({"stolon-proxy", "stolon-sentinel"}))) return {};
  return Seat{.sign = sign != nullptr ? sign->written : "its command", .assumption = "a sentinel of Stolon runs"};
}

Found redis_cluster(const ProgramSettings& in, std::string_view image, std::string_view name) {
  const Setting *enabled = in.find({"cluster_enabled"}), *nodes = in.find({"redis_nodes", "valkey_nodes"});
  const bool by_file = contains_any(in.files + in.text, {"cluster.conf", "cluster-enabled yes"});
  if (!is_on(enabled) && !by_file && !contains_any(image, {"cluster"})) return {};
  if (nodes != nullptr && is_on(in.find({"cluster_creator"})) && !contains_any(nodes->value, {name})) return {};
  return Seat{.sign = nodes != nullptr     ? nodes->written
                      : enabled != nullptr ? enabled->written
                      : by_file            ? "its configuration file"
                                           : "its name",
              .peers = addresses_in(nodes == nullptr ? "" : nodes->value),
              .by_image = nodes == nullptr && enabled == nullptr && !by_file};
}

Found redis(const ProgramSettings& in, std::string_view, std::string_view name) {
  if (contains_any(name, {"sentinel"}) && !contains_any(name, {"master", "slave", "primary", "replica"})) return {};
  const std::string mode = in.value({"replication_mode"});
  const Setting* primary = in.find({"replicaof", "slaveof"});
  if (mode == "slave" || mode == "replica") primary = in.find({"master_host", "primary_host"});
  Seat seat{.sign = name_of(primary), .peers = addresses_in(primary == nullptr ? "" : primary->value)};
  for (const std::string_view word : {"replicaof ", "slaveof "})
    if (const std::vector<std::string> hosts = addresses_in(after(in.text, word)); seat.peers.empty() && !hosts.empty())
      seat = {.sign = "its command", .peers = {hosts.front()}};
  seat.peers.resize(std::min<std::size_t>(seat.peers.size(), 1));  // the port may follow
  if (seat.sign.empty() && mode.empty() && contains_any(in.files + in.text, {".conf", ".sh"})) {
    seat.sign = "its configuration file";
    seat.by_file = true;
    seat.assumption = "its files let each server be promoted, and take writes without a replica";
  }
  const Setting* wanted = in.find({"min_replicas_to_write", "min_slaves_to_write"});
  seat.at_least = wanted == nullptr ? 0 : number_in(wanted->value) + 1;
  if (in.value({"replica_priority", "slave_priority"}) == "0") seat.weight = 0;
  return seat;
}

Found elasticsearch(const ProgramSettings& in, std::string_view, std::string_view) {
  if (in.value({"discovery_type"}) == "single-node") return {};
  const auto unless_off = [&](Words keys) { return in.find(keys) == nullptr || is_on(in.find(keys)); };
  const Setting* roles = in.find({"node_roles"});
  const bool shown = roles != nullptr && !roles->value.starts_with('$');
  const bool votes = shown ? contains_any(roles->value, {"master", "cluster_manager"})
                           : unless_off({"node_master", "node_cluster_manager"});
  Seat seat{.weight = votes ? 1 : 0,
            .at_least = number_in(in.value({"minimum_master_nodes"})),
            .holds_data = shown ? contains_any(roles->value, {"data"}) : unless_off({"node_data"}),
            .may_lead = !contains_any(in.value({"node_roles"}), {"voting_only"}) && !is_on(in.find({"voting_only"})),
            .named_by_host = votes && in.find({"initial_master_nodes", "initial_cluster_manager_nodes"}) != nullptr};
  if (roles != nullptr && !shown) seat.doubt = "the roles of its nodes are in a variable without a value";
  return seat;
}

Found minio(const ProgramSettings& in, std::string_view, std::string_view) {
  if (in.runs({"gateway"})) return {};
  std::vector<std::vector<std::string>> pools;  // the addresses of their drives
  bool patterns = false;
  for (const std::string& word : split_at(in.command + " " + in.value({"minio_volumes"}), " \t\r\n\\\"'")) {
    if (!word.starts_with("http") || !contains_any(after(word, "://"), {"/"})) continue;
    patterns = patterns || contains_any(word, {"..."});
    if (patterns || pools.empty()) pools.emplace_back();
    for (std::string& drive : expanded(word)) pools.back().push_back(std::move(drive));
  }
  if (const Setting* nodes = in.find({"distributed_nodes"}); nodes != nullptr && pools.empty())
    for (const std::string& word : split_at(nodes->value, ", ;"))
      for (std::string& drive : expanded(word)) (pools.empty() ? pools.emplace_back() : pools[0]).push_back(drive);
  const int parity = number_in(after(in.value({"storage_class_standard"}), "ec:"), -1);
  Seat seat;
  std::set<std::string> all;
  for (const std::vector<std::string>& drives : pools) {
    std::set<std::string> servers;
    for (const std::string& drive : drives)
      for (std::string& address : addresses_in(drive)) servers.insert(std::move(address));
    if (servers.empty()) return {};
    const int own = tolerated_by_pool(static_cast<int>(drives.size()), static_cast<int>(servers.size()), parity);
    seat.tolerates = std::min(seat.tolerates.value_or(own), own);
    all.merge(servers);
  }
  if (all.size() < 2) return {};
  seat.sign = "its list of servers";
  seat.peers.assign(all.begin(), all.end());
  seat.listed = static_cast<int>(all.size());
  if (parity < 0) seat.assumption = "its objects have the default parity";
  return seat;
}

}  // namespace planner::systems::read
