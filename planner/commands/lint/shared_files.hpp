// Several specs may deploy one stack file. A finding in it must say which of them is meant, unless all have it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::lint {

class SharedFiles {
 public:
  /// Records that `spec` deploys the `files`, and has these findings.
  void add(const std::string& spec, const std::vector<std::string>& files, const std::vector<text::Finding>& findings);
  /// Adds the names of the specs to the messages that need them.
  void name_specs(std::vector<text::Finding>& findings) const;

 private:
  std::map<std::string, std::set<std::string>> specs_of_file_;
  /// The key has the file, the line and the message.
  std::map<std::tuple<std::string, int, std::string>, std::set<std::string>> specs_of_finding_;
};

}  // namespace planner::lint
