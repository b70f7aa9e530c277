#pragma once
// Masks the passwords in the scalars of a YAML tree, for messages that quote them.
#include <map>
#include <string>

#include "planner/base/text/source_range.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::docker {

struct MaskedScalar {
  std::string written;
  std::string shown;
};

/// It has only the scalars with a password, by their positions.
using MaskedScalars = std::map<text::SourceRange, MaskedScalar>;

MaskedScalars masked_scalars(const yaml::YamlValue& root);

/// Returns the text of a value of that tree, as a message may show it.
const std::string& shown_text(const MaskedScalars& masked, const yaml::YamlValue& value);

}  // namespace planner::docker
