#include "planner/commands/pipeline/format.hpp"

#include "planner/base/toml_text/read_toml.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/layout/format_spec.hpp"

namespace planner::pipeline {

Formatted format(std::string_view text, std::string_view file) {
  if (std::optional<text::Finding> refused = refuse_dump(text, file, "fmt")) return {{}, {std::move(*refused)}};
  toml_text::TomlReading reading = toml_text::read_toml(text, file);
  if (!reading.findings.empty()) return {{}, std::move(reading.findings)};
  return {layout::format_spec(text), {}};
}

}  // namespace planner::pipeline
