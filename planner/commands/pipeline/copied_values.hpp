// Finds the images and values that a plan copies from the spec into a stack. deploy.sh refuses if the spec no longer
// has one of them. It reads no TOML, so it looks for KEY=VALUE in the text, without quotes and blanks.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/service.hpp"

namespace planner::pipeline {

class CopiedValues {
 public:
  /// Takes the text of the spec, or of one of its bases.
  void add_spec(std::string_view text);

  /// Returns "image" and the names of variables, as far as deploy.sh finds their values in the unchanged spec.
  std::vector<std::string> names_in(const model::Service& written) const;

 private:
  bool has(const std::string& key, const model::Text& value) const;

  std::string text_;
  std::multimap<std::string, std::size_t> starts_;  // where each KEY=VALUE begins, by the start of that text
};

}  // namespace planner::pipeline
