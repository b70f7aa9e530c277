## The fixed text of maintain.sh, which reboots or upgrades all nodes. maintenance_script.cpp adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the data and watch_swarm.sh have the other half of some variables
## [head]
#
# Runs on the operator's machine, not on a node. Needs bash 4.4 or later; `maintain.sh --help` explains the options.
# Printed by swarmplan maintain. The batches are near the end.
#
# Every remote command goes through `on HOST COMMAND ARGUMENT...`, as in bootstrap.sh: ssh, or the program that
# SWARMPLAN_ON names. HOST is the machine's address or, without one, its host name.
#
# Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016,SC2034,SC2004,SC2119,SC2120
set -euo pipefail
export LC_ALL=C

usage() {
  cat <<'END'
usage: maintain.sh [--run COMMAND] [--reboot] [--dry-run] [--hosts FILE] [--allow NAME]... [--timeout SECONDS]
                   [--progress FILE]

Takes the nodes of a Swarm one batch at a time: drains them, runs a command or reboots them, waits until they are back,
and gives them the availability that they had.

  --run COMMAND      run this with sh on each drained machine, such as an upgrade; it must be safe to repeat
  --reboot           reboot each drained machine, after COMMAND: systemctl reboot, with sudo unless the user is root
  --dry-run          look at the Swarm, say which batches are left and which are not safe now, change nothing
  --hosts FILE       addresses, one machine a line: NAME ADDRESS; they replace those of the layout
  --allow NAME       go on even if a batch interrupts this service or data quorum; "swarm" is the managers' quorum
  --timeout SECONDS  how long to wait for a node or a service; default 900
  --progress FILE    where it records what is done; default ./maintain.progress, removed at the end

Before each batch every manager must be reachable. It takes the leader last of the managers. It does not stop the last
running replica of a service, or a member that a data quorum needs. A task counts as soon as it runs, so give such
members a health check. After an interruption run it again; you may correct COMMAND first.

SWARMPLAN_ON=PROGRAM makes `PROGRAM HOST COMMAND...` the way to run a command on a machine, instead of ssh.

Exit code: 0 done, 1 stopped or incomplete, 2 wrong arguments.
END
}
## [batches] follows watch_swarm.sh.

patience=900 command='' reboot='' progress=maintain.progress batches=() left_out=() current='' unsafe=''
declare -A noted=() update_order=()

# batch NAME... [@QUORUM]...: the data quorums are lost while these nodes are down.
batch() { batches+=("$*"); }
spread_again() { update_order[$1]=$2; }

own_option() {
  case $1 in
    --run) command=$2 ;;
    --progress) progress=$2 ;;
    *) return 1 ;;
  esac
}
own_flag() { [[ $1 == --reboot ]] && reboot=yes; }

# note KEY VALUE: one line of the progress file.
note() {
  noted[$1]=$2
  printf '%s %s\n' "$1" "$2" >>"$progress" || die "cannot write $progress"
}

read_progress() {
  local key value task
  task=$(printf '%s\n' "$reboot" "$release" "${batches[@]}" | cksum)
  if [[ -s $progress ]]; then
    while read -r key value; do [[ -z $key ]] || noted[$key]=$value; done <"$progress"
    [[ $dry_run || ${noted[task]-} == "$task" ]] ||
      refuse "$progress belongs to another script or other options: finish that run, or choose a file with --progress"
  elif [[ -z $dry_run ]]; then
    note task "$task"
  fi
}

all_managers_reachable() {
  local id
  read_nodes || return 1
  trouble="the managers are $(managers_found)"
  for id in "${managers[@]}"; do [[ ${vote_of[$id]} == @(Leader|Reachable) ]] || return 1; done
}

has_release() { [[ $release && $1 == "$release"?([!0-9]*) ]]; }

# Sets `names` and `ids` to the nodes of the batch that need work, and `problems` to what the plan knows against it.
choose_nodes() {
  local word id
  for word in "${words[@]}"; do
    if [[ $word == @* ]]; then
      [[ ${allowed[${word#@}]-} ]] || problems+=("${word#@} would lose its quorum (--allow ${word#@})")
      continue
    fi
    id=${id_of[$word]-}
    [[ $id ]] || die "the Swarm has no node $word: print this script again from a new snapshot"
    if [[ -z ${noted[was/$word]-} ]]; then
      if has_release "${engine_of[$id]}"; then continue; fi
      if [[ ${state_of[$id]} != Ready ]]; then left_out+=("$word") && continue; fi
    fi
    names+=("$word") ids+=("$id")
    if [[ ${vote_of[$id]} && ${#managers[@]} -lt 3 && -z ${allowed[swarm]-} ]]; then
      problems+=("the managers would have no quorum without $word (--allow swarm)")
    fi
  done
}

# Tasks that no other node may run wait until their node is back.
are_empty() {
  local service
  read_nodes && read_tasks "${ids[@]}" || return 1
  for service in "${!here[@]}"; do
    trouble="$service still runs there"
    [[ ${here[$service]} == 0 ]] || return 1
    [[ -z ${expected[$service]-} || ${is_global[$service]-}${allowed[$service]-} ]] ||
      ! is_short "$service" "${waiting[$service]}" || return 1
  done
}

drain_batch() {
  local index service
  for service in "${!expected[@]}"; do note "tasks/$current/$service" "${expected[$service]}"; done
  for index in "${!ids[@]}"; do
    [[ ${noted[was/${names[index]}]-} ]] || note "was/${names[index]}" "${availability_of[${ids[index]}]}"
    change node update --availability drain "${ids[index]}"
  done
  wait_until 'the nodes to run no tasks' are_empty
  note "drained/$current" yes
}

boot_id() { on_machine "$1" cat /proc/sys/kernel/random/boot_id; }
has_rebooted() {
  local now
  now=$(boot_id "$1" 2>/dev/null) && [[ $now && $now != "${noted[boot/$1]}" ]]
}

# ssh ends with 255 when the machine goes down.
work_on() {
  local boot code=0 sudo=(sudo -n)
  [[ -z ${noted[worked/$1]-} ]] || return 0
  if [[ ${noted[boot/$1]-} ]]; then
    wait_until "$1 to answer" boot_id "$1" >/dev/null
    if has_rebooted "$1"; then return; fi
  else
    [[ -z $command ]] || on_machine "$1" sh -c "$command" || die "the command failed on $1, which stays drained"
    [[ $reboot ]] || { note "worked/$1" yes && return; }
    boot=$(boot_id "$1") || die "$1 does not answer"
    note "boot/$1" "$boot"
  fi
  [[ $(on_machine "$1" id -u) != 0 ]] || sudo=()
  on_machine "$1" "${sudo[@]}" systemctl reboot || code=$?
  ((code == 0 || code == 255)) || die "systemctl reboot failed on $1, which stays drained"
  note "worked/$1" yes
}

# is_back NAME ID
is_back() {
  trouble='it has not rebooted yet'
  [[ -z $reboot ]] || has_rebooted "$1" || return 1
  ask_engine "$1" || return 1
  if [[ $membership == locked/* && -z ${asked_to_unlock-} ]]; then
    asked_to_unlock=yes && say "      $1 is locked: run docker swarm unlock there"
  fi
  [[ $membership == active/* ]] && all_managers_reachable || return 1
  [[ $membership != */true ]] || docker_on "$1" node ls -q &>/dev/null || return 1
  trouble="the Swarm lists it as ${state_of[$2]-removed}"
  [[ ${state_of[$2]-} == Ready ]]
}

bring_back() {
  local version asked_to_unlock=''
  wait_until "$1 to be back" is_back "$1" "$2"
  if [[ $release ]]; then
    version=$(docker_on "$1" version --format '{{.Server.Version}}') || die "docker version failed on $1"
    if ! has_release "$version"; then
      note "worked/$1" '' && note "boot/$1" ''
      die "$1 runs Docker Engine $version, not $release, and stays drained"
    fi
  fi
  change node update --availability "${noted[was/$1]}" "$2"
}

# A global service wants fewer tasks until Swarm has seen that the node is active again.
services_are_back() {
  local service
  read_nodes && read_tasks || return 1
  for service in "${!expected[@]}"; do
    [[ -z ${is_global[$service]-} ]] || wanted[$service]=${expected[$service]}
    ! is_short "$service" || return 1
  done
}

is_updated() {
  [[ $(swarm service inspect --format '{{with .UpdateStatus}}{{.State}}{{end}}' "$1") == completed ]]
}

spread_services() {
  local service
  for service in "${!update_order[@]}"; do
    [[ ${expected[$service]-} ]] || continue
    change service update --detach --force ${update_order[$service]:+--update-order "${update_order[$service]}"} "$service"
    wait_until "the update of $service" is_updated "$service"
  done
}

# Checks the Swarm, unless this batch is drained already. Returns 1 if there is nothing to do for it.
begin_batch() {
  local key problems=()
  if [[ ${noted[drained/$current]-} ]]; then
    for key in "${words[@]}"; do [[ -z ${noted[was/$key]-} ]] || names+=("$key"); done
    wait_until 'a manager to answer' read_nodes
    for key in "${names[@]}"; do ids+=("${id_of[$key]-none}"); done
    declare -gA expected=()
  else
    holds_within "$((patience < 20 ? patience : 20))" all_managers_reachable ||
      die "every manager must be reachable before a batch, but $trouble"
    await_statuses
    choose_nodes
    ((${#ids[@]})) || return 1
    read_tasks "${ids[@]}" || die "$trouble"
    [[ -z ${written[*]-} ]] || find_stack
    protect
  fi
  for key in "${!noted[@]}"; do
    [[ $key != "tasks/$current/"* ]] || expected[${key##*/}]=${noted[$key]}
  done
}

run_batch() {
  local words names=() ids=() index
  current=$(($1 + 1))
  read -ra words <<<"${batches[$1]}"
  if [[ ${noted[done/$current]-} ]]; then say "[$current/${#batches[@]}] done already: ${words[*]}" && return; fi
  say "[$current/${#batches[@]}] ${dry_run:+to do: }${words[*]}"
  if ! begin_batch; then say '      nothing to do for these nodes' && return; fi
  [[ -z $dry_run ]] || return 0
  [[ ${noted[drained/$current]-} ]] || drain_batch
  for index in "${!ids[@]}"; do work_on "${names[index]}"; done
  for index in "${!ids[@]}"; do bring_back "${names[index]}" "${ids[index]}"; done
  wait_until 'the services to have their tasks again' services_are_back
  spread_services
  note "done/$current" yes
}

# The batch that was interrupted, then the other managers, the leader, and the other nodes.
turn_of() {
  local name
  if [[ ${noted[done/$(($1 + 1))]-} ]]; then echo 0 && return; fi
  for name in ${batches[$1]}; do [[ -z ${noted[was/$name]-} ]] || { echo 1 && return; }; done
  case ${vote_of[${id_of[${batches[$1]%% *}]-none}]-} in
    '') echo 4 ;;
    Leader) echo 3 ;;
    *) echo 2 ;;
  esac
}
## [find_stack] follows the data of stack files, which do not show the name of their stack.

# Puts the name of the one stack that has all `written` services in the place of `stack`.
find_stack() {
  local name service found=()
  for name in "${!wanted[@]}"; do
    [[ $name == *_"${written[0]}" ]] || continue
    name=${name%_"${written[0]}"}
    for service in "${written[@]}"; do [[ ${wanted[${name}_$service]-} ]] || continue 2; done
    found+=("$name")
  done
  ((${#found[@]} == 1)) ||
    die "${#found[@]} stacks have all services of the stack files, and one must: print this script from a snapshot"
  name=${found[0]}
  keeping_data=("${keeping_data[@]/#"$stack"_/${name}_}") quorums=("${quorums[@]// "$stack"_/ ${name}_}")
  [[ $name == "$stack" ]] || for service in "${!update_order[@]}"; do
    update_order[${name}_${service#"$stack"_}]=${update_order[$service]} && unset "update_order[$service]"
  done
  stack=$name
}
## [main] follows the data.

stopped_early() {
  local code=$?
  [[ $code == 0 || -z $current || $dry_run ]] ||
    complain "stopped in batch $current. Fix the cause and run the script again: $progress says what is done"
}

read_options "$@"
[[ $dry_run || $command || ($reboot && -z $release) ]] ||
  refuse "say what to do on each node: --run COMMAND${release:+ that installs Docker Engine $release}$([[ $release ]] || echo ' or --reboot')"
read_progress
trap stopped_early EXIT
if ((${#noted[@]} > 1)); then wait_until 'a manager to answer' read_nodes; else read_nodes || die "$trouble"; fi
turns=()
for index in "${!batches[@]}"; do turns+=("$(turn_of "$index")"); done
for turn in 0 1 2 3 4; do
  for index in "${!batches[@]}"; do [[ ${turns[index]} != "$turn" ]] || run_batch "$index"; done
done
trap - EXIT
[[ $dry_run ]] || rm -f -- "$progress"
((${#left_out[@]} == 0)) || die "these nodes are down and were left out: ${left_out[*]}"
[[ -z $unsafe ]] || die 'nothing was changed; some batches are not safe now'
if [[ $dry_run ]]; then say 'nothing was changed'; else say 'done'; fi
