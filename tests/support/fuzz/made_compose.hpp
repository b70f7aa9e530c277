#pragma once
// Sets of compose files that follow the table of compose keys, made of any bytes.
#include <string>
#include <string_view>

namespace planner::test {

/// Two files that are deployed together, a line each.
std::string made_compose_set(std::string_view bytes);

/// The set is linted as one deployment; it is refused with a finding, or converted to a stack that deploy takes.
/// Returns the violated property; empty if all hold.
std::string broken_compose_set(std::string_view set);

}  // namespace planner::test
