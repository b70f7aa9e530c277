## This template becomes migrate.sh, which changes a Swarm from one layout to another. migration_script.cpp adds the
## data.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the data and the shared functions have the other half of some variables
## [head]
#
# Runs on the operator's machine, not on a node. Needs bash 4.4 or later; `migrate.sh --help` explains the options.
# Printed by swarmplan migrate. Every remote command goes through ssh, or the program that SWARMPLAN_ON names. A join
# token goes through its standard input and is never printed.
#
# To review it, read the plan, which comes first, and then start at "The run", near the end. Lines with "# ----"
# divide the rest.
#
# Label values and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2004,SC2015,SC2016,SC2030,SC2031,SC2034,SC2254,SC2317
set -euo pipefail
set +x # tracing would print the join token
shopt -s extglob
export LC_ALL=C
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: migrate.sh [--dry-run] [--hosts FILE] [--allow NAME]... [--timeout SECONDS]

Changes a running Swarm from one layout to another, one step at a time.

  --dry-run          look at the Swarm, say which steps are left and which are not safe now, change nothing
  --hosts FILE       addresses that replace those of the layouts, see below
  --allow NAME       accept one risk; the message with which the script stops has the NAME
  --timeout SECONDS  how long to wait for a node, a service or the next task of an update; default 300

It stops unless the managers, nodes and services are as the plan expects. After an interruption run it again.
Set SWARMPLAN_ON=PROGRAM to run remote commands as `PROGRAM HOST COMMAND...` instead of through ssh.

Exit code: 0 done, 1 stopped or incomplete, 2 wrong arguments.
END
}
## [steps] follows move_tasks.sh.

# ---- The stages: the managers at the start, and after each change of a role

patience=300 stages=() checks=()
reached=0 # the stage of the Swarm
passed=0  # the stage after the steps so far

own_flag() { false; }
own_option() { false; }
cannot_move() { false; } # no node comes back
stage() { stages+=("$*"); }

is_now_in() {
  read_nodes || return 1
  has_managers "${stages[$1]}"
}

find_stage() {
  read_nodes || return 1
  for ((reached = ${#stages[@]} - 1; reached >= 0; reached--)); do
    if has_managers "${stages[reached]}"; then return 0; fi
  done
  return 1
}

# check COMMAND...: an election or a change of a role may be under way, so a difference gets a few seconds.
check() {
  if holds_within "$(short_patience)" "$@"; then return 0; fi
  [[ $trouble != 'no manager'* ]] || die "$trouble"
  complain "the Swarm is not as the plan expects: $trouble"
  die 'start the managers that are unreachable, or plan again from a new snapshot'
}

is_lost_manager() { [[ " ${stages[reached]} " == *" $1:unreachable "* ]]; }

# ---- Which tasks does a step stop?

changes=() # what the step gives its node, as KEY=VALUE; a drain has none

# breaks_constraint SERVICE KEY VALUE: a node with that value may not run it.
breaks_constraint() {
  local others=${settings_of[$1]//"|$2==$3|"/|}
  if [[ $others == *"|$2=="* ]]; then return 0; fi
  has_setting "$1" "$2!=$3"
}

step_stops() {
  local each
  ((${#changes[@]})) || return 0
  [[ ${settings_of[$1]-} ]] || return 0
  for each in "${changes[@]}"; do
    plain "$each"
    if breaks_constraint "$1" "${plain%%=*}" "${plain#*=}"; then return 0; fi
  done
  return 1
}

# set_changes ACTION WORD...
set_changes() {
  local word
  changes=()
  case $1 in
    promote) changes=(node.role=manager) ;;
    demote) changes=(node.role=worker) ;;
    label)
      for word in "${@:3}"; do
        if [[ $word == +* ]]; then changes+=("node.labels.${word#+}"); else changes+=("node.labels.${word#-}="); fi
      done
      ;;
  esac
}

# ---- One step. These functions use `action`, `node` and `id` of `step`.

at=0 skipped='' incomplete=''

changes_role() { [[ $1 == @(promote|demote) ]]; }
expect_ready_only() { [[ ${planned_as[$node]} == any ]] || planned_as[$node]=ready; }

# Neither a lost manager nor labels that no task depends on need a complete Swarm.
may_stop_tasks() {
  case $action in
    join | leave) false ;;
    demote) ! is_lost_manager "$node" ;;
    label)
      wait_until 'a manager to answer' look
      ((${#changes[@]})) || return 1
      ((${#taken[@]}))
      ;;
    *) true ;;
  esac
}

try_step() {
  [[ $id ]] || return 0
  may_stop_tasks || return 0
  if [[ $action == drain ]]; then sparing=yes approve; else approve; fi
}

require_node() {
  if [[ $action == join ]]; then return 0; fi
  [[ $id ]] || die "the Swarm has no node $node: plan again from a new snapshot"
}

put_in_step() {
  if [[ $action == join ]]; then return 0; fi
  if [[ $id ]]; then away[$id]=yes; fi
}

# takes_no_more_tasks WORD...
takes_no_more_tasks() {
  case $action in
    drain) true ;;
    label) [[ $1 == pause ]] ;;
    *) false ;;
  esac
}

# step TITLE ACTION NAME WORD...
step() {
  local title=$1 action=$2 node=$3 id
  shift 3
  at=$((at + 1)) skipped='' away=() voters=${stages[reached]}
  set_changes "$action" "$@"
  if changes_role "$action"; then passed=$((passed + 1)); fi
  if [[ $action == leave ]]; then planned_as[$node]=any; fi
  check is_now_in "$reached"
  id=${id_of[$node]-}
  put_in_step
  if "is_done_$action" "$@"; then
    skipped=yes settling=yes
    say "[$at/$total] done already: $title"
  elif [[ $dry_run ]]; then
    say "[$at/$total] to do: $title"
    try_step
  else
    say "[$at/$total] $title"
    require_node
    "do_$action" "$@"
  fi
  if takes_no_more_tasks "$@"; then expect_ready_only; fi
}

afterwards() { [[ $skipped ]] || say "      $1"; }

held_back() {
  incomplete=yes
  complain "$1"
}

# A stop between two changes of roles could leave the Swarm exposed, so their risks are named before the first step.
foresee() (
  step() {
    changes_role "$2" || return 0
    if is_lost_manager "$3"; then return 0; fi
    set_changes "$2"
    away=(["${id_of[$3]-none}"]=yes)
    read_tasks || die "$trouble"
    find_risks
  }
  afterwards() { :; }
  held_back() { :; }
  wait_until 'a manager to answer' look
  steps
  stop_unless_clear 'a change of a role is not safe now'
)

# ---- Join

node_is_ready() {
  read_nodes || return 1
  is_ready "${id_of[$node]-none}"
}

is_done_join() { is_ready "${id:-none}"; }

# Docker's command gives up after 20 seconds, but the engine keeps trying: its state is then pending.
join_swarm() {
  local token manager answer options=(--availability drain)
  if [[ $id ]]; then change node rm --force "$id"; fi
  if [[ ${address_of[$node]} ]]; then options+=(--advertise-addr "${address_of[$node]}"); fi
  manager=$(swarm node inspect --format '{{.ManagerStatus.Addr}}' self) || die "docker node inspect failed on $control"
  token=$(swarm swarm join-token --quiet worker) || die "docker swarm join-token failed on $control"
  if answer=$(printf '%s\n' "$token" | on_machine "$node" sh -c \
    'IFS= read -r token && exec docker swarm join --token "$token" "$@"' sh "${options[@]}" "$manager" 2>&1); then
    return 0
  fi
  [[ $answer == *'continue in the background'* ]] || die "docker swarm join failed on $node: $answer"
}

is_in_other_swarm() {
  [[ $membership == active/* ]] || return 1
  read_nodes || return 1
  [[ -z ${state_of[${own_id:-none}]-} ]]
}

do_join() {
  ask_engine "$node" || die "$trouble"
  [[ $own_name == "$node" ]] || die "the engine of $node has another host name: $own_name"
  if [[ $membership == inactive/* ]]; then
    join_swarm
  elif is_in_other_swarm; then
    die "$node belongs to another Swarm: run docker swarm leave there, if that Swarm is not needed"
  fi
  wait_until "$node to be Ready" node_is_ready
}

# ---- Label. The words are AVAILABILITY [+KEY=VALUE | -KEY]...; AVAILABILITY may be empty.

is_done_label() {
  local word labels format='{{range $k, $v := .Spec.Labels}}{{$k}}={{$v}}{{println}}{{end}}'
  [[ $id ]] || return 1
  if [[ $1 ]]; then [[ ${availability_of[$id]} == "$1" ]] || return 1; fi
  labels=$'\n'$(swarm node inspect --format "$format" "$id")$'\n'
  for word in "${@:2}"; do
    case $word in
      +*) [[ $labels == *$'\n'"${word#+}"$'\n'* ]] || return 1 ;;
      -*) [[ $labels != *$'\n'"${word#-}="* ]] || return 1 ;;
    esac
  done
}

do_label() {
  local word options=()
  if [[ $1 ]]; then options+=(--availability "$1"); fi
  for word in "${@:2}"; do
    if [[ $word == +* ]]; then
      options+=(--label-add "${word#+}")
    elif ! is_done_label '' "$word"; then
      options+=(--label-rm "${word#-}")
    fi
  done
  if may_stop_tasks; then
    approve
    change node update "${options[@]}" "$id"
    emptied=yes settle
  else
    change node update "${options[@]}" "$id"
  fi
}

# ---- Promote and demote

engine_is() {
  ask_engine "$node" || return 1
  [[ $membership == "$1" ]]
}

works_as_manager() {
  is_now_in "$passed" || return 1
  engine_is active/true || return 1
  docker_on "$node" node ls -q &>/dev/null
}

# Swarm calls a new manager reachable before it has caught up, and the script may have been interrupted in between.
is_done_promote() {
  ((passed <= reached)) || return 1
  if ((passed < reached)); then return 0; fi
  [[ $dry_run ]] || wait_until "$node to work as a manager" works_as_manager
}

do_promote() {
  wait_until "$node to be Ready" node_is_ready
  is_the_machine "$node" || die "$trouble"
  approve
  change node promote "$id"
  holds_within "$patience" works_as_manager ||
    die "$node is not a reachable manager after $patience seconds: $trouble. The other managers must reach its port" \
      '2377. An engine before 26.1.4 may also need a restart. If its log says "failed to renew the certificate",' \
      'restart docker on the leader while all other managers are reachable'
  reached=$passed voters=${stages[passed]}
  emptied=yes settle
}

is_done_demote() { ((passed <= reached)); }

demote_node() {
  change node demote "$id"
  wait_until "$node to leave the Raft group" is_now_in "$passed"
  reached=$passed voters=${stages[passed]} avoided=''
}

do_demote() {
  avoided=$node
  if is_lost_manager "$node"; then
    check is_now_in "$reached"
    demote_node
  else
    approve
    demote_node
    wait_until "$node to work as a worker" engine_is active/false
    emptied=yes settle
  fi
}

# ---- Drain and leave

is_done_drain() {
  [[ $id ]] || return 0
  is_drained "$id"
}

do_drain() {
  sparing=yes approve
  drain "$id"
  expect_ready_only
  emptied=yes settle
}

is_done_leave() { [[ -z $id ]]; }
is_down() { [[ ${state_of[$id]-Down} == Down ]]; }

state_is_known() {
  read_nodes || return 1
  [[ ${state_of[$id]-} != Unknown ]]
}

leave_swarm() {
  local answer
  ask_engine "$node" || die "$trouble"
  [[ $membership == inactive/* ]] || wait_until "$node to work as a worker" engine_is active/false
  emptied=yes approve
  is_drained "$id" || die "$node is up and not drained: plan again from a new snapshot"
  is_the_machine "$node" || return 0
  answer=$(docker_on "$node" swarm leave 2>&1) || die "docker swarm leave failed on $node: $answer"
}

may_be_removed() {
  if is_down; then return 0; fi
  is_drained "$id"
}

do_leave() {
  wait_until "the state of $node" state_is_known
  is_down || leave_swarm
  check is_now_in "$reached"
  may_be_removed || die "$node is up again and not drained"
  change node rm --force "$id"
}
## [main]

# ---- The run

stopped_early() {
  local code=$?
  if ((code == 0)); then return 0; fi
  if ((at == 0)); then return 0; fi
  complain "stopped at step $at of $total. Fix the cause and run the script again: it skips the steps that are done"
}

clean_up() { if look; then restore_policies; fi; }

approved_nodes
approved_services
read_options "$@"
warnings
trap 'stopped_early; close_connections' EXIT
check find_stage
[[ $dry_run ]] || foresee
steps
[[ $dry_run ]] || clean_up
trap close_connections EXIT
[[ -z $incomplete ]] || die 'the migration is incomplete: move these services, then plan the rest from a new snapshot'
[[ -z $unsafe ]] || die 'nothing was changed; some steps are not safe now'
if [[ $dry_run ]]; then say 'nothing was changed'; else say "done: the managers are ${stages[reached]}"; fi
