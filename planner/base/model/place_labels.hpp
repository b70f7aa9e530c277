#pragma once
// The user's options for the places of nodes in a running Swarm. planner::live reads them.
#include <string>
#include <string_view>
#include <vector>

namespace planner::model {

struct PlaceLabels {
  std::vector<std::string> by;  // "zone=az": the node label az; "zone={1}": the first group of `hosts`. Empty: the
                                // labels that are commonly used
  std::string hosts;            // a regular expression for whole host names; may be empty
  std::string file = {};        // of a table of places, in place of these; may be empty
  std::string table = {};       // its content
};

/// Stands for a label where places come from such a table.
inline constexpr std::string_view kFromPlaceTable = "{table}";

}  // namespace planner::model
