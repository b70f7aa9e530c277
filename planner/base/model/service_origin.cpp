#include "planner/base/model/service_origin.hpp"

#include <algorithm>

namespace planner::model {

ServiceOrigin origin_of(const Cluster& cluster, const Service& service) {
  const yaml::YamlField* field = cluster.compose_source.tree.service(service.name);
  return {field == nullptr ? 0 : std::max(field->where.file, 0), service.key()};
}

std::string implied_stack(const Cluster& cluster) {
  if (cluster.stacks.empty()) return cluster.live ? "" : cluster.name;
  const StackSource& first = cluster.stacks.front();
  if (cluster.stacks.size() > 1 || !first.prefix.empty()) return "";
  return first.of_cluster ? cluster.name : first.name;
}

std::string name_in_swarm(const Cluster& cluster, const std::string& name) {
  const std::string stack = implied_stack(cluster);
  return stack.empty() ? name : stack + "_" + name;
}

const StackSource* find_stack(const Cluster& cluster, std::string_view name) {
  const auto found = std::ranges::find(cluster.stacks, name, name.empty() ? &StackSource::prefix : &StackSource::name);
  return found == cluster.stacks.end() ? nullptr : &*found;
}

std::vector<Role> default_roles(const Cluster& cluster, const StackSource* stack) {
  if (stack != nullptr && !stack->on.empty()) return stack->on;
  if (cluster.control == Control::decentralized) return {Role::service};
  const auto is_worker = [](const Pool& pool) { return pool.role == Role::worker && (pool.count > 0 || pool.scaling); };
  return {std::ranges::any_of(cluster.topology.pools, is_worker) ? Role::worker : Role::manager};
}

std::vector<std::string> files_of(const Cluster& cluster, const StackSource& stack) {
  std::vector<std::string> names;
  for (const std::size_t file : stack.files)
    names.push_back(stack.given ? cluster.compose[file].name : cluster.compose_source.files[file + 1]);
  return names;
}

}  // namespace planner::model
