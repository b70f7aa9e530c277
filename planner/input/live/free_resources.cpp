#include "planner/input/live/free_resources.hpp"

#include <algorithm>
#include <map>

namespace planner::live {
namespace {

bool is_one_of(const DumpedService& service, const std::set<std::string>& names) {
  return service.name.starts_with(service.stack + "_") && names.contains(service.name.substr(service.stack.size() + 1));
}

void take_reserved(DumpedNode& node, const DumpedService& service) {
  const auto take = [](std::int64_t& from, std::int64_t amount) { from -= std::min(from, amount); };
  if (node.nano_cpus) take(*node.nano_cpus, service.reserved().nano_cpus());
  if (node.memory) take(*node.memory, *service.reserved().memory);
  for (auto& [kind, has] : node.generic)
    for (const auto& [wanted, amount] : service.reserved().generic_amounts())
      if (kind == wanted && amount > 0) take(has, amount);
}

}  // namespace

std::string stack_with(const Dump& dump, const std::set<std::string>& services) {
  std::map<std::string, int> stacks;
  for (const DumpedService& service : dump.services)
    if (is_one_of(service, services)) ++stacks[service.stack];
  const auto most = std::ranges::max_element(stacks, {}, [](const auto& entry) { return entry.second; });
  return most == stacks.end() ? "" : most->first;
}

Dump with_free_resources(Dump dump, const std::set<std::string>& replaced) {
  std::map<std::string_view, DumpedNode*> nodes;
  for (DumpedNode& node : dump.nodes) nodes.emplace(node.id, &node);
  std::map<std::string_view, const DumpedService*> staying;
  for (const DumpedService& service : dump.services)
    if (!replaced.contains(service.name)) staying.emplace(service.id, &service);
  for (const DumpedTask& task : dump.tasks)
    if (task.desired == "running" && nodes.contains(task.node) && staying.contains(task.service))
      take_reserved(*nodes[task.node], *staying[task.service]);
  return dump;
}

}  // namespace planner::live
