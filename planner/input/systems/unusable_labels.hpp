#pragma once
// Finds the labels of swarmplan that have no effect, because of their place, their name or their value.
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/systems/group_servers.hpp"

namespace planner::systems {

struct UnusableLabel {
  text::Finding finding;  // without a rule and a file; without a message if the value is in a variable
  std::string doubt;      // as in model::ServiceRole; empty if what was meant cannot make the verdict worse
};

/// Does not check the names in swarmplan.uses. `in_quorum`: the spec or a label declares it a member of a quorum.
std::vector<UnusableLabel> unusable_labels(const NamedService& named, bool in_quorum);

/// True for a label that begins with "swarmplan.", except those that swarmplan writes for its own scripts.
bool is_for_swarmplan(const model::Pair& label);

/// False for what is not a name, and for the names of the other parts of an application, such as "database".
bool is_quorum_name(std::string_view name);

/// True for a value of swarmplan.needs that is a number of members.
bool is_member_count(std::string_view value);

}  // namespace planner::systems
