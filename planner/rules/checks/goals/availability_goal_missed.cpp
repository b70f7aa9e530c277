// Reports that the application is expected to be down for longer than the availability goal allows.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/availability_words.hpp"
#include "planner/rules/wording/part_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::availability_goal_missed {
namespace {

/// Returns the part that causes `downtime`. For shared storage, returns the first service that uses such storage.
const application::Part& part_of(const Facts& facts, const availability::PartDowntime& downtime) {
  return *std::ranges::find_if(facts.application.parts, [&](const application::Part& part) {
    if (downtime.id == availability::kSharedStorageId) return !part.service.data.systems.empty();
    return part.kind == downtime.kind && part.id == downtime.id;
  });
}

std::vector<std::string> services_most_down(const Facts& facts) {
  const availability::Availability& found = *facts.availability;
  for (const auto& downtime : found.never_guaranteed.empty() ? found.by_part : found.never_guaranteed)
    if (std::vector<std::string> services = services_in(facts.cluster, part_of(facts, downtime)); !services.empty())
      return services;
  return {};
}

std::string help(const Facts& facts) {
  const availability::PartDowntime* cause = facts.availability->main_cause();
  if (cause != nullptr && cause->id == availability::kSharedStorageId)
    return "use shared storage that fails less often, such as a replicated one; or lower the goal";
  const std::string own = cause == nullptr ? "" : part_fix_words(facts, part_of(facts, *cause));
  return own.empty() ? "`swarmplan report` says what to change; or lower the goal" : own;
}

std::vector<text::Finding> check(const Facts& facts) {
  const std::optional<model::AvailabilityGoal>& goal = facts.cluster.goals.availability;
  if (!goal || availability::meets(facts.availability, *goal)) return {};
  if (!facts.availability)
    return {{.message = {fmt::format("the goal of {} % availability could not be judged", goal->percent),
                         "the spec does not say how often anything fails"},
             .where = goal->where,
             .help = R"(give figures in [availability], such as node = { mtbf = "1y", mttr = "2h" })"}};
  const availability::PartDowntime* cause = facts.availability->main_cause();
  return {{.message = {fmt::format("the goal of {} % availability is missed", goal->percent),
                       missed_availability_words(*facts.availability, *goal)},
           .where = goal->where,
           .place = cause == nullptr ? "" : cause->id,
           .help = help(facts),
           .services = services_most_down(facts)}};
}

}  // namespace

extern const RulePage page;  // availability_goal_missed.md

extern const Rule rule{
    .name = "availability-goal-missed",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::availability_goal_missed
