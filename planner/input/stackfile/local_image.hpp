#pragma once
// Recognises images that no node can pull from a registry. Such an image exists only on the nodes where somebody has
// built or loaded it, so a task cannot start on any other node.
#include "planner/base/model/service.hpp"

namespace planner::stackfile {

/// Returns true for an image such as shop-web:latest, which has no registry and no owner and is not an official image,
/// and for an image whose owner is "local".
bool has_local_image(const model::Service& service);

}  // namespace planner::stackfile
