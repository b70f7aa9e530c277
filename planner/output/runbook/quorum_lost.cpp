// Every step worked on real engines (20.10.24, 26.1.5, 28.5.2) or is documented by Docker:
// https://docs.docker.com/engine/swarm/admin_guide/#recover-from-losing-the-quorum
#include "planner/output/runbook/quorum_lost.hpp"

#include <fmt/format.h>

#include "planner/analysis/failure/forecast.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/report/moves/rebalance_formats.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

constexpr std::size_t kManagersAtMost = 200;

Markdown signs(const quorum::Quorum& quorum) {
  return Markdown(
      "## {}\n\n"
      "Signs: `docker node ls` on a manager says \"The swarm does not have a leader. It's possible that too few "
      "managers are online.\", or a command ends with \"context deadline exceeded\". {} Containers keep running, "
      "but Swarm cannot restart, move, scale or deploy anything.\n\n",
      kNoLeader,
      quorum.managers == 1
          ? Markdown("The only manager is down.")
          : Markdown("Fewer than {} of {} managers are up and see each other.", quorum.majority, quorum.managers));
}

Markdown start_first(const report::Outlook& outlook) {
  const quorum::Quorum& quorum = outlook.quorum;
  const bool single = quorum.managers == 1;
  Markdown text =
      single
          ? Markdown(
                "### 1. Start the manager first\n\nThe quorum is back, with nothing lost, as soon as it is up:\n\n")
          : Markdown(
                "### 1. Start managers first\n\nThe quorum is back, with nothing lost, as soon as {} managers are up "
                "and see each other. If the network is partitioned, repair it. If hosts are down, start any of them:\n\n",
                quorum.majority);
  for (const report::Case& each : outlook.cases)
    if (!single)
      text += Markdown("- Without {}, {} left: start {} of its {}.\n", markdown_code(each.id),
                       text::counted(each.left, "manager") + (each.left == 1 ? " is" : " are"), each.need,
                       each.managers.size());
  if (!single && !outlook.cases.empty()) text += "\n";
  if (outlook.cluster.autolock)
    text += Markdown("{} asks for the unlock key when it has started: `docker swarm unlock`. It counts only then.\n\n",
                     single ? "It" : "Each of them");
  return text;
}

Markdown manager_table(const model::Topology& topology) {
  Markdown text = "| location | manager | address |\n| --- | --- | --- |\n";
  const std::vector<model::NodeIndex> managers = model::managers_of(topology);
  for (std::size_t i = 0; i < managers.size() && i < kManagersAtMost; ++i) {
    const model::Node& node = topology.nodes[managers[i]];
    const model::Place& place = topology.places[model::place_of(topology, managers[i])];
    text += Markdown("| {} | {} | {} |\n", Markdown::of(place.id), Markdown::of(node.id),
                     node.address.empty() ? "not in the spec" : Markdown::of(node.address));
  }
  if (managers.size() > kManagersAtMost) text += Markdown("| and {} more | | |\n", managers.size() - kManagersAtMost);
  return text + "\n";
}

/// Only services with several tasks that may move: one task is even, and data does not move with it.
Markdown even_out(int step, const model::Cluster& cluster, const stackfile::Stack& stack) {
  Markdown text = Markdown("### {}. Rebalance the tasks\n\n", step);
  Shell commands;
  std::vector<std::string> held, members;
  bool changes_order = false;
  for (std::size_t i = 0; i < stack.services.size(); ++i) {
    const model::Service& service = stack.services[i];
    if (service.is_global() || model::is_run_once(service) || service.count() < 2) continue;
    const failure::ForceUpdate update = failure::force_update_of(stack, i);
    if (const bool votes = failure::quorum_of(cluster, service) != nullptr; votes || !update.risk.empty()) {
      (votes ? members : held).push_back("`" + update.service + "`");
      continue;
    }
    commands += report::force_update_command(update) + "\n";
    changes_order = changes_order || update.changes_order;
  }
  if (stack.services.empty()) commands = "docker service update --force SERVICE\n";
  if (commands.empty())
    text += "Nothing to do: no service has several tasks that may move.\n";
  else
    text += Markdown("Swarm does not move tasks back by itself. When all nodes are up, run:\n\n{}",
                     markdown_commands(commands));
  if (!held.empty())
    text += Markdown("\nDo not force an update of {}: a task that moves to another node leaves its data behind.\n",
                     markdown_sentence(text::enumerate(held)));
  if (!members.empty())
    text += Markdown("\nDo not force an update of {}: it restarts the members of a data quorum, which may stop.\n",
                     markdown_sentence(text::enumerate(members)));
  if (changes_order)
    text +=
        "\nThese updates stop the old task first: otherwise Swarm counts it when it places the new one, and the spread "
        "may stay uneven. The next deploy restores the order.\n";
  return text;
}

}  // namespace

Runbook quorum_lost_runbook(const rules::Facts& facts) {
  const report::Outlook outlook = report::outlook_of(facts.cluster, *facts.quorum);
  const bool recovers = can_take_over(outlook);
  return Runbook{signs(outlook.quorum) + start_first(outlook) + manager_table(facts.cluster.topology)} +
         lost_for_good(outlook) + (recovers ? after_takeover(facts, outlook) : Runbook()) +
         uncounted_managers(recovers ? 7 : 3, facts.cluster) +
         Runbook{even_out(recovers ? 8 : 4, facts.cluster, facts.stack)};
}

}  // namespace planner::runbook
