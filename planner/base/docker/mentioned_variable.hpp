#pragma once
// Finds the use of a variable in a script or in a Compose file.
#include <string>

#include "planner/base/docker/variables.hpp"

namespace planner::docker {

/// Returns true if the text has $NAME or ${NAME, and the name ends there.
inline bool mentions_variable(const std::string& text, const std::string& name) {
  for (const std::string& use : {"$" + name, "${" + name})
    for (std::size_t at = text.find(use); at != std::string::npos; at = text.find(use, at + 1))
      if (!in_variable(text[at + use.size()])) return true;
  return false;
}

}  // namespace planner::docker
