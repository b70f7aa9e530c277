#pragma once
// Recognizes the Docker Official Images, which can be pulled from Docker Hub by a name without an owner.
#include <string_view>

namespace planner::catalogue {

/// Returns whether `name` is an official image, even a deprecated one. It must have no registry, owner or tag: "nginx".
bool is_official_image(std::string_view name);

}  // namespace planner::catalogue
