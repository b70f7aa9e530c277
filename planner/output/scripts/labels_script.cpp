// labels.sh and plain commands set the planned labels on a running Swarm, wherever docker reaches a manager.
#include <algorithm>
#include <map>
#include <utility>

#include "embedded/labels.sh.hpp"
#include "embedded/only_on.sh.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/mere_pin.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/scripts/connection.hpp"
#include "planner/output/scripts/label_groups.hpp"
#include "planner/output/scripts/machine_lines.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::scripts {

namespace {

using Label = std::pair<std::string, std::string>;

/// Maps each custom label to the nodes that get it. Leaves out the labels that an autoscaler's nodes get too.
std::map<Label, std::vector<std::string>> nodes_by_label(const model::Topology& topology) {
  std::map<Label, std::vector<std::string>> nodes;
  for (const model::Node& node : topology.nodes)
    if (const model::Pool& pool = topology.pools[node.pool]; pool.in_swarm)
      for (const Label& label : pool.labels) nodes[label].push_back(node.id);
  for (const model::Pool& pool : topology.pools)
    if (pool.scaling)
      for (const Label& label : pool.labels) nodes.erase(label);
  return nodes;
}

/// Maps each constraint on a label that a service with local data has to the number of replicas that share it.
std::map<Label, int> replicas_with_data(const model::Cluster& cluster) {
  constexpr std::string_view kLabels = "node.labels.";
  const stackfile::DataPlaces places(cluster.objects.volumes, cluster.shared);
  std::map<Label, int> replicas;
  for (const model::Service& service : cluster.services) {
    if (service.constraints.empty() || !places.of(service).may_stay_behind()) continue;
    for (const model::Text& written : service.constraints) {
      const std::optional<docker::Constraint> asked = docker::parse_constraint(*written);
      if (asked && asked->equal && asked->key.starts_with(kLabels))
        replicas[{asked->key.substr(kLabels.size()), text::lower_case(asked->value)}] += std::max(service.count(), 1);
    }
  }
  return replicas;
}

/// Returns a call of only_on for each pin. A label is a pin if it leaves services with local data no spare node, or if
/// it is named like the pins that swarmplan proposes.
std::vector<Shell> tests_of_pins(const model::Cluster& cluster) {
  std::map<Label, int> replicas = replicas_with_data(cluster);
  std::vector<Shell> tests;
  for (const auto& [label, nodes] : nodes_by_label(cluster.topology)) {
    const auto& [key, value] = label;
    if (stackfile::is_pin_label(key) || std::cmp_less_equal(nodes.size(), replicas[{key, text::lower_case(value)}]))
      tests.push_back(Shell("only_on {} {}", key + "=" + value, Shell::join(nodes, " ")));
  }
  return tests;
}

}  // namespace

Shell emit_labels_script(const report::Report& report) {
  const model::Cluster& cluster = report.facts.cluster;
  Shell script = "#!/usr/bin/env bash\n# Node labels of the Swarm " + shell_comment(cluster.name) + ".\n";
  script += embedded::labels_sh::head;
  append_label_plan(script, cluster);
  const std::vector<Shell> tests = tests_of_pins(cluster);
  if (tests.empty())
    script += "check_pins() { :; }\n";
  else
    script += Shell("check_pins() {{\n  {}\n}}\n", Shell::join(tests, " &&\n    "));
  return std::move(script) + kEndOfPlan + embedded::labels_sh::usage + connection_functions() + label_functions() +
         embedded::only_on_sh::functions + embedded::labels_sh::main;
}

Shell emit_labels_commands(const report::Report& report) {
  const model::Topology& topology = report.facts.cluster.topology;
  Shell script =
      "# These commands label the nodes, and stop at the first error. Run them where docker reaches a manager.\n";
  std::vector<Shell> commands = tests_of_pins(report.facts.cluster);
  if (!commands.empty()) script += embedded::only_on_sh::functions;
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
  return std::move(script) + Shell::join(commands, " &&\n") + "\n" + for_autoscaler;
}

}  // namespace planner::scripts
