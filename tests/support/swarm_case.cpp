#include "tests/support/swarm_case.hpp"

#include <doctest/doctest.h>

#include <algorithm>

namespace planner::placement {
Node worker(const std::string& name, model::Labels labels) {
  Node node;
  node.attributes.host_name = name;
  node.attributes.role = "worker";
  node.attributes.labels = std::move(labels);
  return node;
}

Node drained(const std::string& name, model::Labels labels) {
  Node node = worker(name, std::move(labels));
  node.attributes.role = "manager";
  node.availability = Availability::drain;
  return node;
}

std::vector<Node> workers_in(const std::vector<std::string>& zones, int count) {
  std::vector<Node> nodes;
  for (const std::string& zone : zones)
    for (int i = 1; i <= count; ++i) nodes.push_back(worker(zone + std::to_string(i), {{"zone", zone}}));
  return nodes;
}

Service spread_service(int replicas) {
  Service service;
  service.name = "api";
  service.replicas = replicas;
  service.preferences = {"node.labels.zone"};
  return service;
}

NodeIndex node_named(const Layout& layout, const std::string& name) {
  const auto found =
      std::ranges::find_if(layout.nodes, [&](const Node& node) { return node.attributes.host_name == name; });
  REQUIRE(found != layout.nodes.end());
  return NodeIndex(found - layout.nodes.begin());
}

std::vector<int> on_nodes(const State& state) {
  std::vector<int> tasks;
  for (const NodeIndex node : state.nodes.indices()) tasks.push_back(state.services[api].on_node[node]);
  return tasks;
}

std::map<std::string, int> in_zones(const State& state, ServiceIndex service) {
  std::map<std::string, int> zones;
  for (const NodeIndex node : state.nodes.indices())
    zones[std::string(docker::label_of(state.layout->nodes[node].attributes.labels, "zone"))] +=
        state.services[service].on_node[node];
  return zones;
}

void check_invariants(const State& state) {
  const std::size_t nodes = state.nodes.size();
  IndexedVector<NodeIndex, std::int64_t> cpus(nodes, 0), memory(nodes, 0);
  IndexedVector<ServiceIndex, IndexedVector<NodeIndex, int>> wanted(state.services.size(),
                                                                    IndexedVector<NodeIndex, int>(nodes, 0));
  IndexedVector<NodeIndex, std::vector<HostPort>> ports(nodes);
  for (const Task& task : state.tasks) {
    if (!task.holds) continue;
    const Service& service = state.layout->services[task.service];
    cpus[*task.node] += service.nano_cpus;
    memory[*task.node] += service.memory;
    if (task.wanted) ++wanted[task.service][*task.node];
    if (!task.wanted) continue;
    CHECK(state.layout->view_of(task.service).constraint[*task.node]);
    CHECK(state.nodes[*task.node].status != placement::Status::down);
    CHECK(state.nodes[*task.node].availability != Availability::drain);
    for (const HostPort& port : service.ports) {
      CHECK(std::ranges::find(ports[*task.node], port) == ports[*task.node].end());
      ports[*task.node].push_back(port);
    }
  }
  for (const NodeIndex node : state.nodes.indices()) {
    const Node& spec = state.layout->nodes[node];
    if (spec.nano_cpus) CHECK(cpus[node] <= *spec.nano_cpus);
    if (spec.memory) CHECK(memory[node] <= *spec.memory);
    int total = 0;
    for (const ServiceIndex service : state.services.indices()) {
      CHECK(wanted[service][node] == state.services[service].on_node[node]);
      const int most = state.layout->services[service].max_per_node;
      if (most > 0) CHECK(wanted[service][node] <= most);
      total += wanted[service][node];
    }
    CHECK(total == state.nodes[node].total);
  }
}

std::map<std::map<std::string, int>, int> splits_over(const Layout& layout, int seeds,
                                                      const std::function<void(State&)>& run) {
  std::map<std::map<std::string, int>, int> splits;
  for (int seed = 1; seed <= seeds; ++seed) {
    State state = start(layout, static_cast<std::uint64_t>(seed));
    run(state);
    ++splits[in_zones(state)];
  }
  return splits;
}

}  // namespace planner::placement
