## bootstrap.sh gives the nodes that it has joined their labels and their availability with these functions.
## `plan` calls `labelled`, `nodes`, `pool`, `only_as_planned` and `only_first`.
##
## Read arrays whose keys come from the Swarm only by plain expansion. Inside (( )) and [[ -v ]] bash evaluates a
## subscript a second time, and a remote engine can report any text as its host name.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # bootstrap.sh has the other half
## [functions]

# ---- New nodes

# Filled by `plan`: `labels` contains all sets one after another, and set_of maps each node to its set.
labels=() set_start=() set_size=()
pool_title=() pool_match=()
declare -A set_of=() rule_of=()

# labelled KEY=VALUE...: the labels of the nodes that follow.
labelled() {
  set_start+=("${#labels[@]}")
  set_size+=("$#")
  labels+=("$@")
}

# nodes HOSTNAME...
nodes() {
  local name
  for name; do set_of[$name]=$((${#set_start[@]} - 1)); done
}

# pool TITLE MATCH: autoscaled nodes.
pool() {
  pool_title+=("$1")
  pool_match+=("$2")
}

# These labels may pin data. A new node does not get the first kind while a node has it against the plan, and does not
# get the second kind while any other node has it.
only_as_planned() { rule_of[$1]=planned; }
only_first() { rule_of[$1]=first; }

# find_labels HOSTNAME: sets `own_labels` to those that the plan gives it.
find_labels() {
  local set=${set_of[$1]-}
  own_labels=()
  [[ -z $set ]] || own_labels=("${labels[@]:set_start[set]:set_size[set]}")
}

is_planned_on() {
  local label own_labels
  find_labels "$1"
  for label in "${own_labels[@]}"; do
    [[ $label != "$2" ]] || return 0
  done
  return 1
}

# Sets `holders` to the host names of the nodes that have each of those labels before the script sets any.
read_holders() {
  local label
  for label in "${!rule_of[@]}"; do
    holders[$label]=$(swarm node ls --filter "node.label=$label" --format '{{.Hostname}}') ||
      die "docker node ls failed on $control"
  done
}

# is_held_back NAME LABEL: says why, if the script leaves this label to labels.sh.
is_held_back() {
  local holder
  while IFS= read -r holder; do
    [[ $holder && $holder != "$1" ]] || continue
    if [[ ${rule_of[$2]} == planned ]] && is_planned_on "$holder" "$2"; then continue; fi
    complain "note: $1 does not get the label $2, because ${holder//[^[:print:]]/?} has it," \
      'and it may pin a service to its data. To check that and set it, run labels.sh'
    return 0
  done <<<"${holders[$2]-}"
  return 1
}

# is_new NAME: this run joins it, or an interrupted one has. It is then drained, has no label, and has never run a task.
is_new() {
  local id=${node_id[$1]} found
  [[ ${state[$1]} == active ]] || return 0
  [[ ${availability[$id]-} == drain ]] || return 1
  found=$(swarm node inspect --format '{{len .Spec.Labels}}' "$id") || die "docker node inspect failed on $control"
  [[ $found == 0 ]] || return 1
  found=$(swarm node ps --quiet "$id") || die "docker node ps failed on $control"
  [[ -z $found ]]
}

# update ID OPTION...: runs docker node update. It fails if the node reports its state at that moment, so it retries.
update() {
  local id=$1 attempt answer=''
  shift
  for attempt in 1 2 3 4 5; do
    answer=$(swarm node update "$@" "$id" 2>&1) && return
    [[ $answer == *'out of sequence'* ]] || break
  done
  die "docker node update of ${host_name[$id]} ($id) failed, attempt $attempt: $answer"
}

# set_up NAME. One update sets all, so that no node takes tasks without its labels, also after an interruption.
set_up() {
  local label own_labels options=()
  step "$1: ${would}set its labels, and availability to ${wanted[$1]}"
  [[ -z ${gone[$1]-} ]] || complain "note: $1 is also the host name of a node that is gone: docker node rm${gone[$1]}"
  find_labels "$1"
  for label in "${own_labels[@]}"; do
    is_held_back "$1" "$label" || options+=(--label-add "$label")
  done
  [[ $dry_run ]] || update "${ready_id[$1]}" "${options[@]}" --availability "${wanted[$1]}"
}

set_up_new_nodes() {
  local name kept=0
  declare -gA holders=()
  [[ -z $control ]] || read_holders
  for name in "${machines[@]}"; do
    if is_new "$name"; then
      set_up "$name"
    else
      step "$name keeps its labels and its availability"
      kept=$((kept + 1))
    fi
  done
  ((kept)) || return 0
  say "$kept of ${#machines[@]} nodes were set up before. To give them the labels of the spec, run labels.sh."
  say 'To change their availability, run swarmplan migrate --apply.'
}
