#pragma once
// The input of the commands that give a verdict: a spec or a dump, stack files, or both.
#include <string>
#include <vector>

#include "cli/ask_swarm.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace cli {

struct JudgedInput {
  LayoutText layout;  // with stack files alone: the name of the first one, and no text
  std::vector<planner::model::GivenStack> stacks = {};
  planner::model::Typed typed = {};                   // its further files and its context
  std::vector<planner::text::Finding> as_saved = {};  // what Docker refuses in the way that the stack files are saved

  /// As input_files, with the stack files. Adds the texts of this input to `read`.
  planner::model::InputFiles files(planner::text::Sources& read, const VariableArguments& variables,
                                   const planner::model::PlaceLabels& places, const std::string& root) const;
};

/// One value of --stack.
struct FileOfStack {
  std::string stack, file;
};

/// Throws Error with exit code 2 for a value that is not NAME=FILE.
std::vector<FileOfStack> files_of_stacks(const LiveArguments& swarm);

/// The options again, each with a space in front, for a command that the output offers.
std::string typed_options(const planner::model::PlaceLabels& places, const VariableArguments& variables = {});

/// As read_layout, but any of the files may be a stack file, and `first` may be empty if there is a --stack.
JudgedInput read_judged_input(const std::string& first, const LiveArguments& swarm, Streams& streams);

}  // namespace cli
