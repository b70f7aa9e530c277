#pragma once
// This file reads the input of the commands that evaluate which failures an application survives, such as `report`. The
// input is a layout, stack files, or both. A layout describes the nodes: it is either a spec (a TOML file) or a dump
// (saved output of Docker about a running Swarm). A dump may be split over several files.
//
// In the functions below, the parameter `swarm` holds the options --live, --context and --stack, and the file arguments
// after the first. `streams` has the command's standard input, output and error.
#include <optional>
#include <string>
#include <vector>

#include "cli/files/layout_text.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace cli {

/// JudgedInput holds the texts that a command evaluates.
struct JudgedInput {
  /// `layout` has the file name and text of the spec or dump. If only stack files were given, it has the name of the
  /// first one and no text.
  LayoutText layout;
  /// Each item has the name and text of a stack file, and the stack's name if --stack gave one.
  std::vector<planner::model::GivenStack> stacks = {};
  /// `typed` holds pieces of the user's command line, quoted for the shell, so that the commands which the output
  /// suggests can repeat them. Only two fields are set here: `typed.context`, such as " --context prod", and
  /// `typed.parts`, which is " tasks.txt" for a dump given as `nodes.txt tasks.txt`.
  planner::model::Typed typed = {};
  /// If true, some of the `stacks` were found in a folder.
  bool stacks_guessed = false;
  /// A spec that was named beside a dump gives the places of its nodes, as with --places.
  std::optional<LayoutText> places_spec = {};
  /// The verdict is limited to this stack, unless the name is empty.
  std::string only_stack = {};

  /// Returns what the parser needs besides `layout`: the `stacks`, `typed` completed by typed_options, and a callback
  /// that reads the files which the input refers to, such as an env_file. All texts are recorded by file name in
  /// `read`, which must outlive the result. `variables` holds --env-file and --interpolate. `places` holds the options
  /// that give a dump's nodes their zones and regions, such as --places. If `root` is not empty, the callback reads
  /// only inside that folder.
  planner::model::InputFiles files(planner::text::Sources& read, const VariableArguments& variables,
                                   planner::model::PlaceLabels places, const std::string& root) const;
};

/// FileOfStack holds one value of --stack NAME=FILE.
struct FileOfStack {
  std::string stack, file;
};

/// Parses the values of --stack in `swarm`. Throws Error with exit code 2 for a value that is not NAME=FILE with a
/// valid stack name.
std::vector<FileOfStack> files_of_stacks(const LiveArguments& swarm);

/// Turns parsed options back into text, such as " --places zones.csv --env-file .env", for a command that the output
/// suggests.
std::string typed_options(const planner::model::PlaceLabels& places, const VariableArguments& variables = {});

/// Reads `first`, the first file argument, and the files in `swarm`, and sorts them into the layout and the stack
/// files. With --live or --context, the layout comes from the running Swarm. `first` may be empty if --stack is given.
/// It also reads the recipes into which `report --fix` has moved services, unless they are outside `root`.
JudgedInput read_judged_input(const std::string& first, const LiveArguments& swarm, const std::string& root,
                              Streams& streams);

}  // namespace cli
