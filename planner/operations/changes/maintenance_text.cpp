// Prints an order of reboots or upgrades for people: first what an upgrade breaks, then the batches.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>

#include "planner/base/text/wording.hpp"
#include "planner/operations/changes/maintenance_formats.hpp"
#include "planner/output/report/simulation/simulation_report.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/output/report/verdict/verdict_limits.hpp"

namespace planner::changes {
namespace {

using report::Paragraph;
using report::plain;
using report::Section;

Paragraph item(std::string words) { return {std::move(words), "", "-", 0}; }

std::string sentence(std::string clause) {
  if (!clause.empty()) clause.replace(0, 1, text::upper(clause.substr(0, 1)));
  return clause + ".";
}

/// Describes a known engine fault. With `mixed`, the text names the releases, because the fact says "such an engine".
Paragraph risk_item(const migration::EngineRisk& risk, bool mixed) {
  const docker::EngineFact& fact = *risk.fact;
  const std::string what = mixed || !risk.certain
                               ? fmt::format("with engines {}, {}", docker::write_releases(fact.in), fact.what)
                               : std::string(fact.what);
  return item(sentence(what) + (fact.cure.empty() ? "" : fmt::format(" Fix: {}.", fact.cure)));
}

Section risks_section(std::string title, const std::vector<migration::EngineRisk>& risks,
                      const std::vector<text::Finding>& found, bool mixed) {
  Section section{std::move(title), {}};
  for (const text::Finding& finding : found)
    section.blocks.emplace_back(Paragraph{fmt::format("{}. Fix: {}.", finding.message, finding.help),
                                          finding.severity == text::Severity::error ? "BREAKS:" : "MAY BREAK:", "-",
                                          0});
  for (const migration::EngineRisk& risk : risks) section.blocks.emplace_back(risk_item(risk, mixed));
  if (section.blocks.empty()) section.blocks.emplace_back(plain("No problem is known."));
  return section;
}

Section upgrade_verdict(const PlannedMaintenance& maintained) {
  const migration::Upgrade& upgrade = *maintained.upgrade;
  std::vector<std::string> engines;
  for (const model::EngineGroup& group : maintained.layout.cluster.engines)
    engines.push_back(fmt::format("{} on {}", group.version.empty() ? "an unknown release" : group.version,
                                  text::counted(group.nodes, "node")));
  Section section{"", {plain(fmt::format("The Swarm runs {}.", text::enumerate(engines)))}};
  const auto add = [&](std::string lead, std::string words) {
    section.blocks.emplace_back(Paragraph{std::move(words), std::move(lead), "", 0});
  };
  if (const std::size_t count = upgrade.found_mixed.size() + upgrade.found_after.size(); count > 0)
    add("BEFORE YOU BEGIN:", fmt::format("this upgrade causes {} for your services. See below.",
                                         text::counted(static_cast<int>(count), "problem")));
  if (upgrade.better)
    add("", fmt::format("Choose {} or later: it fixes known faults of {}.", docker::write_release(*upgrade.better),
                        upgrade.target));
  return section;
}

/// Returns the deployed names of the services that may have all their replicas on the nodes of the batch, and that a
/// forced update can move.
std::vector<std::string> gathered_on(const PlannedMaintenance& maintained, const stops::RebootBatch& batch) {
  std::vector<std::string> names;
  const std::vector<std::string> interrupted = batch.outlook.interrupted();
  if (interrupted.empty()) return names;
  for (const failure::ServiceMoves& service : maintained.moves)
    if (service.updatable && service.waits_for_tasks() && std::ranges::count(interrupted, service.name) > 0)
      names.push_back(stackfile::deployed_name(maintained.layout.stack.name, service.name));
  return names;
}

Section batches_section(const PlannedMaintenance& maintained) {
  const model::Topology& topology = maintained.layout.cluster.topology;
  Section section{"Order", {}};
  int number = 0;
  for (const stops::RebootBatch& batch : maintained.order.batches) {
    const model::NodeIndex first = batch.nodes.front();
    const model::PlaceIndex place = model::place_of(topology, first);
    const std::string& zone = topology.places[model::ancestor(topology, place, model::Level::zone).value_or(place)].id;
    const bool manager = model::role_of(topology, first) == model::Role::manager;
    const bool placed = topology.places[place].level != model::Level::node;
    const std::string what = placed ? (manager ? "manager in " : "") + zone : manager ? "manager" : "zone unknown";
    const std::vector<std::string> effects = report::batch_effects(maintained.application, batch);
    const bool apart = !maintained.knows_services() && batch.nodes.size() > 1;
    ++number;
    section.blocks.emplace_back(Paragraph{
        fmt::format("{} ({}){}", fmt::join(names_in(maintained, batch), ", "), what, apart ? ", one at a time" : ""),
        "", fmt::format("{}.", number), 0});
    if (!effects.empty())
      section.blocks.emplace_back(Paragraph{"this " + text::enumerate(effects) + ".", "CAREFUL:", "", 1});
    if (const std::vector<std::string> gathered = gathered_on(maintained, batch); !gathered.empty())
      section.blocks.emplace_back(Paragraph{
          fmt::format("To keep {} running, --apply first pauses the node and moves one task at a time, as `docker "
                      "service update --force --update-parallelism 1` does.",
                      text::enumerate(gathered)),
          "", "", 1});
  }
  return section;
}

/// Returns the deployed names of the services that satisfy the predicate `is`.
std::vector<std::string> services_where(const PlannedMaintenance& maintained,
                                        bool (*is)(const failure::ServiceMoves&)) {
  std::vector<std::string> names;
  for (const failure::ServiceMoves& service : maintained.moves)
    if (is(service)) names.push_back(stackfile::deployed_name(maintained.layout.stack.name, service.name));
  return names;
}

bool moves_without_gap(const failure::ServiceMoves& service) {
  return service.starts_first && service.waits_for_tasks();
}

void add_spreading(const PlannedMaintenance& maintained, Section& section) {
  for (const failure::ForceUpdate& update : maintained.order.spread_again)
    section.blocks.emplace_back(report::Command{failure::command_of(update), 1});
  if (std::ranges::any_of(maintained.order.spread_again,
                          [](const auto& each) { return each.changes_order || each.changes_parallelism; }))
    section.blocks.emplace_back(
        Paragraph{"The options change the update policy until the next deploy. --apply restores it.", "", "", 1});
  std::set<std::string> spread;
  for (const failure::ForceUpdate& update : maintained.order.spread_again) spread.insert(update.service);
  std::vector<std::string> hasty = services_where(maintained, [](const auto& each) { return !each.waits_for_tasks(); });
  std::erase_if(hasty, [&](const std::string& name) { return !spread.contains(name); });
  if (!hasty.empty())
    section.blocks.emplace_back(Paragraph{
        fmt::format("First give {} a health check or an update delay: see the notes.", text::enumerate(hasty)), "", "",
        1});
}

Section routine_section(const PlannedMaintenance& maintained) {
  Section section{"For each batch", {}};
  char letter = 'a';
  const auto add = [&](std::string words) {
    section.blocks.emplace_back(Paragraph{std::move(words), "", fmt::format("{}.", letter++), 0});
  };
  if (const std::vector<std::string> moved = services_where(maintained, moves_without_gap); !moved.empty()) {
    add("If a node runs the only task of one of these services, pause the node and move the task. The update starts "
        "the new task first, so there is no gap:");
    std::ranges::move(report::move_first_commands("NODE", moved, 1), std::back_inserter(section.blocks));
  }
  add("Drain its nodes, and wait until they run no tasks.");
  add(fmt::format("{} them, and set those that were active to active again.",
                  maintained.upgrade ? "Upgrade" : "Reboot"));
  add("Wait until every node is Ready, every manager is reachable, and every service has all its replicas.");
  if (maintained.order.spread_again.empty()) return section;
  add("Spread these services again, because Swarm moves no task back by itself:");
  add_spreading(maintained, section);
  return section;
}

std::vector<std::string> nodes_where(const model::Topology& topology, bool (*is)(const model::Pool&)) {
  std::vector<std::string> names;
  for (const model::Node& node : topology.nodes)
    if (is(topology.pools[node.pool])) names.push_back(node.id);
  return names;
}

void add_note(const std::vector<std::string>& names, std::string_view words, std::vector<std::string>& notes) {
  if (!names.empty()) notes.push_back(fmt::format(fmt::runtime(words), text::enumerate(names)));
}

bool is_interrupted(const failure::ServiceMoves& service) {
  return service.replicas == 1 && service.requirement == failure::ServiceRequirement::needed &&
         !service.may_be_misplaced() && !service.starts_first;
}

/// Lists the services that a drain interrupts, each with its node if that is known: "shop_db (on wrk-1)".
std::vector<std::string> interrupted_services(const PlannedMaintenance& maintained) {
  std::map<std::string_view, const application::Part*> parts;
  for (const application::Part& part : maintained.application.parts)
    if (part.kind == application::PartKind::service) parts.emplace(part.id, &part);
  std::vector<std::string> names;
  for (const failure::ServiceMoves& service : maintained.moves) {
    if (!is_interrupted(service)) continue;
    names.push_back(stackfile::deployed_name(maintained.layout.stack.name, service.name));
    const auto part = parts.find(service.name);
    if (const std::string node = part == parts.end() ? "" : only_node_of(maintained, *part->second); !node.empty())
      names.back() += " (on " + node + ")";
  }
  return names;
}

/// Returns the services that are known only from their replica counts in `docker service ls`.
std::vector<std::string> only_counted(const PlannedMaintenance& maintained) {
  std::vector<std::string> names;
  const stackfile::Stack& stack = maintained.layout.stack;
  if (maintained.layout.dump == nullptr || !maintained.knows_services()) return names;
  std::set<std::string> known;
  for (const model::Service& service : stack.services) known.insert(stackfile::deployed_name(stack.name, service.name));
  for (const live::ReplicaCount& count : maintained.layout.dump->counts)
    if (count.wanted > 0 && !known.contains(count.service)) names.push_back(count.service);
  std::ranges::sort(names);
  return names;
}

void add_service_notes(const PlannedMaintenance& maintained, std::vector<std::string>& notes) {
  using Service = failure::ServiceMoves;
  const auto add = [&](bool (*is)(const Service&), std::string_view words) {
    add_note(services_where(maintained, is), words, notes);
  };
  add_note(interrupted_services(maintained),
           "A drain interrupts each service with one replica: {}. --apply stops before that, unless you pass "
           "--allow SERVICE.",
           notes);
  add([](const Service& each) { return is_interrupted(each) && each.updatable; },
      "To move {} without a gap, add a health check and set `order: start-first` in `update_config`. Do that only if "
      "the program may run twice for a moment.");
  add(moves_without_gap, "Before a drain, --apply moves the only task of {} without a gap.");
  add([](const Service& each) { return each.starts_first && !each.waits_for_tasks(); },
      "With the update order start-first, {} can move before a drain without a gap: pause the node, and run `docker "
      "service update --force`. But without a health check, Swarm stops the old task as soon as the new container "
      "starts. Add one, and --apply moves the task. If the image has one, pass --allow update:SERVICE.");
  add([](const Service& each) { return each.updatable && each.replicas > 1 && !each.waits_for_tasks(); },
      "--apply forces no update of {}, not even to spread or move tasks: without a health check or an update delay, "
      "Swarm stops the next task before the new one serves. Add one of them. If the image has a health check, pass "
      "--allow update:SERVICE.");
  add([](const Service& each) { return each.may_be_misplaced() && each.has_data; },
      "Tasks of {} start on another node without their data. First constrain them to the nodes that have it.");
  add([](const Service& each) { return each.may_be_misplaced() && !each.has_data; },
      "A task of {} that starts on another node is not a member of its quorum. First constrain each to its node.");
  add([](const Service& each) { return each.few_restarts; },
      "A drain counts as a restart, and the restart policy of {} limits restarts. If a task does not come back, run "
      "`docker service update --force`. --apply does that where it is safe.");
  for (const failure::ForceUpdate& update : maintained.order.spread_again)
    if (!update.risk.empty())
      notes.push_back(fmt::format("--apply does not spread {} again: {}.", update.service, update.risk));
}

}  // namespace

std::vector<std::string> names_in(const PlannedMaintenance& maintained, const stops::RebootBatch& batch) {
  std::vector<std::string> names;
  for (const model::NodeIndex node : batch.nodes) names.push_back(maintained.layout.cluster.topology.nodes[node].id);
  return names;
}

std::vector<std::string> maintenance_notes(const PlannedMaintenance& maintained) {
  const model::Cluster& cluster = maintained.layout.cluster;
  std::vector<std::string> notes = maintained.upgrade ? maintained.upgrade->notes : std::vector<std::string>();
  add_note(nodes_where(cluster.topology, [](const model::Pool& pool) { return pool.down; }),
           "The Swarm cannot reach {}. Start or remove each such node before you begin, or pass --allow "
           "missing:NODE to leave it out.",
           notes);
  add_note(nodes_where(cluster.topology,
                       [](const model::Pool& pool) { return pool.availability == model::Availability::pause; }),
           "Swarm starts no task on a paused node. After the reboot, make {} active until the tasks that wait for it "
           "run. --apply does that, and then pauses it again.",
           notes);
  if (maintained.layout.dump == nullptr && model::managers_of(cluster.topology).size() > 1)
    notes.emplace_back("Take the leader last of the managers. `docker node ls` shows it, and --apply finds it.");
  if (cluster.autolock)
    notes.emplace_back("The Swarm is autolocked: run `docker swarm unlock` on each manager after its restart.");
  if (std::ranges::any_of(cluster.topology.pools,
                          [](const model::Pool& pool) { return pool.scaling || !pool.in_swarm; }))
    notes.emplace_back("Autoscaled nodes and machines outside the Swarm are not in this order.");
  std::vector<std::string> quorums;
  for (const model::DataQuorum& quorum : cluster.quorums)
    if (quorum.counts_members()) quorums.push_back(quorum.id);
  add_note(quorums,
           "Swarm sees that a member of {} runs, but not that it has caught up. --apply tests that for swarmplan's "
           "recipes. For any other cluster, it needs a test: pass --ready COMMAND.",
           notes);
  if (!maintained.knows_services()) notes.emplace_back("The services are unknown, so take one node at a time.");
  add_note(only_counted(maintained),
           "The input does not show the tasks of {}, so the order does not spare them. Add the output of `docker "
           "service ps` for them.",
           notes);
  add_service_notes(maintained, notes);
  return notes;
}

namespace {

report::Story maintenance_story(const PlannedMaintenance& maintained, int columns, bool is_applied) {
  const std::optional<migration::Upgrade>& upgrade = maintained.upgrade;
  const std::size_t batches = maintained.order.batches.size();
  report::Story story{maintained.layout.cluster.name,
                      fmt::format("{} in {} {}", upgrade ? "upgrade to " + upgrade->target : "reboot all nodes",
                                  batches, batches == 1 ? "batch" : "batches"),
                      report::files_words(maintained.layout.cluster, maintained.layout.file),
                      {},
                      columns};
  if (batches == 0) {
    story.sections.push_back({"", {Paragraph{"every node runs this release already.", "NOTHING TO DO:", "", 0}}});
    return story;
  }
  if (upgrade)
    story.sections = {upgrade_verdict(maintained),
                      risks_section("While the releases are mixed", upgrade->mixed, upgrade->found_mixed, true),
                      risks_section("New with " + upgrade->target, upgrade->after, upgrade->found_after, false)};
  story.sections.push_back(batches_section(maintained));
  const model::Cluster& cluster = maintained.layout.cluster;
  if (!is_applied) {
    story.sections.push_back(routine_section(maintained));
    story.sections.push_back(single_copy_section(maintained));
  }
  Section notes{"Notes", {}};
  for (std::string& note : maintenance_notes(maintained)) notes.blocks.emplace_back(item(std::move(note)));
  if (maintained.layout.stack.name == model::kUnknownStack && cluster.has_given_stacks())
    notes.blocks.emplace_back(
        item("STACK stands for the name under which the stack is deployed; `--stack NAME=FILE` gives it."));
  if (!notes.blocks.empty()) story.sections.push_back(std::move(notes));
  if (cluster.has_given_stacks()) story.sections.push_back(report::assumed_section(cluster, maintained.application));
  if (!is_applied)
    story.sections.push_back({"",
                              {plain("This command takes the batches, and checks the running Swarm before each one:"),
                               report::Command{maintained.command, 0}}});
  std::erase_if(story.sections, [](const report::Section& section) { return section.blocks.empty(); });
  return story;
}

}  // namespace

Terminal emit_applied_maintenance(const PlannedMaintenance& maintained, int columns) {
  return terminal_lines(report::story_text(maintenance_story(maintained, columns, true)));
}

Terminal emit_maintenance_text(const PlannedMaintenance& maintained, int columns) {
  return terminal_lines(report::story_text(maintenance_story(maintained, columns, false)));
}

}  // namespace planner::changes
