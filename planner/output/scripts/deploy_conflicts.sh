## This part of deploy.sh finds the changes that Docker would refuse halfway, ignore, or never finish.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- Modes and ports

changes_mode() { [[ ${mode_of[$1]-} && ${new_mode[$1]-} && ${mode_of[$1]} != "${new_mode[$1]}" ]]; }

check_modes() {
  local service fix='Fix its other problems first. Then remove the service, which is down until you deploy:'
  for service in "${services[@]}"; do
    changes_mode "$service" || continue
    problem "$service is ${mode_of[$service]}, and Swarm cannot change its mode to ${new_mode[$service]}." \
      "$fix${next_line}docker service rm $service"
  done
}

declare -A holders_of=() # the services that have, or had, each port such as 80/tcp

# holds_ports SERVICE LIST: the service has these ports at this point of the run.
holds_ports() {
  local port
  ports_of[$1]=$2
  while read -r port _; do
    if [[ $port ]]; then holders_of[$port]+=" $1"; fi
  done <<<"$2"
}

# port_fix HOLDER PORT
port_fix() {
  local own_stack=${planned_stack_of[$1]-}
  if [[ -z $own_stack && ${is_checked[${stack_of[$1]:-.}]-} ]]; then
    say "Add --prune, which removes $1 first."
  elif [[ -z $own_stack ]]; then
    say "Publish another port, or remove the service that uses it: docker service rm $1"
  elif [[ $'\n'${planned_ports[$1]-} == *$'\n'"$2 "* ]]; then
    say 'Publish another port in one of them, and plan again.'
  elif [[ $own_stack == "$stack" ]]; then
    say 'Docker updates the services of a stack in any order.' \
      'Deploy once with the port removed from both services, then add it and deploy again.'
  else
    say "Free the port first: $(quoted "$0") $own_stack"
  fi
}

# blocks_port HOLDER PORT MODE: only ports in host mode can be shared.
blocks_port() {
  if has_line "${ports_of[$1]}" "$2 ingress"; then return 0; fi
  [[ $3 == ingress ]] && has_line "${ports_of[$1]}" "$2 host"
}

# check_port SERVICE PORT MODE
check_port() {
  local holder
  for holder in ${holders_of[$2]-}; do
    if [[ $holder != "$1" ]] && blocks_port "$holder" "$2" "$3"; then
      problem "$1 publishes the port $2, which $holder already uses." "$(port_fix "$holder" "$2")"
    fi
  done
}

check_ports() {
  local service port mode
  for service in ${removed_from[$stack]-}; do ports_of[$service]=''; done
  for service in "${services[@]}"; do
    while read -r port mode; do
      if [[ $port ]]; then check_port "$service" "$port" "$mode"; fi
    done <<<"${planned_ports[$service]}"
    holds_ports "$service" "${ports_of[$service]-}${planned_ports[$service]}"
  done
  for service in "${services[@]}"; do ports_of[$service]=${planned_ports[$service]}; done
}

# ---- Jobs and updates that have not finished

# Every deploy of a job stops its task and starts a new one.
check_unfinished() {
  local service
  for service in "${services[@]}"; do
    if is_at_work "$service" && { [[ ${is_replaced[$service]-} == @(settings|yes) ]] || is_job "$service"; }; then
      if [[ ${is_sent[$service]-} ]]; then
        problem "The job $service is still running, and this deploy would stop it." \
          "Wait for it with $(quoted "$0") --wait $stack, or stop it:${next_line}docker service rm $service"
      elif [[ ${change[$service]} == unknown ]]; then
        remark "the job $service was running already, so it is not confirmed that it has the requested settings"
      fi
    elif [[ ${is_replaced[$service]-} == update && ${update[$service]} == paused ]]; then
      # If it gets the same update again, Swarm takes the failing task for the right one.
      [[ ${spec_of[$service]} == *'"Order":"start-first"}'@('{'|null)* ]] || continue
      problem "The update of $service is paused, and the same deploy would stop the old task that still works." \
        "docker service rollback --detach $service"
    fi
  done
}

# ---- Networks, which Docker never changes

network_template='{{$name := .Name}}{{$name}}|driver={{.Driver}};{{if .Internal}}{{$name}}|internal;{{end}}'
network_template+='{{if .Attachable}}{{$name}}|attachable;{{end}}'
network_template+='{{range .IPAM.Config}}{{$name}}|subnet={{.Subnet}};{{end}}'
network_template+='{{range $key, $value := .Options}}{{$name}}|{{$key}}'
network_template+='{{if ne $key "encrypted"}}={{$value}}{{end}};{{end}}'

# read_networks NAME...
read_networks() {
  local list name setting
  declare -gA settings_of=()
  (($#)) || return 0
  list=$(rows "$network_template" network inspect "$@" 2>/dev/null) || true
  while IFS=$gap read -r name setting; do
    if [[ $name ]]; then settings_of[$name]+=$setting$'\n'; fi
  done <<<"$list"
}

# check_network NAME
check_network() {
  local setting fix wanted=${planned_settings[$1]} present=${settings_of[$1]-}
  local allowed=${accepted[network:$1]-}${accepted[network:${1#"$stack"_}]-}
  if [[ -z $present ]]; then
    remark "the settings of the network $1 could not be read, so they were not checked"
    return
  fi
  while IFS= read -r setting; do
    if [[ -z $setting ]] || has_line "$present" "$setting"; then continue; fi
    if [[ $setting == @(encrypted|internal) && -z $allowed ]]; then
      fix="To move the services to a new network, add this under the network in the stack's file, and plan again:"
      fix+="$next_line  name: $1-2${next_line}It needs another subnet too, if the file sets one."
      fix+=" To keep the existing network, add --allow network:$1"
      problem "The network $1 is not $setting, but the stack requires that. Docker cannot change a network." "$fix"
    else
      remark "the network $1 lacks the setting $setting, which Docker cannot add" "$allowed"
    fi
  done <<<"$wanted"
  for setting in encrypted internal attachable; do
    if has_line "$present" "$setting" && ! has_line "$wanted" "$setting"; then
      remark "the network $1 is still $setting, which Docker cannot change" "$allowed"
    fi
  done
}

check_networks() {
  local name
  for name in "${own_networks[@]}"; do
    if [[ ${exists[network $name]-} == now ]]; then check_network "$name"; fi
  done
}

# ---- Services that have no node. Swarm forgets a pending task if its service is updated, even without a change.

forced_update() { say "docker service update --force --detach $1"; }

# needs_new_task SERVICE: a task on a paused node keeps running, and a finished one needs no node.
needs_new_task() {
  if ! is_running "$1" || [[ ${has_pending_task[$1]-}${is_replaced[$1]-} ]]; then return 0; fi
  if ((${new_replicas[$1]-0} > ${replicas_of[$1]:-${new_replicas[$1]-0}})); then return 0; fi
  [[ -z ${runs_on[$1]-} ]] && ! has_trait "$1" once
}

# has_room SERVICE: it follows `find_nodes`.
has_room() {
  local nodes=${usable//[!$'\n']/} limit=${new_limit[$1]-0}
  [[ $usable ]] && ((limit == 0 || limit * ${#nodes} >= ${new_replicas[$1]-1}))
}

# check_room SERVICE
check_room() {
  local id idle='' cause fix
  find_nodes "${new_constraints[$1]}"
  if has_room "$1" || ! needs_new_task "$1"; then return 0; fi
  if is_allowed down "$1"; then
    is_left_down[$1]=yes
    complain "note: if $1 does not start when a node for it is back, run: $(forced_update "$1")"
    remark "$1 has too few available nodes, so its state is not confirmed" permitted
    return
  fi
  for id in $fitting; do
    takes_tasks "$id" || idle+=" $id"
  done
  if [[ $idle ]]; then
    cause="$1 needs the node $(names_of "$idle"), which is down, drained or paused."
    [[ -z ${is_sent[$1]-} ]] || cause+=' If you deploy now, the service will not restart when that node returns.'
    fix='Deploy when the node is Ready and Active'
    usable=${usable//[!$'\n']/}
    [[ -z $usable ]] || fix+=", or reduce the replicas to $((${#usable} * ${new_limit[$1]})) for this release"
  elif [[ $fitting ]]; then
    cause="$1 allows ${new_limit[$1]} of its ${new_replicas[$1]} replicas on each node,"
    cause+=' and too few nodes meet its constraints.'
    fix='Add a node or reduce the number of replicas'
  else
    cause="No node meets the constraints of $1."
    fix='Correct the placement constraints and plan again'
  fi
  problem "$cause" "$fix. To deploy anyway and not wait for this service, add --allow down:$1"
}
