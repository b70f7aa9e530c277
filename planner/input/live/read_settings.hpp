#pragma once
// Reads the `Spec` of a service in a dump.
#include <vector>

#include "planner/input/live/dump.hpp"
#include "planner/input/live/json_values.hpp"

namespace planner::live {

/// Fills all of the service but its position.
void read_settings(const JsonValue& spec, model::Service& service);

/// Appends a definition for each named volume that the service mounts.
void add_volumes(const JsonValue& spec, std::vector<yaml::YamlField>& volumes);

GenericResources read_generic(const JsonValue& resources);

}  // namespace planner::live
