#pragma once
// Finds the images that no node can pull. They exist only where somebody has built or loaded them.
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// True for a name such as shop-web:latest, which has no registry and no owner, and is not an official image.
bool has_local_image(const model::Service& service);

}  // namespace planner::stackfile
