// Proposes fixes that add machines or links.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/analysis/advice/proposals.hpp"
#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/links/reach.hpp"
#include "planner/analysis/links/site_map.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/model/edit_topology.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::advice {
namespace {

constexpr std::size_t kMostNewNodes = 3;

/// Returns null if more machines cannot help the part, or if its machines are made up.
const model::Pool* pool_to_copy(const ProposalContext& context) {
  const application::Part& part = context.part;
  const bool runs_anywhere =
      context.service && !part.is_member() && part.service.restart_blocker != application::RestartBlocker::data &&
      part.service.data.reach <= stackfile::DataReach::all && context.cause != application::Cause::partition;
  const bool in_dns = context.cause == application::Cause::no_home ||
                      context.cause == application::Cause::no_failover ||
                      context.cause == application::Cause::name_servers;
  if (!context.cluster().has_layout() || in_dns ||
      !(runs_anywhere || part.is_hosts() || part.kind == application::PartKind::entry))
    return nullptr;
  const bool worker_will_do = context.service && context.can_add_workers() &&
                              !may_need_manager(context, context.cluster().services[*context.service]);
  for (const model::NodeIndex node : nodes_of(context))
    if (const model::Pool& pool = context.topology().pools[context.topology().nodes[node].pool];
        pool.role != model::Role::manager || worker_will_do)
      return &pool;
  return nullptr;
}

/// Returns the first node of each zone or rack that is not an edge.
std::vector<model::NodeIndex> node_of_each_place(const model::Topology& topology) {
  std::vector<model::NodeIndex> nodes;
  for (const model::Pool& pool : topology.pools)
    if (pool.node_count > 0 && !topology.places[pool.place].edge &&
        (nodes.empty() || model::place_of(topology, nodes.back()) != pool.place))
      nodes.push_back(pool.first_node);
  return nodes;
}

bool add_nodes_beside(const ProposalContext& context, const std::vector<model::NodeIndex>& neighbours, Advice& advice) {
  const model::Pool* like = pool_to_copy(context);
  if (like == nullptr || neighbours.empty()) return false;
  for (const model::NodeIndex node : neighbours)
    add_node(context, model::place_of(context.topology(), node), *like,
             context.service ? &context.cluster().services[*context.service] : nullptr, advice.edit);
  add_advice(advice, {new_nodes_words(context.topology(), advice.edit)});
  return true;
}

/// Returns the neighbour's labels whose keys all nodes have, such as the zone in a Swarm that the user has labelled.
model::Labels labels_of_place(const model::Topology& topology, const model::Pool& neighbour) {
  model::Labels labels = topology.as_labelled ? neighbour.labels : model::Labels();
  std::erase_if(labels, [&](const auto& label) {
    return !docker::is_label_value(label.second) || std::ranges::any_of(topology.pools, [&](const model::Pool& pool) {
      return docker::label_of(pool.labels, label.first).empty();
    });
  });
  return labels;
}

}  // namespace

std::vector<model::NodeIndex> nodes_of(const ProposalContext& context) {
  const application::Application& all = context.now.application;
  std::vector<application::HostIndex> hosts;
  const auto add = [&](const std::vector<application::HostIndex>& more) {
    std::vector<application::HostIndex> both;
    std::ranges::set_union(hosts, more, std::back_inserter(both));
    hosts = std::move(both);
  };
  for (const application::Group& group : context.part.members.groups) {
    add(group.fixed);
    for (const application::Branch& branch : group.branches) add(all.sets[branch.hosts]);
    if (group.restarts_on) add(all.sets[*group.restarts_on]);
  }
  hosts.erase(std::unique(hosts.begin(), hosts.end()), hosts.end());
  std::vector<model::NodeIndex> nodes;
  for (const application::HostIndex host : hosts)
    if (const auto node = all.hosts[host].node) nodes.push_back(*node);
  return nodes;
}

std::vector<model::NodeIndex> furthest_from(const ProposalContext& context,
                                            const std::vector<model::NodeIndex>& present,
                                            const std::vector<model::NodeIndex>& others) {
  const application::Application& all = context.now.application;
  const auto holding = [&](std::vector<model::DomainIndex> domains, model::NodeIndex node) {
    std::erase_if(domains,
                  [&](auto each) { return !application::contains(all.in_domain[each], application::host_of(node)); });
    return domains;
  };
  if (present.empty() || others.empty()) return {};
  std::vector<model::DomainIndex> shared = all.domains_of[application::host_of(present.front())];
  for (const model::NodeIndex node : present) shared = holding(std::move(shared), node);
  std::vector<model::NodeIndex> chosen;
  const auto count_shared = [&](model::NodeIndex node) {
    const std::vector<model::DomainIndex>& own = all.domains_of[application::host_of(node)];
    return std::ranges::count_if(shared, [&](auto domain) { return std::ranges::binary_search(own, domain); });
  };
  while (chosen.size() < kMostNewNodes) {
    const model::NodeIndex next = std::ranges::min(others, {}, count_shared);
    if (!chosen.empty() && holding(shared, next).size() == shared.size()) break;
    shared = holding(std::move(shared), next);
    chosen.push_back(next);
  }
  return chosen;
}

std::string add_node(const ProposalContext& context, model::PlaceIndex place, const model::Pool& like,
                     const model::Service* service, Edit& edit) {
  const model::Topology& topology = context.topology();
  const model::Place& where = topology.places[place];
  NewNode node{"", like, {}};
  model::Pool& pool = node.pool;
  pool.place = place;
  pool.role = like.role == model::Role::manager ? model::Role::worker : like.role;
  pool.scaling.reset();
  pool.labels = labels_of_place(topology, topology.pools[where.first_pool]);
  for (const auto& [key, value] : service == nullptr ? model::Labels() : like.labels)
    for (const docker::Constraint& each : docker::read_placement(service->constraints).constraints)
      if (each.equal && each.key == "node.labels." + key && docker::label_of(pool.labels, key).empty())
        model::set_label(pool.labels, key, value);
  for (const model::DomainIndex domain :
       where.node_count == 0 ? std::vector<model::DomainIndex>()
                             : context.now.application.domains_of[application::host_of(where.first_node)])
    if (!topology.domains[domain].place) node.domains.push_back(domain);
  std::set<std::string> taken;
  for (const model::Node& each : topology.nodes) taken.insert(each.id);
  for (const NewNode& each : edit.nodes) taken.insert(each.name);
  std::string stem = where.level == model::Level::node ? "" : where.id + "-";
  std::ranges::replace(stem, '.', '-');
  node.name = model::next_name(fmt::format("{}{}-1", stem, model::name_of(pool.role)), taken);
  return edit.nodes.emplace_back(std::move(node)).name;
}

std::string new_nodes_words(const model::Topology& topology, const Edit& edit) {
  if (edit.nodes.empty()) return "";
  std::vector<std::string> nodes;
  for (const NewNode& node : edit.nodes) {
    const model::Place& place = topology.places[node.pool.place];
    nodes.push_back(place.level == model::Level::node ? node.name : fmt::format("{} in {}", node.name, place.id));
    std::vector<std::string> generic;
    for (const auto& [kind, amount] : node.pool.generic) generic.push_back(fmt::format("{} {}", amount, kind));
    if (!generic.empty()) nodes.back() += fmt::format(" (with {})", text::enumerate(generic));
  }
  const model::Role role = edit.nodes.front().pool.role;
  const std::string noun = role == model::Role::worker    ? "worker"
                           : role == model::Role::service ? "service host"
                                                          : "load balancer";
  return fmt::format("add {}: {}",
                     nodes.size() == 1 ? "a " + noun : text::counted(static_cast<int>(nodes.size()), noun),
                     text::enumerate(nodes));
}

bool add_node_elsewhere(const ProposalContext& context, Advice& advice) {
  return pool_to_copy(context) != nullptr &&
         add_nodes_beside(context, furthest_from(context, nodes_of(context), node_of_each_place(context.topology())),
                          advice);
}

bool add_node_beside(const ProposalContext& context, Advice& advice) {
  return pool_to_copy(context) != nullptr && add_nodes_beside(context, {nodes_of(context).front()}, advice);
}

bool add_node_to_each_zone(const ProposalContext& context, Advice& advice) {
  if (context.cause != application::Cause::free_capacity) return false;
  std::vector<model::NodeIndex> nodes = node_of_each_place(context.topology());
  nodes.resize(std::min(nodes.size(), kMostNewNodes));
  return add_nodes_beside(context, nodes, advice);
}

bool add_links(const ProposalContext& context, Advice& advice) {
  if (context.cluster().links.empty() || context.cluster().control != model::Control::centralized) return false;
  const auto cuts = [&](model::DomainIndex domain) {
    return application::loss_of(context.now.application, domain).partition != nullptr;
  };
  if (std::ranges::none_of(context.part.fatal.domains, cuts)) return false;
  model::Cluster linked = model::infrastructure_of(context.cluster());
  std::vector<std::string> words;
  for (const model::DomainIndex domain : context.part.fatal.domains) {
    if (!cuts(domain)) continue;
    const links::SiteMap map = links::map_sites(linked, {});
    links::Outage loss(map);
    loss.lose_parts(links::parts_down(map, linked.topology, linked.topology.domains[domain]));
    const std::vector<int> sides = links::Sides(map.routing).find(loss);
    const auto first_of = [&](int side) { return map.site_places[at(std::ranges::find(sides, side) - sides.begin())]; };
    for (int side = 1; side <= std::ranges::max(sides); ++side) {
      const auto [from, to] = advice.edit.links.emplace_back(first_of(side - 1), first_of(side));
      linked.links.push_back({from, to, {}, {}, {}, {}});
      words.push_back(fmt::format("between {} and {}", linked.topology.places[from].id, linked.topology.places[to].id));
    }
  }
  advice.action = fmt::format("add {} {}", words.size() == 1 ? "a link" : "links", text::join(words, ", and "));
  return !words.empty();
}

}  // namespace planner::advice
