#include "planner/output/report/steps/stop_commands.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::report {
namespace {

std::set<std::string> networks_of(const model::Service& service) {
  std::set<std::string> names;
  for (const model::Attachment& each : service.networks) names.insert(*each.name);
  if (names.empty()) names.insert("default");
  return names;
}

bool holds_no_database(const model::Mount& mount) { return *mount.read_only || stackfile::is_beside_database(mount); }

/// An address may come from any variable or file, so each service that reaches a store may be its client. Other stores
/// and proxies count only if they name it.
std::vector<const model::Service*> possible_clients(const model::Cluster& cluster,
                                                    const std::set<std::string>& stores) {
  std::set<std::string> networks;
  bool is_published = false;
  for (const model::Service& service : cluster.services) {
    if (!stores.contains(service.name)) continue;
    networks.merge(networks_of(service));
    is_published = is_published || !service.ports.empty();
  }
  const auto is_store = [&](const std::string& name) { return stores.contains(name); };
  const auto reaches_store = [&](const std::string& network) { return is_published || networks.contains(network); };
  std::vector<const model::Service*> clients;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::ServiceRole& role = cluster.roles[i];
    // The image of a database also has its clients.
    const bool is_server = role.store && (role.cache || cluster.services[i].entrypoint.empty() ||
                                          !std::ranges::all_of(cluster.services[i].volumes, holds_no_database));
    if (std::ranges::any_of(role.uses, is_store) || std::ranges::any_of(role.routes, is_store) ||
        (!is_server && !role.proxy && std::ranges::any_of(networks_of(cluster.services[i]), reaches_store)))
      clients.push_back(&cluster.services[i]);
  }
  return clients;
}

}  // namespace

std::vector<std::string> running_names(const model::Cluster& cluster, const FixRecord& record,
                                       const std::string& service) {
  const auto parts = record.zone_parts.find(service);
  std::vector<std::string> names = parts == record.zone_parts.end() ? std::vector{service} : parts->second;
  for (std::string& name : names) name = model::name_in_swarm(cluster, name);
  return names;
}

std::vector<std::string> stop_commands(const model::Cluster& cluster, const FixRecord& record,
                                       const std::set<std::string>& stores, const std::set<std::string>& movers,
                                       const std::set<std::string>& skipped) {
  std::set<std::string> users = movers;
  for (const model::Service* client : possible_clients(cluster, stores)) users.insert(client->name);
  std::vector<std::string> scaled, removed;
  for (const model::Service& service : cluster.services) {
    if (!users.contains(service.name) || skipped.contains(service.name) || model::is_run_once(service)) continue;
    for (const std::string& name : running_names(cluster, record, service.name))
      (service.is_global() ? removed : scaled).push_back(text::shell_word(name));
  }
  std::vector<std::string> commands;
  if (!removed.empty()) commands.push_back(fmt::format("docker service rm {}", fmt::join(removed, " ")));
  if (scaled.empty()) return commands;
  commands.push_back(fmt::format("docker service scale --detach {}=0", fmt::join(scaled, "=0 ")));
  commands.push_back(
      fmt::format("while docker service ps --format '{{{{.CurrentState}}}}' {} | grep -q ^Running; do sleep 1; done",
                  fmt::join(scaled, " ")));
  return commands;
}

}  // namespace planner::report
