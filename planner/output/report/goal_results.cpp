// Reports which goals of the spec are missed and why, which are met, and which could not be decided.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/verdict_sections.hpp"

namespace planner::report {
namespace {

struct GoalResult {
  std::string goal;    // The text reads like "survive the loss of 1 zone".
  std::string missed;  // The text says why the goal is missed. It is empty otherwise.
  bool proved = true;
  std::string_view who = {};  // This subject is put before `goal` if that text has none.
  bool in_headline = false;   // If the goal is missed, the verdict already says why.
};

bool is_single_loss(const model::SurvivalGoal& goal) {
  return std::ranges::all_of(goal.losses, [](const auto& each) { return each.second == 1; }) &&
         (goal.losses.size() == 1 || !goal.together);
}

std::string losing(const std::vector<std::string>& lost) {
  return lost.empty() ? "Even without a loss" : "Without " + any_of_names(lost, " and ");
}

GoalResult survival_result(const rules::Facts& facts, std::size_t index) {
  const model::SurvivalGoal& goal = facts.cluster.goals.survive[index];
  std::vector<std::string> losses, reasons;
  for (const auto& [level, count] : goal.losses) losses.push_back(text::counted(count, level));
  bool proved = true;
  if (facts.quorum && index < facts.quorum->goals.size()) {
    const quorum::GoalQuorum& judged = facts.quorum->goals[index];
    proved = judged.proved;
    if (!judged.met)
      reasons.push_back(fmt::format(
          "{}, {}{}", losing(judged.witness), judged.parted ? "the network is partitioned: on the largest side " : "",
          left_and_needed(judged.left, facts.quorum->managers, facts.quorum->majority, "managers")));
  }
  for (const application::MissedGoal& missed : facts.verdict.missed_survival) {
    if (missed.goal != index) continue;
    const bool stops = missed.hit.outcome.stops() && missed.hit.part->checked();
    proved = proved && stops;
    if (stops)
      reasons.push_back(fmt::format("{}, {} {}", losing(missed.lost), missed.hit.part->id,
                                    missed.hit.outcome.by_choice() ? "may stop" : "stops"));
  }
  const bool declared = std::ranges::any_of(facts.cluster.quorums, [](const auto& each) { return !each.assumed; });
  return {fmt::format("survive the loss of {}{}", text::join(losses, " and "), goal.together ? " together" : ""),
          fmt::to_string(fmt::join(reasons, ". ")), proved,
          declared ? "the managers and the declared quorums " : "the managers ",
          is_single_loss(goal) && facts.verdict.weakest != nullptr};
}

GoalResult application_result(const rules::Facts& facts, std::size_t index) {
  const auto& [level, count] = facts.cluster.goals.application[index].losses.front();
  std::vector<std::string> stopped, unknown, reasons;
  for (const application::MissedGoal& missed : facts.verdict.missed_application)
    if (missed.goal == index) (missed.hit.outcome.stops() ? stopped : unknown).push_back(part_name(*missed.hit.part));
  if (!stopped.empty()) reasons.push_back("Such a loss can stop " + any_of_names(stopped, " and "));
  if (!unknown.empty()) reasons.push_back("That is not known for " + any_of_names(unknown, " and "));
  if (reasons.empty()) return {"survives the loss of " + text::counted(count, level), "", true, "the application "};
  return {"keep the application working after the loss of " + text::counted(count, level),
          fmt::to_string(fmt::join(reasons, ". ")), true, "", count == 1 && facts.verdict.weakest != nullptr};
}

void add_limits(const failure::Limits& limits, std::vector<GoalResult>& results) {
  const auto add = [&](const failure::Limit& limit, std::string goal, const std::string& found) {
    results.push_back({std::move(goal), limit.met ? "" : found});
  };
  if (const std::optional<failure::Limit>& most = limits.max_managers)
    add(*most, fmt::format("at most {} managers", most->allowed), fmt::format("There are {}", most->found));
  if (const std::optional<failure::Limit>& most = limits.commit_latency)
    add(*most, "a commit latency of at most " + text::milliseconds(most->allowed),
        fmt::format("With the slowest leader it is {}", text::milliseconds(most->found)));
  if (const std::optional<failure::Limit>& most = limits.downtime)
    add(*most, fmt::format("at most {} a year without a quorum of managers", text::minutes(most->allowed)),
        fmt::format("Expect {}", text::minutes(most->found)));
}

GoalResult availability_result(const rules::Facts& facts, const model::AvailabilityGoal& goal) {
  GoalResult result{fmt::format("an availability of {} %", goal.percent), ""};
  if (!facts.availability)
    result.missed = "The spec does not say how often anything fails";
  else if (!availability::meets(facts.availability, goal))
    result.missed = fmt::format("That allows {} of downtime a year, and the application may have {}",
                                text::downtime(availability::minutes_allowed_by(goal.percent)),
                                text::downtime(facts.availability->guaranteed_minutes()));
  return result;
}

void add_edge_goals(const rules::Facts& facts, std::vector<GoalResult>& results) {
  const model::Topology& topology = facts.cluster.topology;
  for (std::size_t i = 0; i < facts.edges.goals.size(); ++i) {
    const edges::EdgeGoalJudged& judged = facts.edges.goals[i];
    const model::EdgeGoal& goal = facts.cluster.goals.edges[i];
    results.push_back({"a home for every edge after the loss of " + text::counted(goal.count, goal.level),
                       judged.met ? ""
                                  : fmt::format("{}, no home serves {}", losing(judged.lost),
                                                any_of_names(model::place_ids(topology, judged.dark), " and ")),
                       judged.proved});
  }
  if (const std::optional<edges::EdgeRttJudged>& rtt = facts.edges.rtt; rtt && rtt->edge)
    results.push_back({fmt::format("at most {} from an edge to its home while all places are up",
                                   text::milliseconds(rtt->allowed_ms)),
                       rtt->met() ? ""
                                  : fmt::format("From {} it is {}", topology.places[*rtt->edge].id,
                                                text::milliseconds(rtt->found_ms)),
                       rtt->unknown == 0});
}

std::vector<GoalResult> goal_results(const rules::Facts& facts) {
  std::vector<GoalResult> results;
  for (std::size_t i = 0; i < facts.cluster.goals.survive.size(); ++i)
    if (GoalResult result = survival_result(facts, i); facts.quorum || !result.missed.empty())
      results.push_back(std::move(result));
  for (std::size_t i = 0; i < facts.cluster.goals.application.size(); ++i)
    results.push_back(application_result(facts, i));
  if (const auto& goal = facts.cluster.goals.availability) results.push_back(availability_result(facts, *goal));
  add_limits(facts.limits, results);
  if (facts.capacity)
    for (const capacity::CapacityGoalJudged& judged : facts.capacity->goals)
      results.push_back(
          {"room for all tasks after the loss of " + text::counted(judged.count, judged.level),
           judged.met ? "" : losing(judged.worst->lost) + ", " + capacity::bottlenecks_words(*judged.worst),
           judged.proved && facts.capacity->judged()});
  add_edge_goals(facts, results);
  return results;
}

std::vector<Block> goals_not_missed(const rules::Facts& facts, bool proved, std::string_view lead) {
  std::vector<std::string> goals;
  for (const GoalResult& result : goal_results(facts))
    if (result.missed.empty() && result.proved == proved) goals.push_back(fmt::format("{}{}", result.who, result.goal));
  if (goals.empty()) return {};
  return {plain(fmt::format("{}: {}.", lead, fmt::join(goals, "; ")))};
}

}  // namespace

std::vector<Paragraph> missed_goals(const rules::Facts& facts, Length length) {
  std::vector<Paragraph> paragraphs;
  for (const GoalResult& result : goal_results(facts))
    if (!result.missed.empty() && !(result.in_headline && length == Length::screen))
      paragraphs.push_back({fmt::format("{}. {}.", result.goal, result.missed), "GOAL MISSED:", "", 0});
  return paragraphs;
}

std::string count_missed_goals(const rules::Facts& facts) {
  const std::vector<GoalResult> results = goal_results(facts);
  const auto missed = std::ranges::count_if(results, [](const GoalResult& each) { return !each.missed.empty(); });
  if (missed == 0) return "";
  return results.size() == 1 ? "1 goal missed" : fmt::format("{} of {} goals missed", missed, results.size());
}

std::vector<Block> undecided_goals(const rules::Facts& facts) {
  return goals_not_missed(facts, false, "Goals that could not be decided");
}

Section other_goals_section(const rules::Facts& facts) {
  Section section{"", goals_not_missed(facts, true, "Goals met")};
  std::ranges::move(undecided_goals(facts), std::back_inserter(section.blocks));
  return section;
}

}  // namespace planner::report
