#pragma once
// An image that only the machine has that built it.
#include <optional>
#include <string_view>

#include "planner/base/model/value.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::rules {

/// Returns a warning if `image` is a bare name (shop, shop:latest). `path` is that of the key: services.api.build.
std::optional<text::Finding> built_without_registry(std::string_view path, const model::Text& image);

}  // namespace planner::rules
