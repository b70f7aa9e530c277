#pragma once
// Converts container_name, links and network_mode.
#include "planner/input/compose/conversion.hpp"

namespace planner::compose {

void rewrite_connections(Conversion& conversion, yaml::YamlValue& root);

/// Appends to a list of the service and creates it if necessary.
void add_to_list(yaml::YamlValue& service, std::string_view key, yaml::YamlValue item);

}  // namespace planner::compose
