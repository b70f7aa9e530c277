// maintain.sh: reboots or upgrades all nodes, one batch at a time.
#include <algorithm>

#include "embedded/maintain.sh.hpp"
#include "planner/output/changes/maintenance_formats.hpp"
#include "planner/output/changes/watch_lines.hpp"

namespace planner::changes {
namespace {

Shell maintained_machines(const model::Cluster& cluster) {
  const model::Topology& topology = cluster.topology;
  Shell lines = "\n# The machines, and those that may answer as managers.\n";
  for (const model::Node& node : topology.nodes)
    if (topology.pools[node.pool].in_swarm)
      lines += machine_line(node.id, node.address, cluster.network.wireguard_port ? node.public_address : "");
  std::vector<std::string> managers;
  for (const model::NodeIndex node : model::managers_of(topology)) managers.push_back(topology.nodes[node].id);
  return lines + Shell("askable=({})\n", Shell::join(managers, " "));
}

/// The script counts tasks itself, but cannot see members that run outside the stack.
Shell batch_line(const Maintained& maintained, const failure::RebootBatch& batch) {
  std::vector<std::string> words = names_in(maintained, batch);
  for (const model::DataQuorum& quorum : maintained.layout.cluster.quorums)
    if (!quorum.members.empty() && std::ranges::count(batch.needs.quorums, quorum.id) > 0)
      words.push_back("@" + quorum.id);
  return Shell("batch {}\n", Shell::join(words, " "));
}

}  // namespace

Shell emit_maintenance_script(const Maintained& maintained) {
  const migration::Side& layout = maintained.layout;
  Shell script("#!/usr/bin/env bash\n# Reboots or upgrades the nodes of {}.\n", shell_comment(layout.file));
  script += embedded::maintain_sh::head;
  append_watch_functions(script, "maintain.sh");
  script += embedded::maintain_sh::batches;
  script += maintained_machines(layout.cluster);
  script += Shell("\n# What a batch must not stop.\nkeeping_data=({})\n",
                  Shell::join(maintained.risks.value_or(failure::StopRisks()).data_left, " "));
  script += quorum_lines(layout.cluster, layout.stack);
  if (layout.cluster.as_written && layout.stack.name == model::kUnknownStack) {
    std::vector<std::string> names;
    for (const model::Service& service : layout.stack.services)
      if (!service.is_job()) names.push_back(service.name);
    script += Shell("stack={} written=({})\n", layout.stack.name, Shell::join(names, " "));
    script += embedded::maintain_sh::find_stack;
  }
  script += Shell("\nrelease={}\n", maintained.upgrade ? maintained.upgrade->target : "");
  for (const failure::RebootBatch& batch : maintained.order.batches) script += batch_line(maintained, batch);
  for (const failure::ForceUpdate& update : maintained.order.spread_again)
    if (update.risk.empty())
      script += Shell("spread_again {} {}\n", update.service, update.changes_order ? "stop-first" : "");
  return script + embedded::maintain_sh::main;
}

}  // namespace planner::changes
