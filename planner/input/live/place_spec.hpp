#pragma once
// Takes the places of a running Swarm's nodes from the spec with which it was planned.
#include "planner/input/live/places.hpp"

namespace planner::live {

/// Returns true if the file of --places is a spec, and not a table.
inline bool is_spec_of_places(std::string_view file) { return file.ends_with(".toml"); }

/// Finds each node of `dump` by its host name in the spec, whose text is `request.table`. A place has its full name,
/// as in the labels of a plan. A node that the spec does not name has no zone.
Places places_in_spec(const Swarm& dump, const model::PlaceLabels& request);

}  // namespace planner::live
