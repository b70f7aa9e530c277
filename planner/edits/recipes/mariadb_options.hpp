#pragma once
// Parses the command-line options of a user's MariaDB or MySQL server, and decides which of them can be copied to the
// Galera cluster that swarmplan generates as its replacement.
#include <string>
#include <vector>

namespace planner::recipes {

struct MariaDbOption {
  /// The name is normalized, so "--max_connections" becomes "--max-connections". It is empty for words that are not
  /// recognized as a long option.
  std::string name;
  std::string value;
  /// The option was written as these command-line words.
  std::vector<std::string> words;
};

/// Parses the forms "--name=value", "--name value" and "--name".
std::vector<MariaDbOption> mariadb_options_in(const std::vector<std::string>& words);

/// Returns true if MariaDB is known to accept the option, and it affects neither replication nor durability.
bool suits_galera(const MariaDbOption& option);

}  // namespace planner::recipes
