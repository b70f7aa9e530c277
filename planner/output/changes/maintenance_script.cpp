// Generates maintain.sh, which reboots or upgrades all nodes, one batch at a time.
#include <algorithm>

#include "embedded/maintain.sh.hpp"
#include "embedded/maintain_progress.sh.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/output/changes/maintenance_formats.hpp"
#include "planner/output/changes/watch_lines.hpp"

namespace planner::changes {
namespace {

bool breaks_any(const std::vector<text::Finding>& findings) {
  return std::ranges::count(findings, text::Severity::error, &text::Finding::severity) > 0;
}

/// Returns a `risk` line for each outage that the evaluator predicts for the batch and that the script cannot detect
/// from the running tasks. A batch with such a risk has only one node.
Shell risk_lines(const PlannedMaintenance& maintained, const failure::RebootBatch& batch) {
  const std::string node = names_in(maintained, batch).front();
  Shell lines;
  const auto add = [&](const Shell& option, const std::string& what) {
    lines += Shell("  risk {} {} {}\n", node, option, what);
  };
  if (!batch.quorum) add("quorum:swarm", "the managers would have no quorum without " + node);
  for (const auto& [index, outcome] : batch.needs.parts) {
    const application::Part& part = maintained.application.parts[index];
    const bool of_tasks = part.kind == application::PartKind::service || part.kind == application::PartKind::quorum;
    if (of_tasks && outcome.cause != application::Cause::server && outcome.cause != application::Cause::partition)
      continue;
    if (!of_tasks && !outcome.stops()) continue;
    add(part.kind == application::PartKind::service ? name_in_swarm(maintained.layout, part.id)
                                                    : Shell::of((of_tasks ? "quorum:" : "") + part.id),
        application::part_name(part) + " would stop: " + application::why_it_stops({&part, outcome}));
  }
  return lines;
}

Shell steps_function(const PlannedMaintenance& maintained) {
  Shell lines = "\n# The leader is taken last of the managers. A risk stops the script, unless --allow accepts it.\n";
  lines += "steps() {\n";
  for (const failure::RebootBatch& batch : maintained.order.batches)
    lines += Shell("  {} {}\n", maintained.knows_services() || batch.nodes.size() == 1 ? "batch" : "one_at_a_time",
                   Shell::join(names_in(maintained, batch), " ")) +
             risk_lines(maintained, batch);
  const bool breaks = maintained.upgrade &&
                      (breaks_any(maintained.upgrade->found_mixed) || breaks_any(maintained.upgrade->found_after));
  return lines + (maintained.order.batches.empty() ? Shell("  :\n") : "") +
         Shell("}}\nrelease={} breaks={}\n", maintained.upgrade ? maintained.upgrade->target : "", breaks ? "yes" : "");
}

Shell maintained_machines(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  std::vector<std::string> managers;
  for (const model::NodeIndex node : model::managers_of(topology)) managers.push_back(topology.nodes[node].id);
  Shell lines("  askable=({}) && voters=${{askable[*]}}\n", Shell::join(managers, " "));
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    const char* state = pool.down ? "any" : pool.availability == model::Availability::active ? "active" : "ready";
    if (pool.in_swarm) lines += machine_line(node.id, state, node.address, node.public_address);
  }
  return lines;
}

/// Returns the shell function `approved_services`. If the stack's name is unknown, `written` lists the services by
/// which the script finds the stack.
Shell services_function(const PlannedMaintenance& maintained, const std::vector<std::string>& written) {
  Shell lines = "approved_services() {\n";
  if (!written.empty()) lines += Shell("  find_stack {}\n", Shell::join(written, " "));
  std::set<std::string> spread;
  for (const failure::ForceUpdate& update : maintained.order.spread_again)
    if (update.risk.empty()) spread.insert(update.service);
  return lines + service_lines(maintained.layout, maintained.approved, spread) +
         Shell("  unwatched=({})\n}}\n", Shell::join(unwatched_quorums(maintained), " "));
}

}  // namespace

Shell emit_maintenance_script(const PlannedMaintenance& maintained) {
  const migration::Side& layout = maintained.layout;
  std::vector<std::string> written;
  if (layout.cluster.has_given_stacks() && layout.stack.name == model::kUnknownStack)
    for (const model::Service& service : layout.stack.services)
      if (!model::is_run_once(service)) written.push_back(service.name);
  Shell script("#!/usr/bin/env bash\n# Reboots or upgrades the nodes of {}.\n", shell_comment(layout.file));
  script += embedded::maintain_sh::head + steps_function(maintained);
  script += warnings_function(maintenance_story(maintained, text::kPageWidth, true));
  script += nodes_function(maintained_machines(layout.cluster)) + services_function(maintained, written);
  end_plan(script, layout.cluster.network, layout.cluster.swarm_id);
  script += embedded::maintain_sh::usage;
  append_watch_functions(script, "maintain.sh");
  return script + embedded::maintain_progress_sh::functions + embedded::maintain_sh::main;
}

}  // namespace planner::changes
