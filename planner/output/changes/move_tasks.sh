## Moves tasks by forced updates, and drains nodes. This file is inserted after approve_step.sh.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the script has the other half of some variables
## [functions]

# ---- May a forced update replace the tasks of a service?

has_health_check() {
  [[ ${has_check[$1]-} ]] || return 1
  if has_setting "$1" health=; then return 1; fi
  ! has_setting "$1" health=none
}

has_update_delay() {
  [[ ${delay_of[$1]-} ]] || return 1
  ! has_setting "$1" delay=0s
}

# Without a health check a task counts as running as soon as its container starts, and the update stops the next one.
# A delay holds back the next task, so it does nothing for a service with one replica.
may_force() {
  if is_allowed "update:$1"; then return 0; fi
  if has_health_check "$1"; then return 0; fi
  if has_one_replica "$1"; then return 1; fi
  has_update_delay "$1"
}

# Who accepts an interruption of a service accepts the update that brings its tasks back.
may_force_for_restarts() {
  if is_allowed "$1"; then return 0; fi
  may_force "$1"
}

# can_update SERVICE WHEN: the plan approves it, and it would not continue an update that has failed.
can_update() {
  is_updated_when "$1" "$2" || return 1
  [[ ${policy_of[$1]-} ]] || return 1
  [[ ${update_of[$1]} != *paused ]]
}

# can_move_all SERVICE WHEN
can_move_all() {
  can_update "$1" "$2" || return 1
  may_move "$1" || return 1
  [[ ${running[$1]-0} == "${wanted[$1]}" ]]
}

# A script that was interrupted may have left its own policy on the service.
starts_first() {
  has_one_replica "$1" || return 1
  is_updated_when "$1" start-first || return 1
  [[ ${saved_policy[$1]-${policy_of[$1]-}} == *' start-first '* ]]
}

# A forced update would keep a replica running while it moves the last ones off the nodes of this step.
can_move_last_replicas() {
  if keeps_task "$1"; then return 1; fi
  if is_allowed "$1"; then return 1; fi
  if has_one_replica "$1"; then
    starts_first "$1" || return 1
    can_move_all "$1" start-first
  else
    can_move_all "$1" gathered
  fi
}

moves_before_drain() {
  can_move_last_replicas "$1" || return 1
  may_force "$1"
}

lacks_only_consent() {
  [[ $sparing ]] || return 1
  can_move_last_replicas "$1" || return 1
  ! may_force "$1"
}

# A drain counts as a restart, and an update does not.
moves_to_spare_restarts() {
  can_move_all "$1" drain || return 1
  if has_one_replica "$1"; then return 0; fi
  may_force_for_restarts "$1"
}

must_move() {
  loses_task "$1" || return 1
  if moves_before_drain "$1"; then return 0; fi
  moves_to_spare_restarts "$1"
}

# ---- Forced updates

update_has_ended() {
  look || return 1
  trouble="its state is ${update_of[$1]-}, and it has not reached a further task"
  [[ ${update_of[$1]-} == @(completed|paused) ]]
}

# Gives services their own update policy again. A label keeps it, so that it outlives an interruption.
restore_policies() {
  local name parallelism order action
  for name in "${!saved_policy[@]}"; do
    read -r parallelism order action <<<"${saved_policy[$name]}"
    if [[ ${update_of[$name]} == @(updating|paused) ]]; then
      say "      $name keeps another update policy until its update has ended; its own is: ${saved_policy[$name]}"
    else
      change service update --detach --label-rm swarmplan.policy --update-parallelism="$parallelism" \
        --update-order="$order" --update-failure-action="$action" "$name"
    fi
  done
  saved_policy=()
}

# Of several replicas the old task stops first, because Swarm would count it when it places the new one.
force_update() {
  local options=() order=stop-first doing="replacing the tasks of $1, one at a time"
  if starts_first "$1"; then order=start-first doing="starting a new task of $1 before its old one stops"; fi
  if [[ ${policy_of[$1]} != "1 $order pause" ]]; then
    options=(--label-add "swarmplan.policy=${saved_policy[$1]-${policy_of[$1]}}"
      --update-parallelism=1 "--update-order=$order" --update-failure-action=pause)
  fi
  say "      $doing"
  forget_updates
  change service update --detach --force "${options[@]}" "$1"
  wait_until "the update of $1" update_has_ended "$1"
  [[ ${update_of[$1]} == completed ]] || die "the update of $1 failed: see docker service ps --no-trunc $1"
  restore_policies
}

# drain ID...: pauses the nodes, so that they get no new task, moves the tasks that must not wait for the drain, and
# drains the nodes.
drain() {
  local id name
  for id; do
    if [[ ${availability_of[$id]} == active ]]; then change node update --availability pause "$id"; fi
  done
  for name in "${!updated_when[@]}"; do
    must_move "$name" || continue
    sparing=yes approve
    if must_move "$name"; then force_update "$name"; fi
  done
  for id; do
    if is_drained "$id"; then continue; fi
    approve
    change node update --availability drain "$id"
  done
}
