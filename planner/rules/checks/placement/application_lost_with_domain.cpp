// Reports a part of the application that the loss of one node or failure domain stops.
#include <algorithm>
#include <set>

#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/part_findings.hpp"

namespace planner::rules::application_lost_with_domain {
namespace {

using application::Cause;
using application::PartKind;

/// Returns the rules that may have said the same about the part.
std::span<const std::string_view> same_rules(const application::PartOutcome& hit) {
  using Names = std::vector<std::string_view>;
  static const Names kEntry{"all-loadbalancers-in-one-domain"};
  static const Names kEdges{"dark-edge-in-dns", "edge-goal-missed", "edge-home-without-loadbalancer",
                            "edge-single-way"};
  static const Names kRegions{"all-loadbalancers-in-one-domain", "no-answer-in-residency", "region-without-location"};
  static const Names kCheck{"dns-check-unanswered"};
  static const Names kServers{"dns-servers-in-one-place"};
  static const Names kDatabase{"database-not-region-free", "database-on-one-host"};
  static const Names kStorage{"storage-not-region-free"};
  static const Names kData{"volume-left-behind", "path-on-each-node", "stack-unplaceable", "hostname-pinned"};
  static const Names kPinned{"stack-unplaceable", "hostname-pinned", "spread-single-value"};
  static const Names kRestart{"replica-not-replaced"};
  static const Names kCapacity{"replicas-do-not-fit-after-loss", "replicas-do-not-fit", "capacity-goal-missed"};
  if (hit.outcome.cause == Cause::no_home) return kEdges;
  if (hit.outcome.cause == Cause::no_answer) return kRegions;
  if (hit.outcome.cause == Cause::no_failover) return kCheck;
  if (hit.outcome.cause == Cause::name_servers) return kServers;
  if (hit.part->kind == PartKind::entry) return kEntry;
  if (hit.part->kind == PartKind::database) return kDatabase;
  if (hit.part->kind == PartKind::storage) return kStorage;
  if (hit.part->service.restart_blocker == application::RestartBlocker::used_up)
    return {};  // No other rule says that no restart attempt is left.
  switch (hit.outcome.cause) {
    case Cause::data: return kData;
    case Cause::pinned: return kPinned;
    case Cause::free_capacity: return kCapacity;
    case Cause::too_few:
    case Cause::attempts: return kRestart;
    default: return {};
  }
}

/// Returns true if a finding on a lack of capacity names the part. Such a finding points only to its first service.
bool is_named_for_capacity(const Facts& facts, const application::PartOutcome& hit) {
  if (hit.outcome.cause != Cause::free_capacity || !facts.capacity) return false;
  const std::string_view asked = model::count_places(facts.cluster.topology, model::Level::zone) > 1 ? "zone" : "node";
  const auto level = std::ranges::find(facts.capacity->levels, asked, &capacity::LevelCapacity::level);
  return level != facts.capacity->levels.end() && level->most_crowded &&
         std::ranges::any_of(level->most_crowded->bottlenecks, [&](const capacity::Bottleneck& each) {
           return std::ranges::count(each.services, hit.part->id) > 0;
         });
}

}  // namespace

/// Other rules report the managers, quorums whose members vote, and the parts that miss a goal.
std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (model::count_roles(facts.cluster.topology).total() < 2) return findings;
  std::set<const application::Part*> missed;
  for (const application::MissedGoal& goal : facts.verdict.missed_application) missed.insert(goal.hit.part);
  const PartFindings parts(facts);
  for (const application::Weakness& weak : facts.verdict.weaknesses) {
    const application::Part& part = *weak.hit.part;
    if (!weak.hit.outcome.stops() || part.votes() || missed.contains(&part)) continue;
    text::Finding& finding = findings.emplace_back(
        parts.of(weak.hit, weak.worst, application::any_of_names(text::domain_names(weak.lost), " or ")));
    finding.severity = text::Severity::warning;
    finding.same_as = same_rules(weak.hit);
    if (is_named_for_capacity(facts, weak.hit)) finding.place.clear();
  }
  return findings;
}

}  // namespace planner::rules::application_lost_with_domain
