#pragma once
// Converts a spec with compose files, for tests.
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/compose.hpp"
#include "planner/base/model/input_files.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::test {

struct ComposeCase {
  std::string compose;                         // docker-compose.yml
  std::string spec{};                          // added after the layout and [stack]; may be empty
  std::map<std::string, std::string> files{};  // further files, by path relative to the spec
  std::optional<model::Variables> variables{};
  std::string stack_files = "\"docker-compose.yml\"";
};

struct ComposeResult {
  std::string stack;  // the content of stack.yml; empty after an error
  std::vector<text::Finding> findings;
  std::vector<model::ComposeChange> changes;
  std::vector<model::Service> services;
};

/// On a layout of three zones with a manager, a load balancer and two workers each; the stack's name is "shop".
ComposeResult run(const ComposeCase& given);

/// The value at a dotted path of the stack, as text; "(none)" if missing. Joins a list of texts with " | ".
std::string value_at(const ComposeResult& result, const std::string& path);

/// The first message; empty if there is none.
std::string wrong(const ComposeResult& result);

/// All changes reported for that path, joined by "; ".
std::string reported(const ComposeResult& result, const std::string& path);

}  // namespace planner::test
