#pragma once
// Checks the labels with which users describe a service to swarmplan, such as swarmplan.data and swarmplan.quorum. A
// label is unusable if it is misspelled, has an invalid value, or is under `labels` instead of `deploy.labels`. A
// quorum is a group of replicating servers of which a certain number must be up. A NamedService is a Swarm service with
// its host name and the name of its stack.
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

struct UnusableLabel {
  /// The caller fills in the lint rule and the file name of this diagnostic. Its message is empty if a variable sets
  /// the label's value at deploy time.
  text::Finding finding;
  /// This clause for reports says why nothing can be guaranteed for the service. It is empty if the intended label
  /// could not have made the result of the analysis worse. For example, a misplaced swarmplan.optional=true only leaves
  /// the service required.
  std::string uncertainty;
};

/// Returns the unusable labels of a service. It does not check the service names in swarmplan.uses. `in_quorum` says
/// whether the user has declared the service a member of a quorum.
std::vector<UnusableLabel> unusable_labels(const NamedService& named, bool in_quorum);

/// Returns true for a label that begins with "swarmplan.", except those that swarmplan writes itself.
bool is_for_swarmplan(const model::Pair& label);

/// Returns true if `name` is a valid value of swarmplan.quorum. It must be a valid service name, and not one of the
/// reserved names "swarm", "entry", "database" and "storage".
bool is_quorum_name(std::string_view name);

/// Returns true if `value` is valid for swarmplan.needs, the number of members that must be up (1 to 1000).
bool is_member_count(std::string_view value);

}  // namespace planner::systems
