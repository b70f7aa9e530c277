#pragma once
// Lets `report --against` compare conditions with those in a JSON report of swarmplan 0.5.0 or older. A condition is
// something that must be true for the report's verdict (which failures the application survives) to hold, such as
// "every node has the image of web". Those releases stored only the text of a condition, without an identifier of its
// kind, and worded some conditions differently.
#include <string_view>

namespace planner::comparison {

/// Returns true if the text `present` demands no more than the text `earlier`: it is a known rewording, or it has a
/// subset of the words, as when it names fewer services.
bool asks_no_more(std::string_view earlier, std::string_view present);

/// Returns false if release 0.5.0 did not check for this kind of condition, such as "node-labels". An old report then
/// cannot show whether such a condition is new.
bool was_looked_for(std::string_view kind);

}  // namespace planner::comparison
