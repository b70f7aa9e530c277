#include "planner/input/stackfile/pin_labels.hpp"

#include <algorithm>
#include <utility>

#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/mere_pin.hpp"

namespace planner::stackfile {
namespace {

using KeyAndValue = model::Labels::value_type;

std::map<KeyAndValue, std::vector<std::string>> nodes_by_custom_label(const model::Topology& topology) {
  std::map<KeyAndValue, std::vector<std::string>> nodes;
  for (const model::Node& node : topology.nodes)
    if (const model::Pool& pool = topology.pools[node.pool]; pool.in_swarm)
      for (const KeyAndValue& label : pool.labels) nodes[label].push_back(node.id);
  for (const model::Pool& pool : topology.pools)
    if (pool.scaling)
      for (const KeyAndValue& label : pool.labels) nodes.erase(label);
  return nodes;
}

/// Maps the key of a constraint, and its value in lower case, to the names of the services that have it.
std::map<KeyAndValue, std::vector<std::string>> services_by_constraint(const DataServices& services) {
  std::map<KeyAndValue, std::vector<std::string>> names;
  for (const auto& [name, service] : services)
    for (const docker::Constraint& asked : docker::read_placement(service->constraints).constraints)
      if (asked.equal) names[{asked.key, text::lower_case(asked.value)}].push_back(name);
  return names;
}

}  // namespace

bool CustomLabel::is_pin() const { return is_pin_label(key) || std::cmp_less_equal(nodes.size(), replicas); }

DataServices data_services_of(const model::Cluster& cluster) {
  const DataPlaces places(cluster.objects.volumes, cluster.shared);
  DataServices services;
  for (const model::Service& service : cluster.services)
    if (!service.constraints.empty() && places.of(service).may_stay_behind())
      services[model::name_in_swarm(cluster, service.name)] = &service;
  return services;
}

std::vector<CustomLabel> find_custom_labels(const model::Topology& topology, const DataServices& services) {
  auto users = services_by_constraint(services);
  std::vector<CustomLabel> labels;
  for (auto& [label, nodes] : nodes_by_custom_label(topology)) {
    CustomLabel custom{label.first, label.second, std::move(nodes)};
    custom.services = users[{"node.labels." + custom.key, text::lower_case(custom.value)}];
    for (const std::string& name : custom.services) custom.replicas += std::max(services.at(name)->count(), 1);
    labels.push_back(std::move(custom));
  }
  return labels;
}

}  // namespace planner::stackfile
