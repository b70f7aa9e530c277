// The state of a running Swarm as a whole.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/capacity/overlay_networks.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/moment.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::authority_expires {
namespace {

constexpr std::int64_t kDay = 86400;
constexpr std::int64_t kNear = 180 * kDay;  // nodes renew their own certificates every three months

}  // namespace

std::vector<text::Finding> check(const live::Swarm& dump) {
  const std::int64_t left = dump.authority_until - dump.latest;
  if (dump.authority_until == 0 || dump.latest == 0 || left >= kNear) return {};
  const std::string date = live::date_of(dump.authority_until);
  return {{.severity = left < dump.certificates || left <= 0 ? text::Severity::error : text::Severity::warning,
           .message = left <= 0
                          ? fmt::format("the certificate of this Swarm's authority expired on {}: nodes no longer "
                                        "trust each other, and none can join",
                                        date)
                          : fmt::format("the certificate of this Swarm's authority expires on {}, in {}: then nodes "
                                        "no longer trust each other, and none can join",
                                        date, text::counted(static_cast<int>(left / kDay), "day")),
           .help = "replace it while all nodes are up: docker swarm ca --rotate"}};
}

}  // namespace planner::rules::authority_expires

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

}  // namespace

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

}  // namespace planner::rules::network_nearly_full

namespace planner::rules::several_swarms {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<std::string> leaders;
  text::SourceRange where;
  for (const live::Node& node : dump.nodes) {
    if (!node.manager || !node.manager->leader) continue;
    leaders.push_back(live::name_of(node));
    where = node.where;
  }
  if (leaders.size() < 2) return {};
  return {{.message = {fmt::format("{} are all leaders", text::enumerate(leaders)),
                       "this snapshot mixes several Swarms or several moments, so its managers cannot be counted"},
           .where = where,
           .place = leaders.back(),
           .help = "take one snapshot of each Swarm: docker node inspect $(docker node ls -q) >nodes.json"}};
}

}  // namespace planner::rules::several_swarms

namespace planner::rules::swarm_autolocked {

std::vector<text::Finding> check(const live::Swarm& dump) {
  if (!dump.autolock) return {};
  const auto managers =
      std::ranges::count_if(dump.nodes, [](const live::Node& node) { return node.manager.has_value(); });
  return {{.severity = text::Severity::info,
           .message = {"this Swarm is autolocked",
                       fmt::format(
                           "a manager that restarts has no vote until somebody unlocks it, and after a power cut {}",
                           managers > 1 ? fmt::format("all {} wait for the key", managers) : "it waits for the key")},
           .help = "keep what docker swarm unlock-key prints where it survives the managers; without it the Swarm is "
                   "lost with them"}};
}

}  // namespace planner::rules::swarm_autolocked
