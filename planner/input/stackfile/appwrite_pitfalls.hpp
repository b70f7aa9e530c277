#pragma once
// Finds settings with which Appwrite runs, but loses tables, files or jobs. The report names them, and so does the
// step of NEXT.md for the database and the bucket.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::stackfile {

/// Returns a short paragraph for each, with its fix. Backticks mark code. The list is empty without Appwrite.
std::vector<std::string> appwrite_pitfalls(const model::Cluster& cluster);

}  // namespace planner::stackfile
