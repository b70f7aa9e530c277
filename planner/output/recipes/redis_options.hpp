#pragma once
// Reads the options of a Redis server, and says which of them the members of the recipe can have.
#include <string>
#include <vector>

namespace planner::recipes {

struct RedisOption {
  std::string name;  // in lower case, with its dashes; empty for a configuration file or a variable between options
  std::vector<std::string> values;

  /// The values as a configuration file has them.
  std::string value() const;
  std::vector<std::string> words() const;
};

std::vector<RedisOption> redis_options_in(const std::vector<std::string>& words);

bool suits_sentinel(const RedisOption& option);

}  // namespace planner::recipes
