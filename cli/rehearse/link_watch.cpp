// Makes a link slow, lossy or flapping for a while, and watches the Swarm.
#include <fmt/format.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <set>

#include "cli/console/error.hpp"
#include "cli/rehearse/drill.hpp"
#include "cli/rehearse/network.hpp"
#include "cli/rehearse/timed_changes.hpp"

namespace cli::inline rehearse {
namespace {

constexpr double kPoorFor = 60;  // seconds: an election, and the time that a new leader gives the nodes
constexpr int kChangeLimit = 20;

void set_link(RehearsalContext& context, const planner::drills::PoorLink& link, bool poor) {
  for (const auto& [a, b] : link.zones) {
    Passage passage = usual_passage(context.plan, a, b);
    if (poor && link.rtt_ms) passage.delay_ms = static_cast<float>(*link.rtt_ms / 2);
    if (poor) passage.loss = std::max(passage.loss, link.flap > 0 ? 1 : static_cast<float>(link.loss));
    context.between_zones->set(a, b, passage);
    context.between_zones->set(b, a, passage);
  }
}

/// In a process of its own, since an engine may take long to answer.
pid_t start_flapping(RehearsalContext& context, const planner::drills::PoorLink& link) {
  const pid_t process = fork();
  if (process < 0) throw Error(ExitCode::machine, "no process can be started for the flapping link");
  if (process > 0) return process;
  for (bool poor = false;; poor = !poor) {
    pause_for(link.flap);
    set_link(context, link, poor);
  }
}

/// Asks the last leader first, whose answer crosses no link. Returns false if no manager answers.
bool look_at_nodes(RehearsalContext& context, planner::drills::DrillSeen& seen, std::set<std::string>& down) {
  std::vector<planner::drills::EngineIndex> managers = managers_on(context);
  std::partition(managers.begin(), managers.end(),
                 [&](planner::drills::EngineIndex manager) { return manager == seen.leader; });
  for (const planner::drills::EngineIndex manager : managers) {
    const auto nodes = nodes_at(context.programs, context.at(manager));
    const auto leader = nodes ? leader_among(context, *nodes) : std::nullopt;
    if (!leader) continue;
    if (seen.leader && seen.leader != leader) ++seen.link.new_leaders;
    seen.leader = leader;
    seen.sides.front().reachable = static_cast<int>(std::ranges::count_if(*nodes, in_quorum));
    for (const NodeLine& node : *nodes)
      if (node.status == "Down") down.insert(node.name);
    return true;
  }
  return false;
}

}  // namespace

void watch_poor_link(RehearsalContext& context, const planner::drills::PoorLink& link,
                     planner::drills::DrillSeen& seen) {
  std::set<std::string> down;
  seen.sides.resize(1);
  wait_until(kPoorFor, [&] { return look_at_nodes(context, seen, down); });
  set_link(context, link, true);
  const pid_t flapping = link.flap > 0 ? start_flapping(context, link) : 0;
  for (const double end = now() + std::max(kPoorFor, 4 * link.flap); now() < end;) {
    pause_for(2);
    const bool led = look_at_nodes(context, seen, down);
    const std::string name = fmt::format("poor-{:.0f}", now() * 1000);
    if (const auto ms = led ? time_change(context.at(*seen.leader), name, kChangeLimit) : std::nullopt)
      seen.link.changes_ms.push_back(*ms);
    else
      ++seen.link.refused;
  }
  if (flapping > 0) {
    kill(flapping, SIGKILL);
    waitpid(flapping, nullptr, 0);
  }
  set_link(context, link, false);
  seen.sides.front().kept = !seen.link.changes_ms.empty();
  for (const Engine& engine : context.engines)
    if (down.contains(engine.name)) seen.called_down.push_back(engine.number);
}

}  // namespace cli::inline rehearse
