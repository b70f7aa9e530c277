// Networks that no service can use.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>

#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::network_refused {
namespace {

struct Refused {
  std::string_view name, why, help;
};

constexpr std::array<Refused, 3> kDrivers{{
    {"bridge", "which does not connect nodes", "use driver: overlay, which is the default in a stack"},
    {"host", "of which each node has only one network", "external: true and name: host on it"},
    {"null", "of which each node has only one network", "leave the network out: a service is always on one"},
}};

constexpr std::array<Refused, 3> kExternals{{
    {"docker_gwbridge", "the network of each node by itself", "a network of the overlay driver"},
    {"ingress", "the network of the routing mesh, which carries published ports and no service",
     "leave it out: ports reach it by themselves"},
    {"none", "no network that Swarm knows", "leave it out: a service is always on a network"},
}};

const Refused* refused(const stackfile::StackObject& network) {
  const std::string_view external = network.name.is_given() ? *network.name : network.key;
  const std::span<const Refused> table = network.external ? std::span<const Refused>(kExternals) : kDrivers;
  const auto found = std::ranges::find(table, network.external ? external : *network.driver, &Refused::name);
  return found == table.end() ? nullptr : &*found;
}

/// The first service that uses it; null if there is none, since docker then does not create it.
const model::Service* user_of(const stackfile::StackFile& stack, const stackfile::StackObject& network) {
  const auto found = std::ranges::find_if(stack.services, [&](const model::Service& service) {
    if (service.networks.empty()) return network.key == "default";
    return std::ranges::any_of(service.networks,
                               [&](const model::Attachment& each) { return each.name == network.key; });
  });
  return found == stack.services.end() ? nullptr : &*found;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackObject& network : stack.networks) {
    const Refused* why = refused(network);
    const model::Service* user = why == nullptr ? nullptr : user_of(stack, network);
    if (user == nullptr) continue;
    findings.push_back(
        unless_set((network.external ? network.name : network.driver).is_assumed() || network.assumed_own,
                   {.message = {fmt::format("networks.{} {} {}, {}", network.key,
                                            network.external ? "is" : "has the driver", why->name, why->why),
                                fmt::format("services.{}, which is on it, is refused", user->name)},
                    .where = network.where,
                    .help = std::string(why->help)}));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // network_refused.md

extern const Rule rule{
    .name = "network-refused",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .refused = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::network_refused
