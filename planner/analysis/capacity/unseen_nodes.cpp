#include "planner/analysis/capacity/unseen_nodes.hpp"

#include <algorithm>
#include <map>

namespace planner::capacity {
namespace {

bool has_constraint_on(const model::Service& service, std::string_view key) {
  return std::ranges::any_of(service.constraints,
                             [&](const model::Text& each) { return each->find(key) != std::string::npos; });
}

}  // namespace

stackfile::Stack with_fewest_tasks(const stackfile::Stack& stack) {
  stackfile::Stack fewest = stack;
  for (model::Service& service : fewest.services) {
    if (service.mode != "global" || !has_constraint_on(service, ".labels.")) continue;
    service.mode = "replicated";
    service.replicas = 1;
  }
  return fewest;
}

bool may_fit_nowhere(std::span<const model::Service> services) {
  std::map<int, int> users_of_port;
  for (const model::Service& service : services)
    for (const model::PortMapping& port : service.ports)
      if (port.is_host() && port.published) ++users_of_port[*port.published];
  return std::ranges::any_of(services, [&](const model::Service& service) {
    const bool on_one_host = has_constraint_on(service, "node.hostname") || has_constraint_on(service, "node.id");
    const bool is_crowded = on_one_host && service.count() > 1;
    const auto is_contested = [&](const model::PortMapping& port) {
      return port.is_host() && port.published && (is_crowded || users_of_port[*port.published] > 1);
    };
    return (is_crowded && service.max_per_node.value_or(0) > 0) ||
           ((on_one_host || service.is_global()) && std::ranges::any_of(service.ports, is_contested));
  });
}

}  // namespace planner::capacity
