// Writes the sections of the runbook that back up the state of the Swarm, and restore it when no manager is left.
// tests/engines/swarm/locked_on_engines runs both as printed.
// Source: https://docs.docker.com/engine/swarm/admin_guide/#back-up-the-swarm
#include "embedded/backup.md.hpp"
#include "embedded/shared_steps.md.hpp"
#include "embedded/takeover.md.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace backup_md = embedded::backup_md;
namespace shared_steps_md = embedded::shared_steps_md;
namespace takeover_md = embedded::takeover_md;

Markdown cost_of_a_backup(const quorum::Quorum& quorum) {
  if (quorum.tolerated == 0) return backup_md::no_quorum;
  return quorum.tolerated == 1 ? backup_md::none_to_spare : backup_md::one_less_to_spare;
}

Markdown back_up(const model::Cluster& cluster, const quorum::Quorum& quorum) {
  RunbookSteps steps;
  if (cluster.autolock) {
    steps.add(backup_md::lock_off);
    steps.add(shared_steps_md::wait_for_open_key, wait_for("0"));
  }
  steps.add(backup_md::stop_docker);
  steps.add(backup_md::copy_state);
  steps.add(shared_steps_md::start_docker);
  steps.add(shared_steps_md::wait_for_manager, wait_for(docker::kWorkingManager));
  if (cluster.autolock) steps.add(backup_md::lock_on);
  return fill_in(backup_md::back_up, "cost"_is(cost_of_a_backup(quorum))) + steps.text();
}

Markdown condition_for_restore(const model::Cluster& cluster) {
  if (!cluster.autolock) return backup_md::no_manager_left;
  const StepNumbers numbers = number_steps(/*with_takeover=*/false);
  const RunbookSteps steps = new_swarm_steps(cluster.topology, numbers);
  return fill_in(backup_md::locked_without_leader, "copy"_is(steps.letter_of(takeover_md::copy_every_state)),
                 "leave"_is(steps.letter_of(takeover_md::leave_old_swarm)), "last_resort"_is(numbers.last_resort));
}

Markdown restore(const model::Cluster& cluster) {
  RunbookSteps steps;
  steps.add(shared_steps_md::stop_docker);
  steps.add(backup_md::move_state);
  steps.add(backup_md::unpack);
  add_take_over_from_disk(steps, cluster);
  if (cluster.autolock) steps.add(backup_md::lock_on);
  return fill_in(backup_md::restore, "condition"_is(condition_for_restore(cluster))) + steps.text() +
         fill_in(backup_md::join_hosts, "hosts_option"_is(hosts_option(cluster.topology)));
}

}  // namespace

Markdown state_backup(const model::Cluster& cluster, const quorum::Quorum& quorum) {
  return back_up(cluster, quorum) + restore(cluster);
}

}  // namespace planner::runbook
