## This template becomes deploy.sh. deploy_script.cpp adds the plan after the head, and then the other deploy_*.sh.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the other parts of the script share its variables
## [head]
#
# Needs bash 4.4 or later and a docker client that reaches a manager: run it there, or set DOCKER_HOST or the context.
# `deploy.sh --help` explains more. Printed by swarmplan: to change it, change the spec and plan again.
# Only the function `deploy_stack`, near the end, changes the Swarm.
#
# Variables of the stacks and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016,SC2088
set -euo pipefail
self=deploy.sh

usage() {
  cat <<'END'
usage: deploy.sh [OPTION...] [STACK...]

Checks that nothing is missing and that no service would lose its local data.
Then deploys each stack, or those that you name, and waits until it runs.

  --check                only check, and change nothing; also --dry-run
  --wait                 only wait, after a deploy of your own
  --timeout SECONDS      give up after so long without progress (default: 300)
  --prune                remove the services that a stack no longer has
  --with-registry-auth   pass your registry login on to the nodes
  --allow stale          deploy the plan although its sources have changed
  --allow data:SERVICE   let this service start without its data
  --allow new:STACK      create this stack, although one like it runs

Variables come from your shell, or else from the env files of the plan.
Unless the spec says variables = "deploy", a converted stack has the values that
the plan knew. The script stops at a new value, or names it in its last line.
Local data is safe only if its service is pinned to one node.

Exit code: 0 if every service runs what was deployed, 1 if the script refused or
a service failed or was rolled back, and 2 for wrong arguments.
END
}
## [words] follows the plan and the first part of remote.sh.

# ---- The words of the plan

declare -A from_shell=()
for exported_name in $(compgen -e); do from_shell[$exported_name]=${!exported_name-}; done
export LC_ALL=C
set -f # lists of names are split into words, and are never patterns

swarm() { docker "$@"; }

# planned_file CHECKSUM FILE: the stack is in this folder, and its paths begin at the spec.
planned_file() {
  checksum=$1 files=("$here/$2") base=$spec_folder is_planned=yes
  [[ $variables_at == plan ]] || computes COMPOSE_PROJECT_NAME "$stack"
}

# own_files CHECKSUM FILE...: the paths of the stack begin at its first file.
own_files() {
  local file
  for file in "${@:2}"; do
    absolute "$spec_folder" "$file"
    files+=("$path")
  done
  checksum=$1 base=${files[0]%/*}
}

# absolute FOLDER PATH: sets `path` as Docker would, without following links.
absolute() {
  local part whole=${2/#\~/"${HOME-}"} IFS=/
  [[ $whole == /* ]] || whole=$1/$whole
  path=''
  for part in $whole; do
    case $part in
      '' | .) ;;
      ..) path=${path%/*} ;;
      *) path+=/$part ;;
    esac
  done
  path=${path:-/}
}

# needs KIND NAME, and creates KIND NAME [FILE]. A name with a variable that is not set is left to that complaint.
needs() { ! expand "$2" || needed+=("$1$gap$text"); }
creates() { ! expand "$2$gap${3-}" || created+=("$1$gap$text"); }

# has_volume KEY NAME: NAME is the path if the volume has a device.
has_volume() {
  expand "$2" || true
  volume_named[$1]=$text
}

# has_service KEY IMAGE [once|server] [pinned] [off]: the lines that follow describe it.
has_service() {
  service=${stack}_$1
  services+=("$service")
  expand "$2" || true
  written_image[$service]=$2 new_image[$service]=$text
  traits[$service]=" ${*:3} " new_constraints[$service]='' new_mounts[$service]=''
}

has_constraint() { ! expand "$1" || new_constraints[$service]+=$text$'\n'; }

# has_mount local|shared|no-data TARGET SOURCE [SUBPATH]
has_mount() {
  local target source subpath
  expand "$2$gap$3$gap${4-}" || true
  IFS=$gap read -r target source subpath <<<"$text"
  if [[ $source == [.~]* ]]; then
    absolute "$base" "$source"
    source=$path
  elif [[ $source ]]; then
    source=${volume_named[$source]-$source}
  fi
  new_mounts[$service]+=$1$gap${target%/}$gap${source%/}${subpath:+/${subpath%/}}$'\n'
}

# has_short_mount local|shared|no-data SOURCE:TARGET[:OPTIONS]: a variable may hold several of these parts.
has_short_mount() {
  local source target
  expand "$2" || true
  IFS=: read -r source target _ <<<"${text//'$'/'$$'}"
  [[ -z $target ]] || has_mount "$1" "$target" "$source"
}

# open_stack NAME: fills the variables that describe it.
open_stack() {
  stack=$1 is_planned='' files=() services=() needed=() created=()
  forget_variables
  declare -gA volume_named=() written_image=() new_image=() traits=() new_constraints=() new_mounts=()
  describe_stack "$stack"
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
  local attempt answer
  say "$stack: deploying"
  for attempt in 1 2 3; do
    if answer=$(stack_command deploy ${prune:+--prune} ${with_login:+--with-registry-auth} "$stack" 2>&1); then
      while IFS= read -r line; do
        [[ $line != @(Creating|Removing|Ignoring|Failed)* ]] || say "  $line"
        [[ $line != 'image '*' could not be accessed'* ]] || say "  No registry answered for the ${line%% could not*}"
      done <<<"$answer"
      return 0
    fi
    [[ $answer == *'out of sequence'* && $attempt != 3 ]] || break
  done
  complain "docker stack deploy of $stack failed, and may have changed some of its services:"$'\n'"$answer"
  [[ $answer != *'only updates to Labels'* ]] || complain "$on_changed_content"
  return 1
}

refuse() {
  complain "$*; see deploy.sh --help"
  exit 2
}

read_arguments() {
  local name named=''
  only='' patience=300 prune='' chosen=()
  declare -gA accepted=()
  while (($#)); do
    if [[ $1 == --@(timeout|allow)=* ]]; then set -- "${1%%=*}" "${1#*=}" "${@:2}"; fi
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
      --allow)
        [[ ${2-} == @(stale|data:?*|new:?*) ]] || refuse '--allow takes stale, data:SERVICE or new:STACK'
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

main() {
  local index rest failed=''
  plan
  read_arguments "$@"
  find_folders
  trap 'die "interrupted. Swarm goes on with what it has got. Run deploy.sh again to finish."' INT TERM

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
  for index in "${!chosen[@]}"; do
    [[ $only != --wait ]] || break
    open_stack "${chosen[index]}"
    wait_for_earlier_updates
    if deploy_stack && wait_for_stack "$short_watch" && data_stayed; then continue; fi
    rest=${chosen[*]:index+1}
    die "the deploy of $stack failed.${rest:+ These stacks were not deployed: $rest}"
  done
  # A later stack can break an earlier one, and some tasks fail late.
  for stack in "${chosen[@]}"; do
    open_stack "$stack"
    read_progress || true
  done
  for stack in "${chosen[@]}"; do
    open_stack "$stack"
    wait_for_stack "$long_watch" || failed+=" $stack"
  done
  [[ -z $failed ]] || die "these stacks do not run what was deployed:$failed"
  last_line 'Every service runs what was deployed.'
}

main "$@"
