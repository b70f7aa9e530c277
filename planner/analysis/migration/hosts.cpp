// Matches the nodes and the failure domains of two layouts.
#include "planner/analysis/migration/hosts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string_view>

#include "planner/analysis/drift/differences.hpp"
#include "planner/analysis/drift/match_nodes.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/spec_places.hpp"

namespace planner::migration {
namespace {

const model::Pool& pool_of(const Side& side, model::NodeIndex node) {
  return side.cluster.topology.pools[side.cluster.topology.nodes[node].pool];
}

/// Returns the id of the node's place, or "" for a node of a dump that lacks the label of its zone.
std::string known_place(const Side& side, model::NodeIndex node) {
  const model::Topology& topology = side.cluster.topology;
  const model::Place& place = topology.places[pool_of(side, node).place];
  const bool has_zones = std::ranges::find(topology.levels, "zone") != topology.levels.end();
  return place.level == model::Level::node || (has_zones && place.level < model::Level::zone) ? "" : place.id;
}

/// Returns the nodes of the start, keyed by their names there, each with its matching node in the target.
std::map<std::string, Host> hosts_at_start(const Side& from, const Side& to) {
  std::map<std::string, Host> hosts;
  for (const model::NodeIndex node : from.cluster.topology.nodes.indices()) {
    const std::string& name = from.cluster.topology.nodes[node].id;
    if (const model::Pool& pool = pool_of(from, node); pool.in_swarm)
      hosts.emplace(name, Host{.name = name, .from = node, .known_as = name, .down = pool.down});
  }
  const model::Topology& target = to.cluster.topology;
  if (from.dump == nullptr) {
    for (const model::NodeIndex node : target.nodes.indices())
      if (const auto found = hosts.find(target.nodes[node].id); found != hosts.end() && pool_of(to, node).in_swarm)
        found->second.to = node;
    return hosts;
  }
  const bool open = drift::some_pool_is_open(target);
  for (const drift::RunningNode& running : drift::match_nodes(target, *from.dump).running) {
    const auto found = hosts.find(running.name);
    if (found == hosts.end()) continue;
    Host& host = found->second;
    const live::Node& node = from.dump->nodes[running.number];
    host.to = running.node;
    host.scaled = !running.node && !node.manager && (running.pool || open);
  }
  return hosts;
}

void add_details(const Side& side, model::NodeIndex index, Host& host) {
  const model::Node& node = side.cluster.topology.nodes[index];
  if (std::string place = known_place(side, index); !place.empty()) host.place = std::move(place);
  if (!node.address.empty()) host.address = node.address;
  if (!node.public_address.empty()) host.public_address = node.public_address;
}

std::vector<Host> list_hosts(const Side& from, const Side& to) {
  std::map<model::NodeIndex, Host> staying, leaving;
  for (auto& [name, host] : hosts_at_start(from, to)) {
    add_details(from, *host.from, host);
    (host.to ? staying[*host.to] : leaving[*host.from]) = std::move(host);
  }
  std::vector<Host> hosts;
  for (const model::NodeIndex node : to.cluster.topology.nodes.indices()) {
    if (!pool_of(to, node).in_swarm) continue;
    Host& host = hosts.emplace_back(std::move(staying[node]));
    host.to = node;
    host.name = to.cluster.topology.nodes[node].id;
    if (!host.from || host.down) host.known_as = host.name;  // A host that is down may come back with another id.
    add_details(to, node, host);
  }
  for (auto& [node, host] : leaving) hosts.push_back(std::move(host));
  return hosts;
}

class DomainMatch {
 public:
  DomainMatch(const Side& from, const Side& to, Hosts& all)
      : start_(from.cluster.topology), target_(to.cluster.topology), all_(all), at_start_(start_.nodes.size()) {
    std::vector<std::size_t> at_target(target_.nodes.size(), kNone);
    std::ranges::fill(at_start_, kNone);
    for (std::size_t i = 0; i < all.hosts.size(); ++i) {
      if (all.hosts[i].from) at_start_[at(all.hosts[i].from->value())] = i;
      if (all.hosts[i].to) at_target[at(all.hosts[i].to->value())] = i;
    }
    for (const model::FailureDomain& domain : target_.domains) {
      const int number = add(domain);
      for (const model::NodeIndex node : model::nodes_of(target_, domain))
        if (const std::size_t host = at_target[at(node.value())]; host != kNone)
          all.machines[host].domains.push_back(number);
    }
    for (const roles::Machine& machine : all.machines) in_target_.push_back(machine.domains);
  }

  void add_start() {
    std::vector<std::vector<int>> own(all_.hosts.size());
    for (const model::FailureDomain& domain : start_.domains) {
      std::vector<std::size_t> hosts;
      for (const model::NodeIndex node : model::nodes_of(start_, domain))
        if (const std::size_t host = at_start_[at(node.value())]; host != kNone) hosts.push_back(host);
      const std::optional<int> same = counterpart(domain, hosts);
      if (same)
        merge(hosts, *same);
      else
        add_start_only_domain(domain, hosts);
      for (const std::size_t host : hosts)
        own[host].push_back(same.value_or(static_cast<int>(all_.domains.size()) - 1));
    }
    std::set<std::string_view> levels(start_.levels.begin(), start_.levels.end());
    for (roles::Machine& machine : all_.machines) {
      std::ranges::sort(machine.domains);
      machine.domains.erase(std::unique(machine.domains.begin(), machine.domains.end()), machine.domains.end());
    }
    all_.at_start = all_.machines;
    for (std::size_t host = 0; host < own.size(); ++host) {
      std::vector<int>& domains = all_.at_start[host].domains;
      std::erase_if(domains, [&](int domain) { return levels.contains(all_.domains[at(domain)].level); });
      domains.insert(domains.end(), own[host].begin(), own[host].end());
      std::ranges::sort(domains);
      domains.erase(std::unique(domains.begin(), domains.end()), domains.end());
    }
  }

 private:
  static constexpr std::size_t kNone = ~std::size_t{0};

  int add(const model::FailureDomain& domain) {
    all_.domains.push_back({domain.id, domain.level});
    const int number = static_cast<int>(all_.domains.size()) - 1;
    numbers_.try_emplace({domain.level, domain.id}, number);
    return number;
  }

  std::optional<int> counterpart(const model::FailureDomain& domain, const std::vector<std::size_t>& hosts) const {
    if (const auto found = numbers_.find({domain.level, domain.id}); found != numbers_.end()) return found->second;
    std::set<int> holders;
    for (const std::size_t host : hosts)
      for (const int other : in_target_[host])
        if (all_.domains[at(other)].level == domain.level) holders.insert(other);
    return domain.place && holders.size() == 1 ? std::optional(*holders.begin()) : std::nullopt;
  }

  /// Returns the domain `number` and the domains of the target that contain all of it.
  std::vector<int> around(int number) const {
    const std::optional<model::PlaceIndex> place = target_.domains[model::DomainIndex(number)].place;
    std::vector<int> domains{number};
    for (const model::DomainIndex other : target_.domains.indices()) {
      const model::FailureDomain& domain = target_.domains[other];
      if (place && model::lies_in(target_, *place, domain.place ? std::vector{*domain.place} : domain.whole_places))
        domains.push_back(static_cast<int>(other.value()));
    }
    return domains;
  }

  void merge(const std::vector<std::size_t>& hosts, int number) {
    std::vector<int> domains;
    for (const std::size_t host : hosts) {
      if (!in_target_[host].empty()) {
        if (std::ranges::binary_search(in_target_[host], number)) continue;
        if (all_.domains[at(number)].level == "zone") all_.relocated.push_back(host);
        if (target_.domains[model::DomainIndex(number)].place) continue;
        all_.disputed.emplace_back(host, number);
        all_.machines[host].domains.push_back(number);
        continue;
      }
      if (domains.empty()) domains = around(number);
      all_.machines[host].domains.insert(all_.machines[host].domains.end(), domains.begin(), domains.end());
      if (all_.domains[at(number)].level == "zone") all_.hosts[host].place = all_.domains[at(number)].id;
    }
  }

  /// Adds a domain that only the start has. New nodes belong to a declared domain if it contains their whole place.
  void add_start_only_domain(const model::FailureDomain& domain, const std::vector<std::size_t>& hosts) {
    const int number = add(domain);
    for (const std::size_t host : hosts) all_.machines[host].domains.push_back(number);
    for (const model::PlaceIndex whole : domain.whole_places) {
      const model::Place& place = start_.places[whole];
      const auto same = numbers_.find({std::string(model::name_of(place.level)), place.id});
      for (std::size_t host = 0; same != numbers_.end() && host < in_target_.size(); ++host)
        if (std::ranges::binary_search(in_target_[host], same->second)) all_.machines[host].domains.push_back(number);
    }
  }

  const model::Topology& start_;
  const model::Topology& target_;
  Hosts& all_;
  std::vector<std::size_t> at_start_;                           // Maps each node of the start to its host.
  std::vector<std::vector<int>> in_target_;                     // Maps each host to its domains in the target.
  std::map<std::pair<std::string, std::string>, int> numbers_;  // Maps a level and an id to a domain number.
};

/// Returns the addresses that identify exactly one node. A dump also shows placeholders, and one address for all nodes
/// behind a gateway.
std::map<model::NodeIndex, std::string> own_addresses(const Side& side, std::string model::Node::*kind) {
  std::map<std::string, std::vector<model::NodeIndex>> holders;
  for (const model::NodeIndex node : side.cluster.topology.nodes.indices())
    if (pool_of(side, node).in_swarm && !pool_of(side, node).down)
      holders[side.cluster.topology.nodes[node].*kind].push_back(node);
  std::map<model::NodeIndex, std::string> addresses;
  for (const auto& [address, nodes] : holders)
    if (nodes.size() == 1 && docker::parse_subnet(address) && address != "0.0.0.0" && !address.starts_with("127."))
      addresses.emplace(nodes.front(), address);
  return addresses;
}

}  // namespace

std::string host_identity_conflict(const Side& from, const Side& to) {
  const std::vector<Host> hosts = list_hosts(from, to);
  std::set<const Host*> settled;
  for (const auto kind : {&model::Node::address, &model::Node::public_address}) {
    std::map<model::NodeIndex, std::string> before = own_addresses(from, kind), after = own_addresses(to, kind);
    std::map<std::string, const Host*> named_before;
    for (const Host& host : hosts)
      if (host.from && before.contains(*host.from)) named_before.emplace(before[*host.from], &host);
    for (const Host& host : hosts) {
      if (!host.to || !after.contains(*host.to) || settled.contains(&host)) continue;
      const std::string& address = after[*host.to];
      const bool known = host.from && before.contains(*host.from);
      // A node that joined without --advertise-addr may be known to the Swarm by its public address.
      if (known && before[*host.from] != address &&
          before[*host.from] != to.cluster.topology.nodes[*host.to].public_address)
        return fmt::format("{} is {} in {} and {} in {}", host.name, before[*host.from], from.file, address, to.file);
      if (known) settled.insert(&host);
      if (const auto other = named_before.find(address);
          kind == &model::Node::address && other != named_before.end() && other->second != &host)
        return fmt::format("{} is {} in {} and {} in {}", address, other->second->name, from.file, host.name, to.file);
    }
  }
  return "";
}

Hosts match_hosts(const Side& from, const Side& to) {
  Hosts all{list_hosts(from, to), {}, {}, {}, {}, {}};
  const std::string leader = from.dump != nullptr ? live::leader_of(*from.dump) : "";
  for (const Host& host : all.hosts) {
    roles::Machine& machine = all.machines.emplace_back();
    machine.before = host.from && pool_of(from, *host.from).role == model::Role::manager;
    machine.after = host.to && pool_of(to, *host.to).role == model::Role::manager;
    machine.lost = machine.before && host.down;
    machine.leader = machine.before && from.cluster.topology.nodes[*host.from].id == leader;
    machine.spare = !machine.before && !machine.after && !host.down && !host.scaled && !host.place.empty();
  }
  DomainMatch(from, to, all).add_start();
  if (from.cluster.live && from.cluster.live->placed_by.empty())
    all.made_up = {std::string(live::kMadeUpPlace), fmt::format("{0}.{0}", live::kMadeUpPlace)};
  return all;
}

}  // namespace planner::migration
