#pragma once
// The stack files of one deployment as the rules see them: with the values of their variables, and merged.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/sources.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::pipeline {

/// The stack file as deploy reads it with these variables. Passwords stay variables, so that no finding shows one.
stackfile::StackReading with_values(stackfile::StackFile file, const model::Variables& variables);

/// Whose rules merge the files.
enum class MergedBy { deploy, compose };

/// `names` lists the files, each of which is in `sources`. Later files win. Every position in the result has the file
/// index of its origin: 1 for the first name. Returns no stack if a file cannot be read.
stackfile::StackReading merge_stacks(const text::Sources& sources, const std::vector<std::string>& names,
                                     const std::optional<model::Variables>& variables, MergedBy by = MergedBy::deploy);

/// Gives each finding on the merged stack the name of the file that it is in.
void name_origins(std::vector<text::Finding>& findings, const std::vector<std::string>& names);

}  // namespace planner::pipeline
