// services.sh: brings compose.yml to every service host of a decentralized plan, and edge.yml to those at edges of any
// plan, and starts it there.
#include <fmt/format.h>

#include "embedded/services.sh.hpp"
#include "planner/base/text/path.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/stack_settings.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/deploy_script.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {
namespace {

/// The file that the hosts of a pool get; empty for none. Edges hold nothing: what runs there is not the whole stack.
std::string_view file_for(const model::Cluster& cluster, const model::Pool& pool) {
  if (pool.role != model::Role::service) return "";
  if (!cluster.topology.places[pool.place].edge) return "compose.yml";
  return deployment::missing_edge_yaml(cluster).empty() ? "edge.yml" : "";
}

}  // namespace

std::string missing_services_script(const model::Cluster& cluster) {
  for (const model::Pool& pool : cluster.topology.pools)
    if (pool.node_count > 0 && !file_for(cluster, pool).empty()) return {};
  return cluster.control == model::Control::centralized
             ? "the Swarm runs the services, and no service runs at an edge"
             : "no service host has a name: those that scale by themselves start their services themselves";
}

Shell emit_services_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  const model::Topology& topology = cluster.topology;
  Shell script = "#!/usr/bin/env bash\n# Services of " + shell_comment(cluster.name) + ".\n";
  script += embedded::services_sh::head;
  script += ssh_settings(cluster);
  script += "\nfolder=" + Shell::of(cluster.name) + "\nplan() {\n";
  for (const model::Pool& pool : topology.pools) {
    const std::string_view file = file_for(cluster, pool);
    if (file.empty()) continue;
    std::vector<std::string> hosts;
    for (const model::NodeIndex node : model::nodes_of(pool))
      hosts.push_back(topology.nodes[node].id + "=" + topology.nodes[node].address);
    append_machine_lines(script, Shell("hosts_with {}", file), hosts);
  }
  for (const auto& [source, copy] : cluster.compose_source.copied)
    script += Shell("  copy_to {} {}\n", text::path_from(report.facts.spec_from_plan + "/", source), copy);
  script += "}\n";
  script += Shell("spec_folder={}\n", report.facts.spec_from_plan);
  script += "spec_arguments=(" + spec_arguments(report.facts, env_files_of_options(cluster)) + ")\n";
  return std::move(script) + kEndOfPlan + embedded::services_sh::usage + remote_functions("services.sh") +
         embedded::services_sh::main;
}

}  // namespace planner::scripts
