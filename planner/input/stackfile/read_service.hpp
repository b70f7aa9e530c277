#pragma once
// Converts the YAML of a service in a stack file or a compose file to a model::Service, from both the short and the
// long syntax. These functions report no errors, because a separate check finds values of the wrong type. A
// yaml::YamlField is one key of a mapping with its value.
#include <vector>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// Reads one entry of `services`. It leaves Service::other_keys empty.
model::Service read_service(const yaml::YamlField& entry);

/// Returns the YAML of a service without the keys that model::Service has fields for. Callers store the result in
/// Service::other_keys.
yaml::YamlValue other_keys_of(yaml::YamlValue service);

/// Reads a mapping or a list of "NAME=value", as in `environment` and `labels`. `pairs` may be null.
std::vector<model::Pair> read_pairs(const yaml::YamlValue* pairs);

/// Reads the top-level definition of a network, volume, secret or config: its name, driver, file and so on.
StackObject read_object(const yaml::YamlField& entry);

/// This key of a volume describes a cluster volume (CSI), and `docker stack deploy` ignores it. On an external volume,
/// swarmplan reads the key as a description of the existing volume, so the key is kept there and is not a mistake.
inline constexpr std::string_view kClusterSpecKey = "x-cluster-spec";

/// Returns true if the definition of a network, volume, secret or config has an `external` that is not false.
bool is_external_object(const yaml::YamlValue& definition);

/// Returns the services that `depends_on` and `links` name, in any of their forms.
std::vector<std::string> read_depends_on(const yaml::YamlValue& service);

/// Returns those with the condition service_completed_successfully.
std::vector<model::Text> read_awaited(const yaml::YamlValue& service);

}  // namespace planner::stackfile
