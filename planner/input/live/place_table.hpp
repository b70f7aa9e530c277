#pragma once
// The user's own table of places, for nodes whose labels and host names do not show where they are.
#include <map>
#include <string>
#include <string_view>

#include "planner/input/live/places.hpp"

namespace planner::live {

struct PlaceTable {
  std::vector<PlaceSource> sources;                   // of its columns, outermost first
  std::map<std::string, Location, std::less<>> rows;  // by host name or id of a node
  std::string error;                                  // with the number of the line
};

/// The first line names the columns: host, and one or more of group, region, zone and rack. Values are separated by
/// commas, semicolons, tabs or blanks. Skips empty lines and those that start with #.
PlaceTable read_place_table(std::string_view text);

}  // namespace planner::live
