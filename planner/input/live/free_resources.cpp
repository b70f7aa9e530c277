#include "planner/input/live/free_resources.hpp"

#include <algorithm>
#include <map>

namespace planner::live {
namespace {

/// The stacks in which the service has one of these names. A list of tasks shows a stack only in front of the name.
std::vector<std::string> stacks_of(const RunningService& service, const std::set<std::string>& names) {
  std::vector<std::string> stacks;
  const std::string& name = service.name;
  for (std::size_t end = name.find('_', 1); end != std::string::npos; end = name.find('_', end + 1))
    if ((service.listed || name.substr(0, end) == service.stack) && names.contains(name.substr(end + 1)))
      stacks.push_back(name.substr(0, end));
  return stacks;
}

void take_reserved(Node& node, const RunningService& service) {
  const auto take = [](std::int64_t& from, std::int64_t amount) { from -= std::min(from, amount); };
  if (node.nano_cpus) take(*node.nano_cpus, service.reserved().nano_cpus());
  if (node.memory) take(*node.memory, *service.reserved().memory);
  for (auto& [kind, has] : node.generic)
    for (const auto& [wanted, amount] : service.reserved().generic_amounts())
      if (kind == wanted && amount > 0) take(has, amount);
}

}  // namespace

std::string stack_with(const Swarm& dump, const std::set<std::string>& services) {
  std::map<std::string, int> stacks;
  for (const RunningService& service : dump.services)
    for (const std::string& stack : stacks_of(service, services)) ++stacks[stack];
  const auto most = std::ranges::max_element(stacks, {}, [](const auto& entry) { return entry.second; });
  if (most == stacks.end()) return "";
  const bool tied = std::ranges::count_if(stacks, [&](const auto& entry) { return entry.second == most->second; }) > 1;
  return tied && std::ranges::any_of(dump.services, &RunningService::listed) ? "" : most->first;
}

Swarm with_free_resources(Swarm dump, const std::set<std::string>& replaced) {
  std::map<std::string_view, Node*> nodes;
  for (Node& node : dump.nodes) nodes.emplace(node.id, &node);
  for (const RunningService& service : dump.services)
    for (const Task& task : service.tasks)
      if (task.should_run() && nodes.contains(task.node) && !replaced.contains(service.name))
        take_reserved(*nodes[task.node], service);
  return dump;
}

}  // namespace planner::live
