#pragma once
// Reads the options of a PostgreSQL server, and says which of them a cluster of the recipe can have.
#include <string>
#include <vector>

namespace planner::recipes {

struct PostgresOption {
  std::string name;  // of the parameter, as in postgresql.conf; empty for words that set none
  std::string value;
  std::vector<std::string> words;  // as written
};

/// Reads "-c name=value", "--name=value", and the short options that stand for a parameter.
std::vector<PostgresOption> postgres_options_in(const std::vector<std::string>& words);

bool suits_patroni(const PostgresOption& option);

}  // namespace planner::recipes
