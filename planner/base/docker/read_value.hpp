#pragma once
// Reads a scalar of a stack file as a typed value. This is the one place where a variable counts as its default.
#include <string>

#include "planner/base/model/value.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::docker {

model::Text read_text(std::string written, text::SourceRange where = {});

/// Each returns a missing value for null, and for anything that is not a scalar.
model::Text read_text(const yaml::YamlValue* value);
model::Count read_count(const yaml::YamlValue* value);  // a whole number from 0 up to, but not including, 10^15
model::Value<int> read_int(const yaml::YamlValue* value, int most = 2'147'483'647);
model::Count read_size(const yaml::YamlValue* value);  // bytes
model::Value<double> read_processors(const yaml::YamlValue* value);
model::Value<double> read_real(const yaml::YamlValue* value);
model::Value<bool> read_flag(const yaml::YamlValue* value);

/// The text as a stack file has to say it: with its variables, and with `$$` for a dollar sign.
std::string written_text(const model::Text& text);

}  // namespace planner::docker
