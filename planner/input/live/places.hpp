#pragma once
// Where the nodes of a running Swarm are: a group, region, zone and rack for each, from its labels or its host name.
#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

constexpr std::array kPlaceLevels = {model::Level::group, model::Level::region, model::Level::zone, model::Level::rack};

/// The names of the places around a node, outermost first; empty for a level that the node lacks.
using Location = std::array<std::string, kPlaceLevels.size()>;

struct PlaceSource {
  model::Level level{};
  std::string from;  // a label key, or a pattern with {1}
};

struct Places {
  std::vector<PlaceSource> sources;  // outermost first; empty: no node has a label of place
  std::vector<Location> locations;   // by node of the dump; the outermost level is empty for a node without a place
  std::string error;                 // why the user's request cannot be read; then there is nothing else
  int error_line = 0;                // in the table of places; 0: the error is not in it
};

/// Without a request, looks for the labels of `common_place_labels`.
Places find_places(const Swarm& dump, const model::PlaceLabels& request);

/// Keys that name places of a level, the most specific first. The first one that a node has gives the level.
std::span<const std::string_view> common_place_labels(model::Level level);

}  // namespace planner::live
