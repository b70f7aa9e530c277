#pragma once
// Compares a running Swarm with its spec.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/finding.hpp"
#include "planner/base/text/visible_text.hpp"

namespace planner::pipeline {

/// A file as the user named it, and its content.
struct NamedText {
  std::string_view name, text;
};

struct DriftAnswer {
  std::vector<text::Finding> findings;  // errors in the spec or the dump; then there is no answer
  std::string content;
  bool differs = false;
};

/// `format`: text or json. `columns`: of the text. `context`: the Docker context that the dump is from, if it was
/// named.
DriftAnswer find_drift(const NamedText& spec, const NamedText& dump, std::string_view format,
                       const model::InputFiles& inputs = {}, int columns = text::kPageWidth,
                       const std::string& context = "");

}  // namespace planner::pipeline
