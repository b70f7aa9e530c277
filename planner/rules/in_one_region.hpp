#pragma once
// Data in one region of a plan whose services run in several. Shared by the rules on files and on records.
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/cluster.hpp"

namespace planner::rules {

/// Text for the message.
struct InOneRegion {
  std::string region;   // ", fra"; empty where the spec does not name it
  std::string regions;  // of the plan: "fra and ber"
  std::string nodes;    // that use the data: "4 workers"
};

/// `regions`: the regions of the data in the spec. Returns nullopt if the data or the services do not match this case.
std::optional<InOneRegion> in_one_region(const model::Cluster& cluster, const std::vector<std::string>& regions);

}  // namespace planner::rules
