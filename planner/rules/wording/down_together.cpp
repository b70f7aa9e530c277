// Nodes call the managers at the addresses that these had when they joined. On engines 20.10 and 28 a single manager
// with a new address stays Ready, and all its workers go Down: tests/engines/swarm/cut_off_on_engines. On 1.12 the
// manager went Down too: https://github.com/moby/moby/issues/31135
#include "planner/rules/wording/down_together.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "planner/base/text/wording.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules {
namespace {

constexpr std::int64_t kTogether = 600;  // The unit is seconds. A long heartbeat lets nodes go down minutes apart.

bool is_marked_down(const live::Node* node) { return node->state == "down" || node->state == "disconnected"; }

/// Returns true if two or more nodes went down at about the latest time, as far as the dump has times. Other nodes may
/// have been down for long.
bool went_down_together(const live::Nodes& nodes) {
  std::int64_t last = 0;
  for (const live::Node* node : nodes) last = std::max(last, node->changed);
  const auto is_recent = [&](const live::Node* node) {
    return node->changed == 0 || node->changed + kTogether >= last;
  };
  return std::ranges::count_if(nodes, is_recent) > 1;
}

std::string cause_in_words(const live::Nodes& down, const live::Nodes& managers, bool with_managers) {
  std::vector<std::string> names;
  for (const live::Node* node : down) names.push_back(live::name_of(*node));
  std::ranges::sort(names);
  const std::string& endpoint = managers.front()->manager->endpoint;
  const std::string route =
      managers.size() > 1 ? "the managers on port 2377"
                          : fmt::format("{} at the address that it advertises{}", live::name_of(*managers.front()),
                                        endpoint.empty() ? "" : ", " + endpoint);
  return fmt::format(
      "Swarm can place no task on {}. Nodes that go down together usually have one cause: if their machines are up, "
      "they do not reach {}, and the containers on {} may still run",
      text::enumerate(names), route, with_managers ? "them" : "the workers");
}

/// Several managers that have a quorum reach each other, so their addresses are unlikely to have changed.
std::vector<std::string> steps_in_words(const live::Nodes& managers, const live::Swarm& dump) {
  const bool several = managers.size() > 1;
  const std::string route = "check the route, the VPN and the firewall for port 2377/tcp";
  const std::string address = fmt::format(
      "compare ManagerStatus.Addr of `docker node inspect self` with `ip address` on {}. If the address has changed, "
      "give it the old one back, if need be as a second one",
      several ? "each manager" : live::name_of(*managers.front()));
  return {"start the machines that are off, and Docker on them" + certificate_words(dump),
          "if they are up, " + (several ? route : address), "if the nodes stay down, " + (several ? address : route)};
}

std::string fix_in_words(const std::vector<std::string>& steps) {
  return fmt::to_string(fmt::join(steps, "; ")) +
         ". Restarts and new nodes do not help then, and --force-new-cluster keeps the old address. Only if that "
         "address is lost permanently, create the Swarm anew, which loses its services, networks, secrets and configs";
}

}  // namespace

std::optional<DownTogether> down_together(const live::Swarm& dump) {
  live::Nodes managers;
  live::Nodes workers;
  for (const live::Node& node : dump.nodes) {
    if (node.manager && !live::is_replaced(node)) managers.push_back(&node);
    if (!node.manager && !live::awaits_promotion(node)) workers.push_back(&node);
  }
  // A lost quorum must be fixed first.
  const auto votes = std::ranges::count_if(managers, [](const live::Node* node) { return !live::is_down(*node); });
  if (2 * votes <= std::ssize(managers) || !std::ranges::all_of(workers, is_marked_down)) return std::nullopt;
  const bool with_managers = std::ranges::all_of(managers, is_marked_down);
  if (!with_managers && !went_down_together(workers)) return std::nullopt;
  live::Nodes down = workers;
  if (with_managers) down.insert(down.end(), managers.begin(), managers.end());
  const std::vector<std::string> steps = steps_in_words(managers, dump);
  return DownTogether{with_managers, cause_in_words(down, managers, with_managers), fix_in_words(steps), steps};
}

}  // namespace planner::rules
