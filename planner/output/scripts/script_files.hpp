#pragma once
// Generates the shell scripts with which a user sets up a cluster (`swarmplan plan`).
// Their fixed text is in the .sh files of this folder. Their data comes from the spec, the user's
// TOML description of the cluster, which a Report holds in analysed form. A Cluster is the parsed spec alone. Shell and
// JsonText are strings that hold shell source code and JSON.
#include <string>
#include <vector>

#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::scripts {

/// Returns labels.sh, which calls `swarmplan labels --apply`.
Shell emit_labels_script(const report::Report& report);
/// Returns a `docker node update` command for each node, which any POSIX shell can run.
Shell emit_labels_commands(const report::Report& report);
/// Returns the same node labels as JSON.
JsonText emit_labels_json(const report::Report& report);
/// Returns bootstrap.sh, which creates the Swarm and joins the machines to it.
Shell emit_bootstrap_script(const report::Report& report);
/// Returns wireguard.sh, which connects the nodes by WireGuard tunnels.
Shell emit_wireguard_script(const report::Report& report);
/// Returns firewall.sh, which loads nftables rules on each machine.
Shell emit_firewall_script(const report::Report& report);
/// Returns services.sh, which starts the services on each host of a cluster that does not use Swarm.
Shell emit_services_script(const report::Report& report);
/// Returns haproxy.sh, which configures HAProxy on the load balancers.
Shell emit_haproxy_script(const report::Report& report);

/// These functions return the reason why wireguard.sh, services.sh or haproxy.sh, respectively, is not generated for
/// the cluster, or an empty string if it is.
std::string no_tunnels(const model::Cluster& cluster);
std::string missing_services_script(const model::Cluster& cluster);
std::string missing_haproxy_script(const model::Cluster& cluster);

/// Returns the sorted TCP ports that the load balancers of haproxy.sh forward.
std::vector<int> ports_of_haproxy(const model::Cluster& cluster);

}  // namespace planner::scripts
