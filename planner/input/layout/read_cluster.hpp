#pragma once
// Reads a spec into a checked and resolved layout.
#include <optional>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/input/layout/declared_quorum.hpp"

namespace planner::layout {

struct Reading {
  std::optional<model::Cluster> cluster;  // nullopt if there is any finding
  std::vector<text::Finding> findings;    // errors in the spec, in order of position
  std::vector<QuorumSpec> quorums = {};   // as written, for check_quorums once the services are known
  /// After errors, this has what could be resolved. It serves only to find the errors in the services too.
  std::optional<model::Cluster> unfinished = {};
};

/// `read` reads the specs that it extends.
Reading read_cluster(std::string_view text, std::string_view file, const model::FileLookup& read = {});

}  // namespace planner::layout
