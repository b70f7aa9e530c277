// The addresses of the nodes.
#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::address_families_mixed {
namespace {

constexpr std::size_t kNamedAtMost = 4;

struct Family {
  std::string_view name;
  std::vector<std::string> nodes = {};
  text::SourceRange where = {};  // of the first
};

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized) return {};
  Family v4{"IPv4"}, v6{"IPv6"};
  for (const model::Node& node : topology.nodes) {
    const model::Pool& pool = topology.pools[node.pool];
    const std::optional<docker::Subnet> address = docker::parse_subnet(node.address);
    if (!pool.in_swarm || !address) continue;
    Family& family = address->v4 ? v4 : v6;
    if (family.nodes.empty()) family.where = pool.where;
    family.nodes.push_back(node.id);
  }
  const Family& few = v6.nodes.size() <= v4.nodes.size() ? v6 : v4;
  const Family& many = &few == &v6 ? v4 : v6;
  if (few.nodes.empty()) return {};
  return {{.message = {fmt::format("{} {} an {} address and {} an {} one", text::folded(few.nodes, kNamedAtMost),
                                   few.nodes.size() == 1 ? "has" : "have", few.name,
                                   text::counted(static_cast<int>(many.nodes.size()), "node"), many.name),
                       "overlay networks connect nodes of one family only, so tasks on the others cannot be reached"},
           .where = few.where,
           .place = few.nodes.front(),
           .help = fmt::format("give every node an IPv4 address, or every node an IPv6 one (engine {} or later)",
                               docker::over_since(docker::engine_fact("overlay-needs-ipv4")))}};
}

}  // namespace planner::rules::address_families_mixed

namespace planner::rules::place_subnet_contradicted {
namespace {

struct Stated {
  docker::Subnet subnet;
  model::PlaceIndex place;
};

/// Sorted so that each subnet comes before those inside it.
std::vector<Stated> stated_subnets(const model::Topology& topology) {
  std::vector<Stated> all;
  for (const model::PlaceIndex place : topology.places.indices())
    if (const std::optional<docker::Subnet> subnet = docker::parse_subnet(topology.places[place].subnet))
      all.push_back({docker::without_host_bits(*subnet), place});
  std::ranges::sort(all, {}, [](const Stated& each) {
    return std::tie(each.subnet.v4, each.subnet.address, each.subnet.bits, each.place);
  });
  return all;
}

const model::Node* first_outside(const model::Topology& topology, const Stated& stated) {
  for (const model::NodeIndex node : model::nodes_of(topology.places[stated.place]))
    if (const auto address = docker::parse_subnet(topology.nodes[node].address);
        address && !docker::inside(stated.subnet, *address))
      return &topology.nodes[node];
  return nullptr;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  std::vector<text::Finding> findings;
  std::vector<Stated> around;
  for (const Stated& stated : stated_subnets(topology)) {
    const model::Place& place = topology.places[stated.place];
    const auto add = [&](std::string message, std::string help) {
      findings.push_back({.severity = text::Severity::warning,
                          .message = std::move(message),
                          .where = place.where,
                          .place = place.id,
                          .help = std::move(help)});
    };
    while (!around.empty() && !docker::inside(around.back().subnet, stated.subnet)) around.pop_back();
    if (!around.empty() && !model::lies_in(topology, stated.place, {around.back().place})) {
      const model::Place& other = topology.places[around.back().place];
      add(fmt::format(
              "{} of {} overlaps {} of {}: their nodes take each other for neighbours, and send nothing to a router",
              place.subnet, place.id, other.subnet, other.id),
          "give each location its own subnet; if they share one network, state it on the location that contains them");
    } else if (const model::Node* node = first_outside(topology, stated)) {
      add(fmt::format("{} has the address {}, which is outside {} of {}", node->id, node->address, place.subnet,
                      place.id),
          "correct the address, or move the node to the location in which it is");
    }
    around.push_back(stated);
  }
  return findings;
}

}  // namespace planner::rules::place_subnet_contradicted
