#pragma once
// This file reads the input of the commands that evaluate which failures an application survives, such as `report`. The
// input is a layout, stack files, or both. A layout describes the nodes: it is either a spec (a TOML file) or a dump
// (saved output of Docker about a running Swarm).
#include <string>
#include <vector>

#include "cli/ask_swarm.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace cli {

/// JudgedInput holds the texts that a command evaluates.
struct JudgedInput {
  /// If only stack files were given, the layout has the name of the first one and no text.
  LayoutText layout;
  std::vector<planner::model::GivenStack> stacks = {};
  /// `typed` keeps the further dump files and the --context of the command line, for the commands that the output
  /// suggests.
  planner::model::Typed typed = {};
  /// `as_saved` lists the errors for stack files that Docker cannot read as they are saved, for example because of
  /// their encoding.
  std::vector<planner::text::Finding> as_saved = {};

  /// Returns the planner's access to the input: the result of input_files for these options, plus the stack files. Adds
  /// the texts of this input to `read`.
  planner::model::InputFiles files(planner::text::Sources& read, const VariableArguments& variables,
                                   const planner::model::PlaceLabels& places, const std::string& root) const;
};

/// FileOfStack holds one value of --stack NAME=FILE.
struct FileOfStack {
  std::string stack, file;
};

/// Parses the values of --stack. Throws Error with exit code 2 for a value that is not NAME=FILE with a valid stack
/// name.
std::vector<FileOfStack> files_of_stacks(const LiveArguments& swarm);

/// Turns parsed options back into text, each with a leading space, for a command that the output suggests.
std::string typed_options(const planner::model::PlaceLabels& places, const VariableArguments& variables = {});

/// Reads the file `first` and the files or the running Swarm that the options in `swarm` name, and sorts them into the
/// layout and the stack files. `first` may be empty if --stack is given.
JudgedInput read_judged_input(const std::string& first, const LiveArguments& swarm, Streams& streams);

}  // namespace cli
