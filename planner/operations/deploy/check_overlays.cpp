// Refuses a service that would begin to call others over an unencrypted overlay between public addresses. This is the
// rule overlay-unencrypted on the nodes and networks of the running Swarm, which also shows external networks.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/service_data.hpp"

namespace planner::deploy {
namespace {

/// Returns the names of the unencrypted overlays that exist or are to be created.
std::set<std::string> plain_overlays(const Check& check) {
  std::set<std::string> names;
  const auto add = [&](const Object& object) {
    const std::string driver = text_at(*object.json, "Driver");
    const Spec& options = at(*object.json, "Options");
    if (object.kind == "network" && (driver.empty() || driver == "overlay") && !options.contains("encrypted"))
      names.insert(object.name);
  };
  for (const live::Network& network : check.swarm.networks) add(network);
  for (const StackChanges& stack : check.changes.stacks)
    for (const ObjectChange& object : stack.objects)
      if (object.running == nullptr) add(object.object());
  return names;
}

std::set<std::string> networks_of_spec(const ServiceSpec& spec) {
  std::set<std::string> names;
  for (const Spec& network : list_at(*spec.comparable, "TaskTemplate/Networks"))
    names.insert(text_at(network, "Target"));
  return names;
}

/// Holds the services of a network that may run on a node with a public address, and those nodes.
struct PublicUsers {
  std::set<std::string> services;
  std::set<std::string> nodes;
};

std::map<std::string, PublicUsers> public_users(const Specs& specs, const Swarm& swarm) {
  std::map<std::string, PublicUsers> users;
  for (const auto& [name, spec] : specs) {
    if (!spec->is_global() && spec->count() == 0) continue;
    for (const Node* node : usable_nodes(fitting_nodes(swarm, *spec)))
      for (const std::string& network :
           outage::has_public_address(*node) ? networks_of_spec(*spec) : std::set<std::string>()) {
        users[network].services.insert(name);
        users[network].nodes.insert(node->hostname);
      }
  }
  return users;
}

/// The tasks of a data quorum call each other, also if they are one service.
bool is_exposed(const PublicUsers& users, const std::string& service, bool calls_itself) {
  return users.services.contains(service) && users.nodes.size() > 1 && (users.services.size() > 1 || calls_itself);
}

Problem plain_overlay_problem(const std::string& network, const PublicUsers& users, bool exists) {
  return {
      "",
      fmt::format("The network {} is not encrypted, and {} have public addresses. Calls of {} could be read on their "
                  "way through the Internet.",
                  network, text::folded({users.nodes.begin(), users.nodes.end()}, 4),
                  text::folded({users.services.begin(), users.services.end()}, 4)),
      fmt::format("Connect the nodes by a private network or a VPN. Or {}:\n  driver_opts: {{encrypted: \"\"}}\n"
                  "If the services use TLS, write this comment in the spec or the stack's file:\n"
                  "  # swarmplan: allow overlay-unencrypted because REASON",
                  exists ? "move the services to a new network, with this under it in the stack's file"
                         : "write this under the network in the stack's file")};
}

}  // namespace

void check_overlays(const Check& check) {
  if (std::ranges::count_if(check.swarm.nodes, outage::has_public_address) < 2) return;
  const std::set<std::string> plain = plain_overlays(check);
  std::map<std::string, PublicUsers> before = public_users(running_specs(check.swarm), check.swarm);
  std::map<std::string, PublicUsers> after = public_users(specs_after(check), check.swarm);
  for (const StackChanges& stack : check.changes.stacks)
    for (const ServiceChange& change : stack.services) {
      if (stack.stack->allows_plain_overlays || change.action == Action::none || change.requested == nullptr) continue;
      const model::Service& service = change.target;
      const bool calls_itself =
          (service.is_global() || service.count() > 1) && is_quorum_member(check, *stack.stack, *change.requested);
      for (const std::string& network : networks_of_spec(change.target))
        if (plain.contains(network) && is_exposed(after[network], change.name(), calls_itself) &&
            !is_exposed(before[network], change.name(), calls_itself))
          check.refuse(
              plain_overlay_problem(network, after[network], check.swarm.find_object({"network", network}) != nullptr));
    }
}

}  // namespace planner::deploy
