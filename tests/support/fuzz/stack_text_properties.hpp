#pragma once
// Properties of reading any text as a stack file or a node dump. Used by the fuzzer and by the unit tests.
#include <string>
#include <string_view>

namespace planner::test {

/// Returns the violated property; empty if all hold.
std::string broken_stack_property(std::string_view text);
std::string broken_dump_property(std::string_view text);

}  // namespace planner::test
