#pragma once
// Members of the Swarm that run the same release of Docker Engine.
#include <string>

#include "planner/base/text/source_range.hpp"

namespace planner::model {

struct EngineGroup {
  std::string version{};  // "28.5.1", or less of it; empty: not stated
  int managers = 0;
  int nodes = 0;              // managers included
  std::string first{};        // a node of it, or the place of an autoscaled pool
  text::SourceRange where{};  // where the version is stated, else the first pool
};

}  // namespace planner::model
