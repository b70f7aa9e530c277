## labels.sh and bootstrap.sh use these functions to set the planned labels on the nodes of a Swarm.
## `plan` calls `labelled`, `nodes` and `pool`; `label_all` does the work. The script defines `swarm`, `say` and
## `complain`, and sets `dry_run`.
##
## Read arrays whose keys come from the Swarm only by plain expansion. Inside (( )) and [[ -v ]] bash evaluates a
## subscript a second time, and a remote engine can report any text as its host name.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # swarm_nodes.sh has the other half
## [functions]

# Filled by `plan`: `labels` contains all sets one after another; set_of and pool_set map nodes and pools to their set.
labels=() set_start=() set_size=()
names=()
declare -A set_of=()
pool_title=() pool_minimum=() pool_match=() pool_set=()

# labelled KEY=VALUE...: the labels of the nodes and pools that follow.
labelled() {
  set_start+=("${#labels[@]}")
  set_size+=("$#")
  labels+=("$@")
}

# nodes HOSTNAME...
nodes() {
  local name set=$((${#set_start[@]} - 1))
  for name; do
    names+=("$name")
    set_of[$name]=$set
  done
}

# pool TITLE MINIMUM MATCH: autoscaled nodes; MATCH is a CIDR of addresses or engine.labels.KEY=VALUE.
pool() {
  pool_title+=("$1")
  pool_minimum+=("$2")
  pool_match+=("$3")
  pool_set+=("$((${#set_start[@]} - 1))")
}

# Finds the one Ready node for each host name of the plan, or adds a line to `problems`.
resolve_names() {
  local name
  for name in "${names[@]}"; do
    case ${ready_count[$name]-0} in
      1)
        targets+=("${ready_id[$name]}")
        target_set+=("${set_of[$name]}")
        [[ -z ${not_ready[$name]-} ]] ||
          complain "note: $name is also the host name of a node that is gone (${not_ready[$name]# }): docker node rm it"
        ;;
      0)
        if [[ ${not_ready[$name]-} ]]; then
          problems+=("$name: no Ready node has this host name (${not_ready[$name]# })")
        else
          problems+=("$name: no node of this Swarm has this host name")
        fi
        ;;
      *) problems+=("$name: ${ready_count[$name]} Ready nodes have this host name (${ready_list[$name]# })") ;;
    esac
  done
}

# One docker call for up to 200 nodes.
inspect_all() {
  declare -gA address_of=() engine_label=() node_label=()
  local first id
  for ((first = 0; first < ${#ready_ids[@]}; first += 200)); do
    inspect "${ready_ids[@]:first:200}"
  done
  for id in "${targets[@]}"; do
    [[ ${address_of[$id]+x} ]] || problems+=("${host_name[$id]}: docker node inspect $id gave no answer")
  done
}

# hex_of ADDRESS: sets `hex` to 8 digits for IPv4, 32 for IPv6, and to nothing for other text.
hex_of() {
  local left right part missing
  hex=''
  if [[ $1 =~ ^([0-9]{1,3})\.([0-9]{1,3})\.([0-9]{1,3})\.([0-9]{1,3})$ ]]; then
    printf -v hex '%02x' "$((10#${BASH_REMATCH[1]}))" "$((10#${BASH_REMATCH[2]}))" \
      "$((10#${BASH_REMATCH[3]}))" "$((10#${BASH_REMATCH[4]}))"
  elif [[ $1 == *:* && $1 != *[!0-9a-fA-F:]* ]]; then
    left=${1%%::*} right=''
    [[ $1 != *::* ]] || right=${1#*::}
    IFS=: read -ra left <<<"$left"
    IFS=: read -ra right <<<"$right"
    missing=$((8 - ${#left[@]} - ${#right[@]}))
    for part in "${left[@]}"; do printf -v part '%04x' "$((16#${part:-0}))" && hex+=$part; done
    while ((missing-- > 0)); do hex+=0000; done
    for part in "${right[@]}"; do printf -v part '%04x' "$((16#${part:-0}))" && hex+=$part; done
  fi
}

# in_network ADDRESS CIDR
in_network() {
  local address network bits=${2##*/} digits rest
  hex_of "$1"
  address=$hex
  hex_of "${2%/*}"
  network=$hex
  [[ $address && ${#address} == "${#network}" && $bits =~ ^[0-9]{1,3}$ ]] || return 1
  digits=$((10#$bits / 4)) rest=$((4 - 10#$bits % 4))
  [[ ${address:0:digits} == "${network:0:digits}" ]] || return 1
  ((rest == 4 || 16#${address:digits:1} >> rest == 16#${network:digits:1} >> rest))
}

# matches ID MATCH
matches() {
  local key
  if [[ $2 == engine.labels.* ]]; then
    key=${2#engine.labels.}
    [[ ${engine_label[$1/${key%%=*}]-} == "=${key#*=}" ]]
  else
    in_network "${address_of[$1]-}" "$2"
  fi
}

# Assigns Ready nodes that the plan does not name to the pool that they match. Managers are never autoscaled.
resolve_pools() {
  local id host index hits=() counts=()
  for id in "${ready_ids[@]}"; do
    host=${host_name[$id]}
    [[ -z ${set_of[$host]-} ]] || continue
    host=${host//[^[:print:]]/?} hits=()
    for index in "${!pool_match[@]}"; do
      [[ ${manager_status[$id]} ]] || ! matches "$id" "${pool_match[index]}" || hits+=("$index")
    done
    case ${#hits[@]} in
      1)
        targets+=("$id")
        target_set+=("${pool_set[hits[0]]}")
        counts[hits[0]]=$((${counts[hits[0]]-0} + 1))
        ;;
      0)
        complain "note: the plan does not know $host ($id), so its labels are not changed." \
          'A node without labels makes Swarm spread replicas unevenly.'
        ;;
      *) problems+=("$host: matches ${#hits[@]} pools, ${pool_title[hits[0]]} and ${pool_title[hits[1]]} among them") ;;
    esac
  done
  for index in "${!pool_match[@]}"; do
    if [[ -z ${pool_match[index]} ]]; then
      complain "note: ${pool_title[index]}: the spec has no match key for this pool, so its nodes cannot be labelled"
    elif ((${counts[index]-0} < pool_minimum[index])); then
      complain "note: ${pool_title[index]}: ${counts[index]-0} Ready nodes match ${pool_match[index]}," \
        "the spec says at least ${pool_minimum[index]}; run this again when they have joined"
    fi
  done
}

# update ID OPTION...: runs docker node update. It fails if the node reports its state at that moment, so it retries.
update() {
  local id=$1 attempt answer=''
  shift
  for attempt in 1 2 3 4 5; do
    answer=$(swarm node update "$@" "$id" 2>&1) && return
    [[ $answer == *'out of sequence'* ]] || break
  done
  complain "docker node update of ${host_name[$id]} ($id) failed, attempt $attempt: $answer"
  return 1
}

# label_node ID SET: adds the missing labels of the set in one update.
label_node() {
  local id=$1 start=${set_start[$2]} size=${set_size[$2]} label options=() shown=''
  for label in "${labels[@]:start:size}"; do
    [[ ${node_label[$id/${label%%=*}]-} != "=${label#*=}" ]] || continue
    options+=(--label-add "$label")
    shown+=" $label"
  done
  ((${#options[@]})) || return 0
  changed=$((changed + 1))
  if [[ $dry_run ]]; then
    say "would label ${host_name[$id]} ($id):$shown"
  else
    update "$id" "${options[@]}" || return 1
    say "labelled ${host_name[$id]} ($id):$shown"
  fi
}

# Labels every node of the plan, or refuses before the first change. A second run changes only wrong labels.
label_all() {
  local index problem problems=() targets=() target_set=() changed=0
  if ! read_swarm; then
    complain 'docker node ls failed: docker must reach a manager of the Swarm, and the Swarm must have a leader'
    return 1
  fi
  resolve_names
  inspect_all
  resolve_pools
  if ((${#problems[@]})); then
    complain "nothing was labelled: ${#problems[@]} nodes of the plan do not match exactly one Ready node of the Swarm:"
    for problem in "${problems[@]}"; do complain "  $problem"; done
    complain 'start these nodes, or remove them from the spec; docker node rm removes a node that left permanently'
    return 1
  fi
  guard_pins || return 1
  for index in "${!targets[@]}"; do
    label_node "${targets[index]}" "${target_set[index]}" || return 1
  done
  if [[ $dry_run ]]; then
    say "$changed of ${#targets[@]} nodes would be labelled; nothing was changed"
  elif ((changed)); then
    say "$changed of ${#targets[@]} nodes labelled, the others had their labels already"
  else
    say "nothing to do: all ${#targets[@]} nodes have their labels already"
  fi
}
