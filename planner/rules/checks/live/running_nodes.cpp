// The nodes of a running Swarm.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <span>

#include "planner/base/docker/release.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/down_together.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::all_nodes_down {

std::vector<text::Finding> check(const live::Swarm& dump) {
  const std::optional<DownTogether> down = down_together(dump);
  if (!down) return {};
  return {{.severity = text::Severity::warning,
           .message = (down->with_managers ? "all nodes are down: " : "all workers are down: ") + down->cause,
           .where = {.line = 1, .column = 1},  // This position sorts before the findings on single nodes.
           .help = down->fix}};
}

}  // namespace planner::rules::all_nodes_down

namespace planner::rules::engines_differ {
namespace {

/// "27.5" of "27.5.1".
std::string_view line_of(std::string_view version) {
  const std::size_t dot = version.find('.');
  return dot == std::string_view::npos ? version : version.substr(0, version.find_first_of(".-+", dot + 1));
}

/// Managers pass every request on to the leader, so its release decides what works.
void name_old_leader(const live::Swarm& dump, text::Finding& finding) {
  const auto leader =
      std::ranges::find_if(dump.nodes, [](const live::Node& node) { return node.manager && node.manager->leader; });
  const auto leads = leader == dump.nodes.end() ? std::nullopt : docker::parse_releases(leader->engine);
  if (!leads) return;
  const auto newer = std::ranges::find_if(dump.nodes, [&](const live::Node& node) {
    const auto runs = docker::parse_releases(node.engine);
    return node.manager && runs && runs->from > leads->from && line_of(node.engine) != line_of(leader->engine);
  });
  if (newer == dump.nodes.end()) return;
  finding.message += fmt::format(
      "; the leader {} has {}, which is older than {} on the manager {}. Managers pass every request on to the leader, "
      "so commands of the newer release may fail",
      live::name_of(*leader), leader->engine, newer->engine, live::name_of(*newer));
  finding.where = leader->where;
  finding.place = live::name_of(*leader);
  finding.help = fmt::format(
      "upgrade {} next, then the other old managers and the workers, one node at a time; drain "
      "each node before",
      finding.place);
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.dump) return {};
  std::vector<std::string> parts;
  const model::EngineGroup* fewest = nullptr;
  bool differ = false;
  for (const model::EngineGroup& group : facts.cluster.engines) {
    if (group.version.empty()) continue;
    parts.push_back(fmt::format("{} on {}", group.version, text::counted(group.nodes, "node")));
    differ = differ || (fewest != nullptr && line_of(group.version) != line_of(fewest->version));
    if (fewest == nullptr || group.nodes < fewest->nodes) fewest = &group;
  }
  if (!differ) return {};
  text::Finding finding{
      .severity = text::Severity::warning,
      .message = {"the engines differ", text::enumerate(parts)},
      .where = fewest->where,
      .place = fewest->first,
      .help = "finish the upgrade, one node at a time: first the managers, then the workers; drain each node before"};
  name_old_leader(*facts.dump, finding);
  if (facts.now || !live::why_repair_first(*facts.dump).empty())
    finding.help = "first repair the managers, as the other findings say; then " + finding.help;
  return {finding};
}

}  // namespace planner::rules::engines_differ

namespace planner::rules::host_name_twice {
namespace {

/// An engine that left and joined again is a new node; the old entry stays, down.
std::string cure(const std::vector<const live::Node*>& nodes) {
  std::vector<const live::Node*> dead;
  std::vector<std::string> ids;
  for (const live::Node* node : nodes)
    if (live::is_down(*node)) {
      dead.push_back(node);
      ids.push_back(node->id);
    }
  const auto without_address = [](const live::Node* node) { return node->manager && node->manager->endpoint.empty(); };
  if (dead.empty() && std::ranges::count_if(nodes, without_address) > 1)
    return "restart neither yet: if they are one machine, the older entry has no vote. swarmplan tells that from the "
           "output of docker node inspect $(docker node ls -q)";
  if (dead.empty() || dead.size() == nodes.size())
    return "give each machine its own name (hostnamectl set-hostname), then restart its engine; of managers one at a "
           "time, and only while all others are up";
  const std::string id = id_word(*dead.front());
  return fmt::format("{} {} down, probably from before the machine joined again: {}docker node rm --force {}",
                     text::enumerate(ids), ids.size() == 1 ? "is" : "are",
                     dead.front()->manager ? fmt::format("docker node demote {} && ", id) : "", id);
}

}  // namespace

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::map<std::string_view, std::vector<const live::Node*>> by_name;
  for (const live::Node& node : dump.nodes)
    if (!node.hostname.empty() && !live::is_replaced(node)) by_name[node.hostname].push_back(&node);
  std::vector<text::Finding> findings;
  for (const auto& [name, nodes] : by_name) {
    if (nodes.size() < 2) continue;
    std::vector<std::string> ids;
    for (const live::Node* node : nodes) ids.push_back(node->id);
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} nodes have the host name {} ({})", nodes.size(), name, text::enumerate(ids)),
                     "docker refuses it as ambiguous, and a constraint on node.hostname matches all of them"},
         .where = nodes[1]->where,
         .place = std::string(name),
         .help = cure(nodes)});
  }
  return findings;
}

}  // namespace planner::rules::host_name_twice

namespace planner::rules::node_absent {

std::vector<text::Finding> check(const AbsentNodes& absent) {
  constexpr std::size_t named_at_most = 6;
  if (absent.nodes.empty()) return {};
  const model::Topology& topology = absent.topology;
  std::vector<std::string> names;
  for (const model::NodeIndex node : absent.nodes) names.push_back(topology.nodes[node].id);
  return {{.severity = text::Severity::warning,
           .message = {fmt::format(
                           "{} of {} planned nodes {} absent from the running Swarm, so it survives less than the spec",
                           names.size(), topology.nodes.size(), names.size() == 1 ? "is" : "are"),
                       text::folded(names, named_at_most)},
           .where = topology.pools[topology.nodes[absent.nodes.front()].pool].where,
           .place = names.front(),
           .help = "join them with bootstrap.sh, or take them out of the spec; swarmplan drift lists all differences"}};
}

}  // namespace planner::rules::node_absent

namespace planner::rules::worker_down {
namespace {

/// Their managers vote, but Swarm does not hear from the part of the engine that runs tasks.
std::vector<text::Finding> managers_without_tasks(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::Node& node : dump.nodes)
    if (node.manager && !live::is_down(node) && node.state == "down")
      findings.push_back({.severity = text::Severity::warning,
                          .message = {fmt::format("{} is down, but reachable as manager", live::name_of(node)),
                                      "it votes and runs no tasks"},
                          .where = node.where,
                          .place = live::name_of(node),
                          .help = restart_voter_words(dump, node)});
  return findings;
}

std::vector<text::Finding> single_nodes(const live::Swarm& dump) {
  std::vector<std::string> names;
  text::SourceRange where;
  int workers = 0, running = 0;
  for (const live::Node& node : dump.nodes) {
    if (node.manager || live::awaits_promotion(node)) continue;
    ++workers;
    running += !live::is_down(node) && node.availability != "drain" ? 1 : 0;
    if (!live::is_down(node)) continue;
    if (names.empty()) where = node.where;
    names.push_back(live::name_of(node));
  }
  std::vector<text::Finding> findings = managers_without_tasks(dump);
  if (names.empty()) return findings;
  const std::string if_up = std::ssize(names) < workers
                                ? ""
                                : ". If it is up, it does not reach a manager, whose address may have changed: "
                                  "swarmplan explain all-nodes-down";
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = {fmt::format("{} {} down", text::enumerate(names), names.size() == 1 ? "is" : "are"),
                   fmt::format("{} of {} run tasks", running, text::counted(workers, "worker"))},
       .where = where,
       .place = names.front(),
       .help =
           "start it; if it is lost permanently: docker node rm --force ID, since a spread still counts its labels" +
           certificate_words(dump) + if_up});
  return findings;
}

}  // namespace

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings = single_nodes(dump);
  const std::optional<DownTogether> together = down_together(dump);
  if (!together) return findings;
  // The finding on the workers is the last one.
  for (text::Finding& finding : std::span(findings).last(together->with_managers ? findings.size() : 1))
    finding.help = std::string(kNodesFirst);
  return findings;
}

}  // namespace planner::rules::worker_down

namespace planner::rules::worker_not_active {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::Node& node : dump.nodes) {
    const bool active = node.availability.empty() || node.availability == "active";
    if (node.manager || active || live::is_down(node)) continue;
    const std::string& name = live::name_of(node);
    const bool paused = node.availability == "pause";
    findings.push_back({.severity = text::Severity::info,
                        .message = {fmt::format("{} is a worker and {}", name, paused ? "paused" : "drained"),
                                    fmt::format("it takes no {}tasks", paused ? "new " : "")},
                        .where = node.where,
                        .place = name,
                        .help = "after its maintenance: docker node update --availability active NODE"});
  }
  return findings;
}

}  // namespace planner::rules::worker_not_active
