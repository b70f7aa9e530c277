#pragma once
// Words the first lines of a report on a spec with goals: whether they are met, and which losses lie beyond them.
#include <string>
#include <vector>

#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {

/// Returns the paragraphs on the goals that are missed or else met, and then on those that were not checked.
std::vector<Block> goal_headlines(const ReportContext& context);

/// Returns true if the first of those paragraphs says that goals are met.
bool begins_with_met_goals(const ReportContext& context);

/// Returns the paragraph that takes its place, without capitals, after a headline that is bad news.
Paragraph met_goals_after_worse(const ReportContext& context);

/// Returns true if no goal is missed, and one that is met covers the part. A loss that stops the part is then larger
/// than, or of another kind than, the losses that the user cares about.
bool is_beyond_goals(const ReportContext& context, const application::Part& part);

/// Returns true if the headline on the goals promises that the application survives, so that its conditions follow it.
bool goals_promise_application(const ReportContext& context);

/// Returns true if the headline on the goals already says that every checked part survives the largest single loss.
bool goals_say_all(const ReportContext& context);

/// Returns "1 of 2 goals missed", or an empty string if none is missed.
std::string count_missed_goals(const ReportContext& context);

/// Returns the last line of the report: `verdict`, which is a clause, with the state of the goals.
std::string result_with_goals(const ReportContext& context, const std::string& verdict);

/// Returns "one zone" for the largest single loss that a goal covers, or an empty string.
std::string largest_loss_of_goals(const ReportContext& context);

/// Lists the goals that are met, if the headline does not because another one is missed.
Section other_goals_section(const ReportContext& context);

}  // namespace planner::report
