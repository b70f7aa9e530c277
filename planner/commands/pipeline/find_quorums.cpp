// This file passes a layout's services to the checks of declared quorums and to the recognition of replicated systems.
#include "planner/commands/pipeline/find_quorums.hpp"

#include <fmt/format.h>

#include <map>
#include <optional>
#include <set>

#include "planner/analysis/capacity/stack_room.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/input/stackfile/zone_parts.hpp"
#include "planner/input/stackfile/zone_siblings.hpp"
#include "planner/input/systems/outside_stores.hpp"
#include "planner/input/systems/recognise_quorums.hpp"
#include "planner/input/systems/service_roles.hpp"
#include "planner/input/systems/stack_roles.hpp"
#include "planner/input/systems/suspect_clusters.hpp"

namespace planner::pipeline {
namespace {

using TaskCounts = std::map<std::string, std::optional<int>>;

/// Counts the tasks of each service, under the name that the user wrote. A count is nullopt if it depends on a variable
/// or an autoscaled pool.
TaskCounts count_member_tasks(const model::Cluster& cluster) {
  const stackfile::Stack stack = stackfile::make_stack(cluster);
  const std::vector<capacity::StackRoom> capacities = capacity::rooms_of(cluster.topology, stack.services);
  TaskCounts counts;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    std::optional<int>& count = counts.emplace(service.declared_name(), 0).first->second;
    const bool known =
        service.is_global() ? capacities[i].known && !capacities[i].may_grow : !service.replicas.has_variable();
    if (!count || !known)
      count.reset();
    else
      count = model::bounded(std::int64_t{*count} + (service.is_global() ? capacities[i].nodes : service.count()));
  }
  return counts;
}

/// A service of a compose file has the position of the key that names the file; its quorum belongs to its own line.
void move_to_compose_file(model::DataQuorum& quorum, const model::ComposeSource& source) {
  const yaml::YamlField* service = source.tree.service(quorum.services.front());
  if (service == nullptr || service->where.file <= 0) return;
  quorum.where = service->where;
  quorum.file = source.files[static_cast<std::size_t>(service->where.file)];
}

std::string name_in_cluster(const model::Cluster& cluster, const std::string& name) {
  if (!model::implied_stack(cluster).empty()) return name;
  const std::string own = stackfile::deployed_name(cluster.name, name);
  return std::ranges::binary_search(cluster.services, own, {}, &model::Service::name) ? own : name;
}

/// Marks the services that are one service in several zones. Those with a vote or with local data stay apart, so that
/// advice and scripts protect each of them.
void mark_zone_parts(model::Cluster& cluster, live::Swarm* dump) {
  std::vector<const model::Service*> services;
  for (std::size_t i = 0; i < cluster.services.size(); ++i) {
    if (cluster.services[i].placeholder) return;
    services.push_back(dump != nullptr ? &dump->services[i] : &cluster.services[i]);
  }
  std::set<std::string> members;
  for (const model::DataQuorum& quorum : cluster.quorums)
    members.insert(quorum.services.begin(), quorum.services.end());
  const std::vector<std::string> wholes = stackfile::wholes_of(services);
  const stackfile::DataPlaces places(cluster.objects.volumes, cluster.shared);
  std::set<std::string> aliases;
  for (std::size_t i = 0; i < wholes.size(); ++i) {
    model::Service& service = cluster.services[i];
    if (wholes[i].empty() || members.contains(service.name) || stackfile::is_split(service)) continue;
    if (places.of(service).reach > stackfile::DataReach::all) continue;
    service.part_of = wholes[i];
    service.per_place = true;
    if (dump != nullptr) dump->services[i].part_of = wholes[i];
    aliases.insert(wholes[i]);
  }
  if (!aliases.empty())
    cluster.assumed.push_back(fmt::format("Clients reach {} by its alias, and no file names one of its services.",
                                          text::enumerate({aliases.begin(), aliases.end()})));
}

/// The tasks of an agent keep data side by side, and are not a cluster for that.
void drop_suspected_agents(model::Cluster& cluster) {
  std::set<std::string_view> agents;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (cluster.roles[i].agent) agents.insert(cluster.services[i].name);
  const auto is_agent = [&](const std::string& name) { return agents.contains(name); };
  std::erase_if(cluster.quorums, [&](const model::DataQuorum& quorum) {
    return quorum.suspected && quorum.by_data && std::ranges::all_of(quorum.services, is_agent);
  });
}

}  // namespace

void use_names_of_stacks(model::Cluster& cluster) {
  for (model::DataQuorum& quorum : cluster.quorums)
    for (std::string& name : quorum.services) name = name_in_cluster(cluster, name);
  if (!cluster.residency || !model::implied_stack(cluster).empty()) return;
  for (model::ServiceResidency& own : cluster.residency->services) own.service = name_in_cluster(cluster, own.service);
  for (model::ServiceResidency& own : cluster.residency->volumes)
    if (const std::string name = stackfile::deployed_name(cluster.name, own.service);
        std::ranges::count(cluster.objects.volumes, name, &yaml::YamlField::key) > 0)
      own.service = name;
}

std::vector<text::Finding> check_declared_quorums(const model::Cluster& cluster,
                                                  std::span<const layout::QuorumSpec> declared, std::string_view file) {
  std::optional<TaskCounts> counts;  // The counts are computed only if they are needed.
  const auto tasks_of = [&](const model::Service& service) -> std::optional<int> {
    if (cluster.control == model::Control::decentralized) return model::count_roles(cluster.topology).service;
    if (!service.is_global() && !service.per_zone)
      return service.replicas.has_variable() ? std::nullopt : std::optional(service.count());
    if (!counts) counts = count_member_tasks(cluster);
    return (*counts)[service.name];
  };
  std::vector<layout::QuorumSpec> deployed(declared.begin(), declared.end());
  for (layout::QuorumSpec& quorum : deployed)
    for (layout::Located<std::string>& name : quorum.services) name.value = name_in_cluster(cluster, name.value);
  return layout::check_quorums(deployed, cluster.services, tasks_of, file);
}

std::vector<text::Finding> add_quorums_and_roles(model::Cluster& cluster, std::string_view file, live::Swarm* dump) {
  std::vector<systems::NamedService> services;
  if (dump != nullptr)
    for (const live::RunningService& service : dump->services)
      services.push_back(systems::with_hostname(service, service.other_keys, service.stack));
  else
    for (const model::Service& service : cluster.services)
      services.push_back(systems::with_hostname(service, service.other_keys));
  systems::mark_host_networks(services, cluster.objects.networks);
  const std::size_t declared = cluster.quorums.size();
  cluster.quorums = systems::recognise_quorums(services, std::move(cluster.quorums));
  const bool on_hosts = cluster.control == model::Control::decentralized;
  if (on_hosts) std::erase_if(cluster.quorums, [](const model::DataQuorum& quorum) { return quorum.assumed; });
  if (!on_hosts) mark_zone_parts(cluster, dump);
  // Appwrite's variables say which of its volumes a bucket replaces.
  std::vector<model::Service> with_bucket = cluster.storage ? cluster.services : std::vector<model::Service>();
  for (std::size_t i = 0; i < with_bucket.size(); ++i) {
    stackfile::add_appwrite_environment(cluster, with_bucket[i]);
    services[i].service = &with_bucket[i];
  }
  systems::suspect_clusters(services, {cluster.objects.volumes, cluster.shared}, on_hosts, cluster.quorums);
  for (std::size_t i = declared; i < cluster.quorums.size(); ++i)
    move_to_compose_file(cluster.quorums[i], cluster.compose_source);
  systems::Roles roles = systems::find_roles(services, cluster.quorums);
  cluster.roles = std::move(roles.of);
  if (!on_hosts) drop_suspected_agents(cluster);
  systems::link_stacks(services, cluster.stacks, cluster.roles);
  const auto is_unread = [](const model::StackSource& stack) { return stack.error.has_value(); };
  if (std::ranges::any_of(cluster.stacks, is_unread)) roles.in_spec.clear();  // The names may be in that stack.
  if (!cluster.compose.empty())
    cluster.undefined_stores =
        systems::outside_stores(services, cluster.roles, cluster.has_given_stacks() ? std::nullopt : cluster.database);
  for (text::Finding& error : roles.in_spec) {
    error.rule = "unknown-reference";
    error.file = file;
  }
  return std::move(roles.in_spec);
}

}  // namespace planner::pipeline
