## This template becomes deploy.sh. deploy_script.cpp adds the plan after the head, and then the other deploy_*.sh.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the other parts of the script share its variables
## [head]
#
# Needs bash 4.4 or later and a docker client that reaches a manager: run it there, or set DOCKER_HOST or the context.
# `deploy.sh --help` explains more. Printed by swarmplan: to change it, change the spec and plan again.
# Only `send_stack`, near the end, changes your services. `look_up_images` creates temporary ones without replicas.
#
# Variables of the stacks and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016,SC2088
set -euo pipefail
exec 3< <(env -0) # The variables of your shell are taken before the script sets any of its own.
self=deploy.sh
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: deploy.sh [OPTION...] [STACK...]

Lists what changes, and checks that nothing is missing and no data would be lost.
Then deploys the changes of all stacks, or of those that you name, and waits.

  --check                   only list and check (alias: --dry-run)
  --wait                    only wait; use it after you deploy by hand
  --strict                  fail if the last line names anything as not confirmed
                            or not deployed, unless an option permits it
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
a service failed, was rolled back or runs something else, 2 for invalid arguments.
END
}
## [main]

# ---- The deploy

has_waited='' # The Swarm may have changed since it was read for the checks.

# fail SENTENCE
fail() {
  remark_on_images
  if ((${#is_unconfirmed[@]})); then complain "note: ${remarks[-1]}."; fi
  die "$1"
}

refuse() {
  complain "$*; see deploy.sh --help"
  exit 2
}

read_arguments() {
  local name named=''
  only='' patience=300 prune='' strict='' resolve_image=always chosen=()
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
      --strict) strict=yes ;;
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
  named=${named//$'\n'/ }
  [[ $only == --wait || ${#chosen[@]} == 1 || ${named:-${chosen[*]} } == "${chosen[*]} " ]] ||
    complain "note: the stacks go in the order of the plan: ${chosen[*]}. To change it, write \`after\` in the spec."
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
  finish_lookups
  # A run that was killed has left these.
  if [[ -z $only && ${old_lookups[*]} ]]; then swarm service rm "${old_lookups[@]}" &>/dev/null || true; fi
  close_connections
  [[ -z $digest_folder ]] || rm -rf -- "$digest_folder"
}

# Fails if the chosen stack does not run afterwards, or if a service has lost its data.
deploy_and_wait() {
  local status=0 service is_changed=${removed_from[$stack]-}
  for service in "${services[@]}"; do is_changed+=${is_sent[$service]-}; done
  if ! send_stack; then
    status=1
    read_progress "$stack" || true
  elif [[ $is_changed ]] || { [[ $has_waited ]] && ! read_progress "$stack"; } || ! is_ready "$short_watch"; then
    wait_for_stack "$short_watch" || status=1
  fi
  note_unconfirmed_images
  data_stayed || status=1
  return "$status"
}

deploy_all() {
  local index rest
  for index in "${!chosen[@]}"; do
    choose_stack "${chosen[index]}"
    if deploy_and_wait; then continue; fi
    rest=${chosen[*]:index+1}
    fail "the deploy of $stack failed.${rest:+ These stacks were not deployed: $rest}"
  done
}

# With --wait, the user may have deployed with other variables.
remark_on_other_images() {
  local service image
  for service in "${services[@]}"; do
    image=${deployed_image[$service]-}
    if [[ -z $image || -z ${new_image[$service]} ]] || is_image "$image" "${new_image[$service]}"; then continue; fi
    remark "$service has the image ${image%@*}, and not ${new_image[$service]}"
  done
}

# A later stack can break an earlier one, and some tasks fail late.
wait_for_all() {
  local name waiting=() failed='' is_read=yes
  [[ -z $has_waited || $only == --wait ]] || read_progress "${chosen[@]}" || is_read=''
  for name in "${chosen[@]}"; do
    choose_stack "$name"
    if [[ $is_read && $only != --wait ]] && is_ready "$long_watch"; then
      data_stayed || failed+=" $stack"
    else
      waiting+=("$stack")
    fi
  done
  for name in "${waiting[@]}"; do
    choose_stack "$name"
    wait_for_stack "$long_watch" && data_stayed || failed+=" $stack"
    [[ $only != --wait ]] || remark_on_other_images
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
  read_plan
  check_specs
  if [[ $only == --wait ]]; then
    for stack in "${chosen[@]}"; do check_sources "$stack" && forget_edited_images; done
    read_progress "${chosen[@]}" || true # The time for which a task is watched begins when it is first seen.
  else
    check_all
  fi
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
