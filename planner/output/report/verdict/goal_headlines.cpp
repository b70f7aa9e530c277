#include "planner/output/report/verdict/goal_headlines.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::report {
namespace {

using rules::GoalResult;
using rules::GoalState;

int count_goals(const ReportContext& context, GoalState state) {
  return static_cast<int>(std::ranges::count(context.goals, state, &GoalResult::state));
}

bool is_met_survival(const GoalResult& result) { return result.state == GoalState::met && result.survival != nullptr; }

/// "both goals are met", "1 of 2 goals is met"
std::string met_goals_words(const ReportContext& context) {
  const int met = count_goals(context, GoalState::met), all = static_cast<int>(context.goals.size());
  if (met < all) return fmt::format("{} of {} goals {} met", met, all, met == 1 ? "is" : "are");
  return all == 1 ? "the goal is met" : all == 2 ? "both goals are met" : fmt::format("all {} goals are met", all);
}

/// "any one zone", "any one zone and one node together"
std::string loss_of_goal(const model::SurvivalGoal& goal) {
  std::vector<std::string> losses;
  losses.reserve(goal.losses.size());
  for (const auto& [level, count] : goal.losses)
    losses.push_back(fmt::format("{} {}", text::number_word(count), count == 1 ? level : text::plural(level)));
  return fmt::format("any {}{}", text::join(losses, " and "), losses.size() > 1 ? " together" : "");
}

std::string losses_of_met_goals(const ReportContext& context, bool of_application) {
  std::vector<std::string> losses;
  for (const GoalResult& result : context.goals)
    if (is_met_survival(result) && result.of_application == of_application)
      losses.push_back(loss_of_goal(*result.survival));
  std::ranges::sort(losses);
  return text::join(losses, " or ");
}

struct Survivors {
  std::string sentence;  // The sentence is empty if no goal on losses is met.
  bool several = false;
};

/// Without services, the goal for the application is about the workers.
Survivors survivors_of_goals(const ReportContext& context) {
  const model::Cluster& cluster = context.facts.cluster;
  const std::string of_quorums = losses_of_met_goals(context, false), of_all = losses_of_met_goals(context, true);
  const bool declared = std::ranges::any_of(cluster.quorums, [](const auto& each) { return !each.assumed; });
  const std::string_view quorums = !declared          ? "the managers"
                                   : context.managers ? "the managers and the declared quorums"
                                                      : "the declared quorums";
  const bool bare = application::workers_stand_for_services(cluster);
  const std::string all = bare ? "the Swarm" : cluster.only_stack.empty() ? "the application" : "this stack";
  const std::string_view worker = bare ? ", with a worker left" : "";
  if (of_all.empty())
    return {of_quorums.empty() ? "" : fmt::format("{} survive the loss of {}", quorums, of_quorums), true};
  if (of_quorums == of_all && !bare && context.managers)
    return {fmt::format("the Swarm and {} survive the loss of {}", all, of_all), true};
  const std::string sentence = fmt::format("{} survives the loss of {}{}", all, of_all, worker);
  if (of_quorums.empty() || of_quorums == of_all) return {sentence, false};
  return {fmt::format("{}, and {} survive the loss of {}", sentence, quorums, of_quorums), true};
}

/// Returns the single losses that stop a part and that no goal covers.
std::vector<std::string> losses_beyond_goals(const ReportContext& context) {
  std::vector<std::string> losses;
  const auto add = [&](const std::string& loss) {
    if (std::ranges::find(losses, loss) == losses.end()) losses.push_back(loss);
  };
  for (const Weakness& weak : context.verdict.weaknesses) {
    if (!weak.hit.outcome.stops() || !is_beyond_goals(context, *weak.hit.part)) continue;
    if (weak.level == "node" && !names_the_loss(context, weak))
      add("some single nodes");
    else
      std::ranges::for_each(weak.lost, add);
  }
  if (const model::FailureDomain* domain = rules::domain_of_all_workers(context.facts);
      domain != nullptr && goals_promise_application(context))
    add(domain->id);
  return losses;
}

Paragraph met_headline(const ReportContext& context) {
  std::vector<std::string> others, sentences;
  for (const GoalResult& result : context.goals)
    if (result.state == GoalState::met && result.survival == nullptr) others.push_back(result.goal);
  const Survivors survivors = survivors_of_goals(context);
  const std::string lead =
      text::upper(met_goals_words(context)) + (context.facts.cluster.only_stack.empty() ? ":" : " FOR THIS STACK:");
  if (survivors.sentence.empty()) return {fmt::format("{}.", fmt::join(others, "; ")), lead, "", 0};
  if (const std::vector<std::string> beyond = losses_beyond_goals(context); !beyond.empty())
    sentences.push_back(fmt::format("{} not survive the loss of {}, which no goal asks for.",
                                    survivors.several ? "They do" : "It does", any_of_names(beyond, " or ")));
  if (!others.empty()) sentences.push_back(fmt::format("Also met: {}.", fmt::join(others, "; ")));
  return {fmt::to_string(fmt::join(sentences, " ")), fmt::format("{} {}.", lead, text::upper(survivors.sentence)), "",
          0};
}

bool has_met_goal(const ReportContext& context, auto&& fits) {
  return count_goals(context, GoalState::missed) == 0 &&
         std::ranges::any_of(context.goals,
                             [&](const GoalResult& each) { return is_met_survival(each) && fits(each); });
}

}  // namespace

Paragraph met_goals_after_worse(const ReportContext& context) {
  std::vector<std::string> others;
  for (const GoalResult& result : context.goals)
    if (result.state == GoalState::met && result.survival == nullptr) others.push_back(result.goal);
  std::string words = survivors_of_goals(context).sentence;
  if (!words.empty())
    words = fmt::format("{}{}, as the {}.", text::upper(words.substr(0, 1)), words.substr(1),
                        context.goals.size() == 1 ? "goal asks" : "goals ask");
  if (!others.empty()) words += fmt::format("{}Goals met: {}.", words.empty() ? "" : " ", fmt::join(others, "; "));
  return plain(words);
}

bool begins_with_met_goals(const ReportContext& context) {
  return count_goals(context, GoalState::missed) == 0 && count_goals(context, GoalState::met) > 0;
}

std::vector<Block> goal_headlines(const ReportContext& context) {
  std::vector<Block> blocks;
  for (const GoalResult& result : context.goals)
    if (result.state == GoalState::missed)
      blocks.emplace_back(Paragraph{result.in_headline && context.is_short()
                                        ? result.goal + "."
                                        : fmt::format("{}. {}.", result.goal, result.why),
                                    "GOAL MISSED:", "", 0});
  if (begins_with_met_goals(context)) blocks.emplace_back(met_headline(context));
  for (const GoalResult& result : context.goals)
    if (result.state == GoalState::not_checked)
      blocks.emplace_back(
          Paragraph{fmt::format("{}, because {}.", result.goal, result.why), "GOAL NOT CHECKED:", "", 0});
  return blocks;
}

bool is_beyond_goals(const ReportContext& context, const application::Part& part) {
  const bool votes =
      part.kind == application::PartKind::swarm || (part.kind == application::PartKind::quorum && !part.basis.assumed);
  return has_met_goal(context, [&](const GoalResult& each) { return votes || each.of_application; });
}

bool goals_promise_application(const ReportContext& context) {
  return has_met_goal(context, [](const GoalResult& each) { return each.of_application; });
}

bool goals_say_all(const ReportContext& context) {
  const bool only_managers = context.verdict.parts.size() == 1 && context.managers;
  return (only_managers || goals_promise_application(context)) &&
         largest_loss_of_goals(context) == largest_losses(context);
}

std::string largest_loss_of_goals(const ReportContext& context) {
  const bool whole = goals_promise_application(context);
  const auto is_covered = [&](const std::string& level) {
    return has_met_goal(context, [&](const GoalResult& each) {
      return each.of_application == whole &&
             std::ranges::count(each.survival->losses, level, [](const auto& loss) { return loss.first; }) > 0;
    });
  };
  std::string largest = is_covered("node") ? "one node" : "";
  for (const LevelLosses& level : context.verdict.levels)
    if (is_covered(level.level)) largest = "one " + level.level;
  return largest;
}

std::string count_missed_goals(const ReportContext& context) {
  const int missed = count_goals(context, GoalState::missed);
  if (missed == 0) return "";
  return context.goals.size() == 1 ? "1 goal missed"
                                   : fmt::format("{} of {} goals missed", missed, context.goals.size());
}

std::string result_with_goals(const ReportContext& context, const std::string& verdict) {
  if (context.goals.empty()) return verdict;
  if (const std::string missed = count_missed_goals(context); !missed.empty()) return verdict + "; " + missed;
  if (const int open = count_goals(context, GoalState::not_checked); open > 0)
    return fmt::format("{}; {} not checked", verdict, text::counted(open, "goal"));
  if (!is_all_clear(context) && !goals_promise_application(context)) return verdict;
  const std::string both = met_goals_words(context) + "; " + verdict;
  return text::width_of(both) <= kRoomOfResult ? both : verdict;
}

Section other_goals_section(const ReportContext& context) {
  std::vector<std::string> met;
  for (const GoalResult& result : context.goals)
    if (result.state == GoalState::met) met.push_back(result.goal);
  if (met.empty() || count_goals(context, GoalState::missed) == 0) return {};
  return {"", {plain(fmt::format("Goals met: {}.", fmt::join(met, "; ")))}};
}

}  // namespace planner::report
