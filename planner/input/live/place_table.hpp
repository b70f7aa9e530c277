#pragma once
// Reads the table of `--places FILE`, in which the user says where each node of a running Swarm is: in which group of
// regions, region, zone and rack. It is needed when labels and host names do not show these places.
//
// A heading line names the columns, in any order: the host, and one or more of group, region, zone and rack. Other
// columns, and lines above the heading, are ignored. Values are separated by commas, semicolons, tabs, bars or spaces.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/input/live/places.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

/// Looks up each node of `dump`, the parsed state of the Swarm, in the table. `request` holds the user's options, with
/// the content of FILE in `request.table`. The result has the places of each node, or an error message with its line.
Places places_in_table(const Swarm& dump, const model::PlaceLabels& request);

/// Returns whether the text has the heading line of such a table.
bool names_places(std::string_view table);

/// Returns sentences that warn of ignored columns whose heading is a kind of place, such as "room" or "city", of empty
/// region and zone cells, and of placeholders such as "TBD". Each sentence names its line.
std::vector<std::string> notes_on_places(std::string_view table);

}  // namespace planner::live
