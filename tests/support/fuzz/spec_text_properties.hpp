#pragma once
// Properties of reading any text as a spec. Used by the fuzzer and by the unit tests.
#include <string>
#include <string_view>

namespace planner::test {

/// Parses with toml++ alone, to decide whether the text is valid TOML.
bool toml_parser_accepts(std::string_view text);

/// Returns the violated property; empty if all hold.
std::string broken_property(std::string_view text);

}  // namespace planner::test
