#pragma once
// What to write in [services.NAME] in place of a key of Compose.
#include <string>
#include <string_view>

namespace planner::layout {

/// "use `env`: env = { NAME = "value" }". Empty if Compose has no such key for a service.
std::string advice_on_compose_key(std::string_view key);

}  // namespace planner::layout
