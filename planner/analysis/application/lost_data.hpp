#pragma once
// Works out how much data is gone if failed nodes or failure domains never return; backups are not taken into account.
// Reports show the result for each part of the application that keeps data: a service, a data quorum (a replicated
// store such as etcd), or the external database or storage.
//
// `cluster` is the parsed input (nodes, services and settings). `application` is built from it, and lists the parts and
// the hosts on which they may run. A HostLoss lists hosts that fail together.
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/analysis/application/verdict.hpp"

namespace planner::application {

/// The values are ordered from the best to the worst.
enum class DataLost {
  none,
  recent,   // The last writes may be gone.
  unknown,  // The input does not show how the data is replicated.
  all,      // All data is gone or, if each task has different data, all data of the lost tasks.
};

/// Returns the name that the JSON report uses, such as "recent".
std::string_view name_of(DataLost lost);

/// Returns true if the part keeps data, on disk or in memory. Returns false for a part that the failure analysis skips
/// (see Part::checked), such as a service with 0 replicas. Also returns false for the member services of a quorum and
/// for the replicas of a primary, because the quorum or the primary represents them.
bool has_data(const model::Cluster& cluster, const Part& part);

/// Returns how much data the loss destroys, with the worst placement of tasks. has_data must be true for the part.
DataLost data_lost(const model::Cluster& cluster, const Application& application, const Part& part,
                   const HostLoss& loss);

struct DataLostByLevel {
  const Part* part = nullptr;
  /// Pairs each level of Verdict::states, such as "node" or "zone", with the worst result of losing one node or domain
  /// of that level.
  std::vector<std::pair<std::string, DataLost>> levels;
};

/// Returns an entry for each part with data, in the order of Application::parts. `verdict`, the summary of all single
/// failures, supplies the levels.
std::vector<DataLostByLevel> find_lost_data(const model::Cluster& cluster, const Application& application,
                                            const Verdict& verdict);

}  // namespace planner::application
