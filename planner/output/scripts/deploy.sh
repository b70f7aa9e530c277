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
Then deploys each stack, or those that you name, and waits until it runs.

  --check                   only check, and change nothing; also --dry-run
  --wait                    only wait, after a deploy of your own
  --timeout SECONDS         give up after so long without progress (default: 300)
  --prune                   remove the services that a stack no longer has
  --with-registry-auth      pass your registry login on to the nodes
  --resolve-image WHEN      look up tags always (default), if changed, or never
  --allow stale             deploy the plan although its sources have changed
  --allow swarm             deploy although this seems to be another Swarm
  --allow data:SERVICE      let this service start without its data
  --allow unpinned:SERVICE  deploy this service although it has no pin
  --allow down:SERVICE      go on although no node takes this service now
  --allow new:STACK         create this stack, although one like it runs
  --allow network:NAME      use this network although it lacks protection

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

planned_hosts=() planned_zones=()
hosts_are() { planned_hosts=("$@"); }
zones_are() { planned_zones=("$@"); }

# planned_file CHECKSUM FILE TABLE: the stack is in this folder. Its paths begin at the spec, which has its services in
# this table.
planned_file() {
  checksum=$1 files=("$here/$2") base=$spec_folder is_planned=yes services_table=$3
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

# compose_folder PATH: Compose begins a relative path there. The plan has moved those that it knows to the spec.
compose_folder() { compose_folder=$1; }

# check_open_path TEMPLATE PATH
check_open_path() {
  [[ $compose_folder && $1 == '$'* && $2 == [!/~]* ]] || return 0
  problem "A variable of $stack gives the relative path $2, which Docker would not begin in $compose_folder." \
    'Give it an absolute path, or set it in an env file and plan again.'
}

# needs KIND NAME, and creates KIND NAME [FILE]. A name with a variable that is not set is left to that complaint.
needs() { ! expand "$2" || needed+=("$1$gap$text"); }
creates() {
  expand "$2$gap${3-}" || return 0
  created+=("$1$gap$text")
  check_open_path "${3-}" "${text#*"$gap"}"
}

# network_has NAME SETTING...: the stack creates this network with these settings.
network_has() {
  local name setting
  expand "$1" || return 0
  name=$text
  own_networks+=("$name")
  planned_settings[$name]=''
  for setting in "${@:2}"; do
    expand "$setting" || continue
    case ${text,,} in
      internal=true | attachable=true) planned_settings[$name]+=${text%=*}$'\n' ;;
      internal=* | attachable=*) ;;
      *) planned_settings[$name]+=$text$'\n' ;;
    esac
  done
}

# has_volume KEY NAME: NAME is the path if the volume has a device.
has_volume() {
  expand "$2" || true
  volume_named[$1]=$text
}

# has_service KEY IMAGE [once|server] [store] [postgres] [pinned] [part]: the lines that follow describe it.
has_service() {
  service=${stack}_$1
  services+=("$service")
  expand "$2" || true
  written_image[$service]=$2 new_image[$service]=$text
  traits[$service]=" ${*:3} " new_constraints[$service]='' new_mounts[$service]=''
  planned_stack_of[$service]=$stack planned_image[$service]=$text planned_ports[$service]=''
}

has_trait() { [[ ${traits[$1]-} == *" $2 "* ]]; }
is_running() { [[ ${stack_of[$1]+listed} ]]; }

# expand_number TEMPLATE: sets `text`, or fails if that is not a number.
expand_number() { expand "$1" && [[ $text =~ ^(0|[1-9][0-9]{0,8})$ ]]; }

# runs_as MODE REPLICAS MOST-ON-A-NODE
runs_as() {
  if expand "$1"; then new_mode[$service]=${text:-replicated}; fi
  if [[ $text == global* ]]; then
    traits[$service]+='global '
    return
  fi
  if expand_number "$2"; then new_replicas[$service]=$text; fi
  if [[ $text == 0 ]]; then traits[$service]+='off '; fi
  if expand_number "$3"; then new_limit[$service]=$text; fi
}

# has_ports FIRST COUNT PROTOCOL MODE: it publishes these.
has_ports() {
  local port kind
  expand "$3 $4" || return 0
  kind=${text,,}
  expand_number "$1" || return 0
  for ((port = text; port > 0 && port < text + $2; port++)); do planned_ports[$service]+=$port/$kind$'\n'; done
}

has_pgdata() { written_pgdata[$service]=$1; }

has_constraint() { ! expand "$1" || new_constraints[$service]+=$text$'\n'; }

# has_mount REACH TARGET SOURCE [SUBPATH]: with by-driver, the options of the running volume decide its reach.
has_mount() {
  local target source subpath mount
  expand "$2$gap$3$gap${4-}" || true
  IFS=$gap read -r target source subpath <<<"$text"
  if [[ $source == [.~]* ]]; then
    check_open_path "${written_mount:-$3}" "$source"
    absolute "$base" "$source"
    source=$path
  elif [[ $source ]]; then
    source=${volume_named[$source]-$source}
  fi
  mount=${target%/}$gap${source%/}${subpath:+/${subpath%/}}
  new_mounts[$service]+=${1/by-driver/shared}$gap$mount$'\n'
  [[ $1 == by-driver ]] || planned_reach[$service$gap$mount]=$1
}

# has_short_mount REACH SOURCE:TARGET[:OPTIONS]: a variable may hold several of these parts.
has_short_mount() {
  local source target written_mount=$2
  expand "$2" || true
  IFS=: read -r source target _ <<<"${text//'$'/'$$'}"
  [[ -z $target ]] || has_mount "$1" "$target" "$source"
}

# The first three keep what every stack that was opened has said, and `checked_image` what Docker makes of the files.
declare -A planned_stack_of=() planned_image=() planned_ports=() checked_image=()

# open_stack NAME: fills the variables that describe it.
open_stack() {
  local service
  stack=$1 is_planned='' compose_folder='' files=() services=() needed=() created=() own_networks=()
  forget_variables
  declare -gA volume_named=() written_image=() new_image=() traits=() new_constraints=() new_mounts=()
  declare -gA new_mode=() new_replicas=() new_limit=() written_pgdata=() planned_settings=()
  describe_stack "$stack"
  for service in "${services[@]}"; do new_image[$service]=${checked_image[$service]-${new_image[$service]}}; done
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
  trap 'die "interrupted. Swarm goes on with what it has got. Run deploy.sh again to finish."' INT TERM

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
  last_line 'Every service runs what was deployed.'
}

main "$@"
