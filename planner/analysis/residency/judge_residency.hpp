#pragma once
// Finds data that may be outside the places that [residency] allows.
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::residency {

/// Data or logs of one service; data of one edge, bucket or database.
struct Crossing {
  /// `requests`: those of residency.users, which the routing mesh takes to the service. `nothing`: [residency] names a
  /// service or volume that the plan lacks.
  enum class Holder { service, requests, nothing, logs, home, storage, database, backups };

  Holder holder = Holder::service;
  std::string what;  // the service, or the home region
  std::vector<std::string>
      outside;  // where the data may be: places, or the provider's names of regions. Of `home`: edges
  std::vector<std::string> allowed;  // the places where it may be
  bool known = true;                 // false: `outside` are names that match no place, or none are stated
  bool nowhere = false;              // no node that may run the service is in an allowed place
  bool everywhere = false;           // the service runs on every node that it may use
  text::SourceRange where;
  bool sent = false;  // a log driver sends the logs to `outside`
};

/// Services first, then their logs, homes of edges, storage, database and its backups. Returns nothing if the spec has
/// no [residency].
std::vector<Crossing> judge_residency(const model::Cluster& cluster, const stackfile::Stack& stack);

}  // namespace planner::residency
