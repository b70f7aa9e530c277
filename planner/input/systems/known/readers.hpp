#pragma once
// Provides helpers for the files of this folder, each of which describes one clustered product, such as etcd. Most
// files define a reader, `read_NAME(settings, image, name)`, which extracts the cluster configuration from the flags
// and environment variables of a service. `image` is the last component of the image name ("etcd" for bitnami/etcd), or
// empty if that does not name the product. `name` is the name of the service. Both are in lower case. A Setting is one
// flag or variable, and ProgramSettings holds all of them and the command of one service.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/systems/known_systems.hpp"

namespace planner::systems::known {

/// A MemberConfig holds one server's cluster settings, such as its peers and its votes. A reader returns nullopt for a
/// service that is not a server of its product.
using OptionalConfig = std::optional<MemberConfig>;

/// These two lists name programs that may run from a database image and are not its server.
inline constexpr std::string_view kMySqlClients = "mysql mariadb mysqldump mariadb-dump mariabackup xtrabackup mysqlsh";
inline constexpr std::string_view kPostgresClients = "psql pg_dump haproxy patronictl pgbouncer";

/// Returns the name of a flag or variable as the user spelled it, or an empty string for null.
inline std::string name_of(const Setting* setting) { return setting == nullptr ? std::string() : setting->written; }

/// Returns true if the setting exists and its value is not false, no, off or 0.
inline bool is_on(const Setting* setting) { return setting != nullptr && !setting->is_off(); }

/// Returns true if the command has a shell conditional, and so may give the server other options at each start.
inline bool chooses_options(const ProgramSettings& in) {
  return contains_any(in.command, {"if ", "case ", "||", "&&"});
}

/// Returns the value of a key in JSON or HCL text, such as "3" for `bootstrap_expect = 3`. A list is returned from its
/// opening bracket up to, but without, the closing one. The result is empty if the key is missing.
std::string_view configured(std::string_view text, std::string_view key);

/// Splits a list of cluster members, and returns the entries that contain `mark`, such as "@" in "1@kafka1:9093".
/// Returns no entries if an unresolved variable in the list may hold further members.
std::vector<std::string> entries_of(std::string_view list, std::string_view mark);

/// Returns which servers have an acknowledged write, for a PostgreSQL server with synchronous standbys. `commit` is its
/// setting synchronous_commit, or null if that is not set. The result is `asynchronous` (only the primary) for "off"
/// and "local", `unknown` if the input does not show the value, and otherwise `standbys` (the standbys too).
model::Replication replication_with(const Setting* commit);

}  // namespace planner::systems::known
