## labels.sh and bootstrap.sh read the nodes of a Swarm with these functions. The script defines `swarm`.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034  # the caller declares the arrays; Docker templates are in single quotes
## [functions]

# The nodes of the Swarm: Ready ones by host name, the others as text, their properties by node id.
# shellcheck disable=SC2034  # not every script reads all of these
read_swarm() {
  declare -gA ready_id=() ready_count=() ready_list=() not_ready=()
  declare -gA host_name=() manager_status=() availability=() lost_manager=()
  ready_ids=()
  local list id status available manager host
  list=$(swarm node ls --format '{{.ID}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}|{{.Hostname}}') || return 1
  while IFS='|' read -r id status available manager host; do
    [[ $id && $host ]] || continue
    host_name[$id]=$host
    manager_status[$id]=$manager
    availability[$id]=${available,,}
    if [[ $status == Ready ]]; then
      ready_ids+=("$id")
      ready_id[$host]=$id
      ready_count[$host]=$((${ready_count[$host]-0} + 1))
      ready_list[$host]+=" $id"
    else
      not_ready[$host]+=" $id is $status"
      [[ -z $manager ]] || lost_manager[$host]+=" $id"
    fi
  done <<<"$list"
}

# inspect ID...: the address, engine labels and node labels of these nodes.
inspect() {
  local field id='' format
  format='{{$end := "\x00"}}I{{.ID}}{{$end}}A{{.Status.Addr}}{{$end}}'
  format+='{{range $k, $v := .Description.Engine.Labels}}E{{$k}}={{$v}}{{$end}}{{end}}'
  format+='{{range $k, $v := .Spec.Labels}}L{{$k}}={{$v}}{{$end}}{{end}}'
  while IFS= read -r -d '' field; do
    field=${field#$'\n'}
    case $field in
      I*) id=${field#I} ;;
      A*) address_of[$id]=${field#A} ;;
      E*=*) field=${field#E} engine_label[$id/${field%%=*}]="=${field#*=}" ;;
      L*=*) field=${field#L} node_label[$id/${field%%=*}]="=${field#*=}" ;;
    esac
  done < <(swarm node inspect --format "$format" "$@")
}
