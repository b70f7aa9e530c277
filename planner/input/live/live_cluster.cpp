#include "planner/input/live/live_cluster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <span>
#include <tuple>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/input/layout/engine_groups.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/live/task_slots.hpp"

namespace planner::live {
namespace {

constexpr std::string_view kWithoutPlace = "unplaced";

model::Availability availability_of(const Node& node) {
  return node.availability == "drain"   ? model::Availability::drain
         : node.availability == "pause" ? model::Availability::pause
                                        : model::Availability::active;
}

model::Role role_of(const Node& node) {
  if (node.manager) return model::Role::manager;
  return label_of(node, "role") == "loadbalancer" ? model::Role::loadbalancer : model::Role::worker;
}

model::Pool make_pool(const Node& node) {
  model::Pool pool;
  pool.role = role_of(node);
  pool.availability = availability_of(node);
  if (node.nano_cpus) pool.cpus = static_cast<double>(*node.nano_cpus) / 1e9;
  pool.memory = node.memory;
  pool.arch = node.arch;
  if (!node.os.empty()) pool.os = node.os;
  pool.generic = node.generic;
  for (const Label& label : node.labels) pool.labels.emplace_back(label.key, label.value);
  std::ranges::sort(pool.labels);
  pool.engine = node.engine;
  pool.engine_labels = node.engine_labels;
  pool.down = is_down(node);
  pool.where = node.where;
  return pool;
}

bool alike(const model::Pool& a, const model::Pool& b) {
  const auto key = [](const model::Pool& pool) {
    return std::tie(pool.role, pool.availability, pool.cpus, pool.memory, pool.arch, pool.os, pool.generic, pool.labels,
                    pool.engine, pool.engine_labels, pool.down);
  };
  return key(a) == key(b);
}

class Builder {
 public:
  Builder(const Swarm& dump, const Places& places) : dump_(dump), places_(places), names_(node_names(dump)) {
    count_parents();
  }
  model::Topology build();

 private:
  using Numbers = std::span<const std::size_t>;  // of the dump, sorted by location

  void count_parents();
  const Location& location(std::size_t node) const { return places_.locations[node]; }
  std::string unique_id(const std::string& name, const std::string& around);
  void add_places(Numbers nodes, std::size_t level, std::optional<model::PlaceIndex> parent);
  void add_place(Numbers nodes, std::size_t level, std::optional<model::PlaceIndex> parent, const std::string& name);
  void add_nodes(Numbers nodes, model::PlaceIndex place);
  void add_levels();

  const Swarm& dump_;
  const Places& places_;
  std::vector<std::string> names_;
  std::map<std::pair<std::size_t, std::string>, std::set<Location>> around_;  // level and name → the places around it
  std::set<std::string> ids_;
  model::Topology topology_;
};

void Builder::count_parents() {
  for (const Location& here : places_.locations) {
    Location outer;
    for (std::size_t level = 0; level < here.size(); ++level) {
      if (here[level].empty()) continue;
      around_[{level, here[level]}].insert(outer);
      outer[level] = here[level];
    }
  }
}

/// The label's own value; az-1 of two regions gets the region in front.
std::string Builder::unique_id(const std::string& name, const std::string& around) {
  std::string id = name;
  if (!around.empty() && ids_.contains(id)) id = around + "." + name;
  while (!ids_.insert(id).second) id += "_";
  return id;
}

void Builder::add_place(Numbers nodes, std::size_t level, std::optional<model::PlaceIndex> parent,
                        const std::string& name) {
  const std::string shown = text::visible_text(name), around = parent ? topology_.places[*parent].id : "";
  const bool several = around_[{level, name}].size() > 1;
  model::Place place;
  place.id = unique_id(several && !around.empty() ? around + "." + shown : shown, around);
  place.name = shown;
  place.level = kPlaceLevels[level];
  place.parent = parent;
  place.first_node = topology_.nodes.next();
  place.first_pool = topology_.pools.next();
  place.where = dump_.nodes[nodes.front()].where;
  const model::PlaceIndex index = topology_.places.push_back(std::move(place));
  if (parent) topology_.places[*parent].children.push_back(index);
  add_places(nodes, level + 1, index);
  topology_.places[index].node_count = topology_.nodes.next() - topology_.places[index].first_node;
  topology_.places[index].pool_count = topology_.pools.next() - topology_.places[index].first_pool;
}

/// Nodes that have no name at this level are in `parent` itself, or in a place further inside.
void Builder::add_places(Numbers nodes, std::size_t level, std::optional<model::PlaceIndex> parent) {
  if (nodes.empty()) return;
  if (level == kPlaceLevels.size()) return add_nodes(nodes, *parent);
  while (!nodes.empty()) {
    const std::string& name = location(nodes.front())[level];
    const auto end = std::ranges::find_if(nodes, [&](std::size_t node) { return location(node)[level] != name; });
    const Numbers here = nodes.first(static_cast<std::size_t>(end - nodes.begin()));
    if (name.empty())
      add_places(here, level + 1, parent);
    else
      add_place(here, level, parent, name);
    nodes = nodes.subspan(here.size());
  }
}

void Builder::add_nodes(Numbers nodes, model::PlaceIndex place) {
  for (const std::size_t number : nodes) {
    const Node& node = dump_.nodes[number];
    model::Pool pool = make_pool(node);
    pool.place = place;
    pool.first_node = topology_.nodes.next();
    if (topology_.pools.empty() || topology_.pools.back().place != place || !alike(topology_.pools.back(), pool))
      topology_.pools.push_back(std::move(pool));
    ++topology_.pools.back().count;
    ++topology_.pools.back().node_count;
    const std::string address = layout::is_address(node.address) ? node.address : "";
    topology_.nodes.push_back({names_[number], model::PoolIndex(topology_.pools.size() - 1), address, ""});
  }
}

void Builder::add_levels() {
  for (const model::PlaceIndex index : topology_.places.indices()) {
    const model::Place& place = topology_.places[index];
    if (place.level != model::Level::node)
      topology_.domains.push_back({place.id, std::string(model::name_of(place.level)), index, {}, {}, place.where});
  }
  for (const model::Level level : kPlaceLevels)
    if (model::count_places(topology_, level) > 0) topology_.levels.emplace_back(model::name_of(level));
  topology_.levels.emplace_back(model::name_of(model::Level::node));
}

model::Topology Builder::build() {
  topology_.as_labelled = true;
  std::vector<std::size_t> order(dump_.nodes.size());
  std::iota(order.begin(), order.end(), 0U);
  std::ranges::sort(order, {}, [&](std::size_t node) {
    return std::tuple<const Location&, model::Role, std::string_view, std::size_t>(
        location(node), role_of(dump_.nodes[node]), names_[node], node);
  });
  const auto placed = std::ranges::find_if(order, [&](std::size_t node) { return location(node) != Location(); });
  const Numbers nodes(order), unplaced = nodes.first(static_cast<std::size_t>(placed - order.begin()));
  add_places(nodes.subspan(unplaced.size()), 0, std::nullopt);
  if (!unplaced.empty()) {  // the last place, so that every other one has the index of its failure domain
    model::Place place;
    place.id = unique_id(std::string(kWithoutPlace), "");
    place.name = place.id;
    place.level = model::Level::node;
    place.first_node = topology_.nodes.next();
    place.first_pool = topology_.pools.next();
    place.where = dump_.nodes[unplaced.front()].where;
    const model::PlaceIndex index = topology_.places.push_back(std::move(place));
    add_nodes(unplaced, index);
    topology_.places[index].node_count = static_cast<int>(unplaced.size());
    topology_.places[index].pool_count = topology_.pools.next() - topology_.places[index].first_pool;
  }
  add_levels();
  return std::move(topology_);
}

/// Tasks that should run, on the nodes of the layout. Of the dump's nodes only the ids are known to tasks.
std::vector<model::RunningTask> running_tasks(const Swarm& dump, const model::Topology& topology) {
  const std::map<std::string, model::NodeIndex> by_id = nodes_by_id(dump, topology);
  std::vector<model::RunningTask> tasks;
  for (std::size_t i = 0; i < dump.services.size(); ++i) {
    const RunningService& service = dump.services[i];
    std::map<const Task*, int> restarts;
    if (may_be_given_up(service))
      for (const Slot& slot : slots_of(service)) restarts[slot.front()] = restarts_used(service, slot);
    for (const Task& task : service.tasks)
      if (const auto node = by_id.find(task.node); task.should_run() && node != by_id.end())
        tasks.push_back({i, node->second, restarts.contains(&task) ? restarts[&task] : 0});
  }
  return tasks;
}

/// Swarm gives its ingress network a subnet of the size that all networks get.
std::optional<int> mask_of_ingress(const Swarm& dump) {
  const auto ingress = std::ranges::find(dump.networks, true, &Network::ingress);
  if (ingress == dump.networks.end() || ingress->subnets.empty()) return {};
  const std::optional<docker::Subnet> subnet = docker::parse_cidr(ingress->subnets.front());
  return subnet ? std::optional(subnet->bits) : std::nullopt;
}

}  // namespace

std::vector<std::string> node_names(const Swarm& dump) {
  std::map<std::string_view, int> uses;
  for (const Node& node : dump.nodes) ++uses[node.hostname];
  std::vector<std::string> names;
  for (const Node& node : dump.nodes) {
    const bool fit = uses[node.hostname] == 1 && layout::is_host_name(node.hostname);
    names.push_back(fit                             ? node.hostname
                    : layout::is_host_name(node.id) ? node.id
                                                    : fmt::format("node-{}", names.size() + 1));
  }
  return names;
}

std::string leader_of(const Swarm& dump) {
  const auto leader =
      std::ranges::find_if(dump.nodes, [](const Node& node) { return node.manager && node.manager->leader; });
  return leader == dump.nodes.end() ? "" : node_names(dump)[static_cast<std::size_t>(leader - dump.nodes.begin())];
}

std::map<std::string, model::NodeIndex> nodes_by_id(const Swarm& dump, const model::Topology& topology) {
  std::map<std::string, model::NodeIndex> by_name, by_id;
  for (const model::NodeIndex node : topology.nodes.indices()) by_name.emplace(topology.nodes[node].id, node);
  const std::vector<std::string> names = node_names(dump);
  for (std::size_t i = 0; i < names.size(); ++i)
    if (const auto found = by_name.find(names[i]); found != by_name.end())
      by_id.emplace(dump.nodes[i].id, found->second);
  return by_id;
}

bool nothing_runs(const Swarm& dump) {
  return shows_tasks(dump) && std::ranges::none_of(all_tasks(dump), [&](const Task* task) {
           const Node* node = dump.find_node(task->node);
           return task->should_run() && node != nullptr && !is_down(*node);
         });
}

model::Cluster make_cluster(const Swarm& dump, const Places& places) {
  model::Cluster cluster;
  cluster.name = layout::name_from_file(dump.file);
  cluster.topology = Builder(dump, places).build();
  cluster.engines = layout::engines_of(cluster.topology, "", {});
  cluster.network.address_pools = {"10.0.0.0/8"};  // Swarm's default; nodes do not say what theirs is
  model::Live& live = cluster.live.emplace();
  for (const PlaceSource& source : places.sources)
    live.placed_by.emplace_back(std::string(model::name_of(source.level)), text::visible_text(source.from));
  if (!cluster.topology.places.empty() && cluster.topology.places.back().level == model::Level::node)
    for (const model::NodeIndex node : model::nodes_of(cluster.topology.places.back())) live.unplaced.push_back(node);
  if (!dump.address_pools.empty()) cluster.network.address_pools = dump.address_pools;
  cluster.network.mask = dump.mask ? dump.mask : mask_of_ingress(dump);
  cluster.network.data_path_port = dump.data_path_port;
  if (dump.heartbeat) cluster.network.dispatcher_heartbeat = model::StatedTime{*dump.heartbeat, cluster.where};
  cluster.autolock = dump.autolock;
  const std::vector<std::string> names = node_names(dump);
  cluster.services = services_of(dump, names);
  cluster.objects.volumes = dump.volumes;
  cluster.objects.networks = networks_of(dump);
  live.tasks = running_tasks(dump, cluster.topology);
  live.shows_tasks = shows_tasks(dump);
  return cluster;
}

}  // namespace planner::live
