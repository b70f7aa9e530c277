#pragma once
// Finds where a service keeps an SQLite database, from its settings and its image.
#include <optional>

#include "planner/base/model/hazard.hpp"
#include "planner/input/stackfile/kept_data.hpp"

namespace planner::stackfile {

struct SqliteFile {
  const model::Mount* mount = nullptr;  // null: it is in the container, or nothing shows its place
  bool certain = false;                 // false: a file or an installer may choose another database or place
};

/// Nullopt if nothing shows SQLite, if it is mounted read-only, or if the data of the service is disposable.
std::optional<SqliteFile> find_sqlite(const model::Service& service);

/// The same, if its mount is a network file system, or is declared to be shared.
std::optional<SqliteFile> find_sqlite_on_network(const model::Service& service, const DataPlaces& places);

/// What a promise depends on if `find_sqlite_on_network` finds one.
model::Condition sqlite_condition(const model::Service& service, const SqliteFile& file);

}  // namespace planner::stackfile
