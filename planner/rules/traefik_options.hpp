#pragma once
// The options that the labels of Traefik 2 and 3 may have.
#include <optional>
#include <string>

#include "planner/base/docker/release.hpp"
#include "planner/base/model/value.hpp"

namespace planner::rules {

struct UnknownTraefikOption {
  std::string word;         // the first part of the label that Traefik does not know
  std::string help;         // what to write instead
  bool may_be_new = false;  // one of the releases is later than those that were read
};

/// Nullopt if one of `releases` knows the label, or if the label is of a level that is not listed.
std::optional<UnknownTraefikOption> unknown_traefik_option(const model::Text& label, const docker::Releases& releases);

}  // namespace planner::rules
