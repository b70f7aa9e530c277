#pragma once
// Converts short forms to mappings.
#include <string>

#include "planner/input/compose/conversion.hpp"

namespace planner::compose {

/// "8080:80/udp", ranges, numbers → target, published, protocol, mode. Reports ports that Swarm cannot publish.
void lengthen_ports(Conversion& conversion, yaml::YamlValue& service, const std::string& path);

/// "data:/var/lib/data:ro" → type, source, target … Keeps an entry whose type depends on a variable.
void lengthen_volumes(Conversion& conversion, yaml::YamlValue& service, const std::string& path);

/// environment → a mapping, env_file → a list of mappings.
void lengthen_environment(Conversion& conversion, yaml::YamlValue& service, const std::string& path);

/// "K=V" → a mapping. Docker replaces variables in list items and not in the keys of a mapping; here all names are as
/// in a list: $NAME is a variable, $$ a dollar.
void lengthen_pairs(Conversion& conversion, yaml::YamlValue& map, std::string_view key, const std::string& path,
                    bool null_if_bare);

}  // namespace planner::compose
