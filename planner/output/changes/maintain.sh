## This template becomes maintain.sh, which reboots or upgrades all nodes. maintenance_script.cpp adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the data and the shared functions have the other half of some variables
## [head]
#
# Runs on the operator's machine, not on a node. Needs bash 4.4 or later; `maintain.sh --help` explains the options.
# Printed by swarmplan maintain. Every remote command goes through ssh, or the program that SWARMPLAN_ON names.
#
# To review it, read the plan, which comes first, and then start at "The run", near the end. Lines with "# ----"
# divide the rest.
#
# Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2004,SC2015,SC2016,SC2034,SC2119,SC2120,SC2254,SC2317
set -euo pipefail
shopt -s extglob
export LC_ALL=C
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: maintain.sh [--run COMMAND]... [--reboot] [--before COMMAND]... [--check COMMAND]... [--dry-run]
                   [--hosts FILE] [--allow NAME]... [--timeout SECONDS] [--progress FILE]

Takes the nodes of a Swarm one batch at a time: drains them, runs a command or reboots them, waits until they are back,
and gives them the availability that they had. Commands run with sh on each machine, and get its name as $1.
Several commands of one kind run in the order in which they are given.

  --run COMMAND      run this after the drain, such as an upgrade; it must be safe to repeat
  --reboot           then reboot the machine: systemctl reboot, with sudo unless the user is root
  --before COMMAND   run this before the drain, such as a switchover; it must be safe to repeat
  --check COMMAND    wait until this passes, before the drain and again when the machine is back
  --dry-run          look at the Swarm, say which batches are left and which are not safe now, change nothing
  --hosts FILE       addresses that replace those of the layout, see below
  --allow NAME       accept one risk; the message with which the script stops has the NAME
  --timeout SECONDS  how long to wait for a node, a service, the checks or the next task of an update; default 900
  --progress FILE    where it records what is done; default ./maintain.progress, removed at the end

It stops unless the managers, nodes and services are as the plan expects. After an interruption run it again.
Set SWARMPLAN_ON=PROGRAM to run remote commands as `PROGRAM HOST COMMAND...` instead of through ssh.

Exit code: 0 done, 1 stopped or incomplete, 2 wrong arguments.
END
}
## [main] follows maintain_progress.sh.

# ---- The options and the data of this script

reboot='' progress=maintain.progress patience=900
runs=() befores=() checks=()
batches=() left_out=()
current='' # the number of the batch
declare -A apart=()

own_flag() {
  [[ $1 == --reboot ]] || return 1
  reboot=yes
}

own_option() {
  case $1 in
    --run) runs+=("$2") ;;
    --before) befores+=("$2") ;;
    --check) checks+=("$2") ;;
    --progress) progress=$2 ;;
    *) return 1 ;;
  esac
}

batch() { batches+=("$*"); }
step_stops() { true; }

one_at_a_time() {
  apart[${#batches[@]}]=yes
  batch "$@"
}

stays() {
  plain "${@:2}"
  held_by[$1]=$plain
}

# ---- Do the tasks of a service wait until their node is back?

is_pinned_by_name() { [[ ${settings_of[$1]-} == *'|node.'@(hostname|id)==* ]]; }

# has_settings SERVICE SETTING...: a service that is not deployed has them all.
has_settings() {
  local word
  [[ ${settings_of[$1]-} ]] || return 0
  for word in "${@:2}"; do
    has_setting "$1" "$word" || return 1
  done
}

# meets_constraints FACTS SETTING...: FACTS are those of a node, as |KEY==VALUE|KEY==VALUE|.
meets_constraints() {
  local word
  for word in "${@:2}"; do
    case $word in
      *!=*) [[ $1 != *"|${word/!=/==}|"* ]] || return 1 ;;
      *==*) [[ $1 == *"|$word|"* ]] || return 1 ;;
    esac
  done
}

may_have_tasks() {
  if is_in_step "$1"; then return 0; fi
  ! is_drained "$1"
}

# has_few_nodes MOST SETTING...: at most so many nodes meet the constraints among the settings.
has_few_nodes() {
  local list mark id labels role nodes=0
  local format='node|{{.ID}}|{{range $k, $v := .Spec.Labels}}node.labels.{{$k}}=={{json $v}}|{{end}}'
  list=$(swarm node inspect --format "$format" "${!state_of[@]}") || return 1
  while IFS='|' read -r mark id labels; do
    [[ $mark == node ]] || continue
    may_have_tasks "$id" || continue
    role=worker
    if is_manager "$id"; then role=manager; fi
    plain '' "node.id==$id" "node.hostname==${name_of[$id]}" "node.role==$role" "${labels//\"/}" ''
    if meets_constraints "$plain" "${@:2}"; then nodes=$((nodes + 1)); fi
  done <<<"$list"
  ((nodes <= $1))
}

cannot_move() {
  local words
  if [[ ${is_global[$1]-} ]]; then return 0; fi
  if is_pinned_by_name "$1"; then return 0; fi
  [[ ${held_by[$1]-} ]] || return 1
  IFS='|' read -ra words <<<"${held_by[$1]}"
  has_settings "$1" "${words[@]:1}" || return 1
  has_few_nodes "${words[@]}"
}

# ---- The work on one machine. These functions take its name.

boot_id() { on_machine "$1" cat /proc/sys/kernel/random/boot_id; }
command_on() { on_machine "$1" sh -c "$2" sh "$1"; }
was_told_to_reboot() { [[ ${noted[boot/$1]-} ]]; }
has_member_on_host() { [[ " ${seats_of[*]} " == *" @$1 "* ]]; }

# has_release VERSION: 28.5 means 28.5.2 and 28.5+dfsg1, but not 28.50.
has_release() {
  [[ $release ]] || return 1
  [[ $1 == "$release"?([!0-9]*) ]]
}

has_rebooted() {
  local now
  now=$(boot_id "$1" 2>/dev/null) || return 1
  [[ $now ]] || return 1
  [[ $now != "${noted[boot/$1]}" ]]
}

is_worked() {
  if was_told_to_reboot "$1"; then
    wait_until "$1 to answer" boot_id "$1" >/dev/null
    has_rebooted "$1"
  else
    [[ ${noted[worked/$1]-} ]]
  fi
}

checks_pass() {
  local check
  for check in "${checks[@]}"; do
    trouble=$(command_on "$1" "$check" 2>&1) || return 1
  done
}

await_checks() { wait_until "the check to pass on $1" checks_pass "$1"; }

is_in_known_boot() {
  [[ ${noted[seen/$1]-} ]] || return 1
  [[ $(boot_id "$1") == "${noted[seen/$1]}" ]]
}

# While its engine is down, as after an upgrade that failed, a machine is known by the boot in which it last answered.
know_machine() {
  if is_the_machine "$1"; then return 0; fi
  is_in_known_boot "$1" || die "$trouble"
}

prepare() {
  local before
  know_machine "$1"
  await_checks "$1"
  for before in "${befores[@]}"; do
    command_on "$1" "$before" || die "the command of --before failed on $1"
  done
}

approve_work_on() {
  emptied=yes approve
  is_drained "${id_of[$1]-none}" || die "$1 is no longer drained"
  know_machine "$1"
}

run_commands_on() {
  local run
  ((${#runs[@]})) || return 0
  approve_work_on "$1"
  for run in "${runs[@]}"; do
    command_on "$1" "$run" || die "the command failed on $1"
  done
}

# ssh ends with 255 when the machine goes down, but also when it cannot connect.
reboot_machine() {
  local boot code=0 sudo=(sudo -n)
  boot=$(boot_id "$1") || die "$1 does not answer"
  if [[ $(on_machine "$1" id -u) == 0 ]]; then sudo=(); fi
  approve_work_on "$1"
  note "boot/$1" "$boot"
  on_machine "$1" "${sudo[@]}" systemctl reboot || code=$?
  [[ $code == @(0|255) ]] || die "systemctl reboot failed on $1"
}

work_on() {
  if has_member_on_host "$1"; then await_checks "$1"; fi # that member stops only now
  was_told_to_reboot "$1" || run_commands_on "$1"
  if [[ $reboot ]]; then reboot_machine "$1"; else note "worked/$1" yes; fi
}

ask_to_unlock() {
  if [[ $asked_to_unlock ]]; then return 0; fi
  asked_to_unlock=yes
  say "      $1 is locked: run docker swarm unlock there"
}

is_back() {
  local id
  trouble='it has not rebooted yet'
  if [[ $reboot ]]; then has_rebooted "$1" || return 1; fi
  ask_engine "$1" || return 1
  if [[ $membership == locked/* ]]; then ask_to_unlock "$1"; fi
  [[ $membership == active/* ]] || return 1
  read_nodes || return 1
  if [[ $membership == */true ]]; then docker_on "$1" node ls -q &>/dev/null || return 1; fi
  id=${id_of[$1]-none}
  trouble="the Swarm lists it as ${state_of[$id]-removed}"
  is_ready "$id"
}

confirm_release() {
  local version
  version=$(docker_on "$1" version --format '{{.Server.Version}}') || die "docker version failed on $1"
  if has_release "$version"; then return 0; fi
  note "worked/$1" ''
  note "boot/$1" ''
  die "$1 runs Docker Engine $version, not $release"
}

# A node that was paused is active until the tasks that wait for it run again.
bring_back() {
  local asked_to_unlock=''
  wait_until "$1 to be back" is_back "$1"
  if [[ $release ]]; then confirm_release "$1"; fi
  [[ ${noted[was/$1]} == drain ]] || change node update --availability active "${id_of[$1]}"
  read_nodes || true
}

# ---- Nodes that go down together. These functions take their names.

put_in_step() {
  local name
  away=()
  for name; do away[${id_of[$name]-none}]=yes; done
}

begin_on() {
  local name
  for name; do prepare "$name"; done
  if ((${#befores[@]} + ${#checks[@]})); then settling=yes sparing=yes approve; fi
  [[ ${noted[task]-} ]] || note task "maintain:$release"
  for name in "${!taken[@]}"; do note "tasks/$current/$name" "${running[$name]-0}"; done
  for name; do
    note "was/$name" "${availability_of[${id_of[$name]}]}"
    note "seen/$name" "$(boot_id "$name")"
  done
}

# The update of a service with one replica, which is lost, stops nothing.
must_restart_lost_tasks() {
  has_lost_tasks "$1" || return 1
  can_update "$1" lost || return 1
  if has_one_replica "$1"; then return 0; fi
  may_move "$1" || return 1
  ((${running[$1]-0} > 1)) || return 1
  may_force_for_restarts "$1"
}

must_spread() {
  if [[ ${was_spread[$1]-} ]]; then return 1; fi
  if has_one_replica "$1"; then return 1; fi
  can_move_all "$1" spread || return 1
  may_force "$1"
}

spread_again() {
  must_spread "$1" || return 0
  settle
  must_spread "$1" || return 0
  note "spread/$1" yes
  force_update "$1"
}

finish_on() {
  local name
  for name; do bring_back "$name"; done
  begun='' away=()
  wait_until 'a manager to answer' look
  for name in "${!had[@]}"; do
    if must_restart_lost_tasks "$name"; then force_update "$name"; fi
  done
  settling=yes settle
  for name; do
    if [[ ${noted[was/$name]} == pause ]]; then change node update --availability pause "${id_of[$name]}"; fi
  done
  for name; do await_checks "$name"; done
  for name in "${!had[@]}"; do spread_again "$name"; done
  restore_policies
  note "done/$current" yes
}

drain_step() {
  local name ids=()
  for name; do ids+=("${id_of[$name]-none}"); done
  drain "${ids[@]}"
}

take() {
  local name
  put_in_step "$@"
  sparing=yes approve
  if [[ $dry_run ]]; then
    for name; do know_machine "$name"; done
    return 0
  fi
  begin_on "$@"
  begun=yes
  drain_step "$@"
  for name; do work_on "$name"; done
  finish_on "$@"
}

# Goes on with nodes whose work an earlier run has begun.
resume() {
  local name names=()
  put_in_step "$@"
  begun=yes
  for name; do is_worked "$name" || names+=("$name"); done
  if ((${#names[@]})); then sparing=yes approve; fi
  if [[ $dry_run ]]; then
    blind=yes
    return 0
  fi
  for name in "${names[@]}"; do is_drained "${id_of[$name]-none}" || prepare "$name"; done
  if ((${#names[@]})); then drain_step "$@"; fi
  for name in "${names[@]}"; do work_on "$name"; done
  finish_on "$@"
}

# ---- The batches

is_done() {
  if [[ $release ]]; then
    has_release "${engine_of[${id_of[$1]-none}]-}"
  else
    [[ ${noted[was/$1]-} ]]
  fi
}

may_be_down() {
  if [[ ${planned_as[$1]} == any ]]; then return 0; fi
  is_allowed "missing:$1"
}

is_left_out() {
  may_be_down "$1" || return 1
  ! is_ready "${id_of[$1]-none}"
}

require_node() {
  if [[ ${id_of[$1]-} ]]; then return 0; fi
  may_be_down "$1" || die "the Swarm has no node $1: print this script again from a new snapshot"
}

# One node after the other would keep a replica of the service, and all together would not.
is_better_taken_apart() {
  if has_one_replica "$1"; then return 1; fi
  loses_last_replica "$1" || return 1
  ! moves_before_drain "$1"
}

# may_go_together INDEX NAME...
may_go_together() {
  local name
  if [[ ${apart[$1]-} ]]; then return 1; fi
  put_in_step "${@:2}"
  read_tasks || return 1
  for name in "${!wanted[@]}"; do
    is_planned "$name" || return 1
    if is_better_taken_apart "$name"; then return 1; fi
  done
}

# take_batch INDEX NAME...
take_batch() {
  local name
  if (($# == 2)); then
    take "$2"
  elif may_go_together "$@"; then
    take "${@:2}"
  else
    for name in "${@:2}"; do take "$name"; done
  fi
}

run_batch() {
  local name words names=() skipped='done already'
  current=$(($1 + 1))
  read -ra words <<<"${batches[$1]}"
  wait_until 'a manager to answer' look
  for name in "${words[@]}"; do
    require_node "$name"
    if is_done "$name"; then
      continue
    elif is_left_out "$name"; then
      left_out+=("$name")
      skipped='left out'
    else
      names+=("$name")
    fi
  done
  if ((${#names[@]})); then
    say "[$current/${#batches[@]}] ${dry_run:+to do: }${names[*]}"
    take_batch "$1" "${names[@]}"
  else
    say "[$current/${#batches[@]}] $skipped: ${words[*]}"
  fi
}

# The managers come first, and of them the leader last.
run_batches() {
  local index first followers=() leader=() workers=()
  for index in "${!batches[@]}"; do
    first=${id_of[${batches[index]%% *}]-none}
    case ${vote_of[$first]-} in
      '') workers+=("$index") ;;
      Leader) leader+=("$index") ;;
      *) followers+=("$index") ;;
    esac
  done
  for index in "${followers[@]}" "${leader[@]}" "${workers[@]}"; do run_batch "$index"; done
}

# stack_has STACK SERVICE...
stack_has() {
  local service
  for service in "${@:2}"; do
    is_deployed "$1_$service" || return 1
  done
}

# find_stack SERVICE...: sets `stack` to the one stack that has them all. Stack files do not show that name.
find_stack() {
  local name found=()
  for name in "${!wanted[@]}"; do
    [[ $name == *_"$1" ]] || continue
    if stack_has "${name%_"$1"}" "$@"; then found+=("${name%_"$1"}"); fi
  done
  ((${#found[@]} == 1)) ||
    die "${#found[@]} stacks have all services of the stack files, and one must: print this script from a snapshot"
  stack=${found[0]}
}

# ---- The run

stopped_early() {
  local code=$? name
  if ((code == 0)); then return 0; fi
  if [[ $dry_run ]]; then return 0; fi
  [[ $current ]] || return 0
  complain "stopped. Fix the cause and run the script again: $progress says what is done"
  for name in "${unfinished[@]}"; do
    complain "until then the availability of $name is ${availability_of[${id_of[$name]-none}]-not known}"
  done
}

require_work() {
  if ((${#runs[@]})); then return 0; fi
  if [[ $release ]]; then refuse "give --run a command that installs Docker Engine $release"; fi
  [[ $reboot ]] || refuse 'say what to do on each node: --run COMMAND or --reboot'
}

require_consent_to_upgrade() {
  [[ $breaks ]] || return 0
  is_allowed upgrade || die 'this upgrade breaks what is marked BREAKS above (--allow upgrade)'
}

approved_nodes
read_options "$@"
[[ $dry_run ]] || require_work
read_progress
warnings
[[ $dry_run ]] || require_consent_to_upgrade
trap 'stopped_early; close_connections' EXIT
if [[ $settling ]]; then
  wait_until 'a manager to answer' look
else
  look || die "$trouble"
fi
approved_services
forget_updates # only now are their delays known
steps
if ((${#unfinished[@]})); then
  current=0
  say "go on with ${unfinished[*]}${dry_run:+; the other batches cannot be checked before that}"
  resume "${unfinished[@]}"
fi
run_batches
trap close_connections EXIT
[[ $dry_run ]] || rm -f -- "$progress"
((${#left_out[@]} == 0)) || die "these nodes are down and were left out: ${left_out[*]}"
[[ -z $unsafe ]] || die 'nothing was changed; some batches are not safe now'
if [[ $dry_run ]]; then say 'nothing was changed'; else say 'done'; fi
