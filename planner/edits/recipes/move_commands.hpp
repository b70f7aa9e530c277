#pragma once
// Takes the commands that move a store's data into its recipe from the recipe's own manual, where the tests on engines
// run them.
#include <string>
#include <string_view>
#include <vector>

#include "planner/edits/recipes/old_service.hpp"

namespace planner::recipes {

/// The first line of a block says on which node it runs.
struct CommandBlock {
  std::string lead;  // These sentences introduce the block. They have {0} for the name of the service.
  std::vector<std::string> lines;
  bool stays_in_shell = false;  // The lines only set variables for later blocks.
};

/// All lists are empty for a recipe without data.
struct MoveCommands {
  /// Each block needs these lines before it, and the variable `stack`.
  std::vector<std::string> names = {}, functions = {};
  /// The blocks run in this order: while the clients still run, after they have stopped, before the first deploy of the
  /// recipe, and after it.
  std::vector<CommandBlock> check = {}, save = {}, load = {}, restore = {};
};

/// Returns the lines of a block of commands in a Markdown page. It is block `number`, from 1, below the heading.
std::vector<std::string> block_of(const std::string& page, std::string_view heading, int number);

/// `page` is the manual of the recipe `name`, with the names that the recipe has in the user's stack.
MoveCommands move_commands(std::string_view name, const std::string& page, const OldService& old);

}  // namespace planner::recipes
