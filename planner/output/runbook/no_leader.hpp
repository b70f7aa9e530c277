#pragma once
// Prints recovery steps for a Swarm whose managers have lost their quorum, so that Docker says it has no leader. The
// steps need no description of the cluster, because no manager can list the nodes in that state.
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "planner/base/text/finding.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::runbook {

/// Returns the steps as text wrapped at `columns`. `lost` holds what Docker's output revealed, such as the addresses of
/// the managers. Without `lost`, the steps are generic.
std::string no_leader_steps(const std::optional<live::NoLeader>& lost, int columns);

/// Returns the steps as a report on `dump`, the parsed output of docker commands, in which `no_leader` must be set.
/// `emitter` selects the format: "report-text", "report-markdown", "report-html" or "report-json". For other formats
/// the result is empty. JSON has the known managers and the lint `findings` in place of the steps.
std::string no_leader_report(const live::Swarm& dump, std::span<const text::Finding> findings, std::string_view emitter,
                             int columns);

}  // namespace planner::runbook
