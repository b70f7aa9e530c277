#pragma once
// What a report says on the availability of the application.
#include <string>

#include "planner/output/report/story.hpp"

namespace planner::report {

/// The figure, its main causes, and what it leaves out. Empty without failure rates.
std::vector<Block> availability_blocks(const rules::Facts& facts, Length length);

/// The lines that give a spec the failure rates that it lacks. Empty if the input is not a spec. A spec that has some
/// rates, or no application, gets them only with `details`.
Section missing_rates_section(const rules::Facts& facts, bool details);

/// A sentence on what the advice for these parts does to their downtime, after a space. Empty without a figure.
std::string downtime_gain_words(const rules::Facts& facts, application::Kind kind, const std::vector<std::string>& ids);

/// A sentence on the availability once all advice is followed. Empty without a figure.
std::string availability_after_words(const rules::Facts& facts);

}  // namespace planner::report
