#include "planner/analysis/advice/trial.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/analysis/residency/judge_residency.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::advice {
namespace {

using application::PartKind;

void note(const application::PartOutcome& hit, const std::string& loss, VerdictSummary& summary) {
  const auto found = summary.parts.find(id_of(*hit.part));
  if (found == summary.parts.end() || hit.outcome.promised()) return;
  (hit.outcome.stops() ? found->second.stops : found->second.unknown).insert(loss);
  if (hit.outcome.stops() && hit.outcome.cause != application::Cause::no_managers && hit.outcome.through == nullptr)
    found->second.own.insert(loss);
}

std::string losses_of(const model::SurvivalGoal& goal) {
  std::vector<std::string> words;
  for (const auto& [level, count] : goal.losses)
    words.push_back(count == 1 ? "one " + level : text::number_word(count) + " " + text::plural(level));
  return text::enumerate(words);
}

/// Turns the level "zone" into "one zone". The losses of a goal, such as "two nodes", have a space, and stay as they
/// are.
std::string loss_words(const std::string& loss) { return loss.find(' ') == std::string::npos ? "one " + loss : loss; }

application::PartStanding standing_of(const EvaluatedCluster& evaluated, const application::Part& part) {
  const application::Verdict& verdict = evaluated.verdict;
  application::PartStanding standing{.runs = part.basis.coverage != application::Coverage::idle,
                                     .checked = part.checked(),
                                     .missing = part.members.total - part.members.up};
  if (part.service.restarts_empty) standing.data_place = application::DataPlace::left_behind;
  for (std::size_t level = 0; level < verdict.states.size(); ++level)
    standing.states[verdict.states[level].first] =
        verdict.states_of_parts[level][at(&part - evaluated.application.parts.data())];
  return standing;
}

/// A goal only asks that a part works or recovers, so the two are not told apart.
void add_goals(std::span<const model::SurvivalGoal> goals, std::span<const application::MissedGoal> missed_goals,
               VerdictSummary& summary) {
  for (const model::SurvivalGoal& goal : goals) {
    const std::string losses = losses_of(goal);
    for (auto& [id, part] : summary.parts) part.standing.states.try_emplace(losses, application::State::recovers);
  }
  for (const application::MissedGoal& missed : missed_goals) {
    const std::string losses = losses_of(goals[missed.goal]);
    note(missed.hit, losses, summary);
    if (const auto found = summary.parts.find(id_of(*missed.hit.part)); found != summary.parts.end())
      found->second.standing.states[losses] = std::min(missed.hit.outcome.state, application::State::may_stop);
  }
}

/// With `ignores_stops`, a loss that now stops the part does not count.
std::vector<std::string> worse_of(const PartId& id, const PartVerdict& before, const PartVerdict& after,
                                  bool ignores_stops) {
  using application::State;
  std::vector<std::string> clauses;
  const bool named = id.first == PartKind::service || id.first == PartKind::quorum;
  const std::string name = named ? id.second : "the " + id.second;
  const bool repaired = is_repaired(before.standing, after.standing);
  for (const application::StandingChange& change : changes_of(before.standing, after.standing, repaired)) {
    if (!change.worse) continue;
    if (change.field != application::StandingChange::Field::state)
      return {fmt::format("not all tasks of {} find a node", name)};
    const State state = after.standing.states.at(change.loss);
    const std::string loss = loss_words(change.loss);
    if (state >= State::may_stop && ignores_stops) continue;
    std::string clause = state >= State::may_stop ? fmt::format("the loss of {} may stop {}", loss, name)
                         : state == State::unknown
                             ? fmt::format("it is unknown whether {} survives the loss of {}", name, loss)
                             : fmt::format("the loss of {} may interrupt {}", loss, name);
    if (std::ranges::count(clauses, clause) == 0) clauses.push_back(std::move(clause));
  }
  return clauses;
}

std::vector<std::string> clauses_on_worse(const VerdictSummary& before, const VerdictSummary& after,
                                          bool ignores_stops) {
  std::vector<std::string> clauses;
  for (const auto& [id, now] : after.parts)
    if (const auto was = before.parts.find(id); was != before.parts.end())
      std::ranges::move(worse_of(id, was->second, now, ignores_stops), std::back_inserter(clauses));
  for (const std::string& name : after.leave_data)
    if (!before.leave_data.contains(name))
      clauses.push_back(fmt::format("Swarm may start {} on a node that lacks its data", name));
  if (after.crossings > before.crossings) clauses.emplace_back("data may leave the locations that [residency] allows");
  return clauses;
}

}  // namespace

Trial::Trial(model::Cluster changed)
    : cluster(std::move(changed)),
      stack(stackfile::stack_to_judge(cluster)),
      application(geodns::find_application(cluster, stack)),
      verdict(application::find_verdict(cluster, application)) {}

const std::set<std::string>& VerdictSummary::own_losses(const PartId& id) const {
  static const std::set<std::string> kNone;
  const auto found = parts.find(id);
  return found == parts.end() ? kNone : found->second.own;
}

VerdictSummary summary_of(const EvaluatedCluster& evaluated) {
  const auto& [cluster, stack, application, verdict] = evaluated;
  VerdictSummary summary{{}, residency::judge_residency(cluster, stack).size()};
  for (const application::Part& part : application.parts) {
    if (part.service.leaves_data) summary.leave_data.insert(part.id);
    if (part.kind == PartKind::swarm || (part.is_member() && !part.required)) continue;
    PartVerdict& own = summary.parts[id_of(part)];
    own = {{}, {}, {}, standing_of(evaluated, part)};
    if (!part.fatal.nodes.empty()) own.stops.insert("one node");
    for (const model::DomainIndex domain : part.fatal.domains)
      if (!std::ranges::binary_search(verdict.whole, domain))
        own.stops.insert("one " + cluster.topology.domains[domain].level);
    if (part.kind == PartKind::quorum && part.members.needs > 1 && part.members.up >= part.members.needs)
      own.own = own.stops;
  }
  for (const auto& [part, seconds] : application::interrupted_parts(verdict)) summary.interrupted.insert(id_of(*part));
  for (const application::Weakness& weak : verdict.weaknesses) note(weak.hit, "one " + weak.level, summary);
  for (const application::LevelLosses& level : verdict.levels)
    for (const auto& [domain, hits] : level.domains)
      for (const application::PartOutcome& hit : hits) note(hit, "one " + level.level, summary);
  add_goals(cluster.goals.survive, verdict.missed_survival, summary);
  add_goals(cluster.goals.application, verdict.missed_application, summary);
  for (const application::Part* part : verdict.stopped) {
    const auto found = summary.parts.find(id_of(*part));
    const bool lacks_nodes = part->basis.coverage == application::Coverage::idle && !part->hindered();
    if (!lacks_nodes || found == summary.parts.end()) continue;
    found->second.stops.insert("one node");
    if (!found->second.own.empty()) continue;  // The part misses a goal.
    found->second.own.insert("one node");
    summary.idle.insert(found->first);
  }
  return summary;
}

bool gets_worse(const PartId& id, const VerdictSummary& before, const VerdictSummary& after) {
  return before.parts.contains(id) && after.parts.contains(id) &&
         !worse_of(id, before.parts.at(id), after.parts.at(id), false).empty();
}

std::vector<std::string> what_gets_worse(const VerdictSummary& before, const VerdictSummary& after) {
  return clauses_on_worse(before, after, false);
}

std::vector<std::string> what_pins_make_worse(const VerdictSummary& before, const VerdictSummary& after) {
  return clauses_on_worse(before, after, true);
}

}  // namespace planner::advice
