#pragma once
// Reads the stacks of a cluster: their files define what runs, the spec defines where.
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::compose {

/// Fills cluster.services, objects and changes from the files of cluster.stacks. `spec` is the spec's name in
/// messages. Returns the errors, and leaves out each stack that has one: files that are missing, not YAML, larger
/// than 4 MiB or nested too deep, and everything that `docker stack deploy` refuses and no step can convert.
std::vector<text::Finding> read_compose(model::Cluster& cluster, std::string_view spec,
                                        const model::InputFiles& inputs);

/// Returns true if one of those errors is a wrong value in the spec or its bases, which makes the spec invalid.
bool is_error_of_spec(const text::Finding& error, std::string_view spec);

}  // namespace planner::compose
