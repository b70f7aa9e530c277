#include "planner/analysis/failure/failure.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/split.hpp>
#include <optional>

#include "planner/analysis/quorum/unplaced_managers.hpp"
#include "planner/base/model/reference_names.hpp"
#include "planner/base/text/index.hpp"

namespace planner::failure {
namespace {

std::optional<model::PlaceIndex> find_place(const model::Topology& topology, std::string_view id) {
  const auto found = std::ranges::find(topology.places, id, &model::Place::id);
  if (found == topology.places.end()) return std::nullopt;
  return model::PlaceIndex(found - topology.places.begin());
}

/// The nodes and scaling pools that a reference names, and the places that it contains entirely.
struct Named {
  std::vector<model::NodeIndex> nodes;
  std::vector<model::PoolIndex> pools;
  std::vector<model::PlaceIndex> places;
};

void add_pools(const model::Topology& topology, model::PlaceIndex place, std::optional<model::Role> role,
               Named& named) {
  const model::Place& here = topology.places[place];
  for (const model::PoolIndex index : model::pools_of(here)) {
    const model::Pool& pool = topology.pools[index];
    if (role && pool.role != *role) continue;
    if (pool.scaling) named.pools.push_back(index);
    for (int i = 0; i < pool.node_count; ++i) named.nodes.push_back(pool.first_node + i);
  }
}

std::optional<model::Role> role_named(std::string_view name) {
  for (const model::Role role :
       {model::Role::manager, model::Role::loadbalancer, model::Role::worker, model::Role::service})
    if (model::name_of(role) == name) return role;
  return std::nullopt;
}

std::optional<Named> find(const model::Topology& topology, std::string_view name) {
  Named named;
  if (const auto place = find_place(topology, name)) {
    add_pools(topology, *place, std::nullopt, named);
    named.places.push_back(*place);
    return named;
  }
  const auto node = std::ranges::find(topology.nodes, name, &model::Node::id);
  if (node != topology.nodes.end()) return Named{{model::NodeIndex(node - topology.nodes.begin())}, {}, {}};
  const auto domain = std::ranges::find(topology.domains, name, &model::FailureDomain::id);
  if (domain != topology.domains.end()) return Named{domain->nodes, domain->pools, domain->whole_places};
  const std::size_t colon = name.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const auto place = find_place(topology, name.substr(0, colon));
  const auto role = role_named(name.substr(colon + 1));
  if (!place || !role) return std::nullopt;
  add_pools(topology, *place, role, named);
  return named;
}

/// "a,b" is a and b.
std::vector<std::string_view> split(std::string_view list) {
  std::vector<std::string_view> parts;
  boost::split(parts, list, [](char c) { return c == ','; });
  return parts;
}

/// Reads one question. Full names go into `reading.asked`, what is wrong into `reading.errors`.
struct Reader {
  const model::Topology& topology;
  FailureReading& reading;
  std::optional<model::ReferenceNames> names = {};  // made for the first reference that is not a whole name

  const model::ReferenceNames& reference_names() {
    if (names) return *names;
    std::vector<std::string_view> ids, hosts;
    for (const model::FailureDomain& domain : topology.domains) ids.push_back(domain.id);
    for (const model::Node& node : topology.nodes) hosts.push_back(node.id);
    return names.emplace(std::move(ids), std::move(hosts));
  }
  /// Makes `name` a full one.
  std::optional<Named> read(std::string& name, model::Asking asked) {
    if (std::optional<Named> named = find(topology, name)) return named;
    const std::string full = reference_names().full_name(name);
    if (std::optional<Named> named = find(topology, full)) {
      name = full;
      return named;
    }
    reading.errors.push_back({asked, name,
                              fmt::format("there is no {} in this {}{}", name, topology.as_labelled ? "Swarm" : "spec",
                                          reference_names().hint(name))});
    return std::nullopt;
  }
  std::vector<Named> read_all(const std::vector<std::string>& lists, model::Asking asked,
                              std::vector<std::string>& full_names) {
    std::vector<Named> all;
    for (const std::string& list : lists)
      for (const std::string_view part : split(list)) {
        std::string name(part);
        if (std::optional<Named> named = read(name, asked)) all.push_back(std::move(*named));
        full_names.push_back(std::move(name));
      }
    return all;
  }
  /// The places of one side of a cut; empty after an error.
  std::vector<model::PlaceIndex> read_side(std::string& name, std::string_view cut) {
    const std::optional<Named> named = read(name, model::Asking::cut);
    if (!named) return {};
    const auto in_a_place = [&](model::NodeIndex node) {
      return std::ranges::any_of(named->places, [&](model::PlaceIndex place) {
        return place_inside(topology, model::place_of(topology, node), place);
      });
    };
    if (!named->places.empty() && std::ranges::all_of(named->nodes, in_a_place)) return named->places;
    reading.errors.push_back(
        {model::Asking::cut, std::string(cut),
         fmt::format("{} is not a location or a failure domain of locations, so it has no link to cut", name)});
    return {};
  }
  void read_cut(std::string_view cut) {
    const std::size_t colon = cut.find(':');
    if (colon == std::string_view::npos || cut.find(':', colon + 1) != std::string_view::npos) {
      reading.errors.push_back({model::Asking::cut, std::string(cut), "write it as A:B, two locations or domains"});
      return;
    }
    std::string from(cut.substr(0, colon)), to(cut.substr(colon + 1));
    const std::vector<model::PlaceIndex> here = read_side(from, cut), there = read_side(to, cut);
    reading.asked.cut.push_back(from + ":" + to);
    for (const model::PlaceIndex a : here)
      for (const model::PlaceIndex b : there) {
        if (place_inside(topology, a, b) || place_inside(topology, b, a)) {
          reading.errors.push_back({model::Asking::cut, std::string(cut),
                                    here.size() + there.size() == 2
                                        ? "one of the two locations lies inside the other"
                                        : fmt::format("{} is on both sides", topology.places[std::max(a, b)].id)});
          return;
        }
        reading.failure.cuts.push_back({a, b});
      }
  }
};

}  // namespace

bool place_inside(const model::Topology& topology, model::PlaceIndex inner, model::PlaceIndex outer) {
  for (std::optional<model::PlaceIndex> here = inner; here; here = topology.places[*here].parent)
    if (*here == outer) return true;
  return false;
}

bool is_lost(const model::Topology& topology, const Failure& failure, model::PlaceIndex place) {
  return std::ranges::any_of(failure.places,
                             [&](model::PlaceIndex lost) { return place_inside(topology, place, lost); });
}

FailureReading read_failure(const model::Topology& topology, const FailureQuestion& question) {
  FailureReading reading;
  Failure& failure = reading.failure;
  failure.down.assign(topology.nodes.size(), false);
  for (const model::Pool& pool : topology.pools)
    for (const model::NodeIndex node : model::nodes_of(pool)) failure.down[node] = pool.down;
  failure.drained.assign(topology.nodes.size(), false);
  failure.down_pools.assign(topology.pools.size(), false);
  failure.drained_pools.assign(topology.pools.size(), false);
  Reader reader{topology, reading};
  for (const Named& named : reader.read_all(question.fail, model::Asking::fail, reading.asked.fail)) {
    for (const model::NodeIndex node : named.nodes) failure.down[node] = true;
    for (const model::PoolIndex pool : named.pools) failure.down_pools[pool] = true;
    failure.places.insert(failure.places.end(), named.places.begin(), named.places.end());
  }
  for (const Named& named : reader.read_all(question.drain, model::Asking::drain, reading.asked.drain)) {
    for (const model::NodeIndex node : named.nodes) failure.drained[node] = true;
    for (const model::PoolIndex pool : named.pools) failure.drained_pools[pool] = true;
  }
  for (const std::string& list : question.cut)
    for (const std::string_view cut : split(list)) reader.read_cut(cut);
  std::ranges::sort(failure.places);
  failure.places.erase(std::unique(failure.places.begin(), failure.places.end()), failure.places.end());
  return reading;
}

std::vector<model::NodeIndex> managers_in_doubt(const model::Cluster& cluster, const Failure& failure,
                                                std::string_view level) {
  std::vector<model::NodeIndex> managers = quorum::unplaced_managers(cluster, level);
  for (const model::PlaceIndex place : failure.places) {
    std::vector<model::NodeIndex> more =
        quorum::unplaced_managers(cluster, model::name_of(cluster.topology.places[place].level));
    if (more.size() > managers.size()) managers = std::move(more);  // those without a zone include all others
  }
  std::erase_if(managers, [&](model::NodeIndex manager) { return failure.down[manager]; });
  return managers;
}

}  // namespace planner::failure
