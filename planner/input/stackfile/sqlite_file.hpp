#pragma once
// Finds where a service keeps an SQLite database, from its environment, its command and its image. swarmplan uses this
// to warn about SQLite on network storage, which can corrupt the database.
#include <optional>
#include <string>

#include "planner/base/model/hazard.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::stackfile {

struct SqliteFile {
  /// This mount holds the file. The pointer is null if the file is in the container, or if nothing shows its location.
  const model::Mount* mount = nullptr;
  /// The flag is false if a configuration file or an installer may choose another database or location.
  bool certain = false;
  /// A setting of the service names the file.
  bool in_settings = false;
  /// If a setting names a file that no mount holds, this is its path.
  std::string unmounted_path = {};
};

/// Returns nullopt if nothing shows SQLite, if the database is mounted read-only, or if the service has the label
/// swarmplan.data=disposable.
std::optional<SqliteFile> find_sqlite(const model::Service& service);

/// Works like find_sqlite, but returns the database only if its mount is a network file system or the user declares it
/// shared, for example with the label swarmplan.data=all. `places` looks up the storage behind a mount, and must be
/// built from the volume definitions of the service's stack.
std::optional<SqliteFile> find_sqlite_on_network(const model::Service& service, const DataPlaces& places);

/// Returns the caveat that a report adds to its claims about which failures the application survives, when
/// find_sqlite_on_network has found `file`, such as "the network storage does not corrupt the SQLite database of wiki".
model::Condition sqlite_condition(const model::Service& service, const SqliteFile& file);

}  // namespace planner::stackfile
