#pragma once
// Recognizes files that users pass in the wrong place, such as an env file or a saved report, so that the error can say
// what the file is and what to do. It covers the kinds other than the three main inputs: a TOML spec of a cluster, a
// stack file, and a dump (docker's output about a running Swarm).
#include <optional>
#include <string_view>

#include "planner/input/intake/file_kind.hpp"

namespace planner::intake {

/// Describes a recognized kind of file.
struct Content {
  /// Messages use this name: "an env file".
  std::string_view name;
  /// This advice is a format string, in which {0} is the name of the file.
  std::string_view fix;
  /// The file is accepted where a command expects this kind of input: `variables` for --env-file, `table` for --places,
  /// or `baseline` for --baseline. Nullopt means that no command accepts it.
  std::optional<Wanted> taken_as = {};
  /// The kind was recognized at this line; 0 stands for the whole file.
  int line = 0;
};

/// Recognizes a file by its text. Returns nullopt if the kind is unclear, and for every valid main input.
std::optional<Content> other_content(std::string_view text);

/// Recognizes a text that has both a stack file and docker's output, such as the table of `docker node ls`, and returns
/// nullopt for any other. Such a text must be refused, because the parser of either half would skip the other.
std::optional<Content> stack_beside_table(std::string_view text);

/// Returns the first line that is not blank, a comment or the start of a YAML document, without blanks around it.
std::string_view first_statement(std::string_view text);

/// Returns whether some line begins with `start`.
bool has_line_with(std::string_view text, std::string_view start);

/// Returns whether the text has the key `services` at the start of a line, or indented like its first statement.
bool has_services_key(std::string_view text);

}  // namespace planner::intake
