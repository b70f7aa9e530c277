// The changes that were tried are made on a copy of the cluster. The others are given to the evaluator as what they
// lead to: a store with three members, a Traefik on every manager, data that all nodes reach, managers in other zones.
#include "planner/analysis/advice/availability_after.hpp"

#include <algorithm>
#include <map>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/outside_parts.hpp"
#include "planner/analysis/geodns/dns_in_verdict.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"
#include "planner/input/systems/recipe_pauses.hpp"

namespace planner::advice {
namespace {

using application::HostIndex;
using application::Part;
using application::PartKind;

constexpr std::size_t kMembersOfRecipe = 3;

void move_to_storage(model::Service& service) {
  std::erase_if(service.labels, [](const model::Pair& label) { return label.name == model::kDataLabel; });
  model::Pair& label = service.labels.emplace_back();
  label.name = model::Text(std::string(model::kDataLabel));
  label.value = model::Text("all");
  std::erase_if(service.constraints, stackfile::picks_nodes);
}

/// Returns three active nodes that share as few domains as possible, or fewer nodes if the layout lacks them.
std::vector<HostIndex> nodes_for_members(const model::Topology& topology, const application::Application& application) {
  std::vector<HostIndex> candidates, chosen;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (const model::Pool& pool = topology.pools[topology.nodes[node].pool];
        pool.in_swarm && pool.availability == model::Availability::active)
      candidates.push_back(application::host_of(node));
  std::map<model::DomainIndex, int> members_in;
  const auto shared_domains = [&](HostIndex host) {
    int shared = 0;
    for (const model::DomainIndex domain : application.domains_of[host]) shared += members_in[domain];
    const bool is_worker = topology.pools[*application.hosts[host].pool].role == model::Role::worker;
    return std::pair(shared, !is_worker);
  };
  while (chosen.size() < kMembersOfRecipe && !candidates.empty()) {
    const auto best = std::ranges::min_element(candidates, {}, shared_domains);
    for (const model::DomainIndex domain : application.domains_of[*best]) ++members_in[domain];
    chosen.push_back(*best);
    candidates.erase(best);
  }
  return chosen;
}

model::DataQuorum quorum_in_place_of(const Replacement& replacement) {
  model::DataQuorum quorum;
  quorum.has_primary = true;
  if (replacement.has_own_recipe()) quorum.measured = systems::pauses_of_recipe(replacement.recipe->name);
  return quorum;
}

/// Rebuilds the part with members on `hosts`. Keeps its name and kind, by which its downtime is looked up.
void put_members_on(std::vector<HostIndex> hosts, const application::Application& application, Part& part) {
  Part placed = application::new_part(part.id, part.kind);
  placed.required = part.required;
  application::add_fixed(application, std::move(hosts), placed);
  placed.members.needs = quorum::majority_of(placed.members.total);
  part = std::move(placed);
}

/// Any machines of a zone stand for its managers. Returns nothing if a zone has too few.
std::vector<HostIndex> nodes_for_managers(const model::Topology& topology, const distribution::ByZone& zones) {
  std::map<std::string_view, std::vector<HostIndex>> machines;  // The key is a place. The current managers come first.
  for (const bool managers : {true, false})
    for (const model::NodeIndex node : topology.nodes.indices())
      if ((model::role_of(topology, node) == model::Role::manager) == managers)
        for (std::optional place = model::place_of(topology, node); place; place = topology.places[*place].parent)
          machines[topology.places[*place].id].push_back(application::host_of(node));
  std::vector<HostIndex> hosts;
  for (const auto& [zone, count] : zones) {
    const std::vector<HostIndex>& own = machines[zone];
    if (std::ssize(own) < count) return {};
    hosts.insert(hosts.end(), own.begin(), own.begin() + count);
  }
  return hosts;
}

/// Leaves out the fixes that only pin a service to its data. A pin changes no downtime, and later steps undo it.
Edit tried_changes(const Fixes& fixes) {
  Edit all;
  for (const auto& [id, fix] : fixes)
    if (!fix.only_pins) merge(all, fix.tested.edit);
  return all;
}

/// Returns the services whose only copy of their data has moved.
std::set<PartId> move_only_copies(const Fixes& fixes, model::Cluster& cluster) {
  std::set<PartId> on_storage;
  for (model::Service& service : cluster.services)
    if (const auto fix = fixes.find({PartKind::service, service.name}); fix != fixes.end() && fix->second.only_copy) {
      move_to_storage(service);
      on_storage.insert(fix->first);
    }
  return on_storage;
}

}  // namespace

std::optional<AvailabilityAfter> availability_after(const EvaluatedCluster& evaluated, const Fixes& fixes,
                                                    const std::optional<distribution::Advice>& managers) {
  const bool moves_managers = managers && managers->best.bucket_changes > 0;
  const std::optional<Replacement> proxy = replacement_of_proxy(evaluated);
  if (fixes.empty() && !moves_managers && !proxy) return std::nullopt;

  AvailabilityAfter after;
  const Edit edit = tried_changes(fixes);
  model::Cluster cluster = edited(evaluated.cluster, edit);
  after.on_storage = move_only_copies(fixes, cluster);
  if (proxy)
    std::erase_if(cluster.hazards,
                  [&](const model::Hazard& each) { return fixed_by_proxy_recipe(cluster, *proxy, each); });
  application::Application application = geodns::find_application(cluster, stackfile::stack_to_judge(cluster));
  const bool same_network = !moves_managers && edit.nodes.empty() && edit.links.empty() && edit.members.empty();
  if (same_network)
    application.links = evaluated.application.links;  // The old links have already cached the partitions.
  Part& swarm = application.parts.front();
  if (moves_managers)
    if (std::vector<HostIndex> hosts = nodes_for_managers(cluster.topology, managers->best.zones); !hosts.empty())
      put_members_on(std::move(hosts), application, swarm);

  const std::vector<HostIndex> members = nodes_for_members(cluster.topology, application);
  for (Part& part : application.parts) {
    const auto fix = fixes.find(id_of(part));
    if (fix != fixes.end() && fix->second.replacement && members.size() == kMembersOfRecipe) {
      put_members_on(members, application, part);
      part.quorum = cluster.quorums.size();
      cluster.quorums.push_back(quorum_in_place_of(*fix->second.replacement));
      after.replicated.insert(fix->first);
    } else if (proxy && part.kind == PartKind::service && part.id == cluster.services[proxy->service].name) {
      put_members_on(application::member_hosts(application, swarm), application, part);
      part.members.needs = 1;
    }
  }
  after.availability = availability::find_availability(cluster, std::move(application));
  return after;
}

}  // namespace planner::advice
