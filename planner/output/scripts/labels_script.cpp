// labels.sh and plain commands set the planned labels on a running Swarm, wherever docker reaches a manager.
#include <utility>

#include "embedded/only_on.sh.hpp"
#include "planner/input/stackfile/pin_labels.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/deploy_script.hpp"
#include "planner/output/scripts/label_groups.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {

namespace {

std::vector<Shell> tests_of_pins(const model::Cluster& cluster) {
  std::vector<Shell> tests;
  for (const auto& label : stackfile::find_custom_labels(cluster.topology, stackfile::data_services_of(cluster)))
    if (label.is_pin()) tests.push_back(Shell("only_on {} {}", label.text(), Shell::join(label.nodes, " ")));
  return tests;
}

}  // namespace

Shell emit_labels_script(const report::Report& report) {
  return program_call(report.facts,
                      {"labels", "Labels the nodes", env_files_of_options(report.facts.cluster), " --apply"});
}

Shell emit_labels_commands(const report::Report& report) {
  const model::Topology& topology = report.facts.cluster.topology;
  Shell script =
      "# These commands label the nodes, and stop at the first error. Run them where docker reaches a manager.\n"
      "# They take no options. For a dry run, and for checks of your services, use swarmplan labels --apply.\n";
  std::vector<Shell> commands = tests_of_pins(report.facts.cluster);
  if (!commands.empty()) script += embedded::only_on_sh::functions;
  script += "[ $# -eq 0 ] &&\n";  // Saved as a script, they must not ignore --dry-run.
  Shell for_autoscaler;
  for (const LabelGroup& group : group_by_labels(topology)) {
    Shell update = "docker node update";
    for (const auto& [name, value] : group.labels) update += Shell(" --label-add {}", name + "=" + value);
    for (const model::PoolIndex index : group.pools) {
      const model::Pool& pool = topology.pools[index];
      for (const model::NodeIndex node : model::nodes_of(pool))
        commands.push_back(Shell("{} {}", update, topology.nodes[node].id));
      if (pool.scaling)
        for_autoscaler += Shell(
            "# An autoscaler adds nodes to {}, so their host names are unknown. Run this for each:\n"
            "#   {} NODE\n",
            shell_comment(topology.places[pool.place].id), shell_comment(update.text()));
    }
  }
  // `set -e` would close a shell into which the commands are pasted.
  return std::move(script) + (commands.empty() ? Shell(":") : Shell::join(commands, " &&\n")) + "\n" + for_autoscaler;
}

}  // namespace planner::scripts
