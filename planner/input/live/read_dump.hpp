#pragma once
// Reads a dump of a running Swarm, the JSON of `docker … inspect`, and Docker's own tables.
#include <optional>
#include <string_view>
#include <vector>

#include "planner/base/text/finding.hpp"
#include "planner/input/live/swarm.hpp"

namespace planner::live {

struct DumpReading {
  std::optional<Swarm> dump;               // nullopt if there is a finding
  std::vector<text::Finding> findings;     // invalid-syntax, too-large, or unknown-file: other JSON
  std::optional<Swarm> without_nodes = {};  // if the text has `docker service ls`, and no node and no dump
};

/// Returns whether these are services, tasks, networks and the like of a Swarm, and no node.
bool is_part_without_nodes(std::string_view json);

/// Accepts arrays and single objects, several in a row, at least one of them a node. At most 96 MiB. Also
/// accepts what holds_docker_output recognizes, alone or between the JSON. If Docker says that the Swarm has no leader,
/// the dump may have no node: see lacks_leader.
DumpReading read_dump(std::string_view json, std::string_view file);

}  // namespace planner::live
