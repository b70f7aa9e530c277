#include "cli/rehearse/rehearsal_context.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "cli/console/error.hpp"
#include "cli/rehearse/docker.hpp"

namespace cli::inline rehearse {
namespace {

constexpr double kBoot = 600;  // seconds until all engines must answer
/// An engine gives containerd 15 s, which is short where many start at once. systemd would start it again too.
constexpr const char* kTooSlow = "timeout waiting for containerd to start";
constexpr int kMostExits = 3;  // for other reasons; StartLimitBurst of docker.service

/// The nodes that are not Ready, and the managers that are not in the quorum.
std::vector<std::string> missing_in(const RehearsalContext& context, const std::vector<NodeLine>& nodes) {
  std::set<std::string> ready, present;
  for (const NodeLine& node : nodes) {
    if (node.status == "Ready") ready.insert(node.name);
    if (in_quorum(node)) present.insert(node.name);
  }
  std::vector<std::string> missing;
  for (const planner::drills::RehearsedEngine& engine : context.plan.engines)
    if (!ready.contains(engine.name) ||
        (engine.role == planner::model::Role::manager && !present.contains(engine.name)))
      missing.push_back(engine.name);
  return missing;
}

}  // namespace

Engines engines_off(const planner::drills::RehearsalPlan& plan) {
  Engines engines;
  for (const planner::drills::RehearsedEngine& engine : plan.engines)
    engines.push_back({engines.next(), engine.name, engine.address});
  return engines;
}

std::vector<planner::drills::EngineIndex> all_on(const RehearsalContext& context) {
  std::vector<planner::drills::EngineIndex> engines;
  for (const Engine& engine : context.engines)
    if (engine.on()) engines.push_back(engine.number);
  return engines;
}

std::vector<planner::drills::EngineIndex> managers_on(const RehearsalContext& context) {
  std::vector<planner::drills::EngineIndex> managers;
  for (const Engine& engine : context.engines)
    if (engine.on() && context.plan.engines[engine.number].role == planner::model::Role::manager)
      managers.push_back(engine.number);
  return managers;
}

const Engine& first_manager(const RehearsalContext& context) { return context.engines[managers_on(context).front()]; }

std::optional<planner::drills::EngineIndex> leader_among(const RehearsalContext& context,
                                                         const std::vector<NodeLine>& nodes) {
  for (const NodeLine& node : nodes)
    for (const Engine& engine : context.engines)
      if (node.manager == "Leader" && node.name == engine.name) return engine.number;
  return std::nullopt;
}

bool through_a_manager(RehearsalContext& context, const std::vector<std::string>& arguments, double limit,
                       std::string& words) {
  return wait_until(limit, [&] {
    return std::ranges::any_of(managers_on(context), [&](planner::drills::EngineIndex manager) {
      const Outcome outcome = ask(context.programs, context.at(manager), arguments, limit);
      if (!outcome.ok()) words = words_of(outcome);
      return outcome.ok();
    });
  });
}

void restart_exited(RehearsalContext& context) {
  for (Engine& engine : context.engines) {
    if (!engine.on() || !has_died(engine)) continue;
    if (log_end(engine).find(kTooSlow) == std::string::npos && ++engine.exits >= kMostExits)
      throw Error(ExitCode::machine, Message("the engine {} exited {} times. Its last log lines:\n{}", engine.name,
                                             engine.exits, Lines{log_end(engine)}));
    context.speaker.doing(fmt::format("docker exited on {}; starting it again", engine.name));
    boot(engine, context.programs, context.group);
  }
}

void wait_for_engines(RehearsalContext& context) {
  std::vector<Engine*> silent;
  for (Engine& engine : context.engines)
    if (engine.on()) silent.push_back(&engine);
  const bool all = wait_until(kBoot, [&] {
    std::vector<Command> questions;
    for (const Engine* engine : silent)
      questions.push_back(docker(context.programs, *engine, {"version", "--format", "{{.Server.Version}}"}, 10));
    const std::vector<Outcome> answers = run_all(questions);
    std::vector<Engine*> still;
    for (std::size_t i = 0; i < silent.size(); ++i)
      if (!answers[i].ok()) still.push_back(silent[i]);
    silent = std::move(still);
    restart_exited(context);
    return silent.empty();
  });
  if (all) return;
  throw Error(ExitCode::machine, Message("{} engines do not answer after {} s, {} among them. Its last log lines:\n{}",
                                         silent.size(), kBoot, silent.front()->name, Lines{log_end(*silent.front())}));
}

std::vector<std::string> missing_nodes(RehearsalContext& context) {
  restart_exited(context);
  std::vector<std::string> silent;
  for (const planner::drills::EngineIndex manager : managers_on(context)) {
    const auto nodes = nodes_at(context.programs, context.at(manager));
    if (!nodes) {
      silent.push_back(context.at(manager).name);
      continue;
    }
    if (std::vector<std::string> missing = missing_in(context, *nodes); !missing.empty()) return missing;
  }
  const bool none_answers = silent.size() == managers_on(context).size();
  return none_answers ? missing_in(context, {}) : silent;
}

bool wait_until_whole(RehearsalContext& context, double limit) {
  return wait_until(limit, [&] { return missing_nodes(context).empty(); });
}

}  // namespace cli::inline rehearse
