#include "planner/analysis/failure/stop_risks.hpp"

#include "planner/input/stackfile/data_held.hpp"

namespace planner::failure {

StopRisks stop_risks(const stackfile::Stack& stack, const capacity::CapacityModel& model) {
  StopRisks risks;
  for (std::size_t task = 0; task < model.services.size(); ++task) {
    const model::Service& service = *model.services[task];
    if (service.is_global() || service.count() == 0) continue;
    const auto add_to = [&](std::vector<std::string>& names) {
      if (names.empty() || names.back() != service.declared_name()) names.push_back(service.declared_name());
    };
    std::int64_t nodes = 0;
    for (const capacity::NodeKind& kind : model.question.nodes) nodes += kind.may[task] ? kind.count : 0;
    if (service.restart_condition() == "none") add_to(risks.not_replaced);
    if (nodes > 1 && !stackfile::data_left_behind(stack, service).empty()) add_to(risks.data_left);
  }
  return risks;
}

}  // namespace planner::failure
