// Nodes of a place are consecutive, so a domain is a few runs of hosts, and counting in it is a binary search.
#include "planner/analysis/application/member_hosts.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "planner/analysis/application/client_paths.hpp"
#include "planner/analysis/quorum/unplaced_managers.hpp"

namespace planner::application {
namespace {

using Domains = std::vector<model::DomainIndex>;

/// Lists, for each place and each autoscaled pool, the domains with which it fails.
struct EnclosingDomains {
  IndexedVector<model::PlaceIndex, Domains> of_place, declared_of_place;
  IndexedVector<model::PoolIndex, Domains> of_pool;
};

EnclosingDomains find_enclosing_domains(const model::Topology& topology) {
  EnclosingDomains enclosing;
  enclosing.of_place.resize(topology.places.size());
  enclosing.declared_of_place.resize(topology.places.size());
  enclosing.of_pool.resize(topology.pools.size());
  for (const model::DomainIndex index : topology.domains.indices()) {
    const model::FailureDomain& domain = topology.domains[index];
    if (domain.place) enclosing.of_place[*domain.place].push_back(index);
    for (const model::PlaceIndex place : domain.whole_places) enclosing.declared_of_place[place].push_back(index);
    for (const model::PoolIndex pool : domain.pools) enclosing.of_pool[pool].push_back(index);
  }
  return enclosing;
}

void add_all(Domains& to, const Domains& more) { to.insert(to.end(), more.begin(), more.end()); }

void find_unplaced(const model::Cluster& cluster, Application& application) {
  std::map<model::Level, std::shared_ptr<HostRuns>> by_level;
  for (const model::Place& place : cluster.topology.places) {
    const auto [found, fresh] = by_level.try_emplace(place.level, std::make_shared<HostRuns>());
    if (fresh)
      for (const model::NodeIndex node : cluster.topology.nodes.indices())
        if (quorum::is_unplaced(cluster, node, model::name_of(place.level))) append(*found->second, host_of(node));
    application.maybe_in.push_back(found->second);
  }
  if (std::ranges::all_of(by_level, [](const auto& each) { return each.second->empty(); }))
    application.maybe_in.clear();
}

}  // namespace

void add_machines(const model::Topology& topology, Application& application) {
  for (const model::NodeIndex node : topology.nodes.indices()) {
    const model::PoolIndex pool = topology.nodes[node].pool;
    application.hosts.push_back({node, pool, topology.pools[pool].place, true, topology.pools[pool].down});
  }
  for (const model::PoolIndex index : topology.pools.indices()) {
    const model::Pool& pool = topology.pools[index];
    for (int i = 0; pool.scaling && i < std::max(1, pool.scaling->min); ++i)
      application.hosts.push_back({std::nullopt, index, pool.place, pool.scaling->min > 0});
  }
}

HostIndex add_host(model::PlaceIndex place, bool machine, Application& application) {
  return application.hosts.push_back({std::nullopt, std::nullopt, place, machine});
}

std::vector<model::PlaceIndex> zones_in(const model::Topology& topology, model::PlaceIndex place) {
  const model::Place& here = topology.places[place];
  if (here.level >= model::Level::zone || here.children.empty()) return {place};
  std::vector<model::PlaceIndex> zones;
  for (const model::PlaceIndex child : here.children)
    for (const model::PlaceIndex zone : zones_in(topology, child)) zones.push_back(zone);
  return zones;
}

void index_domains(const model::Cluster& cluster, Application& application) {
  const model::Topology& topology = cluster.topology;
  for (const model::FailureDomain& domain : topology.domains)
    application.places_of.push_back(domain.place ? std::vector{*domain.place} : domain.whole_places);
  if (cluster.live) find_unplaced(cluster, application);
  const EnclosingDomains enclosing = find_enclosing_domains(topology);
  application.domains_of.resize(application.hosts.size());
  application.in_domain.resize(topology.domains.size());
  for (const model::DomainIndex domain : topology.domains.indices())
    for (const model::NodeIndex node : topology.domains[domain].nodes)
      application.domains_of[host_of(node)].push_back(domain);
  for (const HostIndex index : application.hosts.indices()) {
    const MemberHost& host = application.hosts[index];
    Domains& domains = application.domains_of[index];
    if (host.pool && !host.node) add_all(domains, enclosing.of_pool[*host.pool]);
    for (std::optional<model::PlaceIndex> place = host.place; place; place = topology.places[*place].parent) {
      add_all(domains, enclosing.of_place[*place]);
      if (!host.pool) add_all(domains, enclosing.declared_of_place[*place]);
    }
    std::ranges::sort(domains);
    domains.erase(std::unique(domains.begin(), domains.end()), domains.end());
    for (const model::DomainIndex domain : domains) append(application.in_domain[domain], index);
  }
}

void append(HostRuns& runs, HostIndex host) {
  if (runs.empty() || runs.back().end != host) runs.push_back({host, host});
  ++runs.back().end;
}

HostRuns united(const HostRuns& a, const HostRuns& b) {
  if (a.empty() || b.empty()) return a.empty() ? b : a;
  HostRuns all(a.size() + b.size()), runs;
  std::ranges::merge(a, b, all.begin(), {}, &HostRun::first, &HostRun::first);
  for (const HostRun& run : all) {
    if (runs.empty() || runs.back().end < run.first) runs.push_back(run);
    runs.back().end = std::max(runs.back().end, run.end);
  }
  return runs;
}

bool contains(const HostRuns& runs, HostIndex host) {
  const auto run = std::ranges::upper_bound(runs, host, {}, &HostRun::end);
  return run != runs.end() && run->first <= host;
}

int count_in(std::span<const HostIndex> hosts, const HostRuns& runs) {
  std::ptrdiff_t count = 0;
  if (hosts.size() < runs.size()) {
    count = std::ranges::count_if(hosts, [&](HostIndex host) { return contains(runs, host); });
  } else {
    for (const HostRun& run : runs)
      count += std::lower_bound(hosts.begin(), hosts.end(), run.end) -
               std::lower_bound(hosts.begin(), hosts.end(), run.first);
  }
  return static_cast<int>(count);
}

int LostHosts::lost_of(SetIndex set) const {
  constexpr std::size_t kQuicklyCounted = 4;
  const std::vector<HostIndex>& hosts = application_.sets[set];
  if (std::min(hosts.size(), runs_.size()) <= kQuicklyCounted) return count_in(hosts, runs_);
  const auto [found, fresh] = known_.try_emplace(set);
  if (fresh) found->second = count_in(hosts, runs_);
  return found->second;
}

IndexedVector<model::DomainIndex, int> most_in_domains(const Application& application, const Part& part) {
  IndexedVector<model::DomainIndex, int> most(application.in_domain.size(), 0), of_branch = most;
  for (const Group& group : part.members.groups) {
    for (const HostIndex host : group.fixed)
      for (const model::DomainIndex domain : application.domains_of[host]) ++most[domain];
    for (const Branch& branch : group.branches) {
      Domains touched;
      for (const HostIndex host : application.sets[branch.hosts])
        for (const model::DomainIndex domain : application.domains_of[host]) {
          if (of_branch[domain] == 0) touched.push_back(domain);
          of_branch[domain] = std::min(branch.most, of_branch[domain] + branch.per_host);
        }
      for (const model::DomainIndex domain : touched) most[domain] += std::exchange(of_branch[domain], 0);
    }
  }
  return most;
}

std::vector<std::pair<HostIndex, int>> most_on_hosts(const Application& application, const Part& part) {
  std::vector<std::pair<HostIndex, int>> each, sums;
  std::map<SetIndex, int> of_set;  // The members of a quorum often share a set.
  for (const Group& group : part.members.groups) {
    for (const HostIndex host : group.fixed) each.emplace_back(host, 1);
    for (const Branch& branch : group.branches) of_set[branch.hosts] += std::min(branch.per_host, branch.most);
  }
  for (const auto& [set, members] : of_set)
    for (const HostIndex host : application.sets[set]) each.emplace_back(host, members);
  if (!std::ranges::is_sorted(each)) std::ranges::sort(each);
  sums.reserve(each.size());
  for (const auto& [host, members] : each) {
    if (sums.empty() || sums.back().first != host) sums.emplace_back(host, 0);
    sums.back().second += members;
  }
  return sums;
}

std::vector<const std::vector<HostIndex>*> hosts_of(const Application& application, const Part& part) {
  std::vector<const std::vector<HostIndex>*> lists;
  for (const Group& group : part.members.groups) {
    lists.insert(lists.end(), {&group.fixed, &group.servers});
    for (const Branch& branch : group.branches) lists.push_back(&application.sets[branch.hosts]);
    if (group.restarts_on) lists.push_back(&application.sets[*group.restarts_on]);
    if (group.free_capacity)
      lists.insert(lists.end(),
                   {&application.sets[group.free_capacity->open], &application.sets[group.free_capacity->safe]});
  }
  if (part.uncertainties.unsure) lists.push_back(&application.sets[*part.uncertainties.unsure]);
  if (part.client_paths)
    for (const std::vector<HostIndex>& hosts : part.client_paths->hosts) lists.push_back(&hosts);
  std::erase_if(lists, [](const auto* hosts) { return hosts->empty(); });
  return lists;
}

}  // namespace planner::application
