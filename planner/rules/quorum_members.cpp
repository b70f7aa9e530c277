// Asks the known systems about the services of a stack file.
#include "planner/rules/quorum_members.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/input/systems/recognise_quorums.hpp"
#include "planner/input/systems/suspect_clusters.hpp"
#include "planner/input/systems/traps.hpp"

namespace planner::rules {

std::vector<systems::NamedService> named_services(const stackfile::StackFile& stack) {
  const std::span<const yaml::YamlField> written = stackfile::written_services(stack);
  std::vector<systems::NamedService> services;
  for (std::size_t i = 0; i < stack.services.size(); ++i)
    services.push_back(systems::with_hostname(stack.services[i], written[i].value));
  if (const yaml::YamlValue* networks = stack.root.get("networks"))
    systems::mark_host_networks(services, networks->entries);
  return services;
}

std::vector<ServerInFile> servers_of(std::span<const systems::NamedService> services) {
  std::vector<ServerInFile> servers;
  for (const systems::NamedService& named : services)
    if (std::optional<systems::Server> server = systems::server_of(*named.service))
      servers.push_back({*server->system, {&named, std::move(server->config)}});
  return servers;
}

bool ClusterMembers::has(const model::Service& service) {
  if (!names_) {
    names_.emplace();
    for (const model::DataQuorum& quorum : systems::recognise_quorums(services_))
      names_->insert(quorum.services.begin(), quorum.services.end());
  }
  return names_->contains(service.name);
}

std::vector<model::DataQuorum> quorums_of(const stackfile::StackFile& stack, std::vector<model::DataQuorum> declared) {
  return systems::recognise_quorums(named_services(stack), std::move(declared));
}

std::vector<CountedQuorum> quorums_without_layout(const FileAndLayout& in) {
  if (!in.layout.topology.nodes.empty()) return {};
  std::vector<model::DataQuorum> quorums = quorums_of(in.stack);
  if (quorums.empty()) return {};
  std::map<std::string_view, const model::Service*> by_name;
  for (const model::Service& service : in.stack.services) by_name.emplace(service.name, &service);
  std::vector<CountedQuorum> result;
  for (model::DataQuorum& quorum : quorums) {
    if (quorum.suspected) continue;
    CountedQuorum counted{std::move(quorum), {}};
    std::int64_t members = counted.quorum.unseen;
    for (const std::string& name : counted.quorum.services)
      members += counted.services.emplace_back(by_name.at(name))->count();
    const auto is_open = [](const model::Service* each) {
      return each->is_global() || each->replicas.how() == model::Given::at_deploy;
    };
    if (std::ranges::any_of(counted.services, is_open)) continue;
    counted.members = model::bounded(members);
    counted.needs = counted.quorum.needed_of(counted.members);
    result.push_back(std::move(counted));
  }
  return result;
}

std::string cluster_words(const model::DataQuorum& quorum) {
  return fmt::format("the {} cluster of {}{}", quorum.system.empty() ? quorum.id : quorum.system,
                     quorum.services.size() == 1 ? "services." : "", text::enumerate(quorum.services));
}

std::string_view without_quorum_words(const model::DataQuorum& quorum) {
  // Labels may declare a quorum of an unknown system.
  const systems::System* system = systems::find_system(quorum.system);
  return system == nullptr ? "stops" : system->without;
}

bool may_be_member(const model::Service& service, const model::Cluster& layout) {
  for (const model::DataQuorum& quorum : layout.quorums)
    if (!quorum.suspected && std::ranges::count(quorum.services, service.name) > 0) return quorum.counts_members();
  if (!service.label(model::kQuorumLabel).empty()) return true;
  const std::optional<systems::Server>& server = systems::server_of(service);
  return server && !server->config.by_file && (!server->config.sign.empty() || server->config.plain) &&
         server->config.listed != 1;
}

std::optional<std::string> pin_apart(const model::Service& service, const model::Cluster& layout) {
  if (service.count() > 1 &&
      (systems::is_web_application(service) || systems::is_database_without_replication(service)))
    return "run one replica, on the node that has the data";
  if (service.count() > 1 || service.replicas.how() == model::Given::at_deploy)
    return "label one node for each replica, constrain the service to that label (node.labels.NAME == true), and set "
           "max_replicas_per_node: 1";
  if (!may_be_member(service, layout)) return std::nullopt;
  return "label a different node for each member of its cluster, and constrain each member to its own "
         "(node.labels.member == NAME)";
}

std::string keep_with_data(const model::Service& service, const model::Cluster& layout) {
  const std::string pin = pin_apart(service, layout)
                              .value_or(
                                  "pin the service to the node that has its data: label that node, and add a "
                                  "constraint such as node.labels.data == NAME");
  return pin + ". A service other than a database can use shared storage instead, named with --shared or in the spec";
}

}  // namespace planner::rules
