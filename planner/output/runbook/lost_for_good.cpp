// The part of the runbook for managers that never return: one survivor forces a new cluster. One section for each loss.
// Until docker restarts, an engine asks the manager through which it first joined. Before moby pull request 47854 it
// asks forever and saves that address, so a restart after the takeover comes too late. From 23.0.13, 25.0.6 and 26.1.4
// (never in 24.0) it asks another manager, but reports "error" until a restart after the takeover. The manager that
// took over rejects new tasks until docker restarts there.
#include <algorithm>
#include <unordered_set>
#include <utility>

#include "embedded/shared_steps.md.hpp"
#include "embedded/takeover.md.hpp"
#include "planner/analysis/failure/failure.hpp"
#include "planner/base/docker/engine_facts.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace shared_steps_md = embedded::shared_steps_md;
namespace takeover_md = embedded::takeover_md;

constexpr std::size_t kNamesAtMost = 200;    // in a sentence, or one command each
constexpr std::size_t kRemovedAtMost = 100;  // in one command

/// On engines with this fact one that becomes a manager again asks the manager through which it joined, until docker
/// restarts.
constexpr const docker::EngineFact& kKeepsAsking = docker::engine_fact("promotion-asks-dead-manager");

constexpr const char* kOthers = "OTHER";  // It stands for any number of hosts.

/// A host is named as ssh reaches it. Without names of what is lost, the steps have placeholders.
struct Takeover {
  std::string host;
  std::string address = {};  // The Swarm knows `host` by this address. It is empty if the spec has none.
  std::vector<std::string> other_survivors = {}, lost_managers = {}, lost_nodes = {};

  bool has_one_other() const { return other_survivors.size() == 1 && other_survivors.front() != kOthers; }
};

/// The operator is outside the WireGuard tunnels. Without an address ssh gets the name, as in bootstrap.sh.
std::string ssh_target_of(const model::Cluster& cluster, const model::Node& node) {
  const std::string& address = cluster.network.wireguard_port ? node.public_address : node.address;
  return address.empty() ? node.id : address;
}

/// The managers first, then all other nodes that are lost with them.
std::vector<std::string> lost_nodes(const model::Topology& topology, const report::Case& lost) {
  std::vector<std::string> names = lost.managers;
  const failure::FailureReading reading = failure::read_failure(topology, {{lost.id}, {}, {}});
  if (!reading.errors.empty()) return names;
  for (const model::NodeIndex node : topology.nodes.indices())
    if (reading.failure.down[node] && topology.pools[topology.nodes[node].pool].in_swarm &&
        model::role_of(topology, node) != model::Role::manager)
      names.push_back(topology.nodes[node].id);
  return names;
}

Takeover takeover_after(const model::Cluster& cluster, const report::Case& lost) {
  Takeover takeover{
      .host = lost.survivor, .lost_managers = lost.managers, .lost_nodes = lost_nodes(cluster.topology, lost)};
  const std::unordered_set<std::string_view> dead(lost.managers.begin(), lost.managers.end());
  for (const model::NodeIndex manager : model::managers_of(cluster.topology)) {
    const model::Node& node = cluster.topology.nodes[manager];
    if (node.id == lost.survivor) {
      takeover.host = ssh_target_of(cluster, node);
      takeover.address = node.address;
    } else if (!dead.contains(node.id)) {
      takeover.other_survivors.push_back(ssh_target_of(cluster, node));
    }
  }
  return takeover;
}

template <class Part>
std::vector<Shell> command_for_each(const std::vector<std::string>& hosts, Part command) {
  std::vector<Shell> commands;
  for (std::size_t i = 0; i < hosts.size() && i < kNamesAtMost; ++i)
    commands.push_back(fill_in<Shell>(command, "host"_is(hosts[i]), "membership"_is(docker::kMembershipFormat)));
  if (hosts.size() > kNamesAtMost)
    commands.push_back(fill_in<Shell>(takeover_md::more_commands, "count"_is(hosts.size() - kNamesAtMost)));
  return commands;
}

/// Each command has a block of its own, so that whoever copies one block restarts one host.
void add_restarts(RunbookSteps& steps, const std::vector<std::string>& hosts) {
  for (const Shell& command : command_for_each(hosts, takeover_md::restart_command)) steps.add_block(command);
}

void add_power_off(RunbookSteps& steps, const std::vector<std::string>& managers, const StepNumbers& numbers) {
  Markdown names;
  for (std::size_t i = 0; i < managers.size() && i < kNamesAtMost; ++i)
    names += (i == 0 ? Markdown() : ", ") + markdown_code(managers[i]);
  if (managers.size() > kNamesAtMost)
    names += fill_in(takeover_md::more_managers, "count"_is(managers.size() - kNamesAtMost));
  steps.add(takeover_md::power_off, "managers"_is(managers.empty() ? takeover_md::every_lost_manager : names),
            "start_managers"_is(numbers.start_managers));
}

void add_restart_of_others(RunbookSteps& steps, const Takeover& takeover) {
  if (takeover.other_survivors.empty()) return;
  const bool one = takeover.has_one_other();
  const std::string release(docker::over_since(kKeepsAsking));
  steps.add(takeover_md::restart_survivors, {.only_before = release}, "release"_is(release),
            "survivors"_is(one ? "survivor" : "survivors"), "order"_is(one ? Markdown() : takeover_md::in_turn));
  add_restarts(steps, takeover.other_survivors);
}

void add_removal(RunbookSteps& steps, const Takeover& takeover) {
  if (takeover.lost_nodes.empty() || takeover.lost_nodes.size() > kRemovedAtMost)
    steps.add(takeover_md::remove_each_node, "host"_is(takeover.host));
  else
    steps.add(takeover_md::remove_nodes, "host"_is(takeover.host), "nodes"_is(Shell::join(takeover.lost_nodes, " ")));
}

void add_check_of_others(RunbookSteps& steps, const Takeover& takeover, const StepNumbers& numbers) {
  if (takeover.other_survivors.empty()) return;
  const bool one = takeover.has_one_other();
  const Shell checks = Shell::join(command_for_each(takeover.other_survivors, takeover_md::check_command), "\n");
  steps.add(takeover_md::check_survivors, {.expected = std::string(docker::kWorkingManager), .late = true},
            "survivors"_is(one ? "survivor" : "survivors"), "each"_is(one ? "It" : "Each"), "commands"_is(checks));
  steps.add(takeover_md::restart_counted_survivors, only_after(docker::kCountedManager), "one"_is(one ? "it" : "one"),
            "release"_is(docker::over_since(kKeepsAsking)), "fix_manager"_is(numbers.fix_manager));
  add_restarts(steps, takeover.other_survivors);
}

RunbookSteps steps_of(const model::Cluster& cluster, const Takeover& takeover, const StepNumbers& numbers) {
  const auto host = "host"_is(takeover.host);
  RunbookSteps steps;
  add_power_off(steps, takeover.lost_managers, numbers);
  steps.add(takeover_md::check_lock, {.expected = "0"}, host, "start_managers"_is(numbers.start_managers));
  if (docker::holds_on_any(kKeepsAsking, cluster.engines) != docker::Holds::no) add_restart_of_others(steps, takeover);
  steps.add(takeover_md::copy_state, host);
  if (takeover.address.empty()) steps.add(takeover_md::find_address, {.fills = "ITS-IP"}, host);
  steps.add(takeover_md::take_over, {.expected = "Swarm initialized"}, host,
            "take_over"_is(take_over_command(takeover.address)));
  add_restart_of_leader(steps, takeover.host);
  add_removal(steps, takeover);
  add_check_of_others(steps, takeover, numbers);
  return steps;
}

Runbook loss_section(const model::Cluster& cluster, const report::Case& lost, const StepNumbers& numbers) {
  const std::string heading = heading_of_loss(lost.id);
  const Markdown lead = fill_in(takeover_md::loss, "heading"_is(markdown_sentence(heading)));
  if (lost.left == 0) return {lead + takeover_md::no_survivor};
  return steps_of(cluster, takeover_after(cluster, lost), numbers).section(heading, lead);
}

/// For losses that have no section of their own.
Runbook any_loss_section(const report::Outlook& outlook, const StepNumbers& numbers) {
  const Markdown scope = outlook.cases.empty() ? Markdown() : fill_in(takeover_md::other_losses) + " ";
  return steps_of(outlook.cluster, {.host = "HOST", .other_survivors = {kOthers}}, numbers)
      .section(kAnyLoss, fill_in(takeover_md::any_loss, "scope"_is(scope)));
}

Markdown condition_for_last_resort(const quorum::Quorum& quorum) {
  return quorum.managers == 1 ? takeover_md::only_manager_lost
                              : fill_in(takeover_md::majority_lost, "majority"_is(quorum.majority));
}

Runbook fix_manager_section(int number) {
  RunbookSteps steps;
  steps.add(takeover_md::check_state);
  steps.add(takeover_md::restart_counted, only_after(docker::kCountedManager));
  steps.add(takeover_md::remove_manager);
  steps.add(shared_steps_md::leave);
  steps.add(takeover_md::join_manager, {.hands_over = true});
  return steps.section(kFixManager, fill_in(takeover_md::fix_manager, "number"_is(number),
                                            "working_manager"_is(docker::kWorkingManager)));
}

}  // namespace

bool can_take_over(const report::Outlook& outlook) {
  if (outlook.cluster.autolock) return false;
  return outlook.cases.empty() ||
         std::ranges::any_of(outlook.cases, [](const report::Case& lost) { return lost.left > 0; });
}

RunbookSteps new_swarm_steps(const model::Topology& topology, const StepNumbers& numbers) {
  RunbookSteps steps;
  add_power_off(steps, {}, numbers);
  steps.add(takeover_md::copy_every_state);
  steps.add(takeover_md::leave_old_swarm);
  steps.add(takeover_md::bootstrap, "hosts_option"_is(hosts_option(topology)));
  steps.add(takeover_md::keep_key);
  steps.add(takeover_md::deploy);
  return steps;
}

Runbook lost_for_good(const report::Outlook& outlook, const StepNumbers& numbers) {
  const auto number = "number"_is(numbers.last_resort);
  const auto condition = "condition"_is(condition_for_last_resort(outlook.quorum));
  // Nobody can take over an autolocked Swarm. https://github.com/moby/moby/issues/36852
  if (outlook.cluster.autolock)
    return new_swarm_steps(outlook.cluster.topology, numbers)
        .section(kLockedLoss, fill_in(takeover_md::new_swarm, number, condition, "restore"_is(kRestore)));
  Runbook all{fill_in(takeover_md::last_resort, number, condition)};
  for (const report::Case& lost : outlook.cases) all = std::move(all) + loss_section(outlook.cluster, lost, numbers);
  if (outlook.quorum.managers > 1) all = std::move(all) + any_loss_section(outlook, numbers);
  return can_take_over(outlook) ? all + fix_manager_section(numbers.fix_manager) : all;
}

}  // namespace planner::runbook
