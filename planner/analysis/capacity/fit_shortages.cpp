// Finds shortages that no placement can avoid. For a single service: its nodes together take too few of its tasks. For
// several services: a flow from the services to the nodes, limited by what each node can take of a service and by its
// amount of one resource, or by the one task that can use a port. If the flow is smaller than the demand, the minimum
// cut gives the services that need too much and the nodes that limit them.
//
// Every placement is also a flow, so a shortage is a proof. The converse does not hold: a flow can split tasks and
// covers one resource at a time.
// Resources are counted in the largest unit that divides every reservation: if all tasks reserve 2 CPUs, a node with 3
// has 2.
#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

#include "planner/analysis/capacity/fit_room.hpp"
#include "planner/base/graph/max_flow.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

constexpr std::int64_t kFlowAtMost = std::int64_t{1} << 60;

std::optional<Shortage> alone(const Rest& rest, std::size_t entry) {
  const TaskKind& task = rest.question->tasks[at(rest.tasks[entry])];
  Shortage shortage{Shortage::Kind::alone, 0, {rest.tasks[entry]}, task.count, 0, {}};
  for (std::size_t node = 0; node < rest.nodes.size(); ++node) {
    const std::int64_t held =
        std::min(saturated_product(rest.room[entry][node], rest.question->nodes[node].count), task.count);
    shortage.held_by.push_back(held);
    shortage.held = saturated_sum(shortage.held, held);
  }
  if (shortage.held >= task.count) return std::nullopt;
  return shortage;
}

/// The demand for one resource or port, and the supply of each node.
struct Demand {
  Shortage::Kind kind = Shortage::Kind::resource;
  int index = 0;
  std::vector<std::size_t> entries;  // of Rest::tasks
  std::vector<std::int64_t> each;    // by entry: need of one task
  std::vector<std::int64_t> has;     // by kind of node, all its nodes together
};

/// Positions in Demand::entries. Services with as many tasks, the same need and the same room share a vertex: a minimum
/// cut does not tell them apart.
std::vector<std::vector<std::size_t>> alike_entries(const Rest& rest, const Demand& demand) {
  using Traits = std::tuple<std::int64_t, std::int64_t, const std::vector<std::int64_t>&>;
  std::map<Traits, std::size_t> known;
  std::vector<std::vector<std::size_t>> alike;
  for (std::size_t i = 0; i < demand.entries.size(); ++i) {
    const std::size_t entry = demand.entries[i];
    const Traits traits(rest.question->tasks[at(rest.tasks[entry])].count, demand.each[i], rest.room[entry]);
    const auto [found, fresh] = known.emplace(traits, alike.size());
    if (fresh) alike.emplace_back();
    alike[found->second].push_back(i);
  }
  return alike;
}

struct DemandNetwork {
  std::vector<std::vector<std::size_t>> alike;
  graph::FlowNetwork network;
  std::int64_t wanted = 0;
  int source = 0, sink = 0;
};

/// Builds the flow network. Vertices: the services that are alike, then the kinds of node, then source and sink.
std::optional<DemandNetwork> network_of(const Rest& rest, const Demand& demand) {
  std::vector<std::vector<std::size_t>> alike = alike_entries(rest, demand);
  const int entries = static_cast<int>(alike.size()), nodes = static_cast<int>(rest.nodes.size());
  DemandNetwork result{std::move(alike), {entries + nodes + 2, {}}, 0, entries + nodes, entries + nodes + 1};
  const auto need_of = [&](int vertex, std::int64_t tasks_of_each) {
    const std::vector<std::size_t>& services = result.alike[at(vertex)];
    return saturated_product(saturated_product(tasks_of_each, demand.each[services.front()]), std::ssize(services));
  };
  const auto entry_of = [&](int vertex) { return demand.entries[result.alike[at(vertex)].front()]; };
  for (int vertex = 0; vertex < entries; ++vertex) {
    const std::int64_t wanted = need_of(vertex, rest.question->tasks[at(rest.tasks[entry_of(vertex)])].count);
    result.wanted = saturated_sum(result.wanted, wanted);
    result.network.edges.push_back({result.source, vertex, wanted});
  }
  if (result.wanted > kFlowAtMost) return std::nullopt;
  for (int vertex = 0; vertex < entries; ++vertex)
    for (int node = 0; node < nodes; ++node) {
      const std::int64_t tasks =
          saturated_product(rest.room[entry_of(vertex)][at(node)], rest.question->nodes[at(node)].count);
      if (tasks == 0) continue;
      result.network.edges.push_back({vertex, entries + node, std::min(need_of(vertex, tasks), result.wanted)});
    }
  for (int node = 0; node < nodes; ++node)
    result.network.edges.push_back({entries + node, result.sink, std::min(demand.has[at(node)], result.wanted)});
  return result;
}

/// Converts a minimum cut to a shortage of the services on the source's side.
Shortage read_cut(const Rest& rest, const Demand& demand, const DemandNetwork& made, const std::vector<bool>& side,
                  std::int64_t unit) {
  const int entries = static_cast<int>(made.alike.size());
  Shortage shortage{demand.kind, demand.index, {}, 0, 0, std::vector<std::int64_t>(rest.nodes.size(), 0)};
  for (const graph::FlowNetwork::Edge& edge : made.network.edges) {
    const bool from = side[at(edge.from)], to = side[at(edge.to)];
    if (edge.from == made.source && to) {
      for (const std::size_t i : made.alike[at(edge.to)]) shortage.tasks.push_back(rest.tasks[demand.entries[i]]);
      shortage.wanted += edge.capacity * unit;
    }
    if (edge.from == made.source || !from || to) continue;
    const int node = edge.to == made.sink ? edge.from : edge.to;
    shortage.held_by[at(node - entries)] += edge.capacity * unit;
    shortage.held += edge.capacity * unit;
  }
  std::ranges::sort(shortage.tasks);
  return shortage;
}

/// Measures amounts in the greatest common divisor of the tasks' needs: a node of 3 provides 2 for tasks of 2.
std::optional<Shortage> together(const Rest& rest, Demand demand) {
  if (demand.entries.size() < 2) return std::nullopt;
  std::int64_t unit = 0;
  for (const std::int64_t each : demand.each) unit = std::gcd(unit, each);
  for (std::int64_t& each : demand.each) each /= unit;
  for (std::size_t node = 0; node < rest.nodes.size(); ++node) {
    const std::int64_t one = demand.has[node];
    demand.has[node] = one == kUnbounded ? one : saturated_product(one / unit, rest.question->nodes[node].count);
  }
  const std::optional<DemandNetwork> made = network_of(rest, demand);
  if (!made || made->wanted > kFlowAtMost / unit) return std::nullopt;
  const graph::MaxFlow flow = graph::max_flow(made->network, made->source, made->sink);
  if (flow.value == made->wanted) return std::nullopt;
  return read_cut(rest, demand, *made, flow.source_side, unit);
}

Demand of_resource(const Rest& rest, std::size_t resource) {
  Demand demand{Shortage::Kind::resource, static_cast<int>(resource), {}, {}, {}};
  for (std::size_t entry = 0; entry < rest.tasks.size(); ++entry) {
    const std::int64_t need = rest.question->tasks[at(rest.tasks[entry])].needs[resource];
    if (need == 0) continue;
    demand.entries.push_back(entry);
    demand.each.push_back(need);
  }
  for (const NodeRoom& node : rest.nodes) demand.has.push_back(node.free[resource]);
  return demand;
}

Demand of_port(const Rest& rest, int port) {
  Demand demand{Shortage::Kind::port, port, {}, {}, {}};
  for (std::size_t entry = 0; entry < rest.tasks.size(); ++entry) {
    if (!std::ranges::binary_search(rest.question->tasks[at(rest.tasks[entry])].ports, port)) continue;
    demand.entries.push_back(entry);
    demand.each.push_back(1);
  }
  for (const NodeRoom& node : rest.nodes) demand.has.push_back(std::ranges::binary_search(node.ports, port) ? 0 : 1);
  return demand;
}

std::vector<int> ports_of(const Rest& rest) {
  std::vector<int> ports;
  for (const int task : rest.tasks) {
    const std::vector<int>& more = rest.question->tasks[at(task)].ports;
    ports.insert(ports.end(), more.begin(), more.end());
  }
  std::ranges::sort(ports);
  ports.erase(std::unique(ports.begin(), ports.end()), ports.end());
  return ports;
}

}  // namespace

std::vector<Shortage> find_shortages(const Rest& rest) {
  std::vector<Shortage> shortages;
  for (std::size_t entry = 0; entry < rest.tasks.size(); ++entry)
    if (std::optional<Shortage> found = alone(rest, entry)) shortages.push_back(std::move(*found));
  if (!shortages.empty() || rest.nodes.empty()) return shortages;
  for (std::size_t resource = 0; resource < rest.nodes.front().free.size(); ++resource)
    if (std::optional<Shortage> found = together(rest, of_resource(rest, resource)))
      shortages.push_back(std::move(*found));
  for (const int port : ports_of(rest))
    if (std::optional<Shortage> found = together(rest, of_port(rest, port))) shortages.push_back(std::move(*found));
  return shortages;
}

}  // namespace planner::capacity
