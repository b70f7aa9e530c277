// Builds the section "What to do now": bring the nodes back, leave alone the services that have data on them, and fix
// what keeps a service from starting. The steps on managers are those of the runbook.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/outage/outage_parts.hpp"
#include "planner/output/report/outage/outage_repairs.hpp"
#include "planner/output/report/steps/advice_steps.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/rules/wording/return_words.hpp"
#include "planner/rules/wording/start_fix.hpp"

namespace planner::report {
namespace {

/// Nodes that are down together need three steps before the one on what not to touch.
std::size_t most_steps(const Damage& damage) { return damage.together ? 4 : 3; }

OutageStep repair_step(const Repair& repair) {
  std::string words = as_sentence(repair.fix);
  if (!repair.command.empty()) words.back() = ':';
  return {words, repair.command};
}

/// A new cluster is forced only where the quorum is lost. No manager can take over an autolocked Swarm:
/// https://github.com/moby/moby/issues/36852
OutageStep force_step(const model::Cluster& cluster, const std::string& condition) {
  if (cluster.autolock)
    return {fmt::format(
        "Only {}: make a new Swarm, unless you can restore a backup. This one is autolocked: each manager that starts "
        "needs `docker swarm unlock`, and none can take over by --force-new-cluster.",
        condition)};
  const std::vector<model::NodeIndex> up = model::managers_up(cluster.topology);
  if (up.empty()) return {"If none returns, restore a backup of /var/lib/docker/swarm."};
  const model::Node& survivor = cluster.topology.nodes[up.front()];
  return {
      fmt::format("Only {}: switch off what is down, then run on {} and on no other manager:", condition, survivor.id),
      docker::force_command(survivor.address), "Never while the others may still run: there would be two Swarms."};
}

OutageSteps quorum_steps(const Damage& damage) {
  const int need = damage.facts.now->majority - damage.facts.now->up;
  if (need > std::ssize(damage.managers))
    return {{"Too few managers can come back: see swarmplan explain quorum-lost."}};
  return {{as_sentence(rules::start_words(need, damage.managers) + ", or repair the network")},
          force_step(damage.facts.cluster, rules::never_return_words(need, damage.managers))};
}

/// Returns the services that may have data on a node that is down, and that lack tasks or are known to keep data.
ServicesNow stranded_services(const Damage& damage) {
  ServicesNow services = damage.troubled();
  const std::set<const outage::ServiceNow*> troubled(services.begin(), services.end());
  for (const outage::ServiceNow& service : damage.facts.swarm_now.services)
    if (service.left && !troubled.contains(&service) &&
        (service.keeps_data() || (service.wanted == 0 && service.left->seen)))
      services.push_back(&service);
  std::erase_if(services, [](const outage::ServiceNow* service) {
    return !service->is_stranded() || (service->global && !service->keeps_data());
  });
  return services;
}

/// Returns the stranded services that the user may be tempted to move.
ServicesNow waiting_services(ServicesNow stranded) {
  std::erase_if(stranded, [](const outage::ServiceNow* service) {
    const bool has_moved = !service->left->restarted_on.empty() && !service->is_short();
    return service->global || has_moved || !rules::waits_for_its_data(*service);
  });
  return stranded;
}

/// Says where the data of the waiting services may be. `nodes` is the number of nodes that the step names.
std::string data_sentence(const ServicesNow& waiting, std::size_t nodes) {
  ServicesNow seen;
  std::ranges::copy_if(waiting, std::back_inserter(seen), [](const auto* service) { return service->left->seen; });
  if (seen.empty()) return "";
  if (nodes == 1 && seen.size() > 1)
    return fmt::format(" {} last ran there, and their data may be on that disk.", few_names(service_names(seen)));
  return fmt::format(" {} last ran {}, and its data may be on that disk.", seen.front()->name,
                     nodes == 1 ? "there" : "on " + few_names(seen.front()->left->nodes));
}

std::vector<std::string> nodes_to_start(const Damage& damage) {
  std::vector<std::string> nodes = damage.managers;
  nodes.insert(nodes.end(), damage.workers.begin(), damage.workers.end());
  return nodes;
}

void add_start_steps(const Damage& damage, const ServicesNow& waiting, OutageSteps& steps) {
  if (damage.together) {
    for (const std::string& words : damage.together->steps) steps.push_back({as_sentence(words)});
    steps.back().words += " If that does not help, see `swarmplan explain all-nodes-down`.";
    return;
  }
  const std::vector<std::string>& silent = damage.facts.swarm_now.silent_nodes;
  if (!silent.empty())
    steps.push_back({fmt::format("Start {}, which {} to be down.{}", few_names(silent),
                                 silent.size() == 1 ? "seems" : "seem", data_sentence(waiting, silent.size()))});
  if (const std::vector<std::string> nodes = nodes_to_start(damage); !nodes.empty()) {
    const bool locked = damage.facts.cluster.autolock && !damage.managers.empty();
    steps.push_back(
        {fmt::format("Start {}, or repair {} network{}.{}", few_names(nodes), nodes.size() == 1 ? "its" : "their",
                     locked ? ", and unlock each manager that you start: `docker swarm unlock`" : "",
                     data_sentence(waiting, nodes.size()))});
  }
  if (!damage.voters.empty())
    steps.push_back({fmt::format("For {}, {}.", live::name_of(*damage.voters.front()),
                                 rules::restart_voter_words(*damage.facts.dump, *damage.voters.front()))});
}

/// Returns the host name of the node, or `name` if another node that is up has the same host name.
std::string running_host_name(const live::Swarm& dump, const std::string& name) {
  const auto node = std::ranges::find(dump.nodes, name, &live::Node::id);
  if (node == dump.nodes.end()) return name;
  const auto is_namesake = [&](const auto& other) { return other.hostname == node->hostname && !live::is_down(other); };
  return std::ranges::count_if(dump.nodes, is_namesake) == 1 ? live::name_of(*node) : name;
}

std::string spare_managers_sentence(const Damage& damage) {
  constexpr std::size_t kManagersNamed = 3;
  const std::optional<quorum::Quorum>& now = damage.facts.now;
  const bool old_manager =
      std::ranges::any_of(damage.old_entries, [](const auto* node) { return node->manager.has_value(); });
  if (!now || damage.lacks_quorum() || (damage.managers.empty() && !old_manager)) return "";
  if (now->tolerated > 0)
    return fmt::format("Restart at most {} at once.", text::counted(now->tolerated, "other manager"));
  const model::Topology& topology = damage.facts.cluster.topology;
  std::vector<std::string> up;
  for (const model::NodeIndex node : model::managers_up(topology))
    up.push_back(running_host_name(*damage.facts.dump, topology.nodes[node].id));
  return fmt::format("Do not restart, drain or upgrade {}.",
                     up.size() > kManagersNamed ? "any other manager" : text::join(up, " or "));
}

std::string do_not_move_sentence(const ServicesNow& services, std::string_view until) {
  return fmt::format("Do not move or update {}{}: {} may start empty on another node.",
                     few_names_with_or(service_names(services)), until, services.size() == 1 ? "it" : "they");
}

std::string check_moved_sentences(const ServicesNow& moved) {
  const outage::ServiceNow& first = *moved.front();
  std::string words = fmt::format(
      "Check whether {0} has its data on {1}: the input does not show whether {0} left {2} before that node went down.",
      first.name, first.left->restarted_on, few_names(first.left->nodes));
  if (moved.size() > 1)
    words += fmt::format(" Do the same for {}.", few_names(service_names({moved.begin() + 1, moved.end()})));
  return words;
}

/// Returns the step on what the user must not touch. Its words are empty if everything may be touched.
OutageStep hands_off_step(const Damage& damage, const ServicesNow& waiting) {
  std::vector<std::string> sentences;
  if (!waiting.empty()) sentences.push_back(do_not_move_sentence(waiting, ""));
  if (!damage.moved.empty()) sentences.push_back(check_moved_sentences(damage.moved));
  if (std::string spare = spare_managers_sentence(damage); !spare.empty()) sentences.push_back(std::move(spare));
  return {fmt::to_string(fmt::join(sentences, " "))};
}

OutageStep unknown_step(const std::vector<std::string>& nodes) {
  return {"List the nodes again in a minute:", "docker node ls",
          fmt::format("If {} is still Unknown, or Down, start Docker on it, or repair its network.",
                      few_names_with_or(nodes))};
}

OutageStep old_entry_step(const std::vector<const live::Node*>& entries) {
  const live::Node& node = *entries.front();
  const std::string id = rules::id_word(node);
  return {fmt::format("If only one machine is called {}, remove its stale node:", node.hostname),
          (node.manager ? fmt::format("docker node demote {} && ", id) : "") + "docker node rm " + id,
          entries.size() == 1 ? "" : "Do the same for the other stale nodes."};
}

/// Names the services that are known to have data, or else all that may have some. The result is empty without any.
std::string restore_words(const ServicesNow& stranded) {
  if (stranded.empty()) return "";
  ServicesNow with_data;
  std::ranges::copy_if(stranded, std::back_inserter(with_data), &outage::ServiceNow::keeps_data);
  return fmt::format("restore {} data of {} from a backup", with_data.empty() ? "any" : "the",
                     few_names(service_names(with_data.empty() ? stranded : with_data)));
}

OutageStep remove_step(const Damage& damage, const ServicesNow& stranded) {
  const std::vector<std::string> nodes = nodes_to_start(damage);
  const std::string node = text::shell_word(nodes.front());
  const bool one = nodes.size() == 1;
  std::string restore = restore_words(stranded);
  if (!restore.empty()) restore += one ? ". Then " : ", if it was on that node. Then ";
  OutageStep step{
      fmt::format("If {} is gone permanently, {}remove {} from the Swarm{}:", one ? nodes.front() : "a node", restore,
                  one ? nodes.front() : "the node", one ? "" : ", for example"),
      "docker node rm --force " + node};
  if (damage.managers.empty()) return step;
  step.command = fmt::format("docker node demote {} && {}", node, step.command);
  const int managers = damage.facts.now->managers;
  const int wanted = managers % 2 == 0 ? managers - 1 : managers;
  if (managers - std::ssize(damage.managers) < wanted) step.after = rules::kPromoteWorker;
  return step;
}

/// A list of services shows neither the cause nor where their data is.
OutageSteps steps_without_nodes(const Damage& damage) {
  constexpr std::size_t kServicesAsked = 3;
  const ServicesNow troubled = damage.troubled();
  std::vector<std::string> names = service_names(troubled);
  names.resize(std::min(names.size(), kServicesAsked));
  std::string command = "docker service ps --no-trunc";
  for (const std::string& name : names) command += " " + text::shell_word(name);
  return {{"See whether a node is down:", "docker node ls"},
          {"See where the tasks last ran, and why they do not run:", command,
           "Then give swarmplan the output of both commands together with this list, or run `swarmplan report --live` "
           "on a manager."},
          {do_not_move_sentence(troubled, " until you know the cause")}};
}

/// Returns the steps that are always printed. The step for services that have restarted empty comes on top of the usual
/// number, so that it neither drops out nor displaces another.
OutageSteps urgent_steps(const Damage& damage) {
  if (!damage.shows_nodes()) return steps_without_nodes(damage);
  const ServicesNow waiting = waiting_services(stranded_services(damage));
  OutageSteps steps = damage.lacks_quorum() ? quorum_steps(damage) : OutageSteps();
  if (!damage.lacks_quorum()) {
    for (const Repair& repair : repairs_of(damage.report)) steps.push_back(repair_step(repair));
    add_start_steps(damage, waiting, steps);
  }
  OutageStep hands_off = hands_off_step(damage, waiting);
  steps.resize(std::min(steps.size(), hands_off.words.empty() ? most_steps(damage) : most_steps(damage) - 1));
  if (!damage.lacks_quorum() && !damage.restarted_empty.empty())
    steps.push_back(restarted_step(damage.restarted_empty));
  if (!hands_off.words.empty()) steps.push_back(std::move(hands_off));
  return steps;
}

/// Adds the steps that are printed only if the urgent ones leave room.
void add_later_steps(const Damage& damage, OutageSteps& steps) {
  if (!damage.shows_nodes() || damage.lacks_quorum() || damage.together) return;
  std::ranges::move(service_steps(damage), std::back_inserter(steps));
  if (!damage.unknown.empty()) steps.push_back(unknown_step(damage.unknown));
  if (!nodes_to_start(damage).empty()) steps.push_back(remove_step(damage, stranded_services(damage)));
  if (!damage.old_entries.empty()) steps.push_back(old_entry_step(damage.old_entries));
}

/// Returns the services whose steps come too late to be printed, and those that must wait for a node before their fix.
ServicesNow fixes_left_out(const Damage& damage, const OutageSteps& steps, std::size_t printed) {
  ServicesNow services;
  if (damage.lacks_quorum() || damage.together) return services;
  for (const outage::ServiceNow* service : damage.troubled())
    if (const outage::TaskError* cause = rules::cause_of(*service);
        rules::waits_for_its_data(*service) && cause != nullptr && !cause->moves)
      services.push_back(service);
  for (std::size_t i = printed; i < steps.size(); ++i)
    services.insert(services.end(), steps[i].fixes.begin(), steps[i].fixes.end());
  return services;
}

}  // namespace

Section outage_steps(const Damage& damage) {
  Section section{"What to do now", {}, Purpose::changes};
  OutageSteps steps = urgent_steps(damage);
  const std::size_t printed = std::max(steps.size(), most_steps(damage));
  add_later_steps(damage, steps);
  const ServicesNow left_out = fixes_left_out(damage, steps, printed);
  steps.resize(std::min(steps.size(), printed));
  const int depth = steps.size() == 1 ? 0 : 1;
  int number = 0;
  for (const OutageStep& step : steps) {
    section.blocks.emplace_back(Paragraph{step.words, "", depth == 0 ? "" : fmt::format("{}.", ++number), 0});
    if (!step.command.empty()) section.blocks.emplace_back(Command{step.command, depth});
    if (!step.after.empty()) section.blocks.emplace_back(Paragraph{step.after, "", "", depth});
  }
  if (!left_out.empty())
    section.blocks.emplace_back(
        plain(fmt::format("`swarmplan lint {}` says how to fix {}.", input_words(damage.facts, true),
                          few_names(service_names(left_out)))));
  return section;
}

}  // namespace planner::report
