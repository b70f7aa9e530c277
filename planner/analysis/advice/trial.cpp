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

void add_worse(const PartId& id, const PartVerdict& before, const PartVerdict& after,
               std::vector<std::string>& clauses) {
  const bool named = id.first == PartKind::service || id.first == PartKind::quorum;
  const std::string name = named ? id.second : "the " + id.second;
  if (after.missing > before.missing || (before.checked && !after.checked))
    return clauses.push_back(fmt::format("not all tasks of {} find a node", name));
  for (const std::string& loss : after.stops)
    if (!before.stops.contains(loss)) clauses.push_back(fmt::format("the loss of {} may stop {}", loss, name));
  for (const std::string& loss : after.unknown)
    if (!before.stops.contains(loss) && !before.unknown.contains(loss))
      clauses.push_back(fmt::format("it is unknown whether {} survives the loss of {}", name, loss));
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
    own = {{}, {}, {}, part.members.total - part.members.up, part.checked()};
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
  for (const application::MissedGoal& missed : verdict.missed_survival)
    note(missed.hit, losses_of(cluster.goals.survive[missed.goal]), summary);
  for (const application::MissedGoal& missed : verdict.missed_application)
    note(missed.hit, losses_of(cluster.goals.application[missed.goal]), summary);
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
  std::vector<std::string> clauses;
  if (before.parts.contains(id) && after.parts.contains(id))
    add_worse(id, before.parts.at(id), after.parts.at(id), clauses);
  return !clauses.empty();
}

std::vector<std::string> what_gets_worse(const VerdictSummary& before, const VerdictSummary& after) {
  std::vector<std::string> clauses;
  for (const auto& [id, now] : after.parts)
    if (const auto was = before.parts.find(id); was != before.parts.end()) add_worse(id, was->second, now, clauses);
  for (const std::string& name : after.leave_data)
    if (!before.leave_data.contains(name))
      clauses.push_back(fmt::format("Swarm may start {} on a node that lacks its data", name));
  if (after.crossings > before.crossings) clauses.emplace_back("data may leave the locations that [residency] allows");
  return clauses;
}

std::vector<std::string> what_pins_make_worse(const VerdictSummary& before, VerdictSummary after) {
  for (auto& [id, part] : after.parts) part.stops.clear();
  return what_gets_worse(before, after);
}

}  // namespace planner::advice
