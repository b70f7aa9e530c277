// Prints the order in which all nodes can be rebooted, and says what each batch stops.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

std::string zone_of(const model::Topology& topology, model::NodeIndex node) {
  const model::PlaceIndex place = model::place_of(topology, node);
  return topology.places[model::ancestor(topology, place, model::Level::zone).value_or(place)].id;
}

/// Managers that follow each other with the same effects share a step.
void add_batches(const model::Topology& topology, const application::Application& application,
                 const stops::RebootOrder& order, Section& section) {
  int number = 0;
  for (std::size_t first = 0, end = 0; first < order.batches.size(); first = end) {
    const auto is_manager = [&](std::size_t batch) {
      return model::role_of(topology, order.batches[batch].nodes.front()) == model::Role::manager;
    };
    const std::vector<std::string> effects = batch_effects(application, order.batches[first]);
    std::vector<model::NodeIndex> nodes = order.batches[first].nodes;
    for (end = first + 1; end < order.batches.size() && is_manager(first) && is_manager(end) &&
                          batch_effects(application, order.batches[end]) == effects;
         ++end)
      nodes.push_back(order.batches[end].nodes.front());
    const std::string who = !is_manager(first)
                                ? zone_of(topology, nodes.front()) + (nodes.size() > 1 ? ", together" : "")
                            : nodes.size() > 1 ? "managers, one at a time"
                                               : "manager";
    section.blocks.emplace_back(Names{fmt::format("{}. {}", ++number, who), hosts_of(topology, nodes), 0});
    if (!effects.empty())
      section.blocks.emplace_back(
          Paragraph{fmt::format("{} {}.", end - first > 1 ? "each reboot" : "this", text::join(effects, " and ")),
                    "CAREFUL:", "", 1});
  }
}

/// Returns true if all tasks of the service are known to run on the nodes of the batch. `judged` may belong to another
/// view of the application, in which the tasks have moved.
bool is_all_in(const application::Application& application, const application::Part& judged,
               const stops::RebootBatch& batch) {
  if (judged.kind != application::PartKind::service) return false;
  const auto part = std::ranges::find_if(application.parts, [&](const application::Part& each) {
    return each.kind == judged.kind && each.id == judged.id;
  });
  if (part == application.parts.end() || !part->checked() || !application::is_determined(application, *part))
    return false;
  return std::ranges::all_of(application::member_hosts(application, *part), [&](application::HostIndex host) {
    const std::optional<model::NodeIndex>& node = application.hosts[host].node;
    return node && std::ranges::count(batch.nodes, *node) > 0;
  });
}

std::string effect_on_ingress(const PartOutcome& hit) {
  if (hit.outcome.promised()) return "interrupts the clients of " + application::edges_without_home(hit.outcome);
  if (hit.outcome.cause == application::Cause::too_few) return "stops the last load balancer";
  return "stops the ingress, because " + why_it_stops(hit);
}

/// Returns the members of quorums that may run on the nodes of the batch, and that a finding keeps from joining again.
std::vector<std::string> members_that_stay_away(const application::Application& application,
                                                const stops::RebootBatch& batch) {
  const auto is_in_batch = [&](const std::pair<application::HostIndex, int>& holder) {
    const std::optional<model::NodeIndex>& node = application.hosts[holder.first].node;
    return node && std::ranges::count(batch.nodes, *node) > 0;
  };
  std::vector<std::string> names;
  if (application::find_part(application, application::PartKind::quorum) == nullptr) return names;
  for (const application::Part& part : application.parts)
    if (part.is_member() && part.basis.hazard && part.basis.hazard->harm == model::Harm::comeback &&
        std::ranges::any_of(application::most_on_hosts(application, part), is_in_batch))
      names.push_back(fmt::format("{}, which does not join its cluster again: {}", part.id, part.basis.hazard->why));
  return names;
}

}  // namespace

std::vector<std::string> batch_effects(const application::Application& application, const stops::RebootBatch& batch) {
  const stops::Outlook& outlook = batch.outlook;
  std::map<State, std::vector<std::string>> names;
  std::vector<std::string> emptied, effects;
  for (const auto& [part, outcome] : outlook.outages()) {
    const bool has_own_words =
        part->kind == application::PartKind::quorum || part->kind == application::PartKind::entry;
    if (!outcome.stops() && is_all_in(application, *part, batch))
      emptied.push_back(part->id);
    else if (outcome.state == State::unknown || !has_own_words)
      names[outcome.state].push_back(part_name(*part));
  }
  const auto add = [&](std::string_view words, const std::vector<std::string>& subjects) {
    if (!subjects.empty()) effects.push_back(fmt::format(fmt::runtime(words), text::enumerate(subjects)));
  };
  if (!batch.quorum) effects.emplace_back("leaves the managers without a quorum");
  add("can leave {} without a quorum", outlook.lost_quorums());
  add("stops {}", names[State::stops]);
  add("may stop {}", names[State::may_stop]);
  add("stops every task of {}", emptied);
  add("may stop all replicas of {}", names[State::recovers]);
  add("has an unknown effect on {}", names[State::unknown]);
  if (const stops::Harm* ingress = outlook.ingress()) effects.push_back(effect_on_ingress(ingress->hit()));
  if (outlook.has(stops::HarmKind::no_room) && names[State::stops].empty())
    effects.emplace_back("leaves some tasks without a node");
  add("leaves {} dependent on a member that does not run in this Swarm",
      outlook.names_of(stops::HarmKind::unseen_member));
  add("stops a run of {}", outlook.names_of(stops::HarmKind::job));
  std::vector<std::string> unmounted;
  for (const stops::Harm& harm : outlook.harms)
    if (harm.kind == stops::HarmKind::data_unmounted && harm.weight == stops::Weight::consent)
      unmounted.push_back(harm.name);
  add("loses the data of {}, which is in no mount", unmounted);
  for (const std::string& member : members_that_stay_away(application, batch)) effects.push_back("restarts " + member);
  if (effects.empty() && !batch.goals)
    effects.emplace_back("means that your goals are not met until the nodes are back");
  return effects;
}

std::vector<Block> move_first_commands(const std::string& node, const std::vector<std::string>& services, int depth) {
  std::vector<Block> commands;
  const auto add = [&](const std::vector<std::string>& words) {
    commands.emplace_back(Command{text::shell_command(words), depth});
  };
  add({"docker", "node", "update", "--availability", "pause", node});
  for (const std::string& service : services) add({"docker", "service", "update", "--force", service});
  return commands;
}

Section move_first_section(const Simulated& simulated) {
  Section section{"To avoid the interruption", {}};
  if (simulated.move_first.empty()) return section;
  std::vector<std::string> names, unchecked;
  for (const failure::ServiceMoves& service : simulated.move_first) {
    names.push_back(service.name);
    if (!service.waits_for_tasks()) unchecked.push_back(service.name);
  }
  section.blocks.emplace_back(plain(fmt::format(
      "A drain ignores the update order of {}, which is start-first. Before the drain, pause each node, and let an "
      "update start the new task before it stops the old one:",
      text::enumerate(names))));
  const std::vector<std::string>& drained = simulated.simulation.asked.drain;
  const bool one_node = drained.size() == 1 &&
                        std::ranges::count(simulated.cluster.topology.nodes, drained.front(), &model::Node::id) > 0;
  std::ranges::move(move_first_commands(one_node ? drained.front() : "NODE", names, 0),
                    std::back_inserter(section.blocks));
  if (!unchecked.empty())
    section.blocks.emplace_back(Paragraph{
        fmt::format("without a health check in the service or its image, Swarm stops the old task of {} as soon as the "
                    "new container starts.",
                    text::enumerate(unchecked)),
        "CAREFUL:", "", 0});
  return section;
}

Section reboot_section(const model::Cluster& cluster, const application::Application& application,
                       const stops::RebootOrder& order) {
  Section section{"To reboot all nodes", {}};
  add_batches(cluster.topology, application, order, section);
  section.blocks.emplace_back(plain(
      fmt::format("Of the managers, take {}the leader last. For each batch, drain its nodes, wait until they run no "
                  "tasks, reboot them, and set those that were active to active again:",
                  model::managers_down(cluster.topology).empty() ? "" : "those that are down first, and ")));
  section.blocks.emplace_back(Command{"docker node update --availability drain NODE", 0});
  section.blocks.emplace_back(Command{"docker node ps --filter desired-state=running NODE", 0});
  section.blocks.emplace_back(
      plain("Before the next batch, `docker node ls` must show Ready for every node and Leader or Reachable for every "
            "manager, and `docker service ls` must show all replicas, such as 3/3."));
  std::vector<std::string> quorums;
  for (const application::Part& part : application.parts)
    if (part.kind == application::PartKind::quorum && part.checked()) quorums.push_back(part.id);
  if (!quorums.empty())
    section.blocks.emplace_back(plain(fmt::format(
        "Also wait until every member of {} has caught up: Swarm does not see that.", text::enumerate(quorums))));
  if (cluster.autolock)
    section.blocks.emplace_back(
        plain("The Swarm is autolocked: run `docker swarm unlock` on each manager after its reboot. Until then it has "
              "no vote."));
  if (order.spread_again.empty()) return section;
  section.blocks.emplace_back(plain("Swarm moves no task back by itself. After each batch also run:"));
  for (const failure::ForceUpdate& update : order.spread_again)
    section.blocks.emplace_back(Command{failure::command_of(update), 0});
  add_risks(order.spread_again, section);
  return section;
}

}  // namespace planner::report
