#pragma once
// Finds the arguments that the entrypoint and the command of the old service give to its server.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/output/recipes/old_service.hpp"

namespace planner::recipes {

struct ServerProgram {
  std::string_view names;                 // with a space on both sides of each
  std::string_view password_option = {};  // what a shell fills in for its value is left to the caller
};

struct ServerArguments {
  std::vector<std::string> words;
  bool by_shell = false;  // a shell starts the server, so "$$NAME" and "$$(cat FILE)" are not meant literally
};

/// Takes the keys entrypoint and command. If they do more than start the server, as a script does, it leaves both as
/// they are and returns nullopt.
std::optional<ServerArguments> take_arguments(OldService& old, const ServerProgram& program);

/// Splits a text as Docker splits a command. Returns nullopt if a quote does not close.
std::optional<std::vector<std::string>> words_of_command(std::string_view command);

/// NAME for "$$NAME" and "$${NAME}"; empty for any other word.
std::string variable_of_shell(std::string_view word);

/// FILE for "$$(cat FILE)"; empty for any other word.
std::string file_of_shell(std::string_view word);

/// True if the word begins with a variable of the deploy, which may stand for further options.
bool begins_with_variable(std::string_view word);

}  // namespace planner::recipes
