## labels.sh and bootstrap.sh ask these functions whether a change takes a service away from its data.
## data_guard.cpp prints the patterns from the program's own lists, and the plan sets `shared_paths` and `whole_swarm`.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the script has the other half
## [functions]

# ---- Local data. The reach of a mount says which nodes have its data: local, zone, region, shared or no-data.

declare -A accepted=() # the values of --allow
declare -A meant_by=() # the service for which each short name among them was taken

# is_allowed KIND SERVICE: the user may leave out the name of the stack, but only one service may lose its data so.
is_allowed() {
  local short=$1:${2#"${stack_of[$2]-}"_}
  [[ -z ${accepted[$1:$2]-} ]] || return 0
  [[ ${accepted[$short]-} ]] || return 1
  [[ $1 != down && ${meant_by[$short]:=$2} != "$2" ]] || return 0
  complain "--allow $short fits both ${meant_by[$short]} and $2. Write the name with its stack."
  return 1
}

# json_value KEY: sets `value` from the `options` of a volume.
json_value() {
  local pair="\"$1\":\"([^\"]*)"
  value=''
  if [[ $options =~ $pair ]]; then value=${BASH_REMATCH[1]}; fi
}

# holds_no_data PATH TARGET: PATH is empty for a volume.
holds_no_data() {
  if [[ $2 =~ $no_data_target ]]; then return 0; fi
  if [[ $1 =~ $system_path && ! $1 =~ $disk_path ]]; then return 0; fi
  [[ $1 =~ $settings_file && $2 =~ $settings_file ]]
}

is_under_shared_path() {
  local root
  for root in "${shared_paths[@]}"; do
    if [[ $1 && $1/ == "${root%/}"/* ]]; then return 0; fi
  done
  return 1
}

# find_reach SERVICE TARGET PATH DRIVER TYPE: sets `reach`. What no pattern knows is local.
find_reach() {
  local stated=${stated_reach[$1]-}
  if holds_no_data "$3" "$2" || [[ $stated == disposable || $5 == tmpfs ]]; then
    reach=no-data
  elif [[ $stated == all ]]; then
    reach=shared
  elif [[ $stated == @(zone|region) ]]; then
    reach=$stated
  elif [[ $stated ]]; then
    reach=local
  elif [[ ${4,,} =~ $shared_driver || ${5,,} =~ $shared_type ]] || is_under_shared_path "$3"; then
    reach=shared
  elif [[ ${4,,} =~ $zone_driver ]]; then
    reach=zone
  else
    reach=local
  fi
}

# note_mount SERVICE TARGET SOURCE OPTIONS: adds a mount with data to `data_of`, unless all nodes reach it.
# `reach_of` has the narrowest reach of these.
note_mount() {
  local target=${2%/} source=$3 options=$4 path='' driver type reach value
  [[ $source ]] || return 0
  if [[ $source == /* ]]; then path=$source; fi
  json_value Name && driver=$value
  json_value type && type=$value
  json_value device
  if [[ $value && $value != *:*@* ]]; then source=$value; fi # The other form has a password.
  json_value o
  if [[ ,$value, == *,?(r)bind,* ]]; then path=$source; fi
  json_value Subpath
  source=${source%/}${value:+/${value%/}}

  find_reach "$1" "$target" "$path" "$driver" "$type"
  [[ $reach != no-data ]] || return 0
  [[ " shared ${whole_swarm[*]} " != *" $reach "* ]] || return 0
  data_of[$1]+=$target$gap$source$'\n'
  if [[ ${reach_of[$1]-region} == region || $reach == local ]]; then reach_of[$1]=$reach; fi
}

# find_place SERVICE NODE: sets `place` to a name that is the same for all nodes that reach the data on this one.
find_place() {
  place=$2
  if [[ ${reach_of[$1]-local} != local ]]; then place=${node_label[$2/${reach_of[$1]}]:-$2}; fi
}

# judge_placement SERVICE CONSTRAINTS: says what becomes of the data of a running service under these constraints.
#   homes        the nodes on which it runs, or else the one on which it ran last
#   left_behind  those of them whose data it could no longer reach
#   empty        the nodes that meet the constraints and lack its data
#   empty_now    those of them that take tasks now
judge_placement() {
  local id place last=${ran_on[$1]-}
  local -A has_data=() is_reached=()
  homes=${runs_on[$1]-${last%%$'\n'*}}
  left_behind='' empty='' empty_now=''
  find_nodes "$2"
  for id in $homes; do
    find_place "$1" "$id"
    has_data[$place]=yes
  done
  for id in $fitting; do
    find_place "$1" "$id"
    is_reached[$place]=yes
    [[ -z ${has_data[$place]-} ]] || continue
    empty+=$id$'\n'
    if takes_tasks "$id"; then empty_now+=$id$'\n'; fi
  done
  for id in $homes; do
    find_place "$1" "$id"
    [[ ${is_reached[$place]-} ]] || left_behind+=$id$'\n'
  done
}
