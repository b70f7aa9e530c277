#pragma once
// Says what a spec means, in words that a test can compare.
#include <string>

#include "planner/base/model/cluster.hpp"

namespace planner::test {

/// Reads a spec with its services, and requires that it has no error. `base` is the text of base.toml.
model::Cluster valid_spec(const std::string& spec, const std::string& base = "");

/// Lists each node as "HOST ROLE PLACE ADDRESS;", without the address if it has none.
std::string nodes_in(const model::Cluster& cluster);

/// Lists the nodes on which the first service may run, as "HOST;".
std::string eligible_hosts(const model::Cluster& cluster);

}  // namespace planner::test
