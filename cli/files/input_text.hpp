#pragma once
// This file reads the user's input files as UTF-8 text, which the module planner::intake cleans. An input is, for
// example, a stack file, a spec (the TOML file that describes a Swarm) or a dump (saved output of Docker about a
// running Swarm). `streams` has the command's standard input, output and error.
#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

#include "cli/console/streams.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/intake/take_in.hpp"

namespace cli {

/// An Input holds the cleaned text of a file and its Form, which records how the file is saved.
using planner::intake::Input;

/// Reads and cleans a file, or standard input for "-". A large dump is read in pieces. Throws Error with exit code 2 if
/// the input is unreadable, too large or not UTF-8.
Input open_input(const std::string& name, std::istream& in);

/// Reads an env file. Like Compose, it accepts comments in another encoding.
std::string read_env_text(const std::string& name);

/// Prints a note on the lines that cleaning skipped, which `form` records.
void tell_notes(const std::string& name, const planner::intake::Form& form, Streams& streams);

/// Calls open_input and tell_notes, and returns the text.
std::string read_text(const std::string& name, Streams& streams);

/// Reads the file `name`. If a dump is split over several files, `name` is the first and `parts` names the others, and
/// their texts are joined. Throws Error with exit code 2 if there are several files and one of them is not part of a
/// dump.
std::string read_with_parts(const std::string& name, const std::vector<std::string>& parts, Streams& streams);

/// NamedInput holds the name and the cleaned text of a file.
struct NamedInput {
  std::string name, text;
};

/// Works like read_with_parts on files that have been read already. The list must not be empty.
std::string join_parts(std::vector<NamedInput> parts);

/// Throws Error with exit code 2 if the text clearly is not the `wanted` kind of file, such as Wanted::spec,
/// Wanted::dump, Wanted::layout (either of those) or Wanted::stack. `who` names the command or option that needs the
/// file, for the message.
void require_kind(const std::string& name, std::string_view text, planner::intake::Wanted wanted, std::string_view who);

/// Throws Error with exit code 2 if rewriting the file would lose content, such as lines that cleaning skipped.
void require_rewritable(const std::string& path, const Input& before);

/// The name of a file in messages: "<stdin>" for "-".
std::string shown_name(const std::string& spec);

}  // namespace cli
