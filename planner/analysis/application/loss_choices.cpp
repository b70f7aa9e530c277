// A machine matters to a part if it may hold a member or its data, if a restart depends on it, or if it passes on the
// packets of others.
#include "planner/analysis/application/loss_choices.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <unordered_set>

#include "planner/analysis/application/member_hosts.hpp"

namespace planner::application {
namespace {

constexpr std::size_t kPartitioningSteps =
    400'000;  // The limit counts hosts and links, over all losses that are tried.

/// Leaves out lists of more than `largest` hosts that only a restart depends on: the loss cannot take them. If the loss
/// is `single` (one machine and nothing else), a restart follows only the loss of a member, so free capacity does not
/// count.
std::vector<const std::vector<HostIndex>*> hosts_that_matter(const Application& application, const Part& part,
                                                             std::size_t largest, bool single) {
  std::vector<const std::vector<HostIndex>*> lists = hosts_of(application, part);
  const auto leave_out = [&](SetIndex set) {
    const auto found = std::ranges::find(lists, &application.sets[set]);
    if (found != lists.end()) lists.erase(found);
  };
  bool restarts = false;
  for (const Group& group : part.members.groups) {
    restarts = restarts || group.restarts_on.has_value();
    if (group.restarts_on && (group.attempts == 0 || single) && application.sets[*group.restarts_on].size() > largest)
      leave_out(*group.restarts_on);
    if (single && group.free_capacity && !group.free_capacity->at_deploy) {
      leave_out(group.free_capacity->open);
      leave_out(group.free_capacity->safe);
    }
  }
  const Part* swarm = find_part(application, PartKind::swarm);
  if ((restarts || application.links) && swarm != nullptr && swarm->members.up > 0)
    lists.push_back(&swarm->members.groups.front().fixed);
  if (application.links) lists.push_back(&application.links->relays);
  return lists;
}

std::vector<Losable> machines_for(const Application& application, const Part& part, int count, bool joint,
                                  bool single) {
  const std::vector<std::pair<HostIndex, int>> holders = most_on_hosts(application, part);
  std::vector<Losable> machines;
  machines.reserve(holders.size() + 1);
  for (const auto& [host, members] : holders)
    if (application.hosts[host].machine) machines.push_back({std::nullopt, host, members});
  std::unordered_set<int> others;
  const auto add = [&](HostIndex host) {
    const bool fresh = application.hosts[host].machine && !application.hosts[host].down &&
                       !std::ranges::binary_search(holders, host, {}, &std::pair<HostIndex, int>::first) &&
                       others.insert(host.value()).second;
    if (fresh) machines.push_back({std::nullopt, host, 0});
    return fresh;
  };
  // The hosts of the branches hold members, so they are listed already.
  std::set<const std::vector<HostIndex>*> visited;
  for (const Group& group : part.members.groups)
    for (const Branch& branch : group.branches) visited.insert(&application.sets[branch.hosts]);
  for (const std::vector<HostIndex>* set :
       hosts_that_matter(application, part, joint ? application.hosts.size() : at(count), single))
    if (visited.insert(set).second)
      for (const HostIndex host : *set) add(host);
  if (machines.size() == application.hosts.size()) return machines;
  for (HostIndex host; count > 0 && application.hosts.has(host); ++host)
    if (application.hosts[host].pool && add(host)) --count;
  return machines;
}

using Traits = std::map<HostIndex, std::vector<int>>;

/// Gives each machine the trait once for each time that `hosts` lists it. Iterates over the smaller container.
void add_trait(const std::vector<HostIndex>& hosts, int trait, Traits& traits) {
  if (hosts.size() > traits.size()) {
    for (auto& [host, own] : traits) {
      const auto [first, end] = std::equal_range(hosts.begin(), hosts.end(), host);
      own.insert(own.end(), at(end - first), trait);
    }
    return;
  }
  for (const HostIndex host : hosts)
    if (const auto found = traits.find(host); found != traits.end()) found->second.push_back(trait);
}

}  // namespace

std::vector<Choice> list_choices(const Application& application, const model::Topology& topology, const Part& part,
                                 const AnyLoss& any, const HostLoss& before) {
  std::vector<Choice> choices;
  IndexedVector<model::DomainIndex, int> most;
  const bool single = any.size() == 1 && any.front().second == 1 && before.without_tasks.empty() && !application.links;
  for (const auto& [level, count] : any) {
    Choice choice{{}, 0, level == model::name_of(model::Level::node)};
    if (choice.machines) {
      choice.among = machines_for(application, part, count, any.size() > 1, single);
    } else {
      if (most.empty()) most = most_in_domains(application, part);
      for (const model::DomainIndex domain : topology.domains.indices())
        if (topology.domains[domain].level == level) choice.among.push_back({domain, {}, most[domain]});
    }
    if (!std::ranges::is_sorted(choice.among, std::greater<>(), &Losable::weight))
      std::ranges::stable_sort(choice.among, std::greater<>(), &Losable::weight);
    choice.count = std::min(count, static_cast<int>(choice.among.size()));
    if (choice.count > 0) choices.push_back(std::move(choice));
  }
  return choices;
}

void drop_alike(const Application& application, const Part& part, const HostLoss& before, bool joint, Choice& choice) {
  auto sets = hosts_that_matter(application, part, application.hosts.size(), false);
  std::ranges::sort(sets, std::less<>());
  sets.erase(std::unique(sets.begin(), sets.end()), sets.end());
  Traits traits;
  for (const Losable& one : choice.among) traits[one.host] = {contains(before.without_tasks, one.host) ? 1 : 0};
  for (std::size_t set = 0; set < sets.size(); ++set) add_trait(*sets[set], static_cast<int>(set), traits);
  if (application.links)  // Each relay serves different regions.
    for (const HostIndex relay : application.links->relays) traits[relay].push_back(-1 - relay.value());
  joint = joint || (application.links && !application.links->relays.empty()) || part.client_paths;
  std::map<std::pair<std::vector<int>, std::vector<model::DomainIndex>>, int> seen;
  std::vector<Losable> kept;
  for (const Losable& one : choice.among)
    if (++seen[{traits[one.host], joint ? application.domains_of[one.host] : std::vector<model::DomainIndex>()}] <=
        choice.count)
      kept.push_back(one);
  choice.among = std::move(kept);
}

bool for_each_combination(const std::vector<Choice>& choices, std::int64_t steps,
                          const std::function<bool(const std::vector<Losable>&)>& visit) {
  // The picks work like an odometer, with ascending positions within each choice.
  std::vector<std::pair<const Choice*, int>> picks;
  std::vector<int> last;
  for (const Choice& choice : choices)
    for (int i = 0; i < choice.count; ++i) {
      picks.emplace_back(&choice, i);
      last.push_back(static_cast<int>(choice.among.size()) - choice.count + i);
    }
  for (; steps > 0; steps -= std::ssize(picks)) {
    std::vector<Losable> chosen;
    for (const auto& [choice, position] : picks) chosen.push_back(choice->among[at(position)]);
    std::size_t turn = picks.size();
    while (turn > 0 && picks[turn - 1].second == last[turn - 1]) --turn;
    if (!visit(chosen) || turn == 0) return true;
    ++picks[turn - 1].second;
    for (; turn < picks.size(); ++turn)
      picks[turn].second = picks[turn].first == picks[turn - 1].first ? picks[turn - 1].second + 1 : 0;
  }
  return false;
}

Partitioning partitioning_of(const Application& application, const model::Topology& topology, const AnyLoss& any,
                             const HostLoss& before) {
  if (!application.links) return Partitioning::never;
  Links& links = *application.links;
  if (links.already_partitioned) return Partitioning::sometimes;
  const bool plain = before.places.empty() && count_in(links.relays, before.down) == 0;
  if (const auto known = links.partitioning.find(any); plain && known != links.partitioning.end()) return known->second;
  std::vector<Choice> choices = list_choices(application, topology, {}, any, before);
  bool partitions =
      std::erase_if(choices, [](const Choice& choice) { return choice.machines; }) > 0 && !links.relays.empty();
  std::int64_t domains = 0, combinations = 1;
  const auto most = static_cast<std::int64_t>(std::max(kPartitioningSteps / links.cost, topology.domains.size()));
  for (const Choice& choice : choices)
    for (int i = 0; i < choice.count; ++i, ++domains)
      combinations = std::min(combinations * (std::ssize(choice.among) - i) / (i + 1), most * most);
  if (combinations <= most && !partitions)
    for_each_combination(choices, (domains + 1) * most, [&](const std::vector<Losable>& chosen) {
      partitions = loss_of(application, chosen, before).partition != nullptr;
      return !partitions;
    });
  const Partitioning partitioning = combinations > most ? Partitioning::too_many_to_try
                                    : partitions        ? Partitioning::sometimes
                                                        : Partitioning::never;
  if (plain) links.partitioning.emplace(any, partitioning);
  return partitioning;
}

}  // namespace planner::application
