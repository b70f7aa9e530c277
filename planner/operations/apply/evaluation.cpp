#include "planner/operations/apply/evaluation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/commands/pipeline/find_hazards.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/operations/steps/beside_spec.hpp"

namespace planner::apply {
namespace {

/// The evaluator looks for a second active node, so one of these nodes stands for all of them.
void count_as_one_node(const std::set<std::string>& ids, live::Swarm& dump) {
  bool is_first = true;
  for (live::Node& node : dump.nodes)
    if (ids.contains(node.id) && node.availability != "drain")
      node.availability = std::exchange(is_first, false) ? "active" : "pause";
}

/// A report never has the values of variables, and its messages may quote what it has.
void withhold_values(live::Swarm& swarm) {
  for (live::RunningService& service : swarm.services)
    for (model::Pair& variable : service.env) variable.value = {};
}

pipeline::Opened open_present(const Present& present, const Terms& terms, const std::set<std::string>& to_drain) {
  live::Swarm swarm = present.swarm;
  swarm.file = "swarm";
  withhold_values(swarm);
  count_as_one_node(to_drain, swarm);
  if (terms.spec == nullptr) return pipeline::open_dump(std::move(swarm), terms.inputs);
  return pipeline::open_beside_spec(std::move(swarm), terms.spec->cluster, terms.inputs);
}

}  // namespace

Terms terms_of(const migration::Side* spec, model::InputFiles inputs, const std::vector<std::string>& allowed) {
  Terms terms{spec, std::move(inputs)};
  terms.request.allowed.insert(allowed.begin(), allowed.end());
  if (spec == nullptr) return terms;
  terms.request.spec = deploy::facts_of_spec(spec->file, spec->cluster, spec->stack);
  terms.request.shared = spec->cluster.shared;
  return terms;
}

std::vector<Problem> not_allowed(std::vector<Problem> problems, const Terms& terms) {
  std::set<std::string> seen;
  std::erase_if(problems, [&](const Problem& problem) {
    const auto is_allowed = [&](const std::string& what) { return terms.allows(what); };
    return std::ranges::any_of(problem.allow, is_allowed) || !seen.insert(problem.message).second;
  });
  return problems;
}

std::vector<Problem> problems_of(const std::vector<text::Finding>& errors) {
  std::vector<Problem> problems;
  for (const text::Finding& error : errors) problems.push_back({"", fmt::format("{}", error.message), error.help});
  return problems;
}

const failure::ServiceMoves* Evaluation::moves_of(const std::string& service) const {
  const auto found = std::ranges::find(moves, service, &failure::ServiceMoves::name);
  return found == moves.end() ? nullptr : &*found;
}

std::unique_ptr<const Evaluation> evaluate(const Present& present, const Terms& terms,
                                           const std::set<std::string>& to_drain) {
  auto evaluation = std::make_unique<Evaluation>(Evaluation{open_present(present, terms, to_drain)});
  pipeline::Opened& opened = evaluation->opened;
  if (!opened.cluster || !opened.dump) return evaluation;
  model::Cluster& cluster = *opened.cluster;
  evaluation->node_with_id = live::nodes_by_id(*opened.dump, cluster.topology);
  evaluation->stack = stackfile::make_stack(cluster);
  pipeline::find_hazards_of_stops(cluster, evaluation->stack, terms.inputs);
  evaluation->check = std::make_unique<const stops::StopCheck>(evaluation->side(), terms.spec);
  evaluation->moves = evaluation->check->moves();
  for (failure::ServiceMoves& service : evaluation->moves)
    service.name = stackfile::deployed_name(evaluation->stack.name, service.name);
  return evaluation;
}

}  // namespace planner::apply
