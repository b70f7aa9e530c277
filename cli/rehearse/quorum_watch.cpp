// Does this side of the Swarm have a quorum? Yes, if it committed a change after the failure. No, if every manager
// reports that there is no leader for longer than an election may take.
#include <fmt/format.h>

#include <algorithm>

#include "cli/rehearse/docker.hpp"
#include "cli/rehearse/drill.hpp"

namespace cli::inline rehearse {
namespace {

/// Seconds without a leader on all managers after which a predicted loss is confirmed: the longest election, 19 ticks
/// of a second, and a margin. https://github.com/moby/swarmkit: manager/state/raft/raft.go
constexpr double kElection = 20;

/// If the quorum should survive, the same error ends nothing: an election may fail and be repeated until the drill's
/// own limit.
bool says_no_leader(const Outcome& outcome) {
  return outcome.err.find("does not have a leader") != std::string::npos ||
         outcome.err.find("deadline exceeded") != std::string::npos;
}

/// A harmless change that needs a majority: creates a config that no service uses.
bool commits(const RehearsalContext& context, const Engine& engine) {
  const std::string name = fmt::format("rehearsal-{:.0f}-{}", now() * 1000, engine.number.value());
  return run_program(docker(context.programs, engine, {"config", "create", "--label", "swarmplan=rehearsal", name, "-"},
                            5, "committed\n"))
      .ok();
}

}  // namespace

void QuorumWatch::look() {
  if (settled) return;
  if (side.managers.empty()) {
    settled = true;
    return;
  }
  std::vector<Command> questions;
  for (const planner::drills::EngineIndex manager : side.managers)
    questions.push_back(node_list(context.programs, context.at(manager)));
  const std::vector<Outcome> answers = run_all(questions);
  for (std::size_t i = 0; i < answers.size(); ++i) {
    if (!answers[i].ok() || !commits(context, context.at(side.managers[i]))) continue;
    seen.kept = settled = true;
    answering = side.managers[i];
    return;
  }
  for (const Outcome& answer : answers)
    if (!answer.ok() && !answer.timed_out) seen.words = words_of(answer);
  // A manager that does not answer in time may still have a leader.
  if (std::ranges::any_of(answers, [](const Outcome& answer) { return !answer.timed_out && !says_no_leader(answer); }))
    silent_since = -1;
  if (!std::ranges::all_of(answers, says_no_leader)) return;
  if (silent_since < 0) silent_since = now();
  settled = !side.kept && now() - silent_since >= kElection;
}

}  // namespace cli::inline rehearse
