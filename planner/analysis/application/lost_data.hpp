#pragma once
// What is gone of the data of a part if the lost nodes and places never return. Backups change nothing.
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/analysis/application/verdict.hpp"

namespace planner::application {

/// From the best to the worst.
enum class DataLost {
  none,
  recent,   // the last writes
  unknown,  // the input does not show how the data is copied
  all,      // of a part whose tasks have different data: all that the lost ones had
};

/// As in JSON: "recent".
std::string_view name_of(DataLost lost);

/// False for the members of a quorum and for the replicas of a primary. The quorum or the primary stands for them.
bool has_data(const model::Cluster& cluster, const Part& part);

/// With the worst placement. The part must have data.
DataLost data_lost(const model::Cluster& cluster, const Application& application, const Part& part,
                   const HostLoss& loss);

struct DataLostByLevel {
  const Part* part = nullptr;
  std::vector<std::pair<std::string, DataLost>> levels;  // those of Verdict::states: the worst loss of one domain
};

/// For each part with data, in their order.
std::vector<DataLostByLevel> find_lost_data(const model::Cluster& cluster, const Application& application,
                                            const Verdict& verdict);

}  // namespace planner::application
