#include "planner/rules/in_one_region.hpp"

#include "planner/base/text/wording.hpp"
#include "planner/rules/task_nodes.hpp"

namespace planner::rules {

std::optional<InOneRegion> in_one_region(const model::Cluster& cluster, const std::vector<std::string>& regions) {
  if (regions.size() > 1) return std::nullopt;
  const TaskNodes nodes = task_nodes(cluster);
  if (nodes.regions.size() < 2) return std::nullopt;
  return InOneRegion{regions.empty() ? "" : ", " + regions.front(), text::enumerate(nodes.regions),
                     text::counted(nodes.count, model::name_of(nodes.role))};
}

}  // namespace planner::rules
