// The order in which all nodes can be rebooted, with what each batch stops.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/loss_survey.hpp"
#include "planner/output/report/simulation_report.hpp"

namespace planner::report {
namespace {

std::string zone_of(const model::Topology& topology, model::NodeIndex node) {
  const model::PlaceIndex place = model::place_of(topology, node);
  return topology.places[model::ancestor(topology, place, model::Level::zone).value_or(place)].id;
}

/// Managers that follow each other with the same effects share a step.
void add_batches(const model::Topology& topology, const application::Application& application,
                 const failure::RebootOrder& order, Section& section) {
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

}  // namespace

std::vector<std::string> batch_effects(const application::Application& application, const failure::RebootBatch& batch) {
  std::map<State, std::vector<std::string>> names;
  std::vector<std::string> interrupted = batch.needs.interrupted, effects;
  for (const auto& [index, outcome] : batch.needs.parts) {
    const application::Part& part = application.parts[index];
    std::erase(interrupted, part.id);
    if (outcome.state == State::unknown ||
        (part.kind != application::Kind::quorum && part.kind != application::Kind::entry))
      names[outcome.state].push_back(part_name(part));
  }
  const std::vector<std::string>& stopped = names[State::stops];
  if (!batch.quorum) effects.emplace_back("leaves the managers without a quorum");
  if (!batch.needs.quorums.empty())
    effects.push_back("can leave " + text::enumerate(batch.needs.quorums) + " without a quorum");
  if (!stopped.empty()) effects.push_back("stops " + text::enumerate(stopped));
  if (!names[State::may_stop].empty()) effects.push_back("can stop " + text::enumerate(names[State::may_stop]));
  if (!interrupted.empty()) effects.push_back("can stop all replicas of " + text::enumerate(interrupted));
  if (!names[State::unknown].empty())
    effects.push_back("is not known to be safe for " + text::enumerate(names[State::unknown]));
  if (batch.needs.traffic) effects.emplace_back("stops the last load balancer");
  if (batch.needs.room && stopped.empty()) effects.emplace_back("leaves some tasks without a node");
  if (effects.empty() && !batch.goals) effects.emplace_back("leaves no reserve for a failure that your goals cover");
  return effects;
}

Section reboot_section(const model::Cluster& cluster, const application::Application& application,
                       const failure::RebootOrder& order) {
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
    if (part.kind == application::Kind::quorum && part.checked()) quorums.push_back(part.id);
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
