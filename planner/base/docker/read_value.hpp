#pragma once
// Reads YAML scalars of a stack file as typed values. Each result is a model::Value (Text holds a string, and Count a
// 64-bit integer), which also records its position and whether it is missing, invalid or unknown until deployment. This
// is the only place where a variable such as `${PORT:-80}` is read as its default.
#include <string>

#include "planner/base/model/value.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::docker {

/// Reads a string in the syntax of a stack file, in which `$$` is a dollar sign.
model::Text read_text(std::string written, text::SourceRange where = {});

/// This function and the following readers return a missing value if `value` is null or is not a scalar.
model::Text read_text(const yaml::YamlValue* value);
/// Reads a whole number from 0 up to, but not including, 10^15.
model::Count read_count(const yaml::YamlValue* value);
/// Reads a whole number from 0 to `most`.
model::Value<int> read_int(const yaml::YamlValue* value, int most = 2'147'483'647);
/// Reads a size such as "512M", and returns bytes.
model::Count read_size(const yaml::YamlValue* value);
/// Reads a number of CPUs, such as "0.5".
model::Value<double> read_processors(const yaml::YamlValue* value);
/// Reads a number that may have a fraction, such as "0.25".
model::Value<double> read_real(const yaml::YamlValue* value);
/// Reads true, yes, on or y as true, and false, no, off or n as false, ignoring case.
model::Value<bool> read_flag(const yaml::YamlValue* value);

/// Returns the text as a stack file must spell it: with its variables, and with `$$` for a dollar sign.
std::string written_text(const model::Text& text);

}  // namespace planner::docker
