#pragma once
// Names the nodes that `init` writes in place of the user's machines. They stand for no machine, so they have no data.
#include <string>
#include <string_view>

namespace planner::model {

inline constexpr std::string_view kPlaceholderHost = "placeholder-";

inline std::string placeholder_host(std::string_view suffix) { return std::string(kPlaceholderHost).append(suffix); }

inline bool is_placeholder_host(std::string_view name) { return name.starts_with(kPlaceholderHost); }

}  // namespace planner::model
