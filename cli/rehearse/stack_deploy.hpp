#pragma once
// Deploys stacks to the test Swarm, and waits for them, with the code of `swarmplan deploy`.
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "cli/docker/recorder.hpp"
#include "cli/rehearse/rehearsal_context.hpp"
#include "planner/operations/deploy/steady_watch.hpp"

namespace cli {
inline namespace rehearse {

struct ConvertedStack {
  std::string name;
  std::vector<planner::deploy::Recorded> objects = {};  // as the client would send them
  std::string refusal = {};                             // It has the client's error if that rejects the stack.
};

/// Lets the client of the rehearsal convert the stack. Nothing reaches the Swarm.
ConvertedStack convert_stack(const RehearsalContext& context, ClientRun run);

/// Creates what the Swarm lacks of these stacks, without waiting for the tasks. Returns why one was refused, in one
/// sentence followed by the details, or an empty string.
std::string send_stacks(const RehearsalContext& context, const std::vector<ConvertedStack>& stacks);

/// Reads the nodes, services and tasks through the first manager among the sorted `engines` that answers.
std::optional<planner::live::Swarm> read_tasks(const RehearsalContext& context,
                                               const std::vector<planner::drills::EngineIndex>& engines);

/// Reads them through any manager. Retries, because one that has just returned may refuse for a while. Throws Error on
/// timeout.
planner::live::Swarm await_tasks(const RehearsalContext& context);

std::set<std::string> host_names(const RehearsalContext& context,
                                 const std::vector<planner::drills::EngineIndex>& engines);

}  // namespace rehearse
}  // namespace cli
