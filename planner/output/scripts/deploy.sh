## This template becomes deploy.sh. deploy_script.cpp adds the plan after the head, and then the other deploy_*.sh.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the other parts of the script share its variables
## [head]
#
# Needs bash 4.4 or later and a docker client that reaches a manager: run it there, or set DOCKER_HOST or the context.
# `deploy.sh --help` explains more. Printed by swarmplan: to change it, change the spec and plan again.
# Only `deploy_stack`, near the end, changes your services. `look_up_images` creates temporary ones without replicas.
#
# Variables of the stacks and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016,SC2088
set -euo pipefail
self=deploy.sh

usage() {
  cat <<'END'
usage: deploy.sh [OPTION...] [STACK...]

Checks that nothing is missing and that no service would lose its local data.
Then deploys all stacks, or those that you name, and waits until they run.

  --check                   only run the checks (alias: --dry-run)
  --wait                    only wait; use it after you deploy by hand
  --timeout SECONDS         fail after SECONDS without progress (default: 300)
  --prune                   remove services that are no longer in the stack
  --with-registry-auth      send your registry credentials to the nodes
  --resolve-image WHEN      resolve tags: always (default), changed or never
  --allow stale             deploy the plan even if its inputs have changed
  --allow swarm             deploy even if this seems to be the wrong Swarm
  --allow data:SERVICE      let this service start without its data
  --allow unpinned:SERVICE  deploy this service without pinning it to a node
  --allow down:SERVICE      deploy even if no node can run this service now
  --allow new:STACK         create this stack even if a similar one is running
  --allow network:NAME      use this existing network even if it is not
                            encrypted or internal as the stack file requires

Variables come from your shell, or else from the env files of the plan.
A stack generated from a Compose file keeps the values that were set when you
ran swarmplan plan, unless the spec has variables = "deploy". If such a value
has changed, the script stops, or reports it in its last line.
Local data is safe only if its service is pinned to one node.

Exit code: 0 if every service runs what was deployed, 1 if the script refused or
a service failed or was rolled back, and 2 for invalid arguments.
END
}
## [main]

# ---- The deploy

# stack_command ARGUMENT...: runs `docker stack` with the files and the variables of the open stack.
stack_command() {
  local file options=()
  if [[ $is_planned ]]; then
    read_service_files "$stack"
    (cd "$base" && with_variables docker stack "$1" -c - "${@:2}") <"${files[0]}"
  else
    for file in "${files[@]}"; do
      [[ $file != *[,\"]* ]] || file=\"${file//\"/\"\"}\" # Docker reads the option as CSV.
      options+=(-c "$file")
    done
    with_variables docker stack "$1" "${options[@]}" "${@:2}"
  fi
}

# Docker refuses an update if Swarm changes the service at that moment, so this tries again.
deploy_stack() {
  local attempt answer line resolving options=()
  choose_resolving
  remove_lookups
  if [[ $prune ]]; then options+=(--prune); fi
  if [[ $with_login ]]; then options+=(--with-registry-auth); fi
  if [[ $resolving != always ]]; then options+=("--resolve-image=$resolving"); fi
  say "$stack: deploying"
  for attempt in 1 2 3; do
    if answer=$(stack_command deploy "${options[@]}" "$stack" 2>&1); then
      while IFS= read -r line; do
        [[ $line != @(Creating|Removing|Ignoring|Failed)* ]] || say "  $line"
      done <<<"$answer"
      keep_digests "$answer" || return 1
      return 0
    fi
    [[ $answer == *'out of sequence'* && $attempt != 3 ]] || break
  done
  complain "docker stack deploy of $stack failed, and may have changed some of its services:"$'\n'"$answer"
  [[ $answer != *'only updates to Labels'* ]] || complain "$(changed_content_fix)"
  keep_digests "$answer" || true
  return 1
}

has_waited=''            # Time has passed since the Swarm and the registry were read.
declare -A is_settled=() # the stacks that ran as deployed, and after which nothing has changed

# Fails if the open stack does not run afterwards, or if a service has lost its data.
deploy_and_wait() {
  local status=0
  has_waited=''
  wait_for_earlier_updates
  if [[ $has_waited ]]; then resolved=(); fi
  if ! deploy_stack; then
    status=1
    read_progress || true
  elif runs_unchanged; then
    is_settled[$stack]=yes
  else
    is_settled=() has_waited=yes
    wait_for_stack "$short_watch" || status=1
  fi
  note_images_without_digest
  data_stayed || status=1
  return "$status"
}

# fail SENTENCE
fail() {
  remark_on_images
  if [[ $unconfirmed_images ]]; then complain "note: ${remarks[-1]}."; fi
  die "$1"
}

refuse() {
  complain "$*; see deploy.sh --help"
  exit 2
}

read_arguments() {
  local name named=''
  only='' patience=300 prune='' resolve_image=always chosen=()
  while (($#)); do
    if [[ $1 == --@(timeout|allow|resolve-image)=* ]]; then set -- "${1%%=*}" "${1#*=}" "${@:2}"; fi
    [[ $1 != --dry-run ]] || set -- --check "${@:2}"
    case $1 in
      -h | --help) usage && exit 0 ;;
      --check | --wait)
        [[ ${only:-$1} == "$1" ]] || refuse 'give either --check or --wait'
        only=$1
        ;;
      --prune) prune=yes ;;
      --with-registry-auth) with_login=yes ;;
      --timeout)
        [[ ${2-} =~ ^[1-9][0-9]{0,5}$ ]] || refuse '--timeout takes a number of seconds'
        patience=$2 && shift
        ;;
      --resolve-image)
        [[ ${2-} == @(always|changed|never) ]] || refuse '--resolve-image takes always, changed or never'
        resolve_image=$2 && shift
        ;;
      --allow)
        [[ ${2-} == @(stale|swarm|@(data|unpinned|down|new|network):?*) ]] ||
          refuse '--allow takes stale, swarm, data:SERVICE, unpinned:SERVICE, down:SERVICE, new:STACK or network:NAME'
        accepted[$2]=yes && shift
        ;;
      -*) refuse "$1 is not an option" ;;
      *)
        [[ $1 != *' '* && " ${stacks[*]} " == *" $1 "* ]] || refuse "the plan has no stack $1, only ${stacks[*]}"
        named+=$1$'\n'
        ;;
    esac
    shift
  done
  for name in "${stacks[@]}"; do
    if [[ -z $named ]] || has_line "$named" "$name"; then chosen+=("$name"); fi
  done
}

# Sets `here` and `spec_folder`. Links are followed only if need be, because the paths of bind mounts would change.
find_folders() {
  local script=$0 way
  [[ ! -L $script || -e $(dirname -- "$script")/NEXT.md ]] || script=$(readlink -f -- "$script")
  here=$(CDPATH='' cd -- "$(dirname -- "$script")" && pwd)
  has_spec_folder=yes
  for way in -L -P; do
    spec_folder=$(cd "$way" "$here/" && CDPATH='' cd -- "$spec_from_here" 2>/dev/null && pwd) || continue
    if has_specs; then return 0; fi
  done
  absolute "$here" "$spec_from_here"
  spec_folder=$path
  [[ -d $spec_folder ]] || spec_folder=$here has_spec_folder=''
}

has_specs() {
  local entry
  for entry in "${specs[@]}"; do find_source "${entry#*:}" || return 1; done
}

clean_up() {
  trap '' INT TERM
  if [[ -z $only ]]; then lookups+=("${old_lookups[@]}"); fi # A run that was killed has left these.
  remove_lookups
  close_connections
}

deploy_all() {
  local index rest is_read=''
  for index in "${!chosen[@]}"; do
    open_stack "${chosen[index]}"
    if [[ $has_waited ]]; then resolved=() is_read=''; fi
    if [[ -z $is_read ]]; then
      fetch_progress "${chosen[@]:index}" || fail "the Swarm does not answer, so $stack was not deployed: $trouble"
      is_read=yes
    fi
    if deploy_and_wait; then continue; fi
    rest=${chosen[*]:index+1}
    fail "the deploy of $stack failed.${rest:+ These stacks were not deployed: $rest}"
  done
}

# A later stack can break an earlier one, and some tasks fail late.
wait_for_all() {
  local unsettled=() waiting=() failed='' is_read=yes
  for stack in "${chosen[@]}"; do
    [[ ${is_settled[$stack]-} ]] || unsettled+=("$stack")
  done
  ((${#unsettled[@]})) || return 0
  fetch_progress "${unsettled[@]}" || is_read=''
  for stack in "${unsettled[@]}"; do
    open_stack "$stack"
    count_progress # The time for which a task is watched begins when it is first seen.
    if [[ $is_read && $only != --wait ]] && is_ready_for_long; then
      data_stayed || failed+=" $stack"
    else
      waiting+=("$stack")
    fi
  done
  for stack in "${waiting[@]}"; do
    open_stack "$stack"
    wait_for_stack "$long_watch" && data_stayed || failed+=" $stack"
  done
  [[ -z $failed ]] || fail "these stacks do not run what was deployed:$failed"
}

main() {
  plan
  read_arguments "$@"
  find_folders
  share_connections
  trap clean_up EXIT
  trap 'die "interrupted. Swarm continues the updates that have started. Run deploy.sh again to finish."' INT TERM

  name_manager
  if [[ $only == --wait ]]; then
    for stack in "${chosen[@]}"; do check_sources "$stack" || true; done
  else
    check_all
  fi
  check_specs
  if [[ $only == --check ]]; then
    last_line 'The checks passed. Nothing was changed.'
    return
  fi
  [[ $only == --wait ]] || deploy_all
  wait_for_all
  remark_on_images
  if ((${#is_left_down[@]})); then
    last_line 'Every service with enough available nodes runs what was deployed.'
  else
    last_line 'Every service runs what was deployed.'
  fi
}

main "$@"
