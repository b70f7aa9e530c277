#include "planner/rules/wording/goal_results.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "planner/analysis/application/part_words.hpp"
#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/analysis/failure/promise.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::rules {
namespace {

using application::any_of_names;

constexpr std::string_view kTooManyLosses = "there are too many such losses to try them all";

GoalResult as_missed(GoalResult result, std::string why) {
  if (!why.empty()) result.state = GoalState::missed;
  result.why = std::move(why);
  return result;
}

GoalResult as_not_checked(GoalResult result, std::string_view why, std::string fix = {}) {
  result.state = GoalState::not_checked;
  result.why = why;
  result.fix = std::move(fix);
  return result;
}

/// A Swarm without managers has an error of its own.
GoalResult for_lack_of_managers(const Facts& facts, GoalResult result) {
  if (facts.cluster.control == model::Control::centralized)
    return as_not_checked(std::move(result), "the Swarm has no managers");
  const bool survival = result.survival != nullptr && !result.survival->together;
  std::string fix = survival
                        ? fmt::format("to demand this of the service hosts, write application = {{ {} = {} }}",
                                      result.survival->losses.front().first, result.survival->losses.front().second)
                        : "remove the goal";
  return as_not_checked(std::move(result), "it is about the managers, and a decentralized plan has none",
                        std::move(fix));
}

bool is_single_loss(const model::SurvivalGoal& goal) {
  return std::ranges::all_of(goal.losses, [](const auto& each) { return each.second == 1; }) &&
         (goal.losses.size() == 1 || !goal.together);
}

std::string without_words(const std::vector<std::string>& lost) {
  return lost.empty() ? "Even without a loss" : "Without " + any_of_names(text::domain_names(lost), " and ");
}

GoalResult survival_result(const Facts& facts, std::size_t index) {
  const model::SurvivalGoal& goal = facts.cluster.goals.survive[index];
  std::vector<std::string> losses, reasons;
  for (const auto& [level, count] : goal.losses) losses.push_back(text::counted(count, level));
  const GoalResult result{
      .name = failure::name_of(goal),
      .goal = fmt::format("survive the loss of {}{}", text::join(losses, " and "), goal.together ? " together" : ""),
      .where = goal.where,
      .survival = &goal,
      .in_headline = is_single_loss(goal) && facts.verdict.weakest != nullptr};
  std::string doubt;
  if (facts.quorum && index < facts.quorum->goals.size()) {
    const quorum::GoalQuorum& judged = facts.quorum->goals[index];
    if (!judged.proved) doubt = kTooManyLosses;
    if (!judged.met)
      reasons.push_back(fmt::format(
          "{}, {}{}", without_words(judged.witness),
          judged.parted ? "the network is partitioned: on the largest side " : "",
          application::left_and_needed(judged.left, facts.quorum->managers, facts.quorum->majority, "managers")));
  }
  for (const application::MissedGoal& missed : facts.verdict.missed_survival) {
    if (missed.goal != index) continue;
    if (missed.hit.outcome.stops() && missed.hit.part->checked())
      reasons.push_back(fmt::format("{}, {} {}", without_words(missed.lost), part_name(*missed.hit.part),
                                    application::state_words(missed.hit.outcome.state, missed.hit.part->kind).verb));
    else
      doubt = fmt::format("it is unknown what such a loss does to {}", part_name(*missed.hit.part));
  }
  if (!reasons.empty()) return as_missed(result, fmt::to_string(fmt::join(reasons, ". ")));
  if (!doubt.empty()) return as_not_checked(result, doubt);
  const bool declared = std::ranges::any_of(facts.cluster.quorums, [](const auto& each) { return !each.assumed; });
  return facts.quorum || declared ? result : for_lack_of_managers(facts, result);
}

GoalResult application_result(const Facts& facts, std::size_t index) {
  const model::SurvivalGoal& goal = facts.cluster.goals.application[index];
  const auto& [level, count] = goal.losses.front();
  std::vector<std::string> stopped, unknown, reasons;
  for (const application::MissedGoal& missed : facts.verdict.missed_application)
    if (missed.goal == index && missed.hit.part->kind == application::PartKind::swarm && missed.hit.outcome.stops())
      reasons.emplace_back("After such a loss, the Swarm may lose its quorum");
    else if (missed.goal == index)
      (missed.hit.outcome.stops() ? stopped : unknown).push_back(application::part_name(*missed.hit.part));
  if (!stopped.empty()) reasons.push_back("Such a loss may stop " + any_of_names(stopped, " and "));
  if (!unknown.empty()) reasons.push_back("The result is unknown for " + any_of_names(unknown, " and "));
  const std::optional<std::vector<std::string>> lost = loss_of_all_workers(facts, goal);
  const GoalResult result{.name = failure::application_goal_name(goal),
                          .goal = "keep the application working after the loss of " + text::counted(count, level),
                          .where = goal.where,
                          .survival = &goal,
                          .of_application = true,
                          .in_headline = count == 1 && (lost ? facts.workers.weakest && level != "node"
                                                             : facts.verdict.weakest != nullptr)};
  if (lost && may_grow_without(facts, *lost) && reasons.empty())
    return as_not_checked(result, "it depends on an autoscaled pool that may have no machine",
                          "give each autoscaled pool of workers a `min` of at least 1");
  if (lost) reasons.push_back(without_words(*lost) + ", no worker is left");
  const auto is_task = [](const application::Part& part) {
    return part.required && (part.kind == application::PartKind::service || part.kind == application::PartKind::quorum);
  };
  if (reasons.empty() && !application::workers_stand_for_services(facts.cluster) &&
      std::ranges::none_of(facts.application.parts, is_task))
    return as_not_checked(result, "each service is optional, is a job, or has no replicas",
                          "add the services that the application needs, or remove the goal");
  return as_missed(result, fmt::to_string(fmt::join(reasons, ". ")));
}

void add_limits(const Facts& facts, std::vector<GoalResult>& results) {
  const model::Goals& goals = facts.cluster.goals;
  const auto add = [&](const GoalResult& result, const std::optional<failure::Limit>& limit, auto found,
                       std::string_view lack) {
    results.push_back(!facts.quorum ? for_lack_of_managers(facts, result)
                      : !limit      ? as_not_checked(result, lack)
                                    : as_missed(result, limit->met ? "" : found(limit->found)));
  };
  if (const auto& goal = goals.max_managers)
    add(
        {.name = "max_managers", .goal = fmt::format("at most {} managers", goal->count), .where = goal->where},
        facts.limits.max_managers, [](double found) { return fmt::format("There are {}", found); }, "");
  if (const auto& goal = goals.commit_latency)
    add(
        {.name = "commit_latency",
         .goal = "a commit latency of at most " + text::milliseconds(goal->seconds * 1000),
         .where = goal->where},
        facts.limits.commit_latency,
        [](double found) { return "With the slowest leader it is " + text::milliseconds(found); },
        facts.latency.reason.empty() ? "the spec gives no round-trip time" : facts.latency.reason.c_str());
  if (const auto& goal = goals.downtime)
    add(
        {.name = "downtime",
         .goal = fmt::format("at most {} a year without a quorum of managers", text::minutes(goal->seconds / 60)),
         .where = goal->where},
        facts.limits.downtime, [](double found) { return "Expect " + text::minutes(found); },
        "the spec does not say how often anything fails");
}

GoalResult availability_result(const Facts& facts, const model::AvailabilityGoal& goal) {
  GoalResult result{
      .name = "availability", .goal = fmt::format("an availability of {} %", goal.percent), .where = goal.where};
  if (!facts.availability) return as_not_checked(result, "the spec does not say how often anything fails");
  if (availability::meets(facts.availability, goal)) return result;
  return as_missed(result, fmt::format("That allows {} of downtime a year, and the application may have {}",
                                       text::downtime(availability::minutes_allowed_by(goal.percent)),
                                       text::downtime(facts.availability->guaranteed_minutes())));
}

GoalResult without_capacity(const Facts& facts, const GoalResult& result) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.control == model::Control::decentralized)
    return as_not_checked(result, "Swarm places no tasks in a decentralized plan", "remove the goal");
  if (cluster.services_unread) return as_not_checked(result, "the services could not be read");
  if (!facts.quorum) return for_lack_of_managers(facts, result);
  if (!application::workers_stand_for_services(cluster))
    return as_not_checked(result, "no service has tasks to place, or there are too many", "remove the goal");
  return as_not_checked(
      result, "the spec has no services",
      facts.with_stack_files ? "" : "add the services to the spec, or name their stack file after it");
}

GoalResult capacity_result(const Facts& facts, std::size_t index) {
  const model::CapacityGoal& goal = facts.cluster.goals.capacity[index];
  GoalResult result{.name = "capacity." + goal.level,
                    .goal = "room for all tasks after the loss of " + text::counted(goal.count, goal.level),
                    .where = goal.where};
  if (!facts.capacity) return without_capacity(facts, result);
  const capacity::CapacityGoalJudged& judged = facts.capacity->goals[index];
  if (!judged.met)
    return as_missed(result, without_words(judged.worst->lost) + ", " + capacity::bottlenecks_words(*judged.worst));
  if (!judged.proved) return as_not_checked(result, kTooManyLosses);
  if (facts.capacity->judged()) return result;
  return as_not_checked(result, "that needs the size of every node and services that reserve CPUs or memory");
}

GoalResult for_lack_of_edges(const GoalResult& result) {
  return as_not_checked(result, "the spec has no edge", "give a region kind = \"edge\", or remove the goal");
}

GoalResult edge_result(const Facts& facts, std::size_t index) {
  const model::EdgeGoal& goal = facts.cluster.goals.edges[index];
  GoalResult result{.name = "edges." + goal.level,
                    .goal = "a home for every edge after the loss of " + text::counted(goal.count, goal.level),
                    .where = goal.where};
  if (facts.edges.edges.empty()) return for_lack_of_edges(result);
  const edges::EdgeGoalJudged& judged = facts.edges.goals[index];
  if (judged.met) return judged.proved ? result : as_not_checked(result, kTooManyLosses);
  return as_missed(result, fmt::format("{}, no home serves {}", without_words(judged.lost),
                                       any_of_names(model::place_ids(facts.cluster.topology, judged.dark), " and ")));
}

GoalResult edge_rtt_result(const Facts& facts, const model::StatedTime& goal) {
  GoalResult result{.name = "edge_rtt",
                    .goal = fmt::format("at most {} from an edge to its home while all locations are up",
                                        text::milliseconds(goal.seconds * 1000)),
                    .where = goal.where};
  const std::optional<edges::EdgeRttJudged>& rtt = facts.edges.rtt;
  if (facts.edges.edges.empty() || !rtt) return for_lack_of_edges(result);
  if (!rtt->met() && rtt->edge)
    return as_missed(result, fmt::format("From {} it is {}", facts.cluster.topology.places[*rtt->edge].id,
                                         text::milliseconds(rtt->found_ms)));
  if (rtt->unknown > 0) return as_not_checked(result, "the spec lacks a round-trip time between an edge and its home");
  return rtt->edge ? result : as_not_checked(result, "no home serves an edge");
}

}  // namespace

std::string_view name_of(GoalState state) {
  constexpr std::array<std::string_view, 3> kStates{"met", "missed", "not_checked"};
  return kStates.at(static_cast<std::size_t>(state));
}

std::vector<GoalResult> goal_results(const Facts& facts) {
  const model::Goals& goals = facts.cluster.goals;
  std::vector<GoalResult> results;
  results.reserve(goals.survive.size() + goals.application.size());
  for (std::size_t i = 0; i < goals.survive.size(); ++i) results.push_back(survival_result(facts, i));
  for (std::size_t i = 0; i < goals.application.size(); ++i) results.push_back(application_result(facts, i));
  if (goals.availability) results.push_back(availability_result(facts, *goals.availability));
  add_limits(facts, results);
  for (std::size_t i = 0; i < goals.capacity.size(); ++i) results.push_back(capacity_result(facts, i));
  for (std::size_t i = 0; i < goals.edges.size(); ++i) results.push_back(edge_result(facts, i));
  if (goals.edge_rtt) results.push_back(edge_rtt_result(facts, *goals.edge_rtt));
  return results;
}

std::optional<std::vector<std::string>> loss_of_all_workers(const Facts& facts, const model::SurvivalGoal& goal) {
  if (!application::workers_stand_for_services(facts.cluster)) return std::nullopt;
  const auto& [level, count] = goal.losses.front();
  application::WorkersLeft left =
      application::workers_after_any(facts.cluster.topology, facts.application, facts.workers, level, count);
  return left.least > 0 ? std::nullopt : std::optional(std::move(left.lost));
}

}  // namespace planner::rules
