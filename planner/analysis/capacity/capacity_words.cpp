#include "planner/analysis/capacity/capacity_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::capacity {
namespace {

std::string bytes(std::int64_t amount) {
  constexpr std::int64_t mebibyte = std::int64_t{1} << 20, gibibyte = std::int64_t{1} << 30;
  if (amount >= gibibyte) return fmt::format("{:.4g} GiB", static_cast<double>(amount) / static_cast<double>(gibibyte));
  if (amount >= mebibyte) return fmt::format("{:.4g} MiB", static_cast<double>(amount) / static_cast<double>(mebibyte));
  return fmt::format("{} bytes", amount);
}

/// "nodes with 1 CPU and port 443/tcp free, at most 2 on each"
std::string wanted_nodes(const Bottleneck& bottleneck) {
  std::vector<std::string> parts;
  for (const auto& [resource, amount] : bottleneck.needs) parts.push_back(resource_amount(resource, amount));
  for (const std::string& port : bottleneck.ports) parts.push_back(fmt::format("port {}", port));
  if (parts.empty() && bottleneck.most_per_node == 1) return "a node each";
  std::string text = parts.empty() ? "nodes" : fmt::format("nodes with {} free", text::enumerate(parts));
  if (bottleneck.most_per_node) text += fmt::format(" (at most {} on each)", *bottleneck.most_per_node);
  return text;
}

std::string holders(const Bottleneck& bottleneck, std::string_view held) {
  if (bottleneck.places.empty()) return "there is none";
  return fmt::format("{} {} room for only {}", text::enumerate(bottleneck.places),
                     bottleneck.places.size() == 1 ? "has" : "have", held);
}

std::string alone(const Bottleneck& bottleneck) {
  const std::string& name = bottleneck.services.front();
  if (bottleneck.global)
    return fmt::format("{} runs on {} and needs {}, but only {} of them can take it", name,
                       text::counted(static_cast<int>(bottleneck.wanted), "node"), wanted_nodes(bottleneck),
                       bottleneck.held);
  const std::string tasks = bottleneck.wanted == 1 ? fmt::format("1 replica of {}", name)
                                                   : fmt::format("{} replicas of {}", bottleneck.wanted, name);
  const char* verb = bottleneck.wanted == 1 ? "s" : "";
  if (bottleneck.may_use == 0)
    return fmt::format("{} find{} no node that may run {}", tasks, verb, bottleneck.wanted == 1 ? "it" : "them");
  return fmt::format("{} need{} {}, but {}", tasks, verb, wanted_nodes(bottleneck),
                     holders(bottleneck, std::to_string(bottleneck.held)));
}

/// False if host ports or a limit per node cause the shortage: larger nodes do not help then.
bool size_matters(const Bottleneck* bottleneck) {
  return bottleneck == nullptr || bottleneck->kind != Shortage::Kind::alone || !bottleneck->needs.empty();
}

std::string less_wanted(const Bottleneck* bottleneck) {
  if (!size_matters(bottleneck) && !bottleneck->global)
    return bottleneck->ports.empty() ? "allow more on each node or run fewer replicas"
                                     : "publish the port through the routing mesh or run fewer replicas";
  if (bottleneck != nullptr && bottleneck->kind == Shortage::Kind::port) return "give one of them another port";
  if (bottleneck != nullptr && bottleneck->global) return "reserve less or run it on fewer nodes";
  return "reserve less or run fewer replicas";
}

/// "3 nodes like a-1 (2 in fra.a and 1 in fra.b)"
std::string nodes_for_any_loss(const MoreNodes& more) {
  std::vector<std::string> shares;
  std::int64_t total = 0;
  for (const auto& [domain, count] : more.for_any_loss) {
    shares.push_back(fmt::format("{} in {}", count, text::domain_name(domain)));
    total += count;
  }
  return fmt::format("{} like {} ({})", text::counted(static_cast<int>(total), "node"), more.like,
                     text::join(shares, " and "));
}

}  // namespace

std::string resource_amount(std::string_view resource, std::int64_t amount) {
  if (resource == "memory") return bytes(amount);
  if (resource != "cpus") return fmt::format("{} {}", amount, resource);
  constexpr std::int64_t one = 1'000'000'000;
  return fmt::format("{:.6g} CPU{}", static_cast<double>(amount) / static_cast<double>(one), amount == one ? "" : "s");
}

std::string addresses_words(std::string_view network, std::int64_t held, const AddressCount& wanted) {
  const std::string name = network == "ingress" ? "the ingress network, which carries published ports,"
                                                : fmt::format("networks.{}", network);
  if (held == kNoSubnet) return fmt::format("{} has no addresses: the address pool has no subnet left for it", name);
  std::vector<std::string> parts{fmt::format("{} for tasks", wanted.tasks)};
  if (wanted.virtual_ips > 0) parts.push_back(fmt::format("{} for virtual IPs of services", wanted.virtual_ips));
  parts.push_back(fmt::format("{} for nodes", wanted.nodes));
  if (wanted.kept > 0) parts.push_back(fmt::format("{} still held by tasks of lost nodes", wanted.kept));
  return fmt::format("{} has {} addresses and needs {}: {}", name, held, wanted.sum(), text::enumerate(parts));
}

std::string addresses_cure(std::int64_t held, const AddressCount& wanted) {
  const int prefix = docker::prefix_for(wanted.sum());
  if (held == kNoSubnet)
    return fmt::format(
        "before the Swarm is made, give it a larger address_pool under [network] of the spec, or cut the pool into "
        "smaller subnets: a mask of up to {} is enough for this network",
        prefix);
  return fmt::format(
      "use a /{0} subnet or a larger one: mask = {0} under [network] of the spec before the Swarm is "
      "made, or ipam: {{ config: [{{ subnet: RANGE/{0} }}] }} on the network; or use several networks",
      prefix);
}

std::string bottleneck_words(const Bottleneck& bottleneck) {
  const std::string names = text::enumerate(bottleneck.services);
  switch (bottleneck.kind) {
    case Shortage::Kind::alone: return alone(bottleneck);
    case Shortage::Kind::resource:
      return fmt::format("{} together reserve {}, but {}", names, resource_amount(bottleneck.what, bottleneck.wanted),
                         holders(bottleneck, resource_amount(bottleneck.what, bottleneck.held)));
    case Shortage::Kind::port:
      return fmt::format("{} together need port {} on {} nodes, but {}", names, bottleneck.what, bottleneck.wanted,
                         holders(bottleneck, std::to_string(bottleneck.held)));
    case Shortage::Kind::addresses: return addresses_words(bottleneck.what, bottleneck.held, bottleneck.addresses);
    case Shortage::Kind::packing: break;
  }
  return fmt::format(
      "{} do not fit together, although there is enough of each resource in total: every placement was tried", names);
}

std::string bottlenecks_words(const CapacityAfter& after) {
  if (after.bottlenecks.empty()) return "";
  std::string text = bottleneck_words(after.bottlenecks.front());
  std::vector<std::string> others;
  for (const Bottleneck& each : after.bottlenecks)
    for (const std::string& name : each.services)
      if (std::ranges::count(after.bottlenecks.front().services, name) + std::ranges::count(others, name) == 0)
        others.push_back(name);
  if (!others.empty())
    text += fmt::format(". Tasks of {} also find no node", text::enumerate(others));
  return text;
}

std::string capacity_cure(const model::Cluster& cluster, const CapacityAfter& after, const Bottleneck* bottleneck) {
  if (bottleneck == nullptr && !after.bottlenecks.empty()) bottleneck = &after.bottlenecks.front();
  if (bottleneck != nullptr && bottleneck->kind == Shortage::Kind::addresses)
    return addresses_cure(bottleneck->held, bottleneck->addresses);
  const std::string fewer = less_wanted(bottleneck);
  if (after.cure) {
    const std::string nodes = text::counted(static_cast<int>(after.cure->count), "node");
    if (!cluster.has_layout()) return fmt::format("add {} that may run these tasks, or {}", nodes, fewer);
    if (after.lost.empty()) return fmt::format("add {} like {}, or {}", nodes, after.cure->like, fewer);
    if (!after.cure->for_any_loss.empty()) return fmt::format("add {}, or {}", nodes_for_any_loss(*after.cure), fewer);
    return fmt::format("add {} like {} that would not fail with {}, or {}", nodes, after.cure->like,
                       text::join(text::domain_names(after.lost), " or "), fewer);
  }
  if (bottleneck != nullptr && bottleneck->may_use == 0)
    return "let it run on more nodes: fewer constraints, or nodes elsewhere that meet them; strict_zone keeps "
           "replicas in their zones, even after the loss of one";
  if (after.bottlenecks.size() > 1)  // a cure is given only if it fixes all of them
    return fmt::format("more nodes that may run it{}, or {}; no single kind of node fixes all {} shortages",
                       size_matters(bottleneck) ? ", or larger ones" : "", fewer, after.bottlenecks.size());
  if (!size_matters(bottleneck)) return fmt::format("more nodes that may run it, or {}", fewer);
  if (bottleneck != nullptr && bottleneck->kind == Shortage::Kind::port)
    return fmt::format("{}, or put them on different nodes with constraints", fewer);
  return fmt::format("larger nodes, or {}; more nodes of the {} do not help", fewer,
                     after.lost.empty() ? "existing kinds" : "kinds that are left");
}

std::string unreserved_words(const model::Cluster& cluster) {
  std::vector<std::string> names;
  for (const model::Service& service : cluster.services)
    if (service.reserved().cpus.how() == model::Given::at_deploy ||
        service.reserved().memory.how() == model::Given::at_deploy)
      names.push_back(service.name);
  if (names.empty()) return "no service reserves cpus or memory";
  return fmt::format("what {} {} is a variable without a default, known only at deploy time", text::enumerate(names),
                     names.size() == 1 ? "reserves" : "reserve");
}

std::string shortage_clause(const CapacityAfter& after) {
  const auto lacks_addresses = [](const Bottleneck& each) { return each.kind == Shortage::Kind::addresses; };
  const bool of_network = !after.bottlenecks.empty() && std::ranges::all_of(after.bottlenecks, lacks_addresses);
  return of_network ? "a network has too few addresses" : "some tasks do not fit on the nodes";
}

}  // namespace planner::capacity
