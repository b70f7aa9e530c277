## This part of deploy.sh lists all that is missing, before anything changes.
# shellcheck shell=bash
# shellcheck disable=SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- What is missing

problems=()
declare -A told=()
on_changed_content='Swarm cannot change a config or a secret. Give it a new `name:` in the stack file, and plan again.'

# problem SENTENCE FIX
problem() {
  [[ ${told[$1]-} ]] || problems+=("- $1"$'\n'"    $2")
  told[$1]=yes
}

quoted() { printf %q "$1"; }

read_objects() {
  local kind list name
  declare -gA exists=()
  for kind in network secret config; do
    list=$(swarm "$kind" ls --format '{{.Name}}') || return 1
    for name in $list; do exists[$kind $name]=now; done
  done
}

check_file() {
  absolute "$base" "$1"
  [[ -r $path ]] || problem "The file $path of $stack cannot be read." 'Put it there.'
}

# check_object KIND NAME
check_object() {
  [[ -z ${exists[$1 $2]-} ]] || return 0
  local fix
  fix="docker $1 create $(quoted "$2") FILE"
  [[ $1 != network ]] || fix="docker network create --driver overlay $network_options$(quoted "$2")"
  [[ -z ${creator[$1 $2]-} ]] || fix="$(quoted "$0") ${creator[$1 $2]}"
  problem "The $1 $2 does not exist." "$fix"
}

# check_label KEY[=VALUE]
check_label() {
  local label=$1 value=${1#*=} fix
  [[ $1 != *=* ]] || label=${1%%=*}=${value,,}
  [[ -z ${labels_in_swarm[$label]-} ]] || return 0
  fix="docker node update --label-add $(quoted "$1") NODE"
  [[ " ${planned_labels[*]} " != *" $1"[\ =]* ]] || fix=$(quoted "$(dirname -- "$0")/labels.sh")
  problem "No node has the label $1." "$fix"
}

check_needs() {
  local entry kind name file
  for entry in "${needed[@]}"; do
    IFS=$gap read -r kind name <<<"$entry"
    case $kind in
      file) check_file "$name" ;;
      label) check_label "$name" ;;
      *) check_object "$kind" "$name" ;;
    esac
  done
  for entry in "${created[@]}"; do
    IFS=$gap read -r kind name file <<<"$entry"
    [[ -z $file ]] || check_file "$file"
    if [[ $kind == config && $file && -r $path && ${exists[config $name]-} == now && -z $is_edited ]] &&
      [[ -z ${is_stale[$path]-} ]] &&
      [[ $(swarm config inspect --format '{{printf "%s" .Spec.Data}}.' "$name") != "$(cat "$path" && echo .)" ]]; then
      problem "The config $name has other content than $path." "$on_changed_content"
    fi 2>/dev/null
    : "${exists[$kind $name]:=soon}"
  done
}

check_constraints() {
  local service constraint key sign value
  for service in "${services[@]}"; do
    [[ ${traits[$service]} != *' off '* ]] || continue
    while IFS= read -r constraint; do
      split_constraint "$constraint" || continue
      [[ $key != node.labels.* || $sign != '==' ]] || check_label "${key#node.labels.}=$value"
    done <<<"${new_constraints[$service]}"
  done
}

# If it gets the same update again, Swarm takes the failing task for the right one.
check_paused_updates() {
  local service
  for service in "${services[@]}"; do
    if [[ ${update_of[$service]-} == 'paused start-first' && ${traits[$service]} != *' once '* ]] &&
      keeps_image "$service"; then
      problem "The update of $service is paused, and the same deploy would stop the old task that still works." \
        "docker service rollback --detach $service"
    fi
  done
}

# Clients before 23 have no `docker stack config`.
check_with_client() {
  local answer
  [[ $(docker stack config --help 2>&1) == *--skip-interpolation* ]] || return 0
  for stack in "${chosen[@]}"; do
    open_stack "$stack"
    answer=$(stack_command config 2>&1 >/dev/null) && continue
    [[ -z $is_planned || $answer != *ports*strconv* ]] ||
      answer+=$'\n    The variable of this port must be a number. Put any other form into an env file, and plan again.'
    problem "Docker refuses the files of $stack:" "$answer"
  done
}

read_all() {
  local label entry kind name
  declare -gA address_of=() engine_label=() node_label=() labels_in_swarm=() creator=()
  read_swarm && read_objects && read_running_services && read_data_nodes || return 1
  inspect "${!host_name[@]}"
  ((${#address_of[@]} == ${#host_name[@]})) || return 1
  for label in "${!node_label[@]}"; do
    labels_in_swarm[${label#*/}]=yes labels_in_swarm[${label#*/}${node_label[$label],,}]=yes
  done
  for stack in "${stacks[@]}"; do
    [[ " ${chosen[*]} " != *" $stack "* ]] || continue
    open_stack "$stack"
    for entry in "${created[@]}"; do
      IFS=$gap read -r kind name _ <<<"$entry"
      creator[$kind $name]=$stack
    done
  done
  problems=() remarks=() told=() # The stacks that are not chosen may lack their env files.
}

check_all() {
  local known
  read_all ||
    die 'nothing was changed, because the Swarm could not be read. Run this again where docker reaches a manager.'
  for stack in "${chosen[@]}"; do
    known=${#problems[@]}
    check_sources "$stack" || continue
    check_variables
    # Without its variables, it is not known where a service would have its data.
    ((${#problems[@]} > known)) || check_data
    check_needs
    check_constraints
    check_paused_updates
  done
  ((${#problems[@]})) || check_with_client
  ((${#problems[@]})) || return 0
  complain 'nothing was changed. Fix this first:'
  printf '%s\n' "${problems[@]}" >&2
  exit 1
}
