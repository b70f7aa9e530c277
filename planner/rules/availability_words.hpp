#pragma once
// The words on availability that the report and the findings share.
#include <string>

#include "planner/analysis/availability/availability.hpp"

namespace planner::rules {

/// "db", "the managers", "the entry".
std::string name_in_downtime(application::Kind kind, const std::string& id);

/// "db (240 min) and the managers (20 s)": the few parts that cause most of the time. Empty if none causes any.
std::string main_causes(const availability::Availability& found);

/// The names in Availability::never_promised.
std::string never_promised_words(const availability::Availability& found);

/// Why the goal is missed, as a clause with the figures.
std::string missed_availability_words(const availability::Availability& found, const model::AvailabilityGoal& goal);

}  // namespace planner::rules
