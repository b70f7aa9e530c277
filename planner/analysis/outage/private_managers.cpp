#include "planner/analysis/outage/private_managers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/live_cluster.hpp"

namespace planner::outage {
namespace {

/// Returns nullopt for no address, and for 0.0.0.0, which a leader may record for itself.
std::optional<bool> is_private_address(const std::string& address) {
  const std::optional<docker::Subnet> parsed = docker::parse_subnet(address);
  if (!parsed || address == "0.0.0.0") return std::nullopt;
  return docker::is_private(*parsed);
}

std::string address_in(const std::string& endpoint) {
  const std::string host = endpoint.substr(0, endpoint.rfind(':'));
  return host.starts_with('[') && host.ends_with(']') ? host.substr(1, host.size() - 2) : host;
}

}  // namespace

std::optional<PrivateManager> private_manager(const live::Swarm& dump) {
  PrivateManager found;
  for (const live::Node& node : dump.nodes) {
    if (live::is_down(node)) continue;
    if (!node.manager) {
      if (is_private_address(node.address) == false) found.outside.push_back(live::name_of(node));
      continue;
    }
    const std::optional<bool> is_private = is_private_address(address_in(node.manager->endpoint));
    if (is_private == false) return std::nullopt;
    if (is_private && found.node == nullptr) {
      found.node = &node;
      found.endpoint = node.manager->endpoint;
    }
  }
  return found.node == nullptr || found.outside.empty() ? std::nullopt : std::optional(std::move(found));
}

bool has_public_address(const live::Node& node) {
  return is_private_address(node.manager ? address_in(node.manager->endpoint) : node.address) == false;
}

NodesByAddress nodes_by_address(const model::Topology& topology, const live::Swarm* dump) {
  std::map<std::string, std::string> advertised;  // A manager may record a loopback address as that of its node.
  const std::vector<std::string> names = dump == nullptr ? std::vector<std::string>() : live::node_names(*dump);
  for (std::size_t i = 0; i < names.size(); ++i)
    if (const auto& manager = dump->nodes[i].manager) advertised.emplace(names[i], address_in(manager->endpoint));
  NodesByAddress found;
  for (const model::NodeIndex index : topology.nodes.indices()) {
    const model::Node& node = topology.nodes[index];
    const model::Pool& pool = topology.pools[node.pool];
    const std::string& address = advertised.contains(node.id) ? advertised.at(node.id) : node.address;
    if (!pool.in_swarm || pool.down || address.empty()) continue;
    if (const std::optional<bool> is_private = is_private_address(address))
      (*is_private ? found.with_private : found.with_public).push_back(index);
  }
  const auto is_manager = [&](model::NodeIndex node) { return model::role_of(topology, node) == model::Role::manager; };
  std::stable_partition(found.with_private.begin(), found.with_private.end(), is_manager);
  std::stable_partition(found.with_public.begin(), found.with_public.end(), is_manager);
  return found;
}

std::string reach_check_words(const PrivateManager& manager) {
  return fmt::format("check that {} {} {} at its private address {}", text::enumerate(manager.outside),
                     manager.outside.size() == 1 ? "reaches" : "reach", live::name_of(*manager.node), manager.endpoint);
}

}  // namespace planner::outage
