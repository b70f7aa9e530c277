#pragma once
// Whether Appwrite can create its tables in the database of a spec.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::stackfile {

/// Why it cannot, or why that is not known, as a sentence without its full stop. Empty if Appwrite is tested with the
/// engine, and if the spec has no [database] or no service of Appwrite.
std::string appwrite_database_doubt(const model::Cluster& cluster);

}  // namespace planner::stackfile
