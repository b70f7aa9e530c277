// Says what the stack files of a folder do to each other, without assessing them together.
#pragma once

#include <string>
#include <vector>

#include "planner/input/stackfile/read_stack.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::lint {

/// A deployment as far as it is certain: the files of a command, one file, or a file with the one that adds to it.
struct Found {
  std::vector<std::string> names{};
  stackfile::StackFile stack{};
  bool compose = false;
  bool of_spec = false;  // it is judged with its spec, and here only as a neighbour of the others
  bool has_addition = false;
  bool is_deployed = true;
  bool is_rendered = false;  // Compose reads it before Docker does
};

/// Compares each found stack file with those before it, of any folder. The first `named` ones are judged already.
rules::Checked clashes(const std::vector<Found>& stacks, std::size_t named, const std::string& today);

/// Returns true if two of the stacks publish a port that they cannot have on different nodes.
bool share_a_port(const std::vector<Found>& stacks);

/// Returns false for a file that has the same findings beside any other, apart from those on ports.
bool may_depend_on_others(const Found& one);

}  // namespace planner::lint
