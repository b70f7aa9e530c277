#pragma once
// Dumps and command lines, made of any bytes. Each property returns what is broken; empty if it holds.
#include <string>
#include <string_view>

namespace planner::test {

/// What docker prints of a Swarm: nodes, services and tasks, with usual and odd values.
std::string made_dump(std::string_view bytes);

/// tests/data/fuzz/examples/live/shop.json with up to eight values changed, added or repeated.
std::string changed_dump(std::string_view bytes);

/// A dump is judged without a crash, twice alike, and `import` makes a spec of it that can be read. With `any_values`,
/// which no engine would print, that spec need only be TOML.
std::string broken_by_dump(std::string_view text, bool any_values);

/// Any command line is parsed, or refused with words that a terminal shows as they are.
std::string broken_by_arguments(std::string_view bytes);

}  // namespace planner::test
