#pragma once
// Prepares the stack files of one deployment for the lint rules, by interpolating their variables and merging the
// files. A StackFile is a parsed stack file, and a StackReading holds either one of those or the parse errors.
// `variables` maps names to values. A Finding is a diagnostic with its position in a file.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::pipeline {

/// Interpolates the variables as `docker stack deploy` does. Passwords stay variables, so that no finding shows one.
/// With `others_stay_open`, so do the variables without a value.
stackfile::StackReading with_values(stackfile::StackFile file, const model::Variables& variables,
                                    bool others_stay_open = false);

/// Sets a text whose variables have got their values. The client makes a number or a boolean of it for some keys, and
/// reads numbers as decimal ones. `key` may be null.
void set_interpolated(yaml::YamlValue& value, std::string text, const docker::ComposeKey* key);

/// MergedBy selects the merge rules of `docker stack deploy` or those of Docker Compose.
enum class MergedBy { deploy, compose };

/// Merges the files in `names`, whose texts must be in `sources`, a map from file name to text. Later files win. Each
/// source position in the result has the index of its file, counted from 1. Without `variables`, nothing is
/// interpolated. The result has no stack if a file cannot be parsed.
stackfile::StackReading merge_stacks(const text::Sources& sources, const std::vector<std::string>& names,
                                     const std::optional<model::Variables>& variables, MergedBy by = MergedBy::deploy,
                                     bool others_stay_open = false);

/// Merges the files of a stack that the cluster has read as they are written, and looks at the files that they name.
stackfile::StackReading merge_stack_of(const model::Cluster& cluster, const model::StackSource& stack,
                                       const model::InputFiles& inputs);

/// Gives each finding on the merged stack the name of the file that it is in. `names` is the list that was merged.
void name_origins(std::vector<text::Finding>& findings, const std::vector<std::string>& names);

}  // namespace planner::pipeline
