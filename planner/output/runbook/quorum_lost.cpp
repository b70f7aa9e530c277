// Every step worked on real engines (20.10.24, 26.1.5, 28.5.2) or is documented by Docker:
// https://docs.docker.com/engine/swarm/admin_guide/#recover-from-losing-the-quorum
#include "planner/output/runbook/quorum_lost.hpp"

#include "embedded/quorum_lost.md.hpp"
#include "planner/analysis/failure/forecast.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/moves/rebalance_formats.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace quorum_lost_md = embedded::quorum_lost_md;

constexpr std::size_t kManagersAtMost = 200;

Markdown signs(const quorum::Quorum& quorum) {
  const Markdown cause = quorum.managers == 1 ? quorum_lost_md::only_manager_down
                                              : fill_in(quorum_lost_md::too_few_up, "majority"_is(quorum.majority),
                                                        "managers"_is(quorum.managers));
  return fill_in(quorum_lost_md::signs, "cause"_is(cause));
}

Markdown managers_to_start(const report::Outlook& outlook) {
  Markdown text;
  for (const report::Case& each : outlook.cases)
    text += fill_in(quorum_lost_md::managers_to_start, "domain"_is(markdown_code(each.id)),
                    "left"_is(text::counted(each.left, "manager")), "are"_is(each.left == 1 ? "is" : "are"),
                    "needed"_is(each.need), "lost"_is(each.managers.size()));
  return text.empty() ? text : text + "\n";
}

Markdown start_first(const report::Outlook& outlook, int number) {
  const bool single = outlook.quorum.managers == 1;
  Markdown text =
      single ? fill_in(quorum_lost_md::start_only_manager, "number"_is(number))
             : fill_in(quorum_lost_md::start_managers, "number"_is(number), "majority"_is(outlook.quorum.majority)) +
                   managers_to_start(outlook);
  if (outlook.cluster.autolock)
    text += fill_in(quorum_lost_md::unlock_after_start, "each"_is(single ? "It" : "Each of them"));
  return text;
}

Markdown manager_table(const model::Topology& topology) {
  Markdown rows;
  const std::vector<model::NodeIndex> managers = model::managers_of(topology);
  for (std::size_t i = 0; i < managers.size() && i < kManagersAtMost; ++i) {
    const model::Node& node = topology.nodes[managers[i]];
    const model::Place& place = topology.places[model::place_of(topology, managers[i])];
    rows += fill_in(quorum_lost_md::manager, "location"_is(place.id), "name"_is(node.id),
                    "address"_is(node.address.empty() ? quorum_lost_md::no_address : Markdown::of(node.address)));
  }
  if (managers.size() > kManagersAtMost)
    rows += fill_in(quorum_lost_md::more_managers, "count"_is(managers.size() - kManagersAtMost));
  return fill_in(quorum_lost_md::managers, "rows"_is(rows));
}

/// Only services with several tasks that may move: one task is even, and data does not move with it.
Markdown rebalance(const model::Cluster& cluster, const stackfile::Stack& stack, int number) {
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
  if (stack.services.empty()) commands = fill_in<Shell>(quorum_lost_md::force_any_update);
  Markdown text = fill_in(quorum_lost_md::rebalance, "number"_is(number));
  text += commands.empty() ? quorum_lost_md::nothing_to_move
                           : fill_in(quorum_lost_md::force_updates) + markdown_commands(commands);
  if (!held.empty())
    text += fill_in(quorum_lost_md::leaves_data, "services"_is(markdown_sentence(text::enumerate(held))));
  if (!members.empty())
    text += fill_in(quorum_lost_md::restarts_members, "services"_is(markdown_sentence(text::enumerate(members))));
  if (changes_order) text += quorum_lost_md::stop_first;
  return text;
}

}  // namespace

StepNumbers number_steps(bool with_takeover) {
  StepNumbers numbers;
  int last = 0;
  numbers.start_managers = ++last;
  numbers.last_resort = ++last;
  if (with_takeover) {
    numbers.fix_manager = ++last;
    numbers.replace_dead = ++last;
    numbers.check_services = ++last;
    numbers.new_hosts = ++last;
  }
  numbers.uncounted = ++last;
  numbers.rebalance = ++last;
  // The steps for any loss refer to a step that repairs a manager, and this is then the only one.
  if (!with_takeover) numbers.fix_manager = numbers.uncounted;
  return numbers;
}

Runbook quorum_lost_runbook(const rules::Facts& facts) {
  const report::Outlook outlook = report::outlook_of(facts.cluster, *facts.quorum);
  const bool with_takeover = can_take_over(outlook);
  const StepNumbers numbers = number_steps(with_takeover);
  return Runbook{signs(outlook.quorum) + start_first(outlook, numbers.start_managers) +
                 manager_table(facts.cluster.topology)} +
         lost_for_good(outlook, numbers) + (with_takeover ? after_takeover(facts, outlook, numbers) : Runbook()) +
         uncounted_managers(facts.cluster, numbers) + Runbook{rebalance(facts.cluster, facts.stack, numbers.rebalance)};
}

}  // namespace planner::runbook
