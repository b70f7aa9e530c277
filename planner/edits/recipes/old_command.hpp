#pragma once
// Extracts the arguments of a server program, such as redis-server, from the `entrypoint` and `command` of a user's
// service. swarmplan copies them to the highly available stack that it generates to replace this "old" service. An
// OldService holds the settings of that service, and tracks which of them have been handled. All texts are as in the
// stack file, where Docker interpolates "$NAME" and turns "$$" into a dollar sign.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/edits/recipes/old_service.hpp"

namespace planner::recipes {

/// Describes how to recognize the server in a command line.
struct ServerProgram {
  /// The executable has one of these names. Each has a space on both sides: " mariadbd mysqld ".
  std::string_view names;
  /// This option, such as "--requirepass", takes the password. take_arguments normally replaces "$$NAME" with the value
  /// from the service's environment. Directly after this option, it leaves "$$NAME" and "$$(cat FILE)" unchanged.
  std::string_view password_option = {};
};

struct ServerArguments {
  /// The words exclude the name of the program.
  std::vector<std::string> words;
  /// A shell starts the server, so it would expand "$$NAME" and "$$(cat FILE)" in the words.
  bool by_shell = false;
};

/// Returns the server's arguments, and removes `entrypoint` and `command` from the unhandled settings of `old`. If the
/// two keys do more than start the server, as a script does, the function leaves both and returns nullopt.
std::optional<ServerArguments> take_arguments(OldService& old, const ServerProgram& program);

/// Splits a text as Docker splits a command. Returns nullopt if a quote does not close.
std::optional<std::vector<std::string>> words_of_command(std::string_view command);

/// Returns NAME for "$$NAME" and "$${NAME}", and "" for any other word.
std::string variable_of_shell(std::string_view word);

/// Returns FILE for "$$(cat FILE)" with a plain absolute path, and "" for any other word.
std::string file_of_shell(std::string_view word);

/// Returns true if the word begins with a variable that Docker interpolates, which may expand to further options.
bool begins_with_variable(std::string_view word);

}  // namespace planner::recipes
