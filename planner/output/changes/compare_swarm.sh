## Keeps the state for which swarmplan approved the steps, and compares a Swarm with it.
## This file is inserted after watch_swarm.sh. The enclosing script sets `voters` to the managers that it expects.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the script has the other half of some variables
## [key] explains the generated data, and precedes it.

# The state for which the steps are approved. A node that is active or ready must still be so.
#   machine NAME active|ready|any ADDRESS WAY-IN
#   service NAME needed|member|job|optional REPLICAS
#   moves   SERVICE MOUNT...           its tasks may move, if it has no other writable mount
#   stays   SERVICE NODES SETTING...   they cannot move, if it has these settings and at most NODES nodes meet them
#   checked SERVICE                    it has a health check
#   delayed SERVICE SECONDS            its update waits so long between two tasks
#   updates SERVICE WHEN...            when a forced update may replace its tasks:
#                                        start-first  its only task is on a node of the step
#                                        gathered     all its tasks are on the nodes of the step
#                                        drain        in place of a drain, which would count as a restart
#                                        lost         Swarm has not replaced a task that a drain stopped
#                                        spread       after a batch
#                                        never        although Swarm replaces no task that a drain stops
#   quorum  NAME KEEP SEAT...          KEEP members must go on; a seat is SERVICE@NODE, SERVICE@* on any node, or
#                                      @NODE for a host; SERVICE@? may have moved, and does not count
#   risk    NODE OPTION SENTENCE       what only the plan sees; it stops the script unless --allow OPTION accepts it
# `askable` has the managers that the script asks. `unwatched` has the quorums that need --check.
## [functions]

# ---- The approved state

declare -A planned_as=() need_of=() least=() mounts_of=() held_by=() has_check=() delay_of=() updated_when=()
declare -A keep_of=() seats_of=()
risks=()

# plain WORD...: sets `plain` to the words in the form of `settings_of`.
plain() {
  local IFS='|'
  plain="$*"
  plain=${plain//[[:space:]]/}
  plain=${plain,,}
}

machine() { planned_as[$1]=$2 address_of[$1]=$3 public_of[$1]=$4; }
service() { need_of[$1]=$2 least[$1]=$3; }
risk() { risks+=("$@"); }
checked() { has_check[$1]=yes; }
delayed() { delay_of[$1]=$2; }
updates() { updated_when[$1]=" ${*:2} "; }
quorum() { keep_of[$1]=$2 seats_of[$1]=${*:3}; }

moves() {
  plain "${@:2}"
  plain="|$plain|"
  mounts_of[$1]=${plain//\/|/|}
}

is_planned() { [[ ${need_of[$1]-} ]]; }
may_be_incomplete() { [[ ${need_of[$1]-} == @(job|optional) ]]; }
is_updated_when() { [[ ${updated_when[$1]-} == *" $2 "* ]]; }

# ---- Problems

problems=()
unsafe='' # a dry run has found a problem
blind=''  # a dry run cannot judge further steps

# is_also_service QUORUM: a service has that name, alone or after the name of its stack.
is_also_service() {
  if is_deployed "$1"; then return 0; fi
  [[ ${seats_of[$1]-} == *"_$1@"* ]]
}

# problem OPTION SENTENCE: `--allow OPTION` accepts it. For quorum:NAME, NAME is enough unless a service has that name.
problem() {
  local option=$1
  is_also_service "${1#quorum:}" || option=${1#quorum:}
  if is_allowed "$1"; then return 0; fi
  if is_allowed "$option"; then return 0; fi
  problems+=("$2 (--allow $option)")
}

# stop_unless_clear WHAT: a dry run goes on.
stop_unless_clear() {
  local line
  ((${#problems[@]})) || return 0
  complain "$1. Fix each cause, or accept it with the option in brackets:"
  for line in "${problems[@]}"; do complain "  $line"; done
  [[ $dry_run ]] || exit 1
  unsafe=yes
}

# ---- Is the Swarm as the plan expects?

begun=''         # the nodes of this step may already be drained or down
emptied=''       # they must have no task left
declare -A had=() # how many tasks of a service ran before this step

is_being_worked_on() {
  [[ $begun ]] || return 1
  is_in_step "$1"
}

has_working_vote() {
  is_ready "$1" || return 1
  [[ ${vote_of[$1]} == @(Leader|Reachable) ]]
}

# is_expected_manager NAME | NAME:unreachable
is_expected_manager() {
  local id=${id_of[${1%:*}]-none}
  if is_being_worked_on "$id"; then
    is_manager "$id"
  elif [[ $1 == *:unreachable ]]; then
    [[ ${vote_of[$id]-} == Unreachable ]]
  else
    has_working_vote "$id"
  fi
}

# has_managers "NAME... NAME:unreachable...": exactly these have a vote.
has_managers() {
  local entry id names found=''
  for id in "${managers[@]}"; do found+="${found:+, }${name_of[$id]} (${vote_of[$id]}, ${state_of[$id]})"; done
  trouble="the managers are $found; the plan expects $1"
  read -ra names <<<"$1"
  ((${#names[@]} == ${#managers[@]})) || return 1
  for entry in "${names[@]}"; do
    is_expected_manager "$entry" || return 1
  done
}

is_ready_or_absent() { [[ ${state_of[$1]-Ready} == Ready ]]; }

# The script itself pauses the nodes of a step, and may have been interrupted after that.
is_active_or_paused_for_step() {
  is_ready "$1" || return 1
  case ${availability_of[$1]} in
    active) true ;;
    pause) is_in_step "$1" ;;
    *) false ;;
  esac
}

# node_is_as_planned NAME ID
node_is_as_planned() {
  if is_being_worked_on "$2"; then return 0; fi
  case ${planned_as[$1]} in
    any) true ;;
    ready) is_ready_or_absent "$2" ;;
    active) is_active_or_paused_for_step "$2" ;;
  esac
}

compare_nodes() {
  local name id found
  has_managers "$voters" || problems+=("$trouble")
  for name in "${!planned_as[@]}"; do
    id=${id_of[$name]-none}
    if node_is_as_planned "$name" "$id"; then continue; fi
    found='not in the Swarm'
    if [[ ${state_of[$id]-} ]]; then found="${state_of[$id]} with the availability ${availability_of[$id]}"; fi
    problem "missing:$name" "the node $name is $found"
  done
}

has_lost_tasks() { ((${alive[$1]-0} < ${wanted[$1]-0})); }

# Sets `present` to the tasks of the service that count. During a step these include those that wait for its nodes, and
# those that its drain has ended.
count_present() {
  present=${running[$1]-0}
  [[ $begun ]] || return 0
  present=$((present + ${waiting[$1]-0}))
  if ((${had[$1]-0})); then present=$((present + ${wanted[$1]} - ${alive[$1]-0})); fi
}

# Sets `goal` to the tasks that the service must have. After a step they are at least as many as before it.
count_goal() {
  goal=${wanted[$1]}
  if ((${least[$1]-0} > goal)); then goal=${least[$1]}; fi
  if is_allowed "missing:$1"; then goal=0; fi
  if [[ $begun ]]; then return 0; fi
  if ((${had[$1]-0} > goal)); then goal=${had[$1]}; fi
}

compare_tasks() {
  local present goal hint="see docker service ps --no-trunc $1" option="--allow missing:$1"
  count_present "$1"
  count_goal "$1"
  if ((present >= goal)); then return 0; fi
  if has_lost_tasks "$1"; then hint="Swarm replaces no task until docker service update --force $1"; fi
  if ((${least[$1]-0} > ${wanted[$1]})); then hint='the plan has so many'; fi
  if is_allowed "missing:$1"; then option="to go on without them, run again with $option"; fi
  problems+=("$1 runs ${running[$1]-0} of $goal tasks: $hint ($option)")
}

is_left_on_emptied_node() {
  [[ $emptied ]] || return 1
  loses_task "$1"
}

compare_services() {
  local name
  for name in "${!need_of[@]}"; do
    if is_deployed "$name"; then continue; fi
    if may_be_incomplete "$name"; then continue; fi
    problem "missing:$name" "the Swarm has no service $name; check the name of the stack in the spec"
  done
  for name in "${!wanted[@]}"; do
    if is_left_on_emptied_node "$name"; then problems+=("$name still runs on a node of this step"); fi
    if may_be_incomplete "$name"; then continue; fi
    if is_updating "$name"; then problem "missing:$name" "$name is being updated"; fi
    compare_tasks "$name"
  done
}

is_as_planned() {
  problems=()
  if look; then
    compare_nodes
    compare_services
  else
    problems=("$trouble")
  fi
  ((${#problems[@]} == 0))
}

# may_take_longer SECONDS: the script's own changes may need more than those.
may_take_longer() {
  [[ $settling ]] || return 1
  [[ -z $dry_run ]] || return 1
  if ((update_due)); then return 0; fi
  ((patience > $1))
}

wait_for_plan() {
  local short rest
  short=$(short_patience)
  if holds_within "$short" is_as_planned; then return 0; fi
  may_take_longer "$short" || return 0
  say "      waiting, because ${problems[0]}"
  rest=$((patience - short))
  if ((update_due)); then rest=$patience; fi
  holds_in_time "$rest" is_as_planned || true
}

# Stops the script unless the Swarm is, or soon becomes, as the plan expects.
settle() {
  wait_for_plan
  stop_unless_clear 'the Swarm is not as the plan expects'
  blind=${problems[*]:+yes}
}
