// Overlay networks of a running Swarm that are near the end of their addresses.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/capacity/overlay_networks.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::network_nearly_full {
namespace {

constexpr std::int64_t kPercent = 80;  // our threshold; Docker states none
constexpr std::string_view kTooSmall[] = {"network-too-small"};

/// What the running tasks, the services and the nodes on it take.
capacity::AddressCount taken_in(const capacity::OverlayNetwork& network, const Facts& facts) {
  capacity::AddressCount taken;
  std::set<model::NodeIndex> nodes;
  for (const model::Service* service : network.services) {
    taken.virtual_ips += capacity::has_virtual_ip(*service) ? 1 : 0;
    const auto number = static_cast<std::size_t>(service - facts.stack.services.data());
    for (const model::RunningTask& task : facts.cluster.live->tasks) {
      if (task.service != number) continue;
      ++taken.tasks;
      nodes.insert(task.node);
    }
  }
  taken.nodes = static_cast<std::int64_t>(nodes.size());
  return taken;
}

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.live || !facts.dump || facts.cluster.live->tasks.empty()) return {};
  std::vector<text::Finding> findings;
  for (const capacity::OverlayNetwork& network : capacity::overlay_networks(facts.stack, facts.cluster.network)) {
    if (network.addresses <= 0 || network.services.empty()) continue;
    const capacity::AddressCount taken = taken_in(network, facts);
    if (taken.sum() * 100 < network.addresses * kPercent) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("the network {} has {} addresses, and {} are taken", network.name, network.addresses,
                                 taken.sum()),
                     fmt::format("{} by tasks, {} by services, {} by nodes; without one a task stays pending",
                                 taken.tasks, taken.virtual_ips, taken.nodes)},
         .where = network.services.front()->where,
         .place = network.services.front()->name,
         .help = "make a network with a larger subnet and move some services to it",
         .same_as = kTooSmall});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // network_nearly_full.md

extern const Rule rule{
    .name = "network-nearly-full",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::network_nearly_full
