// Networks that no service can use.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>

#include "planner/rules/rule.hpp"

namespace planner::rules::network_refused {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    networks: [back]
networks:
  back:
    driver: bridge
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    networks: [back]
networks:
  back:
    driver: overlay
)"}};

struct Refused {
  std::string_view name, why, help;
};

constexpr std::array<Refused, 3> kDrivers{{
    {"bridge", "whose networks end at their node", "driver: overlay, which is also the default"},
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
  const std::string_view external = network.name ? network.name->text : network.key;
  const std::span<const Refused> table = network.external ? std::span<const Refused>(kExternals) : kDrivers;
  const auto found = std::ranges::find(table, network.external ? external : network.driver, &Refused::name);
  return found == table.end() ? nullptr : &*found;
}

/// The first service that uses it; null if there is none, since docker then does not create it.
const stackfile::StackFileService* user_of(const stackfile::StackFile& stack, const stackfile::StackObject& network) {
  const auto found = std::ranges::find_if(stack.services, [&](const stackfile::StackFileService& service) {
    if (service.networks.empty()) return network.key == "default";
    return std::ranges::any_of(service.networks,
                               [&](const stackfile::WrittenText& each) { return each.text == network.key; });
  });
  return found == stack.services.end() ? nullptr : &*found;
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackObject& network : stack.networks) {
    const Refused* why = refused(network);
    const stackfile::StackFileService* user = why == nullptr ? nullptr : user_of(stack, network);
    if (user == nullptr) continue;
    findings.push_back(
        {.message = fmt::format("networks.{} {} {}, {}: services.{}, which is on it, is refused", network.key,
                                network.external ? "is" : "has the driver", why->name, why->why, user->name),
         .where = network.where,
         .help = std::string(why->help)});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "network-refused",
    .severity = text::Severity::error,
    .refused = true,
    .summary = "a service on a network that services cannot be on",
    .why =
        "Tasks of a service run on several nodes, so its networks have to reach over all of them. One that the stack "
        "makes with the driver bridge is one node's: it is made, and then the first of 1 or more services on it is "
        "refused (cannot be used with services. Only networks scoped to the swarm can be used). The drivers host and "
        "null make no second network; of the networks that every Swarm has, host and bridge can be named as external, "
        "ingress, none and docker_gwbridge cannot. docker stack config accepts all of them. Whether another external "
        "network exists, and is an overlay, is not in the file and not judged.\n"
        "Source: https://github.com/docker/cli/blob/master/cli/command/stack/swarm/deploy_composefile.go; seen on "
        "engines 20.10 and 28",
    .fix = "Leave `driver` out or say overlay; for the node's own network name host, as external.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::network_refused
