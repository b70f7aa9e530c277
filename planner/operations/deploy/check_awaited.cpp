// Looks at the services that a deploy leaves out, although others in it wait for them. `after` between stacks and
// service_completed_successfully within a stack are one relation.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/text/wording.hpp"
#include "planner/operations/deploy/refusals.hpp"
#include "planner/operations/deploy/task_tally.hpp"

namespace planner::deploy {
namespace {

/// `job` is a service of `earlier`, and `change` one of `later`.
bool awaits(const ServiceChange& change, const RequestedStack& later, const RequestedService& job,
            const RequestedStack& earlier) {
  if (change.requested == nullptr) return false;
  return &later == &earlier ? later.stage_of(*change.requested).jobs.contains(job.key())
                            : std::ranges::count(later.after, earlier.name) > 0;
}

/// The old migration often fails on the newer schema, and that must not prevent a rollback.
bool returns_to_previous_spec(const ServiceChange& change, const Swarm& swarm) {
  return change.running != nullptr && change.running->previous &&
         differences_of(comparable_spec(*change.running->previous, swarm.network_names), *change.target.comparable)
             .empty();
}

void refuse_for_failed_job(const Check& check, const ServiceChange& job, const std::vector<std::string>& waiting) {
  check.refuse({job.name(),
                fmt::format("The job {} has failed, and {} {} for it: {}", job.name(), text::folded(waiting, 4),
                            waiting.size() == 1 ? "waits" : "wait", tally_of(*job.running, true).own_error),
                fmt::format("Run the job again first: {} {}\nFor a rollback, the old job need not succeed.",
                            check.request.command, job.name()),
                {"job:" + job.name()}});
}

void check_left_out(const Check& check, const RequestedStack& earlier, StackChanges& later) {
  std::vector<std::string> differing;
  for (const RequestedService& awaited : earlier.services) {
    if (check.request.has(awaited)) continue;
    bool is_awaited = false;
    std::vector<std::string> released;
    for (const ServiceChange& each : later.services) {
      if (!awaits(each, *later.stack, awaited, earlier)) continue;
      is_awaited = true;
      if (each.action != Action::none && !returns_to_previous_spec(each, check.swarm)) released.push_back(each.name());
    }
    if (!is_awaited) continue;
    const ServiceChange change = compare_service(awaited, check.request, check.swarm, {});
    if (change.running == nullptr || !change.settings.empty())
      differing.push_back(awaited.name);
    else if (change.action == Action::run && !released.empty())
      refuse_for_failed_job(check, change, released);
    else if (change.runs_once() && !has_finished(*change.running, tally_of(*change.running, true)))
      later.remarks.push_back(fmt::format("It waits for the job {}, which has {}.", awaited.name,
                                          change.action == Action::run ? "failed" : "not finished"));
  }
  if (!differing.empty())
    later.remarks.push_back(fmt::format("It waits for {}, which {} not deployed now and {} from your files.",
                                        text::enumerate(differing), differing.size() == 1 ? "is" : "are",
                                        differing.size() == 1 ? "differs" : "differ"));
}

}  // namespace

void check_awaited(const Check& check) {
  for (StackChanges& later : check.changes.stacks)
    for (const RequestedStack& earlier : check.request.stacks) {
      if (check.request.has_whole(earlier)) continue;
      check_left_out(check, earlier, later);
      if (!earlier.is_recorded && std::ranges::count(later.stack->after, earlier.name) > 0)
        later.remarks.push_back(fmt::format("It comes after {}, which could not be compared.", earlier.name));
    }
}

}  // namespace planner::deploy
