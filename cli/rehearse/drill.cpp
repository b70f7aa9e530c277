#include "cli/rehearse/drill.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <signal.h>

#include <algorithm>
#include <chrono>
#include <iterator>
#include <sstream>

#include "cli/rehearse/docker.hpp"
#include "cli/rehearse/down_events.hpp"
#include "cli/rehearse/network.hpp"
#include "cli/rehearse/services.hpp"
#include "planner/commands/drills/drill_verdict.hpp"

namespace cli::inline rehearse {
namespace {

using planner::drills::Drill;
using planner::drills::DrillKind;
using planner::drills::DrillSeen;
using planner::drills::EngineIndex;

// Seconds. A lost quorum shows after two election timeouts; nodes become Down after up to 71 s by default.
constexpr double kWatch = 400;
constexpr double kReturn = 600;
constexpr double kPartialCut = 25;  // that nobody is Down proves nothing before three heartbeats are missed

struct Watched {
  RehearsalContext& context;
  const Drill& drill;
  int number;
  DrillSeen seen{};
  double start = 0;
  TaskCount lasting{};  // tasks that ran after the loss; with a poor link, before it
  Unlocking unlocking{context};
  std::chrono::system_clock::time_point began = std::chrono::system_clock::now();

  void doing(const std::string& what) const {
    context.speaker.doing(2 + number, fmt::format("{}: {}", drill.title, what));
  }
  std::vector<EngineIndex> find(const std::vector<NodeLine>& nodes, bool (*wanted)(const NodeLine&)) const;
  bool set_availability(const std::vector<EngineIndex>& which, const char* word) const;
  void happen();
  void watch_quorum();
  void watch_link();
  void note_trouble(const std::string& words) {
    if (!words.empty()) seen.trouble = words;
  }
  void deploy();
  void watch_services();
  void watch_return();
  void force_updates();
  TaskCount count(std::vector<int> planner::drills::ServiceSeen::*moment, const std::vector<EngineIndex>& engines);
  void watch_nodes(QuorumWatch& side, const planner::drills::DrillSide& foretold, planner::drills::SideSeen& reported);
  void start_missing();
  void undo();
  void unlock();
  void forget_changes() const;
  void note_down();
};

std::vector<EngineIndex> Watched::find(const std::vector<NodeLine>& nodes, bool (*wanted)(const NodeLine&)) const {
  std::vector<EngineIndex> found;
  for (const Engine& engine : context.engines)
    if (std::ranges::any_of(nodes, [&](const NodeLine& node) { return node.name == engine.name && wanted(node); }))
      found.push_back(engine.number);
  return found;
}

bool is_down(const NodeLine& node) { return node.status == "Down"; }
bool is_drained(const NodeLine& node) { return node.availability == "Drain"; }

bool takes(const Drill& drill, std::optional<EngineIndex> engine) {
  const auto parts_it = [&](const auto& pair) { return pair.first == engine || pair.second == engine; };
  return engine && (std::ranges::binary_search(drill.down, *engine) || std::ranges::any_of(drill.parted, parts_it));
}

void Watched::note_down() {
  std::vector<EngineIndex> witnesses, all;
  std::ranges::set_difference(managers_on(context), drill.down, std::back_inserter(witnesses));
  std::ranges::set_union(seen.ever_down, marked_down_since(context, witnesses, began), std::back_inserter(all));
  seen.ever_down = std::move(all);
}

/// Uses any manager that accepts the change.
bool Watched::set_availability(const std::vector<EngineIndex>& which, const char* word) const {
  return std::ranges::all_of(which, [&](EngineIndex engine) {
    return wait_until(kWatch, [&] {
      return std::ranges::any_of(managers_on(context), [&](EngineIndex manager) {
        return ask(context.programs, context.at(manager),
                   {"node", "update", "--availability", word, context.at(engine).name})
            .ok();
      });
    });
  });
}

void Watched::happen() {
  wait_until(kWatch, [&] {
    const auto nodes = nodes_at(context.programs, context.at(managers_on(context).front()));
    if (!nodes) return false;
    seen.were_drained = find(*nodes, is_drained);
    seen.lost_leader = takes(drill, leader_among(context, *nodes));
    return true;
  });
  began = std::chrono::system_clock::now();
  start = now();
  switch (drill.kind) {
    case DrillKind::drain:
      if (!set_availability(drill.drained, "drain")) seen.trouble = "nodes could not be drained";
      break;
    case DrillKind::stop:
      for (const EngineIndex engine : drill.down) kill(context.at(engine).first, SIGTERM);
      for (const EngineIndex engine : drill.down) shut_down(context.at(engine));
      break;
    case DrillKind::fail:
      for (const EngineIndex engine : drill.down) plug(context.programs, machine_of(engine), false);
      for (const EngineIndex engine : drill.down) cut_power(context.at(engine));
      break;
    case DrillKind::cut:
    case DrillKind::one_way:
    case DrillKind::slow:
    case DrillKind::lossy:
    case DrillKind::flap:
    case DrillKind::update: break;
  }
  cut(context.programs, context.plan.engines, drill);
}

/// Waits until the side with the quorum lists exactly the expected nodes as Down and counts its managers.
void Watched::watch_nodes(QuorumWatch& side, const planner::drills::DrillSide& foretold,
                          planner::drills::SideSeen& reported) {
  std::vector<EngineIndex> expected, drained;
  for (const Engine& engine : context.engines)
    if (!std::ranges::binary_search(foretold.engines, engine.number)) expected.push_back(engine.number);
  std::ranges::set_difference(drill.drained, seen.were_drained, std::back_inserter(drained));
  if (foretold.meshed && !expected.empty())
    doing(fmt::format("waiting until {} Down",
                      expected.size() == 1 ? std::string("1 node is") : fmt::format("{} nodes are", expected.size())));
  const bool all = wait_until(kWatch, [&] {
    auto nodes = nodes_at(context.programs, context.at(*side.answering));
    for (std::size_t i = 0; !nodes && i < foretold.managers.size(); ++i)
      nodes = nodes_at(context.programs, context.at(foretold.managers[i]));
    if (!nodes) return false;
    seen.called_down = find(*nodes, is_down);
    seen.called_drained.clear();
    std::ranges::set_difference(find(*nodes, is_drained), seen.were_drained, std::back_inserter(seen.called_drained));
    reported.reachable = static_cast<int>(std::ranges::count_if(*nodes, in_quorum));
    seen.leader = leader_among(context, *nodes);
    if (!drill.by_leader.empty())
      return now() - start >= kPartialCut &&
             seen.called_down == planner::drills::predicted_down(context.plan, drill, seen.leader);
    if (!foretold.meshed) return true;
    return seen.called_down == expected && seen.called_drained == drained &&
           reported.reachable == static_cast<int>(foretold.managers.size());
  });
  if (all && foretold.kept && foretold.meshed) seen.noticed = now() - start;
}

void Watched::watch_quorum() {
  std::vector<QuorumWatch> sides;
  for (const planner::drills::DrillSide& side : drill.sides) sides.emplace_back(context, side);
  doing("waiting for its managers to answer");
  wait_until(kWatch, [&] {
    for (QuorumWatch& side : sides) side.look();
    return std::ranges::all_of(sides, [](const QuorumWatch& side) { return side.settled; });
  });
  for (std::size_t i = 0; i < sides.size(); ++i) {
    planner::drills::SideSeen& reported = seen.sides.emplace_back(sides[i].seen);
    if (reported.kept) watch_nodes(sides[i], drill.sides[i], reported);
    if (!drill.kept && sides[i].silent_since >= 0)
      seen.noticed = std::max(seen.noticed.value_or(0), sides[i].silent_since - start);
  }
}

void Watched::watch_link() {
  doing("watching the Swarm");
  watch_poor_link(context, *drill.link, seen);
  if (!context.plan.stack.empty()) count(&planner::drills::ServiceSeen::after, all_on(context));
}

/// Removes the config that the quorum check created.
void Watched::forget_changes() const {
  for (const EngineIndex manager : managers_on(context)) {
    const Outcome listed =
        ask(context.programs, context.at(manager), {"config", "ls", "-q", "--filter", "label=swarmplan=rehearsal"});
    if (!listed.ok()) continue;
    std::vector<std::string> words{"config", "rm"};
    std::istringstream ids(listed.out);
    for (std::string id; ids >> id;) words.push_back(id);
    if (words.size() > 2) ask(context.programs, context.at(manager), words);
    return;
  }
}

/// The first step of the runbook: starts only as many managers as the quorum lacks.
void Watched::start_missing() {
  std::vector<EngineIndex> missing;
  for (const EngineIndex engine : drill.down)
    if (context.plan.engines[engine].role == planner::model::Role::manager &&
        static_cast<int>(missing.size()) < drill.majority - drill.left)
      missing.push_back(engine);
  if (drill.kept || drill.sides.size() > 1 || missing.empty()) return;
  seen.started = static_cast<int>(missing.size());
  doing("starting the missing managers");
  const double from = now();
  for (const EngineIndex engine : missing) {
    plug(context.programs, machine_of(engine), true);
    boot(context.at(engine), context.programs, context.group);
  }
  wait_for_engines(context);
  unlock();
  const planner::drills::DrillSide majority{managers_on(context), managers_on(context), true, true};
  QuorumWatch watch(context, majority);
  const bool led = wait_until(kWatch, [&] {
    watch.look();
    return watch.settled;
  });
  if (led) seen.led_again = now() - from;
}

void Watched::unlock() {
  if (!unlocking.unlock()) seen.trouble = unlocking.trouble;
  seen.unlocked = static_cast<int>(unlocking.unlocked.size());
}

void Watched::undo() {
  start_missing();
  if (!drill.down.empty()) doing("starting all nodes again");
  const double from = now();
  heal(context.programs, context.plan.engines, drill);
  for (const EngineIndex engine : drill.down) {
    if (context.at(engine).on()) continue;
    plug(context.programs, machine_of(engine), true);
    boot(context.at(engine), context.programs, context.group);
  }
  wait_for_engines(context);
  unlock();
  std::vector<EngineIndex> drained;
  std::ranges::set_difference(drill.drained, seen.were_drained, std::back_inserter(drained));
  const bool active = set_availability(drained, "active");
  doing("waiting until the Swarm is complete again");
  const bool whole = active && wait_until_whole(context, kReturn);
  if (!unlocking.restore_networks()) seen.trouble = unlocking.trouble;
  seen.without_networks = unlocking.without_networks;
  if (whole && (unlocking.without_networks == 0 || wait_until_whole(context, kReturn))) seen.recovered = now() - from;
  forget_changes();
}

TaskCount Watched::count(std::vector<int> planner::drills::ServiceSeen::*moment,
                         const std::vector<EngineIndex>& engines) {
  TaskCount tasks = count_tasks(context, engines);
  for (std::size_t i = 0; i < seen.services.size(); ++i) seen.services[i].*moment = tasks.zones[i];
  return tasks;
}

void Watched::deploy() {
  if (context.plan.stack.empty()) return;
  doing("deploying stack.yml");
  seen.services.resize(context.plan.services.size());
  note_trouble(deploy_stack(context));
  lasting = count(&planner::drills::ServiceSeen::before, all_on(context));
}

/// With a quorum, waits until all tasks are placed again. Without one nothing is placed, and that is checked too.
void Watched::watch_services() {
  if (context.plan.stack.empty()) return;
  std::vector<EngineIndex> engines = all_on(context);
  for (std::size_t i = 0; i < seen.sides.size(); ++i)
    if (seen.sides[i].kept) engines = drill.sides[i].engines;
  std::erase_if(engines, [&](EngineIndex engine) { return std::ranges::binary_search(seen.called_down, engine); });
  if (drill.kept) {
    doing("waiting until its services have settled");
    note_trouble(await_rest(context, kWatch, engines, "the loss"));
  }
  lasting = count(&planner::drills::ServiceSeen::after, engines);
}

/// Checks that running tasks do not move when the nodes return.
void Watched::watch_return() {
  note_down();
  if (context.plan.stack.empty()) return;
  doing("checking the tasks after the return");
  note_trouble(await_rest(context, kWatch, all_on(context), "the return"));
  if (drill.for_good) lasting.ids.clear();  // tasks may restart
  const TaskCount back = count(&planner::drills::ServiceSeen::returned, all_on(context));
  note_down();
  int& stopped = drill.link ? seen.link.tasks_restarted : seen.moved;
  for (const std::string& id : lasting.ids) stopped += back.ids.contains(id) ? 0 : 1;
  force_updates();
  if (const std::string left = remove_stack(context); seen.trouble.empty()) seen.trouble = left;
}

/// Runs the force-updates that the report and RUNBOOK.md recommend, to spread the tasks evenly again.
void Watched::force_updates() {
  if (drill.mend.empty() || drill.for_good) return;
  doing(fmt::format("{}", fmt::join(drill.mend, "; ")));
  const double from = now();
  if (const std::string wrong = mend(context, drill.mend); wrong.empty())
    seen.mended = now() - from;
  else
    seen.trouble = wrong;
  count(&planner::drills::ServiceSeen::mended, all_on(context));
}

}  // namespace

DrillSeen run_drill(RehearsalContext& context, int number) {
  return run_drill(context, context.plan.drills[static_cast<std::size_t>(number)], number, [](double) {});
}

DrillSeen run_drill(RehearsalContext& context, const Drill& drill, int number,
                    const std::function<void(double)>& meanwhile) {
  Watched watched{context, drill, number};
  watched.doing("begins");
  keep_unlock_key(context);
  watched.deploy();
  watched.happen();
  if (watched.drill.link) {
    watched.watch_link();
  } else {
    watched.watch_quorum();
    watched.note_down();
    watched.watch_services();
  }
  meanwhile(watched.start);
  watched.note_down();
  if (watched.drill.for_good) {
    watched.doing("following RUNBOOK.md without the dead managers");
    recover_for_good(context, watched.drill, watched.seen);
  } else {
    watched.undo();
  }
  watched.watch_return();
  return watched.seen;
}

}  // namespace cli::inline rehearse
