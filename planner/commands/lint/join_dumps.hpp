#pragma once
// Several files that are one dump of a Swarm: nodes.json, services.json and tasks.json, each from its own `docker …
// inspect`.
#include <string>
#include <utility>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/base/text/sources.hpp"

namespace planner::lint {

struct JoinedDump {
  std::string name;                                // of the file with the nodes; empty if there is nothing to join
  std::string text;                                // of all files, one after the other
  std::vector<std::pair<std::string, int>> files;  // and the line of `text` where each begins
};

/// Joins files without nodes to the one that has them. If several files have nodes, they may be of several Swarms, and
/// nobody knows whose parts the others are: then nothing is joined.
JoinedDump join_dumps(const text::Sources& sources, const std::vector<std::string>& names);

bool is_part_of(const JoinedDump& dump, const std::string& name);

/// Moves findings on the joined text to the file and line where they are.
void name_parts(std::vector<text::Finding>& findings, const JoinedDump& dump);

}  // namespace planner::lint
