// Describes how to recognise and evaluate a cluster of MySQL with group replication.
#include "planner/input/systems/known/readers.hpp"

namespace planner::systems::known {
namespace {

OptionalConfig read_group_replication(const ProgramSettings& in, std::string_view /*image*/,
                                      std::string_view /*name*/) {
  const Setting* founds = in.find({"group_replication_bootstrap_group"});
  const Setting* at_start = in.find({"group_replication_start_on_boot"});
  if (!is_on(founds) || !founds->is_shown() || chooses_options(in)) return MemberConfig();
  return MemberConfig{.founds = at_start == nullptr || is_on(at_start) ? founds->written : ""};
}

}  // namespace

extern const System kGroupReplication{
    .name = "MySQL group replication",
    .images = "mysql percona",
    .servers = "mysqld",
    .clients = kMySqlClients,
    .rule = "A majority of the members.",
    .without = "takes no writes",
    .source = "https://dev.mysql.com/doc/refman/8.4/en/group-replication-fault-tolerance.html",
    .peers = "group_replication_group_seeds",
    .signs = "group_replication_group_name",
    .cluster = "group_replication_group_name",
    .read = read_group_replication,
    .replication = model::Replication::majority,
    .settings = {.prefixes = "group loose",
                 .marks = "semi_sync",
                 .harmless = "group_seeds start_on_boot bootstrap_group single_primary_mode update_everywhere_checks "
                             "member_weight ip_allowlist ip_whitelist replication_recovery* flow_control* "
                             "autorejoin_tries exit_state_action communication_stack replication_consistency=eventual "
                             "replication_consistency=before_on_primary_failover group_replication gtid_consistency "
                             "log_replica_updates replica_parallel* replica_preserve_commit_order skip_replica_start"},
    .identity = "report_host",
};

}  // namespace planner::systems::known
