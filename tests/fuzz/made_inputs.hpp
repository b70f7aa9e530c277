#pragma once
// Dumps and command lines, made of any bytes. Each property returns what is broken; empty if it holds.
#include <string>
#include <string_view>

namespace planner::test {

/// What docker prints of a Swarm: nodes, services and tasks, with usual and odd values.
std::string made_dump(std::string_view bytes);

/// A dump is judged without a crash, twice alike, and `import` makes a spec of it that can be read.
std::string broken_by_dump(std::string_view text);

/// Any command line is parsed, or refused with words that a terminal shows as they are.
std::string broken_by_arguments(std::string_view bytes);

}  // namespace planner::test
