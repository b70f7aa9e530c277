## labels.sh and bootstrap.sh read the running services with these functions. They follow swarm_nodes.sh.
# shellcheck shell=bash
# shellcheck disable=SC2016,SC2034,SC2154  # Docker templates are in single quotes; the script has the other half
## [functions]

# ---- The running services. A value that is a list has one entry on each line.

gap=$'\x1f' # stands between the fields of a line

# rows TEMPLATE ARGUMENT...: runs docker with a template in which | ends a field and ; ends a line.
rows() {
  local template=${1//|/$gap}
  swarm "${@:2}" --format "${template//;/'{{println}}'}"
}

# has_line LIST ENTRY
has_line() { [[ $'\n'$1 == *$'\n'"$2"$'\n'* ]]; }

# names_of IDS: prints the host names of these nodes.
names_of() {
  local id list=''
  for id in $1; do list+=" or ${host_name[$id]-$id}"; done
  list=${list//[^[:print:]]/?}
  printf %s "${list# or }"
}

running_template='{{$name := .Spec.Name}}service|{{$name}}|{{.ID}}|{{with .Spec.Mode.Replicated}}{{.Replicas}}{{end}};'
running_template+='labels|{{$name}}|{{index .Spec.Labels "com.docker.stack.namespace"}}|'
running_template+='{{index .Spec.Labels "swarmplan.data"}};'
running_template+='{{with .Spec.TaskTemplate.Placement}}{{range .Constraints}}constraint|{{$name}}|{{.}};{{end}}{{end}}'
running_template+='{{with .Spec.TaskTemplate.ContainerSpec}}{{range .Mounts}}{{if not .ReadOnly}}'
running_template+='{{.Type}}|{{$name}}|{{.Target}}|{{.Source}}|{{json .VolumeOptions}};{{end}}{{end}}{{end}}'

read_running_services() {
  declare -gA service_named=() stack_of=() constraints_of=() replicas_of=() stated_reach=() data_of=() reach_of=()
  local list kind name first second third names=()
  list=$(swarm service ls --format '{{.Name}}') || return 1
  for name in $list; do names+=("$name"); done
  ((${#names[@]})) || return 0
  list=$(rows "$running_template" service inspect "${names[@]}") || return 1
  while IFS=$gap read -r kind name first second third; do
    case $kind in
      service) service_named[$first]=$name replicas_of[$name]=$second ;;
      labels) stack_of[$name]=$first stated_reach[$name]=${second,,} ;;
      constraint) constraints_of[$name]+=$first$'\n' ;;
      volume | bind) note_mount "$name" "$first" "$second" "$third" ;;
    esac
  done <<<"$list"
}

# has_run STATE ERROR: the task has been started on its node.
has_run() { [[ $1 == *' '@(Running|Shutdown|Failed|Complete|Orphaned)* || $2 == *'no longer meets'* ]]; }

# read_tasks SERVICE...: sets `runs_on` to their nodes, and `ran_on` to those of ended tasks, the latest first.
read_tasks() {
  declare -gA runs_on=() ran_on=()
  local list task node state error name
  (($#)) || return 0
  list=$(rows '{{.Name}}|{{.Node}}|{{.DesiredState}} {{.CurrentState}}|{{.Error}}' \
    service ps --no-resolve --no-trunc "$@") || return 1
  while IFS=$gap read -r task node state error; do
    [[ $task ]] || continue
    name=${service_named[${task%%.*}]}
    [[ $node && ${host_name[$node]-} ]] || continue
    if [[ $state == 'Running Running'* ]]; then
      runs_on[$name]+=$node$'\n'
    elif has_run "$state" "$error" && ! has_line "${ran_on[$name]-}" "$node"; then
      ran_on[$name]+=$node$'\n'
    fi
  done <<<"$list"
}

# ---- The nodes that meet constraints

declare -A platform=()

# Few constraints need the platforms, so they are read on demand.
read_platforms() {
  local id both
  ((${#platform[@]} == 0)) || return 0
  while IFS=$gap read -r id both; do
    platform[$id]=$both
  done < <(rows '{{.ID}}|{{.Description.Platform.OS}}/{{.Description.Platform.Architecture}}' \
    node inspect "${!host_name[@]}")
  ((${#platform[@]} == ${#host_name[@]})) || die 'docker node inspect failed, so it is unknown where tasks may run.'
}

# split_constraint TEXT: sets `key`, `sign` and `value`.
split_constraint() {
  local constraint_form='^ *([^ =!]+) *(==|!=) *(.*[^ ]) *$'
  [[ $1 =~ $constraint_form ]] || return 1
  key=${BASH_REMATCH[1]} sign=${BASH_REMATCH[2]} value=${BASH_REMATCH[3]}
}

# meets ID: tests the constraint that was split last. Every node meets one that this script does not know.
meets() {
  local own
  case ${key,,} in
    node.id) own=$1 ;;
    node.hostname) own=${host_name[$1]} ;;
    node.role) if [[ ${manager_status[$1]} ]]; then own=manager; else own=worker; fi ;;
    node.platform.os) own=${platform[$1]%/*} ;;
    node.platform.arch) own=${platform[$1]#*/} ;;
    node.labels.*) own=${node_label[$1/${key#*.*.}]-} ;;
    engine.labels.*) own=${engine_label[$1/${key#*.*.}]-} ;;
    *) return 0 ;;
  esac
  own=${own#=}
  if [[ ${own,,} == "${value,,}" ]]; then [[ $sign == '==' ]]; else [[ $sign == '!=' ]]; fi
}

takes_tasks() { [[ ${availability[$1]} == active && ${ready_list[${host_name[$1]}]-} == *" $1"* ]]; }

# find_nodes CONSTRAINTS: sets `fitting` to the nodes that meet them.
find_nodes() {
  local id constraint key sign value left=${!host_name[*]}
  if [[ ${1,,} == *node.platform.* ]]; then read_platforms; fi
  while IFS= read -r constraint; do
    split_constraint "$constraint" || continue
    fitting=''
    for id in $left; do
      if meets "$id"; then fitting+=" $id"; fi
    done
    left=$fitting
  done <<<"$1"
  fitting=''
  for id in $left; do fitting+=$id$'\n'; done
}
