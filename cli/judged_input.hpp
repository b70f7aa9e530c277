#pragma once
// This file reads the input of the commands that evaluate which failures an application survives, such as `report`. The
// input is a layout, stack files, or both. A layout describes the nodes: it is either a spec (a TOML file) or a dump
// (saved output of Docker about a running Swarm). `streams` has the command's standard input, output and error.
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

  /// Returns the stack files and a callback through which the analysis reads the files that they or the spec name. All
  /// texts are recorded by file name in `read`, which must outlive the result. The other parameters are command-line
  /// options: `variables` says where compose variables get their values, `places` how to find the zone and region of a
  /// dump's nodes, and `root`, unless empty, confines the callback to one folder.
  planner::model::InputFiles files(planner::text::Sources& read, const VariableArguments& variables,
                                   const planner::model::PlaceLabels& places, const std::string& root) const;
};

/// FileOfStack holds one value of --stack NAME=FILE.
struct FileOfStack {
  std::string stack, file;
};

/// Parses the values of --stack in `swarm`, which holds the options --live, --context and --stack and any further
/// files. Throws Error with exit code 2 for a value that is not NAME=FILE with a valid stack name.
std::vector<FileOfStack> files_of_stacks(const LiveArguments& swarm);

/// Turns parsed options back into text, each with a leading space, for a command that the output suggests.
std::string typed_options(const planner::model::PlaceLabels& places, const VariableArguments& variables = {});

/// Reads the file `first` and the files or the running Swarm that the options in `swarm` name, and sorts them into the
/// layout and the stack files. `first` may be empty if --stack is given.
JudgedInput read_judged_input(const std::string& first, const LiveArguments& swarm, Streams& streams);

}  // namespace cli
