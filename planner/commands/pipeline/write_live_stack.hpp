#pragma once
// Writes one stack of a running Swarm back as a stack file.
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::pipeline {

struct WrittenStack {
  std::vector<text::Finding> findings;  // why there is no file
  std::string content;
};

WrittenStack write_live_stack(std::string_view dump, std::string_view file, const std::string& name);

}  // namespace planner::pipeline
