#pragma once
// Declares the rewrites of a draft, in the order in which they run. Each touches only what makes a spec invalid.
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/guesses/spec_draft.hpp"

namespace planner::guesses {

/// Gives sections their names, and removes those that a spec does not need, such as [secrets].
void rewrite_tables(Draft& draft);

/// Builds the tree of regions and zones from lists of zones, of machines or of pools, and from totals.
void rewrite_layout(Draft& draft);

/// Rewrites what is written in places: roles, named machines, and the sizes of machines.
void rewrite_places(Draft& draft);

/// Moves the keys of the top level and of [cluster] to their sections, and rewrites goals, round trips and DNS.
void rewrite_settings(Draft& draft);

/// Rewrites services that are written as in Kubernetes or other tools.
void rewrite_services(Draft& draft);

/// Gives each remaining key the name, and each value the type, that the spec declares.
void rewrite_fields(Draft& draft);

// The rewrites share these.

/// With one of these keys, a service names the pool on which it runs.
inline constexpr std::string_view kPoolKeys = "pool node_pool nodepool node_group";

bool is_section(std::string_view key);

/// Returns "managers", "workers" or "loadbalancer" for a key such as "manager_count", or an empty string.
std::string_view role_meant(std::string_view key);

/// Returns true if the table, or a table in it, has a role or a list of machines.
bool holds_nodes(const Value& table);

/// Returns the key that a pool has for `key`, such as "cpus" for "vcpu", or an empty string if it describes no machine.
std::string_view machine_key_meant(std::string_view key);

/// Returns a size with its unit for a number, or for "256Mi". A key such as "memory_mb" gives the unit. Without one, a
/// small number is in GiB, up to `most_gibibytes`.
Value size_meant(Value value, double most_gibibytes);

/// Returns the ids of the regions and zones, outermost first.
std::vector<std::string> place_ids(const Draft& draft);

/// Returns the id of the one place that has this id or name, or else the name itself.
std::string place_meant(const Draft& draft, const std::string& name);

}  // namespace planner::guesses
