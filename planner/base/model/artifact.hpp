#pragma once
// A file that the planner creates and the command line writes.
#include <set>
#include <string>

namespace planner::model {

struct Artifact {
  std::string path;  // relative to the output folder
  std::string content;
  bool executable = false;
  bool secret = false;  // nobody but its owner may read it
  std::set<std::string> passwords = {};  // the variables whose passwords it has
};

}  // namespace planner::model
