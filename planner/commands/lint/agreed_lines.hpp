#pragma once
// Makes one list of stacks from the deploy lines of a repository, which may repeat or contradict each other.
#include <map>
#include <set>
#include <string>
#include <vector>

#include "planner/commands/lint/deploy_lines.hpp"

namespace planner::lint {

struct AgreedLine {
  std::string stack;  // The name is empty if no line shows it.
  std::vector<std::string> files;
  std::set<std::string> services;
  std::string place, place_of_name;  // The second is empty if the name is a guess.
  std::string name_variable = {};    // as in DeployLine
  bool is_in_manual = false;
  bool is_variant = false;                            // It has the same base as an earlier stack.
  std::vector<std::vector<std::string>> rivals = {};  // These are the files of the lines that lost against this one.
};

/// Returns "Makefile:3 deploys a.yml as shop".
std::string what_line_deploys(const std::string& place, const std::vector<std::string>& files,
                              const std::string& stack);

/// Production comes before another environment, and a script before a manual.
void sort_by_rank(std::vector<DeployLine>& lines);

/// `services` maps each file to the keys of its services. The line of higher rank wins, and each line that loses adds a
/// sentence to `disagreements`.
std::vector<AgreedLine> agreed_lines(std::vector<DeployLine> lines,
                                     const std::map<std::string, std::set<std::string>>& services,
                                     std::vector<std::string>& disagreements);

}  // namespace planner::lint
