#include "planner/commands/report_fix/recipe_gain.hpp"

#include "planner/analysis/advice/cluster_index.hpp"
#include "planner/analysis/application/part_words.hpp"

namespace planner::report_fix {

std::map<std::string, StackLosses> losses_by_stack(const rules::Facts& facts) {
  const advice::VerdictSummary summary = advice::summary_of(facts.judged());
  const advice::ClusterIndex index(facts.judged());
  const std::set<const application::Part*> stopped(facts.verdict.stopped.begin(), facts.verdict.stopped.end());
  std::map<std::string, StackLosses> stacks;
  for (const application::Part& part : facts.application.parts) {
    const auto verdict = summary.parts.find(advice::id_of(part));
    if (verdict == summary.parts.end() || !part.required) continue;
    std::set<std::string> losses = verdict->second.stops;
    losses.insert(verdict->second.unknown.begin(), verdict->second.unknown.end());
    if (stopped.contains(&part))
      for (const auto& [level, state] : facts.verdict.states) losses.insert("one " + level);
    if (losses.empty()) continue;

    const bool has_services =
        part.kind == application::PartKind::quorum && !facts.cluster.quorums[*part.quorum].services.empty();
    const std::optional<std::size_t> service =
        index.service(has_services ? facts.cluster.quorums[*part.quorum].services.front() : part.id);
    StackLosses& stack = stacks[service ? facts.cluster.services[*service].stack : ""];
    const bool is_to_blame =
        service && (stopped.contains(&part) || !verdict->second.own.empty() || verdict->second.stops.empty());
    if (stack.weakest.empty() && is_to_blame) stack.weakest = application::part_name(part);
    stack.losses.merge(losses);
  }
  return stacks;
}

}  // namespace planner::report_fix
