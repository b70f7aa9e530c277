#pragma once
// Checks whether Appwrite, a self-hosted backend platform, can create its tables in the database engine that the user
// chose in the section [database] of swarmplan's input file. A lint rule and the report show the result.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::stackfile {

/// Returns why Appwrite cannot create its tables, or why that is not known, as a sentence without a full stop. Returns
/// an empty string if Appwrite is tested with the engine, or if there is no [database] or no Appwrite service.
/// `cluster` is the parsed input file, with its services.
std::string appwrite_database_problem(const model::Cluster& cluster);

/// Returns true for a database in Appwrite's own Compose file, if [database] is managed and so takes its place.
bool is_bundled_beside_managed(const model::Cluster& cluster, const model::Service& service);

/// The same, unless a service keeps using that database, or a variable leads Appwrite away from the managed one.
bool is_needless_bundled_database(const model::Cluster& cluster, const model::Service& service);

}  // namespace planner::stackfile
