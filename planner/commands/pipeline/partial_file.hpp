#pragma once
// A stack file with `include` or `extends` shows only a part of its services. Only its conversion can say what they
// lack.
#include <set>
#include <string>
#include <utility>

#include "planner/base/text/finding.hpp"
#include "planner/input/stackfile/stack_file.hpp"

namespace planner::pipeline {

class PartialFile {
 public:
  explicit PartialFile(const stackfile::StackFile& file);

  /// Returns true if the finding is about a lack that another file or service may supply.
  bool may_be_supplied(const text::Finding& finding) const;

 private:
  bool includes_ = false;
  std::set<std::pair<std::string, int>> names_;  // Each service that extends another has its key and its line here.
};

}  // namespace planner::pipeline
