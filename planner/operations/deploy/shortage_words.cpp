#include "planner/operations/deploy/shortage_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::deploy {
namespace {

using docker::Filter;

/// The cause is a clause, and the fix a sentence.
struct Reason {
  std::string cause, fix;
};

std::string platform_words(const std::string& system, const std::string& arch) {
  return arch.empty() ? system : fmt::format("{}/{}", system, docker::compared_arch(arch));
}

Reason reason_of_platform(const ServiceChange& change, const live::TaskNeeds& needs,
                          const std::vector<NodeRoom>& nodes) {
  std::set<std::string> built, needed;
  for (const docker::Platform& platform : needs.platforms) built.insert(platform_words(platform.os, platform.arch));
  for (const NodeRoom& each : nodes) needed.insert(platform_words(each.node->os, each.node->arch));
  return {fmt::format("{} is built for {}, and not for {}", shown_image(*change.target.image),
                      text::enumerate({built.begin(), built.end()}), text::enumerate({needed.begin(), needed.end()})),
          fmt::format("Build the image with --platform {}, or constrain the service to nodes that it suits.",
                      fmt::join(needed, ","))};
}

Reason reason_of_plugins(const live::TaskNeeds& needs, const Node& node) {
  const auto lacking = std::ranges::find_if(
      needs.plugins, [&](const docker::Plugin& plugin) { return !docker::has_plugin(node.plugins.value(), plugin); });
  return {fmt::format("the {} plugin {} is missing", text::lower_case(lacking->kind), lacking->name),
          "Install and enable it on the nodes, which report it within 20 seconds. Or use another driver."};
}

std::string memory_words(std::int64_t bytes) {
  constexpr double kMebibyte = 1 << 20, kGibibyte = 1 << 30;
  const auto amount = static_cast<double>(std::max<std::int64_t>(bytes, 0));
  return amount < kGibibyte ? fmt::format("{:.0f} MiB", amount / kMebibyte)
                            : fmt::format("{:.1f} GiB", amount / kGibibyte);
}

std::string cpu_words(std::int64_t nano_cpus) {
  return fmt::format("{:g} CPUs", static_cast<double>(std::max<std::int64_t>(nano_cpus, 0)) / 1e9);
}

Reason reason_of_resources(const live::Share& share, const std::vector<NodeRoom>& nodes) {
  std::vector<std::string> reserved, free;
  std::int64_t most_cpus = 0, most_memory = 0;
  for (const NodeRoom& each : nodes) {
    most_cpus = std::max(most_cpus, each.node->nano_cpus.value_or(0) - each.held.nano_cpus);
    most_memory = std::max(most_memory, each.node->memory.value_or(0) - each.held.memory);
  }
  if (share.nano_cpus > 0) reserved.push_back(cpu_words(share.nano_cpus));
  if (share.nano_cpus > 0) free.push_back(cpu_words(most_cpus));
  if (share.memory > 0) reserved.push_back(memory_words(share.memory) + " of memory");
  if (share.memory > 0) free.push_back(memory_words(most_memory));
  for (const auto& [kind, amount] : share.generic) reserved.push_back(fmt::format("{} {}", amount, kind));
  return {fmt::format("each task reserves {}{}", text::enumerate(reserved),
                      free.empty() ? "" : fmt::format(", and a node has at most {} free", text::enumerate(free))),
          "Reserve less, run fewer replicas, or add a node."};
}

Reason reason_of(Filter filter, const ServiceChange& change, const live::TaskNeeds& needs,
                 const std::vector<NodeRoom>& nodes) {
  if (filter == Filter::platform) return reason_of_platform(change, needs, nodes);
  if (filter == Filter::plugins) return reason_of_plugins(needs, *nodes.front().node);
  if (filter == Filter::resources) return reason_of_resources(needs.share, nodes);
  if (filter == Filter::max_replicas)
    return {fmt::format("it allows {} on each node", text::counted(model::bounded(needs.max_per_node), "replica")),
            "Add a node or reduce the number of replicas."};
  std::vector<std::string> ports;
  for (const docker::HostPort& port : needs.share.ports)
    ports.push_back(fmt::format("{}/{}", port.port, port.protocol));
  return {fmt::format("only one task on a node can have the host port {}", text::join(ports, " or ")),
          "Add a node, reduce the number of replicas, or publish another port."};
}

/// Returns the nodes that take tasks and share the filter which limits most of them.
std::vector<NodeRoom> limited_nodes(const Shortage& shortage) {
  std::map<Filter, std::vector<NodeRoom>> by_filter;
  for (const NodeRoom& each : shortage.nodes)
    if (each.room.limit != Filter::ready && !(shortage.is_global && each.room.tasks > 0))
      by_filter[each.room.limit].push_back(each);
  const auto most = std::ranges::max_element(by_filter, {}, [](const auto& each) { return each.second.size(); });
  return most == by_filter.end() ? std::vector<NodeRoom>() : most->second;
}

/// Returns the nodes that take no tasks now, if the service would have enough room with them.
Nodes awaited_nodes(const live::TaskNeeds& needs, const Shortage& shortage) {
  Nodes idle;
  std::int64_t room = shortage.room();
  for (const NodeRoom& each : shortage.nodes) {
    if (each.room.limit != Filter::ready) continue;
    // Such a manager is drained on purpose.
    if (each.node->manager && each.node->availability == "drain" && !limited_nodes(shortage).empty()) continue;
    Node back = *each.node;
    back.state = "ready";
    back.availability = "active";
    const std::int64_t tasks = std::min(live::room_on(back, needs, each.held).tasks, shortage.wanted);
    if (tasks > 0) idle.push_back(each.node);
    room += tasks;
  }
  const bool has_other_cause = room < shortage.wanted && !limited_nodes(shortage).empty();
  return shortage.is_global || shortage.is_beside_old_tasks || has_other_cause ? Nodes() : idle;
}

/// Swarm forgets a pending task if its service is updated, even without a change.
Reason reason_of_idle_nodes(const Check& check, const ServiceChange& change, const Shortage& shortage,
                            const Nodes& idle) {
  Reason reason{fmt::format("{} needs the node {}, which is down, drained or paused.", change.name(), names_of(idle)),
                "Deploy when the node is Ready and Active"};
  reason.fix +=
      shortage.room() == 0 ? "." : fmt::format(", or reduce the replicas to {} for this release.", shortage.room());
  if (!change.is_sent()) reason.fix = "Swarm starts it when that node is Ready and Active.";
  const std::string moved = check.request.spec ? moved_pin_words(*check.request.spec, check.swarm, change.target) : "";
  if (!moved.empty()) return {reason.cause + " " + moved, "Move the label first: " + check.request.labels_command};
  if (change.is_sent()) reason.cause += " If you deploy now, the service will not restart when that node returns.";
  return reason;
}

std::string who_lacks_room(const ServiceChange& change, const Shortage& shortage,
                           const std::vector<NodeRoom>& limited) {
  Nodes nodes;
  for (const NodeRoom& each : limited) nodes.push_back(each.node);
  if (shortage.is_beside_old_tasks)
    return fmt::format("{} is updated with start-first, but a new task has no room beside the old ones", change.name());
  if (shortage.is_global) return fmt::format("{} is global, but cannot run on {}", change.name(), names_of(nodes));
  if (shortage.room() == 0) return fmt::format("No node can run {}", change.name());
  return fmt::format("The nodes can take only {} of the {} tasks of {}", shortage.room(), shortage.wanted,
                     change.name());
}

}  // namespace

std::int64_t Shortage::room() const {
  std::int64_t tasks = 0;
  for (const NodeRoom& each : nodes) tasks += each.room.tasks;
  return tasks;
}

bool Shortage::is_short() const {
  const auto lacks_room = [](const NodeRoom& each) { return each.room.tasks == 0 && each.room.limit != Filter::ready; };
  return is_global ? std::ranges::any_of(nodes, lacks_room) : room() < wanted;
}

Problem problem_of(const Check& check, const ServiceChange& change, const live::TaskNeeds& needs,
                   const Shortage& shortage) {
  std::vector<std::string> constraints;
  for (const auto& constraint : change.target.constraints) constraints.push_back(*constraint);
  Reason reason{fmt::format("No node that takes tasks meets the constraints of {}: {}.", change.name(),
                            fmt::join(constraints, ", ")),
                "Correct the placement constraints."};
  const std::vector<NodeRoom> limited = limited_nodes(shortage);
  if (const Nodes idle = awaited_nodes(needs, shortage); !idle.empty()) {
    reason = reason_of_idle_nodes(check, change, shortage, idle);
    if (!limited.empty())
      reason.cause +=
          fmt::format(" On the other nodes, {}.", reason_of(limited.front().room.limit, change, needs, limited).cause);
  } else if (!limited.empty()) {
    reason = reason_of(limited.front().room.limit, change, needs, limited);
    reason.cause = fmt::format("{}: {}.", who_lacks_room(change, shortage, limited), reason.cause);
    if (shortage.is_beside_old_tasks)
      reason.fix = "Set deploy.update_config.order to stop-first, or make room for one more task.";
  }
  return {change.name(), std::move(reason.cause), std::move(reason.fix), {"down:" + change.name()}};
}

}  // namespace planner::deploy
