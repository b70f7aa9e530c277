// The managers of a running Swarm.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::leader_changed {

std::vector<text::Finding> check(const live::Swarm& dump) {
  if (!live::leader_has_changed(dump)) return {};
  std::vector<std::string> unknown, signs;
  text::SourceRange where = dump.no_leader ? dump.no_leader->where : text::SourceRange();
  for (const live::Node& node : dump.nodes) {
    if (node.state != "unknown") continue;
    if (unknown.empty()) where = node.where;
    unknown.push_back(live::name_of(node));
  }
  if (!unknown.empty())
    signs.push_back(
        fmt::format("{} of {} nodes {} Unknown ({}): a new leader marks every node so until it reports, and "
                    "gives it no new task meanwhile",
                    unknown.size(), dump.nodes.size(), unknown.size() == 1 ? "is" : "are", text::enumerate(unknown)));
  if (dump.no_leader)
    signs.emplace_back(
        "Docker says that the Swarm has no leader, and later in the input it has one. If the error is the "
        "newer of the two, see swarmplan explain quorum-lost");
  if (!dump.earlier_leaders.empty())
    signs.push_back(fmt::format("an earlier list shows {} as the leader", text::enumerate(dump.earlier_leaders)));
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("{}", fmt::join(signs, "; ")),
       .where = where,
       .place = unknown.empty() ? "" : unknown.front(),
       .help =
           "list the nodes again in a minute. If nodes are still Unknown, or another manager leads, the "
           "leadership is unstable: stop no manager, and check the load, the disks and the network of the managers"}};
}

}  // namespace planner::rules::leader_changed

namespace planner::rules::manager_address_private {
namespace {

/// "a and b have private addresses"
std::string nodes_with(const model::Topology& topology, const std::vector<model::NodeIndex>& nodes,
                       std::string_view kind) {
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const model::NodeIndex node : nodes) names.push_back(topology.nodes[node].id);
  if (names.size() == 1) return fmt::format("{} has a {} address", names.front(), kind);
  return fmt::format("{} have {} addresses", text::enumerate(names), kind);
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  if (facts.cluster.control != model::Control::centralized || facts.cluster.network.wireguard_port) return {};
  const outage::NodesByAddress nodes = outage::nodes_by_address(topology, facts.dump ? &*facts.dump : nullptr);
  if (nodes.with_private.empty() || nodes.with_public.empty()) return {};
  const model::Node& first = topology.nodes[nodes.with_private.front()];
  // Baselines know the finding by the first such manager of a dump.
  const std::optional<outage::PrivateManager> manager =
      facts.dump ? outage::private_manager(*facts.dump) : std::nullopt;
  return {{.severity = text::Severity::info,
           .message = {fmt::format("{}, but {}", nodes_with(topology, nodes.with_private, "private"),
                                   nodes_with(topology, nodes.with_public, "public")),
                       "unless the private network is routed to all nodes, overlay networks and published ports do not "
                       "reach every task, and a promotion can cost the Swarm its quorum"},
           .where = manager ? manager->node->where : topology.pools[first.pool].where,
           .place = manager ? live::name_of(*manager->node) : first.id,
           .help = fmt::format("let all nodes advertise addresses of one network, or connect them by {}. To change its "
                               "address, a node must leave the Swarm and join again with --advertise-addr",
                               facts.dump ? "a VPN" : "WireGuard, with `wireguard_port` under [network]")}};
}

}  // namespace planner::rules::manager_address_private

namespace planner::rules::manager_down {
namespace {

std::string consequence(const quorum::Quorum& now) {
  if (now.up < now.majority) return "the Swarm has no quorum: nothing can be deployed, scaled or restarted";
  if (now.tolerated == 0) return "one more and nothing can be deployed, scaled or restarted";
  return fmt::format("{} more may fail", now.tolerated);
}

/// The last resort without a quorum. No manager can take over an autolocked Swarm.
std::string take_over(const model::Cluster& cluster, bool one_down) {
  const std::vector<model::NodeIndex> up = model::managers_up(cluster.topology);
  if (cluster.autolock || up.empty()) return "restore a backup or make a new Swarm, as RUNBOOK.md of a plan describes";
  const model::Node& survivor = cluster.topology.nodes[up.front()];
  return fmt::format("switch {} off, then run on {} and on no other manager: {}", one_down ? "it" : "them", survivor.id,
                     docker::force_command(survivor.address));
}

/// A manager cannot be demoted without a quorum.
std::string cure(const model::Cluster& cluster, const quorum::Quorum& now, const std::vector<std::string>& down) {
  const int need = now.majority - now.up;
  if (need > static_cast<int>(down.size())) return "too few managers can come back: swarmplan explain quorum-lost";
  if (need > 0)
    return fmt::format("{}, or repair the network; only {}: {}", start_words(need, down),
                       never_return_words(need, down), take_over(cluster, down.size() == 1));
  return fmt::format(
      "start {1} or repair the network; if {0} is lost permanently: docker node demote {0} && docker node rm --force "
      "{0}{2}",
      down.front(), down.size() == 1 ? "it" : "them",
      now.managers % 2 == 0 && now.managers > 2 && down.size() == 1
          ? ""
          : ". Then choose a worker that runs neither a database nor the only replica of a service, "
            "restart Docker there, and promote it");
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.now) return {};
  const quorum::Quorum& now = *facts.now;
  const model::Topology& topology = facts.cluster.topology;
  const std::vector<std::string> names = managers_to_start(facts);
  if (names.empty()) return {};  // manager-replaced reports the others
  const auto first = std::ranges::find(topology.nodes, names.front(), &model::Node::id);
  const text::SourceRange where = topology.pools[first->pool].where;
  const std::string running = still_running_words(facts);
  return {{.severity = now.tolerated == 0 ? text::Severity::error : text::Severity::warning,
           .message = {fmt::format("{} {} down", text::enumerate(names), names.size() == 1 ? "is" : "are"),
                       fmt::format("{} of {} managers {} up and {} are needed, so {}", now.up, now.managers,
                                   now.up == 1 ? "is" : "are", now.majority, consequence(now))},
           .where = where,
           .place = names.front(),
           .help = cure(facts.cluster, now, names) + (facts.dump ? certificate_words(*facts.dump) : "") +
                   (running.empty() ? "" : ". " + running)}};
}

}  // namespace planner::rules::manager_down

namespace planner::rules::manager_replaced {
namespace {

std::string evidence(const live::Node& old) {
  const std::string id = id_word(old) == "ID" ? "" : fmt::format(" ({})", old.id);
  if (old.manager->endpoint.empty())
    return fmt::format(
        "{} is listed twice, and one node{} is Down but Reachable. Most likely the machine has joined again at its "
        "old address, and then this stale node never votes again",
        live::name_of(old), id);
  return fmt::format("the machine at {} has joined again as a new node. Its stale node {}{} never votes again{}",
                     old.manager->endpoint, live::name_of(old), id,
                     old.manager->reachability == "reachable" ? ", though Docker calls it Reachable" : "");
}

text::Statement fix_of(const live::Node& old, const quorum::Quorum& now) {
  if (now.up < now.majority)
    return "get the quorum back first (swarmplan explain quorum-lost); then demote and remove it";
  const std::string id = id_word(old);
  const char* const first =
      old.manager->endpoint.empty()
          ? "Check that `docker node inspect --pretty ID` shows the same address for both nodes. Only then run"
      : id == "ID" ? "Its ID is in the row that `docker node ls` shows as Down. Run"
                   : "Run";
  return {fmt::format("restart no manager before the stale node is gone. {} on a manager", first),
          fmt::format("docker node demote {0} && docker node rm --force {0}", id)};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dump || !facts.now) return findings;
  const quorum::Quorum& now = *facts.now;
  const std::string consequence = now.up < now.majority ? "the Swarm has no quorum"
                                  : now.tolerated == 0  ? "the Swarm loses its quorum if any one of them fails"
                                                        : fmt::format("{} more may fail", now.tolerated);
  for (const live::Node& node : facts.dump->nodes)
    if (live::is_replaced(node))
      findings.push_back({.severity = now.tolerated == 0 ? text::Severity::error : text::Severity::warning,
                          .message = fmt::format("{}. {} of {} managers vote and {} are needed, so {}", evidence(node),
                                                 now.up, now.managers, now.majority, consequence),
                          .where = node.where,
                          .place = live::name_of(node),
                          .help = fix_of(node, now)});
  return findings;
}

}  // namespace planner::rules::manager_replaced

namespace planner::rules::promotion_stuck {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<std::string> names;
  const live::Node* first = nullptr;
  bool down = false;
  for (const live::Node& node : dump.nodes) {
    if (!live::awaits_promotion(node)) continue;
    if (first == nullptr) first = &node;
    names.push_back(live::name_of(node));
    down = down || live::is_down(node);
  }
  if (first == nullptr) return {};
  const bool one = names.size() == 1;
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("{} {} the role manager, but {} not joined the Raft group, and so {} no vote{}",
                              text::enumerate(names), one ? "has" : "have", one ? "has" : "have", one ? "has" : "have",
                              down ? ". Docker lists such a node as Down even while its machine runs"
                                   : ". A promotion takes some seconds"),
       .where = first->where,
       .place = names.front(),
       .help = fmt::format("{}open port 2377/tcp on {} for the managers, which a worker does not need; `docker info` "
                           "there shows the error. It then joins by itself; restart docker there afterwards, or if it "
                           "does not. Promote no other node until then",
                           down ? "" : "if this lasts, ", text::enumerate(names))}};
}

}  // namespace planner::rules::promotion_stuck

namespace planner::rules::quorum_lost {
namespace {

std::string managers_words(const live::NoLeader& lost) {
  if (lost.managers.size() < 2) return "more than half of its managers must be up";
  std::vector<std::string> names;
  for (const live::KnownManager& manager : lost.managers)
    names.push_back(manager.name.empty() ? manager.endpoint : manager.name);
  return fmt::format("{} of its {} managers must be up ({}, as {})",
                     quorum::majority_of(static_cast<int>(names.size())), names.size(), text::enumerate(names),
                     lost.seen_on.empty() ? "last listed" : lost.seen_on + " remembers them");
}

}  // namespace

std::vector<text::Finding> check(const live::Swarm& dump) {
  if (!live::lacks_leader(dump)) return {};
  const live::NoLeader& lost = *dump.no_leader;
  return {{.message = {fmt::format("{}, so nothing is restarted, moved, scaled or deployed",
                                   lost.only_deadline ? "no leader has answered in time: the quorum is probably lost"
                                                      : "the Swarm has no leader: its quorum is lost"),
                       managers_words(lost)},
           .where = lost.where,
           .help =
               "start the managers that are down, or repair the network between them; swarmplan explain quorum-lost "
               "prints all steps, also for managers that never return"}};
}

}  // namespace planner::rules::quorum_lost
