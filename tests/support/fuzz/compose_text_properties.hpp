#pragma once
// Properties of reading any text as a compose file. Used by the fuzzer and by the unit tests.
#include <string>
#include <string_view>

namespace planner::test {

/// Returns the violated property; empty if all hold.
std::string broken_compose_property(std::string_view text);

}  // namespace planner::test
