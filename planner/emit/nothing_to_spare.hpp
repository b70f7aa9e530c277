#pragma once
// The runbook for a loss that keeps the quorum and leaves no manager to spare.
#include <string>

#include "planner/emit/markdown_text.hpp"
#include "planner/model/cluster.hpp"
#include "planner/quorum/quorum.hpp"

namespace planner::emit {

/// Empty if no single loss does that.
Markdown nothing_to_spare(const model::Cluster& cluster, const quorum::Quorum& quorum);

}  // namespace planner::emit
