// Question: which addresses of the load balancers are in the DNS records?
// Model: one name has either addresses or an alias, so addresses win over host names. Every region must answer clients
// with only IPv4, so IPv4 wins over IPv6. If no load balancer has an address yet, all count, as they will once they
// have one.
//
// Example: fra has 192.0.2.1, iad has lb.example, and sin has only 2001:db8::1. The records have fra alone.
#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/analysis/geodns/entrances.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::geodns {
namespace {

constexpr const docker::EngineFact& kMeshWithoutIpv6 = docker::engine_fact("mesh-without-ipv6");

/// A later kind wins over an earlier one.
enum class AddressKind { none, name, ipv6, ipv4 };

/// An IPv4 address in the form of IPv6, or a network, fits no record.
AddressKind kind_of_address(const std::string& address) {
  if (address.empty()) return AddressKind::none;
  const std::optional<docker::Subnet> parsed = docker::parse_subnet(address);
  if (!parsed) return AddressKind::name;
  const bool has_colon = address.find(':') != std::string::npos;
  if (address.find('/') != std::string::npos || parsed->v4 == has_colon) return AddressKind::none;
  return parsed->v4 ? AddressKind::ipv4 : AddressKind::ipv6;
}

AddressKind best_kind_of(const Balancer& balancer) {
  return std::max(kind_of_address(balancer.address), kind_of_address(balancer.second_address));
}

failure::Failure nothing_failed(const model::Cluster& cluster) {
  return failure::read_failure(cluster.topology, {}).failure;
}

/// Decides what the records have, once for a cluster, and so whatever fails later.
class Records {
 public:
  explicit Records(const model::Cluster& cluster)
      : topology_(cluster.topology),
        reach_(application::find_balancer_reach(cluster)),
        mesh_fault_(reach_.in_mesh ? docker::holds_on_any(kMeshWithoutIpv6, cluster.engines) : docker::Holds::no),
        has_public_(std::ranges::any_of(topology_.nodes, [&](const model::Node& node) {
          return topology_.pools[node.pool].role == model::Role::loadbalancer && !node.public_address.empty();
        })) {
    for (const Balancer& balancer : find_balancers(topology_, nothing_failed(cluster))) {
      if (!answers(balancer) || is_hidden(balancer) || !location_of(topology_, balancer.region)) continue;
      has_addresses_ = has_addresses_ || best_kind_of(balancer) != AddressKind::none;
      kind_ = std::max(kind_, best_kind_of(as_listed(balancer)));
    }
  }

  bool answers(const Balancer& balancer) const {
    return !balancer.pool || reach_.answers(topology_, *balancer.pool, balancer.node);
  }

  /// Returns nullopt if every client can get the load balancer from the records.
  std::optional<Unlisted> why_unlisted(const Balancer& balancer) const {
    if (!answers(balancer)) return Unlisted::port_closed;
    if (is_hidden(balancer)) return Unlisted::only_private;
    const AddressKind own = best_kind_of(as_listed(balancer));
    if (!has_addresses_ || (own == kind_ && own != AddressKind::none)) return std::nullopt;
    if (own == AddressKind::none) return best_kind_of(balancer) == own ? Unlisted::no_address : Unlisted::port_closed;
    return own == AddressKind::name ? Unlisted::only_name : Unlisted::only_ipv6;
  }

  /// Says whether the load balancer has an IPv6 address at which its port does not answer.
  docker::Holds has_silent_ipv6(const Balancer& balancer) const {
    const bool has_ipv6 = kind_of_address(balancer.address) == AddressKind::ipv6 ||
                          kind_of_address(balancer.second_address) == AddressKind::ipv6;
    return has_ipv6 && balancer.pool && topology_.pools[*balancer.pool].in_swarm ? mesh_fault_ : docker::Holds::no;
  }

  /// Returns the load balancer with only the addresses that answer, and that fit a record.
  Balancer as_listed(Balancer balancer) const {
    const bool is_silent = has_silent_ipv6(balancer) == docker::Holds::yes;
    for (std::string* address : {&balancer.address, &balancer.second_address})
      if (const AddressKind kind = kind_of_address(*address);
          kind == AddressKind::none || (is_silent && kind == AddressKind::ipv6))
        address->clear();
    return balancer;
  }

 private:
  /// Where some load balancers have a public address, clients are outside the private network of the others. Without
  /// any, the zone may be an internal one.
  bool is_hidden(const Balancer& balancer) const {
    if (!has_public_ || !balancer.node || !topology_.nodes[*balancer.node].public_address.empty()) return false;
    const std::optional<docker::Subnet> address = docker::parse_subnet(balancer.address);
    return address && docker::is_private(*address);
  }

  const model::Topology& topology_;
  application::BalancerReach reach_;
  docker::Holds mesh_fault_;
  bool has_public_;
  bool has_addresses_ = false;
  AddressKind kind_ = AddressKind::none;
};

/// `balancers` are those of one region that are up.
void add_region(const model::Topology& topology, const Records& records, std::span<const Balancer> balancers,
                Entrances& entrances) {
  const model::PlaceIndex region = balancers.front().region;
  const std::optional<model::Coordinates> location = location_of(topology, region);
  if (!location) return entrances.without_location.push_back(region);
  Entrance entrance{region, *location, {}};
  bool serves = false;
  Unlisted why_not = Unlisted::port_closed;
  docker::Holds silent = docker::Holds::no;
  for (const Balancer& balancer : balancers) {
    const std::optional<Unlisted> why = records.why_unlisted(balancer);
    serves = serves || !why;
    why_not = std::max(why_not, why.value_or(why_not));
    if (records.answers(balancer)) silent = std::max(silent, records.has_silent_ipv6(balancer));
    if (why && why != Unlisted::only_ipv6) continue;  // Clients with IPv6 also get those that have only IPv6.
    const Balancer listed = records.as_listed(balancer);
    for (const std::string& address : {listed.address, listed.second_address}) {
      if (address.empty()) continue;
      entrance.addresses.push_back(address);
      if (const int weight = balancer.pool ? topology.pools[*balancer.pool].weight : 1; weight != 1)
        entrances.weights.emplace(address, weight);
    }
  }
  if (silent == docker::Holds::yes) entrances.without_ipv6.push_back(region);
  if (silent == docker::Holds::perhaps) entrances.with_doubtful_ipv6.push_back(region);
  if (serves)
    entrances.regions.push_back(std::move(entrance));
  else
    entrances.unlisted.push_back({region, why_not});
}

std::string_view words_for(Unlisted why) {
  switch (why) {
    case Unlisted::port_closed: return "has no address at which the port of the application answers";
    case Unlisted::no_address: return "has no address";
    case Unlisted::only_private: return "has no public address";
    case Unlisted::only_name: return "has no numeric address";
    case Unlisted::only_ipv6: break;
  }
  return "has no IPv4 address";
}

}  // namespace

Entrances find_entrances(const model::Cluster& cluster, const failure::Failure& failure) {
  const model::Topology& topology = cluster.topology;
  const Records records(cluster);
  const std::vector<Balancer> balancers = find_balancers(topology, failure);
  Entrances entrances;
  for (auto first = balancers.begin(), end = first; first != balancers.end(); first = end) {
    end = std::find_if(first, balancers.end(), [&](const Balancer& each) { return each.region != first->region; });
    add_region(topology, records, {first, end}, entrances);
  }
  std::ranges::sort(entrances.regions, {},
                    [&](const Entrance& entrance) { return std::string_view(topology.places[entrance.region].id); });
  return entrances;
}

Entrances find_entrances(const model::Cluster& cluster) { return find_entrances(cluster, nothing_failed(cluster)); }

std::vector<Balancer> answering_balancers(const model::Cluster& cluster) {
  const Records records(cluster);
  std::vector<Balancer> balancers = find_balancers(cluster.topology, nothing_failed(cluster));
  std::erase_if(balancers, [&](const Balancer& each) { return !records.answers(each); });
  return balancers;
}

std::vector<Balancer> serving_balancers(const model::Cluster& cluster, const failure::Failure& failure) {
  const Records records(cluster);
  std::vector<Balancer> balancers = find_balancers(cluster.topology, failure);
  std::erase_if(balancers, [&](const Balancer& each) { return records.why_unlisted(each).has_value(); });
  return balancers;
}

std::vector<Balancer> serving_balancers(const model::Cluster& cluster) {
  return serving_balancers(cluster, nothing_failed(cluster));
}

std::vector<std::string> left_out_words(const model::Topology& topology, const Entrances& entrances) {
  std::vector<std::string> words;
  for (const auto& [region, why] : entrances.unlisted)
    words.push_back(fmt::format("{} {}", topology.places[region].id, words_for(why)));
  for (const model::PlaceIndex region : entrances.without_location)
    words.push_back(topology.places[region].id + " has no location");
  if (!entrances.without_ipv6.empty())
    words.push_back(fmt::format("the IPv6 addresses of {}, where the routing mesh does not answer before Docker {}",
                                text::enumerate(model::place_ids(topology, entrances.without_ipv6)),
                                docker::over_since(kMeshWithoutIpv6)));
  return words;
}

}  // namespace planner::geodns
