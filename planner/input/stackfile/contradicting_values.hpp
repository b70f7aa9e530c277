#pragma once
// Finds the variables of Appwrite's services that say something else than [storage] or [database].
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::stackfile {

struct ContradictingValue {
  const model::Service* service = nullptr;
  std::string name;
  model::Text own;  // It may hold a password.
  /// With this value, the variable agrees with the spec. It is never a password.
  std::string right;

  bool is_of_database() const { return name.starts_with("_APP_DB_"); }
};

/// It counts only values that are known: from a stack's files, from the spec, from env files and from the shell.
std::vector<ContradictingValue> contradicting_values(const model::Cluster& cluster);

}  // namespace planner::stackfile
