// The part of the runbook for managers that run and still do not count: the Swarm is autolocked, or their certificates
// have expired.
// lost_for_good.cpp says which step worked on which engine.
// Docker: https://github.com/moby/moby/issues/36852, https://docs.docker.com/engine/swarm/swarm_manager_locking/
// "no VNI provided": after an unlock the new manager can register with the network controller before the locked one is
// removed. That is likely if the state of the engine is in memory, as in a rehearsal, and rare on a disk.
#include "embedded/quorum_lost.md.hpp"
#include "embedded/shared_steps.md.hpp"
#include "planner/output/runbook/runbook_headings.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace quorum_lost_md = embedded::quorum_lost_md;
namespace shared_steps_md = embedded::shared_steps_md;

Runbook autolocked(const StepNumbers& numbers) {
  RunbookSteps steps;
  steps.add(quorum_lost_md::unlock, {.hangs = true});
  return steps.section(kUnlock, fill_in(quorum_lost_md::locked, "message"_is(kUnlock))) +
         Runbook{fill_in(quorum_lost_md::after_unlock, "restore"_is(kRestore), "last_resort"_is(numbers.last_resort))};
}

/// Docker starts the manager anew when it gets the key. If it does so before the network controller has let go of the
/// locked one, the new one is forgotten: seen in 11 of 12 cases with the state in memory, in none on a disk.
/// https://github.com/moby/moby: UnlockSwarm, Controller.SetClusterProvider
Runbook without_networks() {
  RunbookSteps steps;
  steps.add(quorum_lost_md::try_network, {.expected = "unlock-check", .may_fail = true});
  steps.add(quorum_lost_md::lock_off);
  steps.add(shared_steps_md::wait_for_open_key, wait_for("0"));
  steps.add(quorum_lost_md::restart);
  steps.add(shared_steps_md::wait_for_manager, wait_for(docker::kWorkingManager));
  steps.add(quorum_lost_md::lock_on);
  steps.add(quorum_lost_md::wait_for_locked_key, wait_for("ENCRYPTED"));
  return steps.section(kUnlockedNetworks, quorum_lost_md::no_networks);
}

Markdown expired(const model::Cluster& cluster) {
  RunbookSteps steps;
  steps.add(shared_steps_md::stop_docker);
  steps.add(quorum_lost_md::copy_state);
  add_take_over_from_disk(steps, cluster);
  return fill_in(quorum_lost_md::expired, "expired_host"_is(kExpiredHost)) + steps.text();
}

Markdown expired_host() {
  RunbookSteps steps;
  steps.add(quorum_lost_md::remove_expired);
  steps.add(shared_steps_md::leave);
  steps.add(quorum_lost_md::join_expired, {.hands_over = true});
  return fill_in(quorum_lost_md::expired_host) + steps.text();
}

}  // namespace

Runbook uncounted_managers(const model::Cluster& cluster, const StepNumbers& numbers) {
  return Runbook{fill_in(quorum_lost_md::uncounted, "number"_is(numbers.uncounted))} +
         (cluster.autolock ? autolocked(numbers) + without_networks() : Runbook{expired(cluster)}) +
         Runbook{expired_host()};
}

}  // namespace planner::runbook
