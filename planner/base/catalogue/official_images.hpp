#pragma once
// The images that Docker Hub has under a name without an owner.
#include <string_view>

namespace planner::catalogue {

/// `name` has no registry, owner or tag: "nginx".
bool is_official_image(std::string_view name);

}  // namespace planner::catalogue
