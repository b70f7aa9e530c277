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

}  // namespace planner::layout
