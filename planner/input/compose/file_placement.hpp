#pragma once
// Finds services of a compose file that choose their nodes themselves.
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::compose {

/// True for a global service, and for one with a constraint on managers, a node or a label. Such services do not get
/// the constraint on workers that others get. `service` is in the long form.
bool places_itself(const yaml::YamlValue& service);

}  // namespace planner::compose
