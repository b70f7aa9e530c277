#pragma once
// Prints the shell scripts of a plan and of `drift`. Their fixed text is in the .sh files of this folder.
#include <string>
#include <vector>

#include "planner/output/languages/languages.hpp"
#include "planner/output/report/drift_formats.hpp"
#include "planner/output/report/report.hpp"

namespace planner::scripts {

Shell emit_labels_script(const report::Report& report);
JsonText emit_labels_json(const report::Report& report);
Shell emit_bootstrap_script(const report::Report& report);
Shell emit_wireguard_script(const report::Report& report);
Shell emit_firewall_script(const report::Report& report);
Shell emit_services_script(const report::Report& report);
Shell emit_haproxy_script(const report::Report& report);

/// `drift --format sh`: changes a running Swarm to match its spec.
Shell emit_drift_script(const drift::Drift& drift, const report::Compared& compared);

/// Each returns the reason why the plan does not have its file, or an empty string if it does.
std::string no_tunnels(const model::Cluster& cluster);
std::string missing_services_script(const model::Cluster& cluster);
std::string missing_haproxy_script(const model::Cluster& cluster);

/// The TCP ports that the load balancers of haproxy.sh pass on, sorted.
std::vector<int> ports_of_haproxy(const model::Cluster& cluster);

}  // namespace planner::scripts
