#pragma once
// The result of a rehearsal as JSON and JUnit XML.
#include <string>

#include "planner/drills/network_rehearsal.hpp"
#include "planner/drills/rehearsal.hpp"
#include "planner/emit/languages.hpp"

namespace planner::emit {

JsonText emit_rehearsal_json(const drills::RehearsalPlan& plan, const drills::RehearsalSeen& seen);
Xml emit_rehearsal_junit(const drills::RehearsalPlan& plan, const drills::RehearsalSeen& seen);

JsonText emit_network_rehearsal_json(const drills::NetworkPlan& plan, const drills::NetworkSeen& seen);
Xml emit_network_rehearsal_junit(const drills::NetworkPlan& plan, const drills::NetworkSeen& seen);

}  // namespace planner::emit
