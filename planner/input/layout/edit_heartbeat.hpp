#pragma once
// Sets Swarm's dispatcher heartbeat period in the text of a spec, swarmplan's TOML input file. The rest of the text
// stays as it is written.
#include <string>
#include <string_view>

namespace planner::layout {

/// Returns the text with `dispatcher_heartbeat` in [network] set to `seconds`. The spec must be valid. Returns the text
/// unchanged if the edited text would not parse to the same content apart from that key.
std::string with_heartbeat(std::string_view spec, double seconds);

}  // namespace planner::layout
