#include "cli/deploying/trial_deploy.hpp"

#include <sstream>

#include "cli/deploying/rollout.hpp"
#include "planner/operations/deploy/change_list.hpp"

namespace cli {
inline namespace deploying {

std::string send_for_trial(const Command& dial_stdio, const planner::deploy::RequestedStack& stack) {
  namespace deploy = planner::deploy;
  constexpr int kSecondsToRemoveJob = 120;
  deploy::Request request{{stack}};
  request.resolve = deploy::Resolve::never;  // The nodes have the images, and reach no registry.
  Engine engine(dial_stdio);
  SwarmReader reader(engine);
  const planner::live::Swarm swarm = reader.read_all();
  deploy::Changes changes = deploy::plan_trial(request, swarm);
  if (!changes.refusals.empty()) return deploy::list_of_problems(changes.refusals);

  std::stringstream unused;
  Streams streams{unused, unused, unused};
  const deploy::Check plan{request, swarm, changes};
  const RolloutOptions options{.timeout = kSecondsToRemoveJob, .waits = false, .shows_progress = false};
  const std::optional<RolloutFailure> failure = Rollout(engine, reader, plan, options, streams).deploy();
  return failure ? deploy::list_of_problems(failure->problems) : "";
}

}  // namespace deploying
}  // namespace cli
