#pragma once
// The input besides a spec or dump: the files that it names, values for their variables, and the places of nodes.
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/stack_variables.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::model {

/// A config may have any content, so a file that is not UTF-8 has a `text` too: its ASCII characters, for a search. Its
/// `why` and `fix` are set, and code that takes values from the text must report them.
struct FileReading {
  std::optional<std::string> text;
  std::string why;                        // why there is no text: "there is no such file"
  std::string fix = {};                   // if the file was not looked at: how to allow it
  std::optional<std::string> saved = {};  // its bytes, if they differ from the cleaned text: Docker reads these
  bool absent = false;                    // there is no such file
  bool is_executable = false;             // The owner of the file may run it.
  /// If the path is a folder, it has the entries with these sorted names.
  std::optional<std::vector<std::string>> entries = {};
};

/// Reads a file. `path` is relative to the working directory, as in messages.
using FileLookup = std::function<FileReading(const std::string& path)>;

/// The user's options for what a running Swarm does not show: the places of its nodes, and the storage that they share.
struct PlaceLabels {
  std::vector<std::string> by;  // "zone=az": the node label az; "zone={1}": the first group of `hosts`. Empty: the
                                // labels that are commonly used
  std::string hosts;            // a regular expression for whole host names; may be empty
  std::string file = {};        // of a table of places, in place of these; may be empty
  std::string table = {};       // its content
  std::vector<std::string> shared = {};  // as Cluster::shared
  /// By host name, the labels that the user is told to set before the deploy.
  std::multimap<std::string, std::pair<std::string, std::string>> to_be_set = {};
  FileLookup read = {};  // for the specs that `file` extends
};

/// Stands for a label where places come from such a table.
inline constexpr std::string_view kFromPlaceTable = "{table}";

struct FileFound {
  std::optional<std::uintmax_t> bytes = {};  // of a regular file; nullopt for anything else, or if it is barred
  std::string barred = {};                   // why nobody looked: "it is outside of the repository; …"

  bool is_absent() const { return !bytes && barred.empty(); }
};

/// Looks for a file, and does not open it.
using FileSize = std::function<FileFound(const std::string& path)>;

/// A file of --env-file.
struct GivenEnvFile {
  std::string name;  // for messages
  std::string text;
  std::string from_spec = {};  // Its path, for the plan. It is empty for a pipe, which cannot be read again.
};

/// A stack file that the user names on the command line.
struct GivenStack {
  std::string name;  // for messages
  std::string text;
  std::string stack = {};                      // the NAME of --stack; empty without it
  std::optional<text::Finding> as_saved = {};  // why Docker refuses the file in the way that it is saved
};

/// The command line, for the commands that the output offers. Each text is quoted, and has a space in front.
struct Typed {
  std::string parts = {};  // further files of the same dump
  std::string context = {};
  std::string places = {};     // the options that gave PlaceLabels, and --root
  std::string variables = {};  // those that gave Variables
  std::string lint = {};       // what `lint` needs in addition, to give the findings of a report
  std::string folder = {};     // in which the stack files were found; neither quoted nor with a space
};

struct InputFiles {
  FileLookup read;                     // empty: no file can be read
  std::optional<Variables> variables;  // of the command line and the shell
  std::string spec_from_plan = "..";   // the spec's folder, relative to the plan's
  FileSize size = {};                  // empty: sizes are unknown
  PlaceLabels places = {};             // for a dump of a running Swarm
  /// These are judged as they are written, in place of the layout's own services. Without a layout, the first one
  /// gives its name to the input.
  std::vector<GivenStack> stacks = {};
  Typed typed = {};
  /// The absolute path of the working folder. One of its parts helps to name a stack that has no name.
  std::string working_folder = {};
  std::string only_stack = {};  // the NAME of --stack NAME
  bool hides_secrets = false;   // variables get no value in the keys that may hold a secret
  bool stacks_guessed = false;  // as StackSource::guessed
  bool part_of_stack = false;   // another file may define the volumes, networks, secrets and configs of `stacks`
  std::vector<GivenEnvFile> env_files = {};  // `variables` has their values, and those of --interpolate
  bool lacks_values = false;                 // a line of those files uses a variable without a value
  std::string today = {};                    // "2026-12-31", for allow comments with a last day; empty: none is over
};

}  // namespace planner::model
