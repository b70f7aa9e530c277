#pragma once
// Parses the command-line options of a user's PostgreSQL server, and decides which of them can be copied to the Patroni
// cluster that swarmplan generates as its replacement.
#include <string>
#include <vector>

namespace planner::recipes {

struct PostgresOption {
  /// The parameter is named as in postgresql.conf. The name is empty for words that set no parameter.
  std::string name;
  std::string value;
  /// The option was written as these command-line words.
  std::vector<std::string> words;
};

/// Reads "-c name=value", "--name=value", and the short options that stand for a parameter.
std::vector<PostgresOption> postgres_options_in(const std::vector<std::string>& words);

/// Returns true if the option can be copied. That excludes parameters that the cluster sets itself, values that are too
/// low for it (such as max_connections below 25), and references to files or libraries that its image may lack.
bool suits_patroni(const PostgresOption& option);

}  // namespace planner::recipes
