// Question: do the addresses of an overlay network last for all that is on it?
// Model: the engine's allocator gives one address to each task, one to each service as its virtual IP, and one to each
// node that runs a task on the network, for its load balancer. A subnet lacks three: its own, the gateway's, the last.
// All services with published ports are on the ingress network too, where every node has an address.
//
// Example: a /29 has 8 - 3 = 5. A service with a virtual IP on one node fills it with 3 tasks, one with dnsrr with 4.
// With one task more none starts: tasks get their addresses first, and then there is none for the node.
//
// Source: seen on engines 20.10 and 28; github.com/moby/moby daemon/libnetwork/cnmallocator/networkallocator.go
#include "planner/analysis/capacity/overlay_networks.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/swarm_defaults.hpp"
#include "planner/base/docker/variables.hpp"

namespace planner::capacity {
namespace {

constexpr std::int64_t kUnlimited = std::numeric_limits<std::int64_t>::max();

const yaml::YamlValue* definition_of(std::span<const yaml::YamlField> definitions, std::string_view name) {
  const auto found = std::ranges::find(definitions, name, &yaml::YamlField::key);
  return found == definitions.end() ? nullptr : &found->value;
}

std::string text_at(const yaml::YamlValue* definition, std::string_view key) {
  const yaml::YamlField* field = definition == nullptr ? nullptr : definition->find(key);
  return field == nullptr ? "" : *docker::read_text(field->value.text);
}

bool is_external(const yaml::YamlValue* definition) {
  const yaml::YamlField* external = definition == nullptr ? nullptr : definition->find("external");
  return external != nullptr && docker::docker_boolean(external->value.text) != false;
}

/// Of the subnets that the stack gives it; none where it gives none. IPv6 subnets add nothing: a task needs IPv4.
std::optional<std::int64_t> own_addresses(const yaml::YamlValue* definition) {
  const yaml::YamlField* ipam = definition == nullptr ? nullptr : definition->find("ipam");
  const yaml::YamlField* config = ipam == nullptr ? nullptr : ipam->value.find("config");
  std::optional<std::int64_t> sum;
  if (config == nullptr) return sum;
  for (const yaml::YamlValue& item : config->value.items) {
    const std::string subnet = text_at(&item, "subnet");
    if (docker::holds_variable(subnet)) return kUnlimited;
    const std::optional<docker::Subnet> cidr = docker::parse_cidr(subnet);
    if (cidr) sum = sum.value_or(0) + docker::endpoint_addresses(cidr->bits);
  }
  return sum;
}

bool is_overlay(std::string_view name, const yaml::YamlValue* definition) {
  if (!is_external(definition))
    return text_at(definition, "driver").empty() || text_at(definition, "driver") == "overlay";
  const std::string given = text_at(definition, "name");
  const std::string_view external = given.empty() ? name : std::string_view(given);
  return external != "host" && external != "bridge" && external != "none";
}

/// How many subnets the pools hold; one is the ingress network's.
std::int64_t subnets_in(const model::Network& network, int mask) {
  if (network.address_pools.empty()) return kUnlimited;
  std::int64_t sum = 0;
  for (const std::string& pool : network.address_pools)
    if (const std::optional<docker::Subnet> cidr = docker::parse_cidr(pool); cidr && cidr->bits <= mask)
      sum += std::int64_t{1} << (mask - cidr->bits);
  return sum;
}

bool is_published(const model::Service& each) {
  return std::ranges::any_of(each.ports, [](const model::PortMapping& port) { return !port.is_host(); });
}

}  // namespace

bool has_virtual_ip(const model::Service& each) { return each.endpoint_mode != "dnsrr"; }

std::vector<OverlayNetwork> overlay_networks(const stackfile::Stack& stack, const model::Network& network) {
  return overlay_networks(stack.services, stack.definitions.networks, network);
}

std::vector<OverlayNetwork> overlay_networks(std::span<const model::Service> services,
                                             std::span<const yaml::YamlField> definitions,
                                             const model::Network& network) {
  const int mask = network.mask.value_or(docker::kDefaultNetworkMask);
  const std::int64_t by_itself = docker::endpoint_addresses(mask);
  std::map<std::string, std::vector<const model::Service*>> users;
  OverlayNetwork ingress{.name = "ingress", .addresses = by_itself};
  for (const model::Service& each : services) {
    // The tasks of a job end, and give their addresses back.
    if (each.placeholder || model::is_run_once(each)) continue;
    if (is_published(each)) ingress.services.push_back(&each);
    if (each.networks.empty()) users["default"].push_back(&each);
    for (const model::Attachment& joined : each.networks) users[*joined.name].push_back(&each);
  }
  std::vector<OverlayNetwork> networks;
  std::int64_t subnets = subnets_in(network, mask) - 1;
  for (auto& [name, joined] : users) {
    const yaml::YamlValue* definition = definition_of(definitions, name);
    if (!is_overlay(name, definition)) continue;
    OverlayNetwork each{name, is_external(definition), by_itself, std::move(joined)};
    const std::optional<std::int64_t> own = each.external ? std::nullopt : own_addresses(definition);
    if (own)
      each.addresses = *own;
    else if (!each.external && subnets-- <= 0)
      each.addresses = kNoSubnet;
    if (each.addresses != kUnlimited) networks.push_back(std::move(each));
  }
  if (!ingress.services.empty()) networks.push_back(std::move(ingress));
  return networks;
}

AddressCount least_addresses(const OverlayNetwork& network) {
  AddressCount count{.nodes = 1};
  for (const model::Service* each : network.services) {
    count.tasks += each->is_global() ? 1 : each->count();
    if (has_virtual_ip(*each)) ++count.virtual_ips;
  }
  return count;
}

}  // namespace planner::capacity
