#pragma once
// Recognizes files that people have at hand, and that are not a spec, a stack file or a dump.
#include <optional>
#include <string_view>

#include "planner/input/intake/file_kind.hpp"

namespace planner::intake {

struct Content {
  std::string_view name;                // "an Ansible inventory"
  std::string_view fix;                 // {0} is the name of the file
  std::optional<Wanted> taken_as = {};  // nullopt: no command reads it
  int line = 0;                         // that shows it; 0: the whole file
};

/// Nullopt in doubt. No valid spec, stack file or dump is of another kind.
std::optional<Content> other_content(std::string_view file, std::string_view text);

/// A paste with the output of docker and a stack file: the reader of either would skip the other. Else nullopt.
std::optional<Content> stack_beside_table(std::string_view text);

/// The first line that is not blank, a comment or the start of a YAML document, without blanks around it.
std::string_view first_statement(std::string_view text);

/// Whether some line begins with these characters.
bool has_line_with(std::string_view text, std::string_view start);

/// Whether the text has the key `services` at the start of a line, or as far indented as its first statement.
bool has_services_key(std::string_view text);

}  // namespace planner::intake
