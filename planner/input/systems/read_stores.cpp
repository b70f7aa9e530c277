// Reads the settings of the stores that have a primary, or that keep a number of copies.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/systems/nested_settings.hpp"
#include "planner/input/systems/read_settings.hpp"

namespace planner::systems::read {
namespace {

/// Patroni's settings for synchronous mode. Where the configuration is not shown, that mode is the worse case.
void add_synchronous_mode(const ProgramSettings& in, Seat& seat) {
  const Setting* configuration = in.find({"spilo_configuration", "patroni_configuration"});
  if (is_on(in.find({"synchronous_mode"}))) {
    const bool strict = is_on(in.find({"synchronous_mode_strict"}));
    seat.synchronous = std::max(number_in(in.value({"synchronous_node_count"}), 1), strict ? 1 : 0);
    seat.at_least = strict ? 2 : 0;
    seat.assumption =
        fmt::format("it runs in synchronous mode with {}", text::counted(*seat.synchronous, "synchronous standby"));
  } else if (configuration != nullptr && (configuration->value.empty() || configuration->value.starts_with('$'))) {
    seat.synchronous = 1;
    seat.configuration_hidden = true;
    seat.assumption =
        fmt::format("{}, whose value the input does not show, has no strict synchronous mode and no tag nofailover",
                    text::shortened(configuration->written));
  } else {
    seat.assumption = "no file or later command turns on synchronous mode";
  }
}

/// For a server with synchronous standbys. `commit` is PostgreSQL's synchronous_commit, or null.
model::Replication replication_with(const Setting* commit) {
  if (commit == nullptr) return model::Replication::standbys;
  if (!commit->is_shown()) return model::Replication::unknown;
  return commit->is_off() || commit->value == "local" ? model::Replication::asynchronous : model::Replication::standbys;
}

/// Patroni keeps its settings in its store, where a command may change them. So only those that are written count. A
/// script may set synchronous_commit for a session of its own, which changes nothing for the clients.
void add_replication(ProgramSettings in, Seat& seat) {
  for (Setting& setting : settings_within(in.all({"spilo_configuration", "patroni_configuration"})))
    in.settings.push_back(std::move(setting));
  const Setting* mode = in.find({"synchronous_mode"});
  const model::Replication by_commit = replication_with(in.find({"synchronous_commit"}));
  if ((mode != nullptr && mode->is_off()) || by_commit == model::Replication::asynchronous) {
    seat.replication = model::Replication::asynchronous;
  } else if (seat.synchronous && !seat.configuration_hidden) {
    seat.replication = by_commit;
    seat.synchronous_standbys = *seat.synchronous;
  }
}

/// A tag of Patroni wins over the priority that says the same.
bool has_tag(const ProgramSettings& in, std::string_view tag, std::string_view priority) {
  if (const Setting* setting = in.find({tag})) return is_on(setting);
  const std::string value = in.value({priority});
  return value == "0" || value.starts_with('-');
}

/// Of the roles of a node of Elasticsearch.
void add_roles(const std::vector<std::string>& roles, Seat& seat) {
  const auto has = [&](std::string_view role) { return std::ranges::count(roles, role) > 0; };
  for (const std::string_view tier : {"content", "hot", "warm", "cold", "frozen"})
    if (!has("data") && has(fmt::format("data_{}", tier))) seat.tiers.emplace_back(tier);
  seat.weight = has("master") || has("cluster_manager") ? 1 : 0;
  seat.holds_data = has("data") || !seat.tiers.empty();
  seat.may_lead = !has("voting_only");
}

}  // namespace

Found patroni(const ProgramSettings& in, std::string_view image, std::string_view name) {
  const Setting* sign = in.find({"patroni_scope", "patroni_name", "patroni_configuration", "patroni_raft_partner_addrs",
                                 "patroni_raft_self_addr"});
  if (sign == nullptr && !in.runs({"patroni", "patroni.py"}) && !has_word(image, {"patroni", "spilo"})) return {};
  Seat seat{.sign = sign != nullptr ? sign->written : "its name", .by_image = sign == nullptr && !in.runs({"patroni"})};
  seat.cluster = in.value({"scope"}) + in.value({"patroni_namespace"}) + in.value({"citus_group"});
  if (contains_any(seat.cluster, {"{{"})) seat.cluster += name;
  if (const Setting* partners = in.find({"raft_partner_addrs"})) {
    seat.voting = Voting::majority;
    seat.peers = addresses_in(partners->value);
  }
  const ProgramSettings all = with_nested_settings(in);
  add_synchronous_mode(all, seat);
  add_replication(in, seat);
  seat.may_lead = !has_tag(all, "nofailover", "failover_priority");
  seat.may_confirm = !has_tag(all, "nosync", "sync_priority");
  return seat;
}

/// A witness and a standby that never takes over still count when a standby looks for a majority.
Found repmgr(const ProgramSettings& in, std::string_view, std::string_view) {
  const int synchronous = number_in(in.value({"num_synchronous_replicas"}));
  const bool witness = in.value({"repmgr_node_type"}) == "witness";
  Seat seat{.peers = addresses_in(in.value({"repmgr_primary_host"})),
            .at_least = synchronous > 0 ? synchronous + 1 : 0,
            .may_lead = !witness && in.value({"node_priority"}) != "0" && in.value({"repmgr_failover"}) != "manual"};
  if (const Setting* stated = in.find({"num_synchronous_replicas"}); stated != nullptr && stated->is_shown()) {
    seat.replication =
        synchronous > 0 ? replication_with(in.find({"synchronous_commit_mode"})) : model::Replication::asynchronous;
    seat.synchronous_standbys = synchronous;
  }
  if (witness && synchronous > 0)
    seat.doubt = "its writes wait for synchronous standbys, and its witness confirms none";
  return seat;
}

Found stolon(const ProgramSettings& in, std::string_view, std::string_view) {
  const Setting* sign = in.find({"stkeeper_cluster_name"});
  if (!in.runs({"stolon-keeper"}) && (sign == nullptr || in.runs({"stolon-proxy", "stolon-sentinel"}))) return {};
  const Setting* may_lead = in.find({"can_be_master"});
  return Seat{.sign = sign != nullptr ? sign->written : "its command",
              .may_lead = may_lead == nullptr || !may_lead->is_off(),
              .tolerates = 3,  // the default of maxStandbysPerSender: further keepers have no data
              .assumption = "a sentinel of Stolon runs, and that its cluster spec has no synchronous replication"};
}

Found redis_cluster(const ProgramSettings& in, std::string_view image, std::string_view name) {
  const Setting *enabled = in.find({"cluster_enabled"}), *nodes = in.find({"redis_nodes", "valkey_nodes"});
  const bool by_file = has_word(in.files + in.text, {"cluster.conf", "cluster-enabled yes"});
  if (!is_on(enabled) && !by_file && !has_word(image, {"cluster"})) return {};
  if (nodes != nullptr && is_on(in.find({"cluster_creator"})) && !has_word(nodes->value, {name})) return {};
  return Seat{.sign = nodes != nullptr     ? nodes->written
                      : enabled != nullptr ? enabled->written
                      : by_file            ? "its configuration file"
                                           : "its name",
              .peers = addresses_in(nodes == nullptr ? "" : nodes->value),
              .by_image = nodes == nullptr && enabled == nullptr && !by_file};
}

Found redis(const ProgramSettings& in, std::string_view, std::string_view name) {
  if (has_word(name, {"sentinel"}) && !has_word(name, {"master", "slave", "primary", "replica"})) return {};
  const std::string mode = in.value({"replication_mode"});
  const Setting* primary = in.find({"replicaof", "slaveof"});
  if (mode == "slave" || mode == "replica") primary = in.find({"master_host", "primary_host"});
  Seat seat{.sign = name_of(primary), .peers = addresses_in(primary == nullptr ? "" : primary->value)};
  for (const std::string_view word : {"replicaof ", "slaveof "})
    if (const std::vector<std::string> hosts = addresses_in(after(in.text, word)); seat.peers.empty() && !hosts.empty())
      seat = {.sign = "its command", .peers = {hosts.front()}};
  seat.peers.resize(std::min<std::size_t>(seat.peers.size(), 1));  // the port may follow
  if (seat.sign.empty() && mode.empty() && has_word(in.files + in.text, {".conf", ".config", ".sh"})) {
    seat.sign = "its configuration file";
    seat.by_file = true;
    seat.assumption = "its files let each server be promoted, and take writes without a replica";
  }
  const ProgramSettings all = with_nested_settings(in);
  const Setting* wanted = all.find({"min_replicas_to_write", "min_slaves_to_write"});
  seat.at_least = wanted == nullptr ? 0 : number_in(wanted->value) + 1;
  seat.may_lead = all.value({"replica_priority", "slave_priority"}) != "0";
  return seat;
}

Found elasticsearch(const ProgramSettings& in, std::string_view, std::string_view) {
  if (in.value({"discovery_type"}) == "single-node") return {};
  const auto unless_off = [&](Words keys) { return in.find(keys) == nullptr || is_on(in.find(keys)); };
  Seat seat{.weight = unless_off({"node_master", "node_cluster_manager"}) ? 1 : 0,
            .at_least = number_in(in.value({"minimum_master_nodes"})),
            .holds_data = unless_off({"node_data"}),
            .may_lead = !is_on(in.find({"voting_only"}))};
  if (const Setting* roles = in.find({"node_roles"}); roles != nullptr && contains_any(roles->value, {"$"}))
    seat.doubt = value_not_shown(*roles);
  else if (roles != nullptr)
    add_roles(split_at(roles->value, ", []\"'"), seat);
  seat.named_by_host = seat.weight > 0 && in.find({"initial_master_nodes", "initial_cluster_manager_nodes"}) != nullptr;
  return seat;
}

}  // namespace planner::systems::read
