#include "planner/base/model/derived_cluster.hpp"

#include <map>

namespace planner::model {

Cluster infrastructure_of(const Cluster& cluster) {
  Cluster derived;
  static_cast<Infrastructure&>(derived) = cluster;
  return derived;
}

void set_content(StackContent content, Cluster& cluster) {
  cluster.services = std::move(content.services);
  cluster.objects = std::move(content.objects);
  cluster.compose_source.tree = std::move(content.tree);
  cluster.compose_source.left_out = std::move(content.left_out);
  cluster.dot_env = std::move(content.dot_env);
  cluster.changes = std::move(content.changes);
}

Cluster with_one_stack(const Cluster& cluster, const StackSource& stack) {
  Cluster derived = infrastructure_of(cluster);
  derived.name = stack.name;
  derived.where = stack.where;
  derived.storage = cluster.storage;
  derived.database = cluster.database;
  derived.shared = cluster.shared;
  derived.allowances = cluster.allowances;
  derived.today = cluster.today;
  derived.compose_source = cluster.compose_source;
  derived.stacks.push_back({.name = stack.name,
                            .of_cluster = stack.of_cluster,
                            .variables_at_deploy = stack.variables_at_deploy,
                            .input = stack.input});
  for (const std::size_t file : stack.files) {
    derived.stacks.front().files.push_back(derived.compose.size());
    derived.compose.push_back({cluster.compose[file].name, cluster.compose[file].where});
  }
  set_content(*stack.content, derived);

  // The labels over which services spread are found for the whole cluster.
  std::map<std::string, Service*, std::less<>> by_name;
  for (Service& service : derived.services) by_name.emplace(stack.name + "_" + service.name, &service);
  for (const Service& joined : cluster.services)
    if (const auto own = by_name.find(joined.name); own != by_name.end()) own->second->preferences = joined.preferences;
  return derived;
}

Cluster without_nodes(const Cluster& cluster) {
  Cluster derived;
  derived.shared = cluster.shared;
  if (cluster.has_layout()) derived.engines = cluster.engines;
  return derived;
}

}  // namespace planner::model
