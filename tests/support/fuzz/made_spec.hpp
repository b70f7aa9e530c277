#pragma once
// Specs that follow the grammar of the language, made of any bytes.
#include <string>
#include <string_view>

namespace planner::test {

/// Up to four regions and two edges with up to 16 managers, and any of the sections. Where a value may be any text it
/// may try to run the program `canary`, or to end a block of Markdown.
std::string made_spec(std::string_view bytes);

}  // namespace planner::test
