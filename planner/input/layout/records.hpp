#pragma once
// Declares every table and field of the spec, for the decoder, the JSON Schema and the reference page.
#include "planner/input/layout/field.hpp"

namespace planner::layout {

/// The top-level sections. Other top-level keys are places.
extern const Record kSpecRecord;
/// Attributes and roles of a place. Other tables in it are places one level below.
extern const Record kPlaceRecord;
/// The same for a rack, which has only roles and attributes.
extern const Record kPoolRecord;
extern const Record kMachineRecord;
extern const Record kServiceRecord;
extern const Record kFailureRecord;

/// Returns whether the key is one of `managers loadbalancer loadbalancers workers services nodes racks`.
bool is_role_key(std::string_view key);

/// Returns true for the keys that describe a machine, and that a place passes on to all its nodes, such as `cpus`.
bool is_machine_key(std::string_view key);

// What several declarations use.

inline constexpr std::string_view kRoles[] = {"manager", "loadbalancer", "worker", "service"};

extern const Record kDefaultRecord;  // the fields of a role in [defaults]

}  // namespace planner::layout
