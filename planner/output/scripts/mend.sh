## This template becomes the output of `drift --format sh`, which changes a Swarm to match its spec. drift_script.cpp
## adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2034  # remote.sh reads self
## [head]
#
# Needs bash 4.4 or later and a docker client that reaches a manager: run it there, or set DOCKER_HOST or the context.
# `--help` explains more. Printed by swarmplan drift; print it again when the Swarm has changed.
#
# Docker templates are in single quotes on purpose:
# shellcheck disable=SC2016
set -euo pipefail
export LC_ALL=C
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: mend.sh [--dry-run]

Changes a running Swarm to match its spec, one step at a time.

  --dry-run   print the commands without running them

The script changes no manager while another one is unreachable. After each change, it waits until the managers and the
service are stable. It stops at the first step that fails, and is safe to run again.

Exit code: 0 done, 1 refused or failed, 2 unknown arguments.
END
}

self=mend.sh
swarm() { docker "$@"; }

# change ARGUMENT...: runs docker. It fails if the object changes at that moment, so it is tried again.
change() {
  local attempt answer=''
  if [[ $dry_run ]]; then
    printf 'would run: docker'
    printf ' %q' "$@"
    printf '\n'
    return
  fi
  say "docker $*"
  for attempt in 1 2 3 4 5; do
    if { answer=$(swarm "$@" 2>&1 >&3); } 3>&1; then
      [[ -z $answer ]] || complain "$answer"
      return
    fi
    [[ $answer == *'out of sequence'* ]] || break
    sleep 1
  done
  complain "docker $* failed, attempt $attempt: $answer"
  exit 1
}

# wait_until WHAT COMMAND...: up to three minutes.
wait_until() {
  local what=$1 end=$((SECONDS + 180))
  shift
  [[ $dry_run ]] && return
  until "$@"; do
    ((SECONDS < end)) || { complain "waited 3 minutes, but cannot confirm that $what; stopping here" && exit 1; }
    sleep 1
  done
}

id_of() { swarm node inspect --format '{{.ID}}' "$1"; }
managers() { swarm node ls --format '{{.ID}} {{.ManagerStatus}}' --filter role=manager; }

# all_reachable ID: all managers but ID are.
all_reachable() {
  local list id status
  list=$(managers) || return 1
  while read -r id status; do
    [[ $id == "$1" || $status == Leader || $status == Reachable ]] || return 1
  done <<<"$list"
}

# is_member ID
is_member() { [[ $(swarm node inspect --format '{{with .ManagerStatus}}{{.Reachability}}{{end}}' "$1") == reachable ]]; }
is_no_member() { [[ -z $(swarm node inspect --format '{{with .ManagerStatus}}{{.Reachability}}{{end}}' "$1") ]]; }

need_managers() {
  [[ $dry_run ]] || all_reachable "$1" || {
    complain "$2 waits: another manager is unreachable. Start it, or demote it if it is gone; then run this again"
    exit 1
  }
}

promote() {
  local id
  id=$(id_of "$1")
  need_managers '' "the promotion of $1"
  change node promote "$1"
  wait_until "$1 is a reachable manager" is_member "$id"
}

demote() {
  local id
  id=$(id_of "$1")
  if [[ $(swarm info --format '{{.Swarm.NodeID}}') == "$id" ]]; then
    complain "$1 is the manager that docker is connected to: connect to another manager and run this again to demote it"
    exit 1
  fi
  need_managers "$id" "the demotion of $1"
  change node demote "$1"
  wait_until "$1 is not a manager" is_no_member "$id"
}

# A manager that is gone counts in the majority until it is demoted.
demote_lost() {
  local id
  id=$(id_of "$1")
  if is_member "$id"; then
    complain "$1 is reachable again: compare the Swarm with its spec once more"
    exit 1
  fi
  change node demote "$1"
  wait_until "$1 is not a manager" is_no_member "$id"
}

remove_lost() {
  demote_lost "$1"
  change node rm --force "$1"
}

# Docker itself waits until the tasks run, and fails if the update is paused. Ctrl-C ends the waiting, not the update.
service() { change service update --detach=false "${@:2}" "$1"; }
node() { change node update "${@:2}" "$1"; }
remove() { change node rm "$1"; }
## [main] follows swarm_id.sh.

main() {
  local argument
  dry_run=''
  for argument; do
    case $argument in
      --dry-run) dry_run=yes ;;
      -h | --help) usage && exit 0 ;;
      *) complain "unknown argument $argument, see --help" && exit 2 ;;
    esac
  done
  share_connections
  swarm node ls -q >/dev/null || die 'docker must reach a manager of a Swarm that has a leader'
  is_planned_swarm '' || exit 1
  plan
  if [[ $dry_run ]]; then say 'nothing was changed'; else say 'done'; fi
}

main "$@"
