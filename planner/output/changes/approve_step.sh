## Finds out whether a step would lose data, a last replica or a quorum. This file is inserted after compare_swarm.sh.
## The enclosing script defines `cannot_move`. move_tasks.sh says which tasks move before a drain.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the script has the other half of some variables
## [functions]

# ---- Does a task leave its data behind?

is_mount() { [[ $1 == @(bind|volume|cluster):* ]]; }
is_harmless_mount() { [[ ${mounts_of[$1]-} == *"|$2|"* ]]; }

# A service that the plan does not know may move only if the Swarm shows that it has no writable mount.
is_meant_to_move() {
  if is_planned "$1"; then
    [[ ${mounts_of[$1]-} ]]
  else
    [[ ${settings_of[$1]-} ]]
  fi
}

# may_move SERVICE: it has no data that a task would leave behind.
may_move() {
  local word words
  is_meant_to_move "$1" || return 1
  IFS='|' read -ra words <<<"${settings_of[$1]-}"
  for word in "${words[@]}"; do
    is_mount "$word" || continue
    is_harmless_mount "$1" "$word" || return 1
  done
}

# `--allow SERVICE` covers data only where the plan has warned of it.
check_data() {
  local start="a task of $1 may leave"
  if may_move "$1"; then return 0; fi
  if cannot_move "$1"; then return 0; fi
  if is_allowed "data:$1"; then return 0; fi
  if ! is_planned "$1"; then
    problem "data:$1" "$start the data in its mounts behind, and the plan does not know $1 or its quorum"
  elif [[ ${mounts_of[$1]-}${held_by[$1]-} ]]; then
    problem "data:$1" "$start its data behind: its mounts, its constraints or the nodes are not as planned"
  else
    problem "$1" "$start its data or its vote behind: pin it to its node, or move it first"
  fi
}

# ---- Does each service keep a replica?

sparing='' # the script will move what it can before the drain

needs_replica() { [[ ${need_of[$1]-} != @(member|optional) ]]; }

loses_last_replica() {
  loses_task "$1" || return 1
  needs_replica "$1" || return 1
  ! keeps_task "$1"
}

will_be_moved() {
  [[ $sparing ]] || return 1
  moves_before_drain "$1"
}

# ask_for_update SERVICE WHY: only a forced update helps, and nothing would hold that back while a new task starts.
ask_for_update() {
  local lacks='it has neither a health check nor an update delay'
  if has_one_replica "$1"; then lacks='it has no health check'; fi
  problem "update:$1" "$2, and a forced update can interrupt it, because $lacks: add one, and print this script again"
}

check_replicas() {
  loses_last_replica "$1" || return 0
  if will_be_moved "$1"; then return 0; fi
  if is_allowed "$1"; then return 0; fi
  if lacks_only_consent "$1"; then
    ask_for_update "$1" "$1 has no running replica on another node"
  else
    problem "$1" "$1 has no running replica on another node"
  fi
}

has_limited_restarts() {
  if is_updated_when "$1" drain; then return 0; fi
  is_updated_when "$1" lost
}

check_restarts() {
  if is_updated_when "$1" never; then problem "$1" "Swarm would not replace a task of $1"; fi
  [[ $sparing ]] || return 0
  if may_be_incomplete "$1"; then return 0; fi
  has_limited_restarts "$1" || return 0
  if has_one_replica "$1"; then return 0; fi
  if may_force_for_restarts "$1"; then return 0; fi
  ask_for_update "$1" "the restart policy of $1 may leave a drained task without a replacement"
}

# ---- Does each data quorum keep its members? These functions use `left`, `hit`, `unplaced` and `used` of check_quorum.

count_member_on_host() {
  if is_in_step "$1"; then
    hit=yes
  elif is_ready "$1"; then
    left=$((left + 1))
  fi
}

is_planned_but_absent() {
  is_planned "$1" || return 1
  ! is_deployed "$1"
}

# may_have_moved SERVICE NODE: the plan does not know the node of the member, and nothing holds it there.
may_have_moved() {
  if [[ $2 == '?' ]]; then return 0; fi
  [[ $2 == '*' ]] || return 1
  [[ ${held_by[$1]-} ]] || return 1
  ! cannot_move "$1"
}

# surplus_of SERVICE SEAT...: a service that has grown beyond its seats has tasks that may not be members.
surplus_of() {
  local seat surplus=${wanted[$1]-0}
  for seat in "${@:2}"; do
    if [[ $seat == "$1"@* ]]; then surplus=$((surplus - 1)); fi
  done
  echo $((surplus > 0 ? surplus : 0))
}

# count_member_in_task SERVICE NODE SEAT...
count_member_in_task() {
  local place
  if loses_task "$1"; then hit=yes; fi
  if is_planned_but_absent "$1"; then hit=yes; fi
  if may_have_moved "$1" "$2"; then
    unplaced=yes
    return 0
  fi
  if [[ $2 == '*' ]]; then
    place="$1@*"
    [[ ${used[$place]-} ]] || used[$place]=$(surplus_of "$1" "${@:3}")
  else
    place=$1@${id_of[$2]-none}
  fi
  count used "$place"
  if ((${used[$place]} <= ${kept[$place]-0})); then left=$((left + 1)); fi
}

needs_check_command() {
  [[ " ${unwatched[*]-} " == *" $1 "* ]] || return 1
  ((${#checks[@]} == 0))
}

check_quorum() {
  local seat seats why left=0 hit='' unplaced=''
  local -A used=()
  read -ra seats <<<"${seats_of[$1]}"
  for seat in "${seats[@]}"; do
    if [[ $seat == @* ]]; then
      count_member_on_host "${id_of[${seat#@}]-none}"
    else
      count_member_in_task "${seat%%@*}" "${seat#*@}" "${seats[@]}"
    fi
  done
  [[ $hit ]] || return 0
  why="$1 would keep $left of its members and needs ${keep_of[$1]}"
  if [[ $unplaced ]]; then
    why="members of $1 can move, and the plan does not know which still have their data: pin them"
  fi
  ((left >= ${keep_of[$1]})) || problem "quorum:$1" "$why"
  if needs_check_command "$1"; then
    problem "quorum:$1" "Swarm does not show when a member of $1 works again, so the script needs --check COMMAND"
  fi
}

# ---- All of it

find_risks() {
  local name index
  for name in "${!taken[@]}"; do
    check_data "$name"
    check_restarts "$name"
    check_replicas "$name"
  done
  for name in "${!keep_of[@]}"; do check_quorum "$name"; done
  for ((index = 0; index < ${#risks[@]}; index += 3)); do
    if is_in_step "${id_of[${risks[index]}]-none}"; then problem "${risks[@]:index+1:2}"; fi
  done
}

# Comes before every command that can stop a task or a vote.
approve() {
  if [[ $blind ]]; then return 0; fi
  settle
  if [[ $blind ]]; then return 0; fi
  find_risks
  stop_unless_clear 'this step is not safe now'
}
