#include "planner/analysis/drift/drift.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <tuple>

#include "planner/analysis/drift/differences.hpp"
#include "planner/analysis/drift/match_nodes.hpp"
#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/natural_order.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/manager_trouble.hpp"

namespace planner::drift {
namespace {

std::string command_line(const Commands& commands, const char* command, const std::string& last_word) {
  std::vector<std::string> words{"swarmplan", command};
  if (commands.spec == "<stdin>")
    words.emplace_back("SPEC");
  else if (commands.spec != "cluster.toml")  // `deploy` takes a word without a dot or a slash for a stack.
    words.push_back(commands.spec.find_first_of("./") == std::string::npos ? "./" + commands.spec : commands.spec);
  if (!commands.context.empty()) words.insert(words.end(), {"--context", commands.context});
  words.push_back(last_word);
  return text::shell_command(words);
}

bool goes_first(const Difference& a, const Difference& b) {
  if (a.mend.act != b.mend.act) return a.mend.act < b.mend.act;
  if (a.kind != b.kind) return a.kind < b.kind;
  if (a.node != b.node) return text::natural_less(a.node, b.node);
  return std::tie(a.service, a.what) < std::tie(b.service, b.what);
}

bool changes_role(const Difference& difference) {
  return difference.kind == Kind::role && difference.mend.act == Mend::Act::migrate;
}

/// A worker that was promoted in the place of a lost manager keeps its vote until the planned managers have theirs.
void keep_stand_ins(std::vector<Difference>& differences, const model::Topology& planned, const live::Swarm& dump,
                    const MatchedNodes& matched) {
  std::vector<std::string> lost;
  for (const RunningNode& node : matched.running)
    if (node.pool && planned.pools[*node.pool].role == model::Role::manager && live::is_down(dump.nodes[node.number]))
      lost.push_back(node.name);
  if (lost.empty()) return;
  for (Difference& difference : differences)
    if (changes_role(difference) && difference.planned == "worker")
      difference.mend =
          by_hand(fmt::format("when {} {}: {}", text::enumerate(lost),
                              lost.size() == 1 ? "votes as manager" : "vote as managers", difference.mend.words));
}

/// No manager comes or goes while the list of managers is misleading.
void hold_back_roles(std::vector<Difference>& differences, const live::Swarm& dump) {
  const std::string why = live::why_repair_first(dump);
  if (why.empty()) return;
  for (Difference& difference : differences)
    if (difference.mend.act == Mend::Act::migrate)
      difference.mend = by_hand("not yet. " + why.substr(0, why.size() - 1));
}

/// A dump without the settings of the Swarm says nothing about the lock or the heartbeat.
std::vector<Difference> swarm_differences(const model::Cluster& planned, const live::Swarm& dump) {
  std::vector<Difference> differences;
  const auto add = [&](const char* what, const std::string& wanted, const std::string& live, const std::string& fix) {
    differences.push_back({Kind::swarm, "", "", what, wanted, live, by_hand(fix)});
  };
  if (dump.autolock && !planned.autolock) add("autolock", "off", "on", "docker swarm update --autolock=false");
  if (const std::optional<model::StatedTime>& stated = planned.network.dispatcher_heartbeat;
      stated && dump.heartbeat && !dump.heartbeat_rounded) {
    const std::string wanted = docker::heartbeat_text(stated->seconds), live = docker::heartbeat_text(*dump.heartbeat);
    if (wanted != live) add("heartbeat", wanted, live, docker::heartbeat_command(stated->seconds));
  }
  return differences;
}

/// Services without a compose file and a section are placeholders.
bool has_services(const model::Cluster& planned) {
  return std::ranges::any_of(planned.services, [](const model::Service& service) { return !service.placeholder; });
}

}  // namespace

std::string_view name_of(Kind kind) {
  constexpr std::array<std::string_view, 10> names{"absent", "unknown", "role",    "availability", "label",
                                                   "engine", "address", "service", "task",         "swarm"};
  return names[static_cast<std::size_t>(kind)];
}

Mend Commands::migrate() const { return {Mend::Act::migrate, command_line(*this, "migrate", "--apply")}; }

Mend Commands::labels() const { return {Mend::Act::labels, command_line(*this, "labels", "--apply")}; }

Mend Commands::deploy(const std::string& service) const {
  return {Mend::Act::deploy, command_line(*this, "deploy", service)};
}

Drift find_drift(const model::Cluster& planned, const live::Swarm& dump, const Commands& commands,
                 const ServiceComparer& compare_services) {
  const MatchedNodes matched = match_nodes(planned.topology, dump);
  Drift drift;
  drift.no_quorum = lost_quorum(dump);
  for (const live::Node& node : dump.nodes)
    if (live::is_down(node) || node.state == "down")
      (node.manager ? drift.down_managers : drift.down_workers).push_back(live::name_of(node));
  drift.differences = node_differences(planned.topology, dump, matched, commands);
  hold_back_roles(drift.differences, dump);
  if (std::ranges::count(dump.nodes, live::NodeSource::node_ls, &live::Node::source) > 0)
    drift.not_compared.emplace_back("labels and addresses, which docker node ls does not show");
  keep_stand_ins(drift.differences, planned.topology, dump, matched);
  std::ranges::move(swarm_differences(planned, dump), std::back_inserter(drift.differences));
  if (some_pool_is_open(planned.topology))
    drift.not_compared.emplace_back("workers that the spec does not name: a pool scales and has no match");
  if (!has_services(planned)) {
    drift.not_compared.emplace_back("services: the spec has none");
  } else if (!dump.not_shown.empty()) {
    drift.not_compared.emplace_back("services: Docker's tables show too little of them, and swarmplan snapshot all");
  } else if (dump.services.empty() && dump.other_tasks.empty() && dump.networks.empty() && dump.api_version.empty()) {
    drift.not_compared.emplace_back("services: the snapshot has nodes only");
  } else {
    compare_services(planned, dump, commands, drift);
  }
  std::ranges::stable_sort(drift.differences, goes_first);
  return drift;
}

std::string lost_quorum(const live::Swarm& dump) {
  int managers = 0, up = 0;
  for (const live::Node& node : dump.nodes) {
    managers += node.manager ? 1 : 0;
    up += node.manager && !live::is_down(node) ? 1 : 0;
  }
  const int majority = quorum::majority_of(managers);
  if (managers == 0 || up >= majority) return {};
  return fmt::format(
      "The Swarm has no quorum, so nothing can be changed: {} of {} {} up and {} {} needed. First get the quorum back: "
      "swarmplan report {} says how.",
      up, text::counted(managers, "manager"), up == 1 ? "is" : "are", majority, majority == 1 ? "is" : "are",
      text::shell_word(dump.file));
}

}  // namespace planner::drift
