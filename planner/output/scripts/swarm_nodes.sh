## bootstrap.sh reads the nodes of a Swarm with this function. The script defines `swarm`.
# shellcheck shell=bash
# shellcheck disable=SC2034  # bootstrap.sh reads the arrays
## [functions]

# The nodes of the Swarm: their IDs by host name, and their properties by ID.
read_swarm() {
  declare -gA ready_id=() ready_count=()
  declare -gA host_name=() manager_status=() availability=() lost_manager=() gone=()
  local list id status available manager host
  list=$(swarm node ls --format '{{.ID}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}|{{.Hostname}}') || return 1
  while IFS='|' read -r id status available manager host; do
    [[ $id && $host ]] || continue
    host_name[$id]=$host
    manager_status[$id]=$manager
    availability[$id]=${available,,}
    if [[ $status == Ready ]]; then
      ready_id[$host]=$id
      ready_count[$host]=$((${ready_count[$host]-0} + 1))
    else
      gone[$host]+=" $id"
      [[ -z $manager ]] || lost_manager[$host]+=" $id"
    fi
  done <<<"$list"
}
