#pragma once
// Reads a service of a stack file or a compose file, in short and long forms. It reports nothing: key_shapes.hpp finds
// values of the wrong type.
#include <vector>

#include "planner/input/stackfile/stack_file.hpp"

namespace planner::stackfile {

/// Fills all fields but Service::other_keys.
model::Service read_service(const yaml::YamlField& entry);

/// What read_service does not read of a service, for Service::other_keys.
yaml::YamlValue other_keys_of(yaml::YamlValue service);

/// Reads a mapping, or a list of "NAME=value".
std::vector<model::Pair> read_pairs(const yaml::YamlValue* pairs);

StackObject read_object(const yaml::YamlField& entry);

/// Deploy ignores this key of a volume. Beside `external`, swarmplan reads it as a description of the volume that
/// exists, so it is kept there, and is not a mistake.
inline constexpr std::string_view kClusterSpecKey = "x-cluster-spec";

bool is_external_object(const yaml::YamlValue& definition);

/// The services that `depends_on` and `links` name, in any of their forms.
std::vector<std::string> read_depends_on(const yaml::YamlValue& service);

}  // namespace planner::stackfile
