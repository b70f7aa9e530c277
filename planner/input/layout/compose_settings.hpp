#pragma once
// Sets aside the keys of a table [services.NAME] that are written in the language of Compose. They become a YAML tree
// with positions in the spec, which input/compose reads like a file.
#include <string_view>
#include <vector>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/input/layout/decode.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

/// Returns the keys of Compose that may stand directly in a service: those of a service, of its `deploy`, and of
/// `placement` and `resources` in that.
const std::vector<const docker::KeyBranch*>& direct_compose_keys();

/// Returns the one with this name, or null.
const docker::KeyBranch* direct_compose_key(std::string_view name);

/// Moves the keys of Compose from `items` to the service, and reports two keys for one setting. A key that both
/// languages have stays in `items` if its value has the form that the spec declares.
void take_compose_keys(Decoder& decoder, std::vector<Item>& items, ServiceSpec& service, const Path& path);

}  // namespace planner::layout
