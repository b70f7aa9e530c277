// Describes how to recognise and evaluate a cluster of PostgreSQL with Patroni.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/systems/known/readers.hpp"
#include "planner/input/systems/nested_settings.hpp"

namespace planner::systems::known {
namespace {

/// Reads Patroni's settings for synchronous mode. If the input does not show the configuration, that mode is assumed,
/// because it is the worse case.
void add_synchronous_mode(const ProgramSettings& in, MemberConfig& config) {
  const Setting* configuration = in.find({"spilo_configuration", "patroni_configuration"});
  if (is_on(in.find({"synchronous_mode"}))) {
    const bool strict = is_on(in.find({"synchronous_mode_strict"}));
    config.synchronous = std::max(number_in(in.value({"synchronous_node_count"}), 1), strict ? 1 : 0);
    config.at_least = strict ? 2 : 0;
    config.assumption =
        fmt::format("it runs in synchronous mode with {}", text::counted(*config.synchronous, "synchronous standby"));
  } else if (configuration != nullptr && (configuration->value.empty() || configuration->value.starts_with('$'))) {
    config.synchronous = 1;
    config.configuration_hidden = true;
    config.assumption =
        fmt::format("{}, whose value the input does not show, has no strict synchronous mode and no tag nofailover",
                    text::shortened(configuration->written));
  } else {
    config.assumption = "its replication is asynchronous";
  }
}

/// Patroni keeps its settings in its store, where a command may change them. So only those that are written count. A
/// script may set synchronous_commit for a session of its own, which changes nothing for the clients.
void add_replication(const ProgramSettings& written, MemberConfig& config) {
  ProgramSettings in;
  in.settings = written.settings;
  for (Setting& setting : settings_within(in.all({"spilo_configuration", "patroni_configuration"})))
    in.settings.push_back(std::move(setting));
  const Setting* mode = in.find({"synchronous_mode"});
  const model::Replication by_commit = replication_with(in.find({"synchronous_commit"}));
  if ((mode != nullptr && mode->is_off()) || by_commit == model::Replication::asynchronous) {
    config.replication = model::Replication::asynchronous;
  } else if (config.synchronous && !config.configuration_hidden) {
    config.replication = by_commit;
    config.synchronous_standbys = *config.synchronous;
  }
}

/// A tag of Patroni wins over the priority that says the same.
bool has_tag(const ProgramSettings& in, std::string_view tag, std::string_view priority) {
  if (const Setting* setting = in.find({tag})) return is_on(setting);
  const std::string value = in.value({priority});
  return value == "0" || value.starts_with('-');
}

OptionalConfig read_patroni(const ProgramSettings& in, std::string_view image, std::string_view name) {
  const Setting* sign = in.find({"patroni_scope", "patroni_name", "patroni_configuration", "patroni_raft_partner_addrs",
                                 "patroni_raft_self_addr"});
  if (sign == nullptr && !in.runs({"patroni", "patroni.py"}) && !has_word(image, {"patroni", "spilo"})) return {};
  MemberConfig config{.sign = sign != nullptr ? sign->written : "its name",
                      .by_image = sign == nullptr && !in.runs({"patroni"})};
  config.cluster = in.value({"scope"}) + in.value({"patroni_namespace"}) + in.value({"citus_group"});
  if (contains_any(config.cluster, {"{{"})) config.cluster += name;
  if (const Setting* partners = in.find({"raft_partner_addrs"})) {
    config.voting = Voting::majority;
    config.peers = addresses_in(partners->value);
  }
  const ProgramSettings all = with_nested_settings(in);
  add_synchronous_mode(all, config);
  add_replication(in, config);
  config.may_lead = !has_tag(all, "nofailover", "failover_priority");
  config.may_confirm = !has_tag(all, "nosync", "sync_priority");
  return config;
}

}  // namespace

extern const System kPatroni{
    .name = "Patroni",
    .images = "patroni spilo postgres postgresql postgis timescaledb",
    .servers = "patroni",
    .clients = kPostgresClients,
    .cluster_words = "patroni spilo",
    .rule =
        "Any one member, while its etcd, Consul or ZooKeeper has a quorum. In synchronous mode all but "
        "synchronous_node_count. Spilo is Patroni.",
    .without = "takes no writes",
    .source = "https://patroni.readthedocs.io/en/latest/replication_modes.html",
    .own_keys = "patroni_raft_partner_addrs patroni_raft_self_addr",
    .read = read_patroni,
    .voting = Voting::primary,
    .uses = "etcd,Consul,ZooKeeper",
    .settings = {.prefixes = "pg",
                 .marks = "pause nostream replicatefrom standby_host standby_with_wale",
                 .read = "synchronous_mode synchronous_mode_strict synchronous_node_count nofailover "
                         "failover_priority nosync sync_priority",
                 .harmless = "pause=off nostream=off synchronous_commit replication=section standby=section "
                             "log_replication_commands replication_slots "
                             "replica_method* create_replica_methods hot_standby* sync_replication_slots"},
    .identity = "patroni_name",
};

}  // namespace planner::systems::known
