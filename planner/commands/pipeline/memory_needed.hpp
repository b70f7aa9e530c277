#pragma once
// Refuses what would take too much memory: a cluster before anything is computed of it, findings before they are
// printed.
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::pipeline {

/// Returns the finding too-large for too many tasks or services, or if all parts together need too much. The answer is
/// the same for every command. `dumped_tasks`: of the dump that the cluster was made of.
std::optional<text::Finding> refuse_large_cluster(const model::Cluster& cluster, std::string_view file,
                                                  std::size_t dumped_tasks = 0);

/// Replaces the last findings of a file that has too many by one. The findings are sorted by file.
void cut_many_findings(std::vector<text::Finding>& findings);

}  // namespace planner::pipeline
