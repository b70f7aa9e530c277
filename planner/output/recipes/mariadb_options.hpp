#pragma once
// Reads the options of a MariaDB or MySQL server, and says which of them the members of the recipe can have.
#include <string>
#include <vector>

namespace planner::recipes {

struct MariaDbOption {
  std::string name;  // "--max-connections", also for "--max_connections"; empty for a word that is not a long option
  std::string value;
  std::vector<std::string> words;  // as written
};

/// Reads "--name=value", "--name value" and "--name".
std::vector<MariaDbOption> mariadb_options_in(const std::vector<std::string>& words);

bool suits_galera(const MariaDbOption& option);

}  // namespace planner::recipes
