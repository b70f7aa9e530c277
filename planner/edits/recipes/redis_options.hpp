#pragma once
// Parses the command-line options of a user's Redis server, and decides which of them can be copied to the Redis
// servers with Sentinel that swarmplan generates as its replacement.
#include <string>
#include <vector>

namespace planner::recipes {

struct RedisOption {
  /// The name is in lower case and includes its dashes. It is empty for the path of a configuration file, and for a
  /// ${VARIABLE} between options.
  std::string name;
  std::vector<std::string> values;

  /// Joins the values with spaces, as in redis.conf.
  std::string value() const;
  /// Returns the name and the values as command-line words.
  std::vector<std::string> words() const;
};

/// Groups the server's arguments into options of the form "--name value…".
std::vector<RedisOption> redis_options_in(const std::vector<std::string>& words);

/// Returns true if the option is safe to copy: it names no file, affects neither replication nor access, and its values
/// need no quoting.
bool suits_sentinel(const RedisOption& option);

}  // namespace planner::recipes
