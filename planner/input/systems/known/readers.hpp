#pragma once
// What the files of this folder share. Each has all that swarmplan knows of one replicated system: its description, and
// a reader for the settings that no field of the description covers. A reader returns nullopt for a service that is not
// such a server. `image` is the last name of its image if that names the system, and `name` is the name of the service;
// both are in lower case.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/systems/known_systems.hpp"

namespace planner::systems::known {

using Found = std::optional<MemberConfig>;

inline constexpr std::string_view kMySqlClients = "mysql mariadb mysqldump mariadb-dump mariabackup xtrabackup mysqlsh";
inline constexpr std::string_view kPostgresClients = "psql pg_dump haproxy patronictl pgbouncer";

inline std::string name_of(const Setting* setting) { return setting == nullptr ? std::string() : setting->written; }

inline bool is_on(const Setting* setting) { return setting != nullptr && !setting->is_off(); }

/// True if the command is a script that may decide at each start which options the server gets.
inline bool chooses_options(const ProgramSettings& in) {
  return contains_any(in.command, {"if ", "case ", "||", "&&"});
}

/// The value of a key in JSON or HCL: a word, or the content of a list.
std::string_view configured(std::string_view text, std::string_view key);

/// The entries of a list of voters that have `mark`. None if a variable may hold further ones.
std::vector<std::string> entries_of(std::string_view list, std::string_view mark);

/// For a server with synchronous standbys. `commit` is PostgreSQL's synchronous_commit, or null.
model::Replication replication_with(const Setting* commit);

}  // namespace planner::systems::known
