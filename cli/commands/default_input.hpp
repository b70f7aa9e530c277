#pragma once
// This file chooses the file that a command reads if the command line names none. The first choice is the default spec
// (the TOML file that describes the Swarm), and the second is the compose file in the working folder. `streams` has the
// command's standard input, output and error.
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "cli/arguments/arguments.hpp"
#include "cli/console/streams.hpp"

namespace cli {

/// Returns true if the path leads to a regular file.
bool is_file_at(const std::filesystem::path& path);

/// Returns the text of a file, or an empty string if the file cannot be read. It only serves to find the files that
/// the user has not named: of a file that is not UTF-8, it returns the ASCII characters.
std::string text_if_readable(const std::filesystem::path& path);

/// ComposeFiles lists the candidates for the compose file of a folder.
struct ComposeFiles {
  /// If `has_standard_name` is true, the list has one file: the first found with a standard name, such as compose.yaml.
  /// Otherwise it has all YAML files that define services and have "compose", "stack" or "swarm", but not "override",
  /// at the start of a word in their name.
  std::vector<std::string> names;
  bool has_standard_name = false;

  /// Returns the only candidate, or an empty string if there are none or several.
  std::string only() const { return names.size() == 1 ? names.front() : ""; }
};

/// Finds the candidates in `folder`, without searching its subfolders.
ComposeFiles compose_files_in(const std::filesystem::path& folder);

/// Returns the files into which `report --fix` has moved services of `compose_file`. All paths start at `folder`.
std::vector<std::string> recipe_files_of(const std::filesystem::path& folder, const std::string& compose_file);

/// Returns the override file that Compose adds to `compose_file`, or an empty path.
std::filesystem::path override_beside(const std::filesystem::path& compose_file);

/// Tells the user if an override file, such as compose.override.yml, exists and was not read. Compose adds such a file
/// by itself, but `docker stack deploy` does not, and it is often meant only for development. `how_to_add` is the
/// advice at the end of the message.
void tell_of_override(const std::filesystem::path& compose_file, std::string_view how_to_add, Streams& streams);

/// Completes a parsed command line that names no input, and therefore holds the default spec's file name. If the
/// working folder has no such file, the commands `report` and `lint` get the folder's compose file instead. Throws
/// Error with exit code 2 if there is nothing to read, or if there are several candidates.
Arguments with_default_input(Arguments arguments, Streams& streams);

}  // namespace cli
