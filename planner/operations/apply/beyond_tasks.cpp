#include "planner/operations/apply/beyond_tasks.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/failure/maintenance.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::apply {
namespace {

using application::Cause;
using application::Part;
using application::PartKind;

/// One layout before the machines go down, and after that.
struct Outage {
  const model::Cluster& cluster;
  const application::Application& application;
  failure::Failure before, after;
  std::string machines;  // their names

  void add_managers(std::vector<Problem>& risks) const {
    if (!failure::judge_stop(cluster, after, nullptr).quorum)
      risks.push_back({"",
                       fmt::format("Without {}, the managers would have no quorum.", machines),
                       "Start or add managers first. Running tasks go on without a quorum, but Swarm replaces none.",
                       {"quorum:swarm"}});
  }

  std::string allowance_of(const Part& part) const {
    if (part.kind == PartKind::service) return model::name_in_swarm(cluster, part.id);
    return part.kind == PartKind::quorum ? "quorum:" + part.id : part.id;
  }

  void add_parts(std::vector<Problem>& risks) const {
    const application::HostLoss now = failure::loss_of(cluster, application, before);
    const application::HostLoss then = failure::loss_of(cluster, application, after);
    for (Part part : application.parts) {
      if (!part.is_guarded() || part.kind == PartKind::swarm) continue;
      part.dependencies.includes.clear();  // The proxies are parts of their own.
      const application::Outcome outcome = application::outcome_of(application, part, then);
      const bool has_tasks = part.kind == PartKind::service || part.kind == PartKind::quorum;
      if (has_tasks && outcome.cause != Cause::server && outcome.cause != Cause::partition) continue;
      if (!outcome.stops() || application::outcome_of(application, part, now).stops()) continue;
      risks.push_back({"",
                       fmt::format("Without {}, {} would stop: {}.", machines, application::part_name(part),
                                   application::why_it_stops({&part, outcome})),
                       "This shows what would keep it up: swarmplan report --live",
                       {allowance_of(part)}});
    }
  }
};

Outage outage_of(const model::Cluster& cluster, const application::Application& application, std::string machines) {
  const failure::Failure now = failure::read_failure(cluster.topology, {}).failure;
  return {cluster, application, now, now, std::move(machines)};
}

void add_risks_of_spec(const Present& present, const migration::Side& spec, const std::set<std::string>& node_ids,
                       const std::string& machines, std::vector<Problem>& risks) {
  const model::Topology& topology = spec.cluster.topology;
  const application::Application application = failure::find_application(spec.cluster, spec.stack);
  Outage outage = outage_of(spec.cluster, application, machines);
  for (const model::NodeIndex index : topology.nodes.indices())
    if (const live::Node* node = present.find_node(topology.nodes[index].id)) {
      outage.before.down[index] = live::is_down(*node);
      outage.after.down[index] = live::is_down(*node) || node_ids.contains(node->id);
    }
  if (!spec.cluster.links.empty()) outage.add_managers(risks);
  outage.add_parts(risks);
}

}  // namespace

std::vector<Problem> risks_beyond_tasks(const Present& present, const Evaluation& evaluation, const Terms& terms,
                                        const std::set<std::string>& node_ids) {
  Outage outage = outage_of(evaluation.cluster(), evaluation.application, "");
  std::vector<std::string> names;
  for (const auto& [id, node] : evaluation.node_with_id) {
    if (!node_ids.contains(id)) continue;
    outage.after.down[node] = true;
    names.push_back(evaluation.cluster().topology.nodes[node].id);
  }
  std::ranges::sort(names);
  outage.machines = text::enumerate(names);
  std::vector<Problem> risks;
  outage.add_managers(risks);
  outage.add_parts(risks);
  if (terms.spec != nullptr) add_risks_of_spec(present, *terms.spec, node_ids, outage.machines, risks);
  return risks;
}

}  // namespace planner::apply
