#pragma once
// The databases that `[database]` takes, and Appwrite's names for them.
#include <span>
#include <string_view>

namespace planner::catalogue {

/// "Region-free": listed as such at https://book.appread.io/high-availability. It has no mark for egress. Adapters:
/// appwrite/appwrite app/init/registers.php, _APP_DB_ADAPTER.
struct DatabaseEngine {
  std::string_view name = {};  // in a spec: "cockroachdb"
  std::string_view product = {};
  bool region_free = false;
  bool votes = false;             // it has no primary, and needs a majority of its places
  std::string_view adapter = {};  // of _APP_DB_ADAPTER
  int port = 0;                   // the default port
  std::string_view image = {};    // last part of the name of its image on Docker Hub; empty: none to run
  std::string_view since = {};    // first Appwrite version with the adapter; empty: any
  std::string_view note = {};
  std::string_view appwrite_doubt = {};  // why Appwrite 1.9.6 does not work with it, or may not; empty: it is tested
};

std::span<const DatabaseEngine> database_engines();

std::span<const std::string_view> database_engine_names();

/// Returns null for an unknown name.
const DatabaseEngine* find_database_engine(std::string_view name);

/// The database in an image, by the last part of its name ("postgres" of bitnami/postgres:16); null if it is none.
const DatabaseEngine* find_database_image(std::string_view name);

}  // namespace planner::catalogue
