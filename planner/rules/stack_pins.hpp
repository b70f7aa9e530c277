#pragma once
// Detects services that are constrained to specific nodes.
#include "planner/stackfile/stack_file.hpp"

namespace planner::rules {

/// A constraint == on a label, a host name, an id or an address, including one with a variable.
bool is_pinned(const stackfile::StackFileService& service);

/// The same for one constraint.
bool is_pin(const std::string& text);

/// The constraint that holds it to nodes of a role, "worker" or "manager": == on it, or != on the other. Null if none.
const stackfile::WrittenText* held_to_role(const stackfile::StackFileService& service, std::string_view role);

/// A constraint holds it to nodes with Windows.
bool held_to_windows(const stackfile::StackFileService& service);

/// A constraint == on a host name or an id.
bool names_one_node(const stackfile::WrittenText& constraint);

}  // namespace planner::rules
