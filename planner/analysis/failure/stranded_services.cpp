#include "planner/analysis/failure/stranded_services.hpp"

#include "planner/analysis/capacity/capacity_model.hpp"

namespace planner::failure {

std::vector<std::string> stranded_services(const model::Cluster& cluster, const stackfile::Stack& stack,
                                           const Failure& failure) {
  const std::optional<capacity::CapacityModel> model = capacity::model_capacity(cluster, stack);
  if (!model) return {};
  const std::vector<std::int64_t> left =
      capacity::count_left(cluster.topology, *model, failure.down, failure.down_pools);
  std::vector<std::string> names;
  for (std::size_t task = 0; task < model->services.size(); ++task) {
    bool before = false, after = false;
    for (std::size_t kind = 0; kind < left.size(); ++kind) {
      if (!model->question.nodes[kind].may[task]) continue;
      before = true;
      after = after || left[kind] > 0;
    }
    if (before && !after) names.push_back(model->services[task]->name);
  }
  return names;
}

}  // namespace planner::failure
