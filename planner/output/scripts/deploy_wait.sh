## This part of deploy.sh waits until a stack runs what was deployed. tests/engines/swarm/deploy_on_engines shows the
## behaviour of Swarm on which it relies.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- Waiting

# A new task counts once it has run for the `monitor` time of its service, within these bounds in seconds. The next
# stack is deployed after the shorter time.
short_watch=10 long_watch=30
most_failures=10 # for each replica; then the script does not wait for the timeout
stuck_after=10   # seconds for which a task may stay pending although a node for it takes tasks
declare -A is_left_down=() has_node_since=()
declare -A settings_before=() # of the services of a stack before its deploy
declare -A stack_of=()        # It stays empty with --wait.

# has_node_again SERVICE: its pending task waits only for a node that meets its constraints, and one takes tasks now.
has_node_again() {
  local other_causes='insufficient|max replicas|host-mode|platform|plugin|volume'
  [[ ${forgotten[$1]-} == 'no suitable node'* && ! ${forgotten[$1]} =~ $other_causes ]] || return 1
  declare -gA address_of=() engine_label=() node_label=()
  read_swarm 2>/dev/null || return 1
  inspect "${!host_name[@]}" 2>/dev/null
  find_nodes "${new_constraints[$1]-}"
  [[ $usable ]]
}

is_stuck() {
  if [[ $is_edited ]] || ! has_node_again "$1"; then
    has_node_since[$1]=''
    return 1
  fi
  : "${has_node_since[$1]:=$SECONDS}"
  ((SECONDS - ${has_node_since[$1]} >= stuck_after))
}

# judge_service NAME LONGEST-WATCH: sets `state` to ready, watched, waiting, looping or failed. `why` has the reason,
# and `advice` a line to print if the deploy fails.
judge_service() {
  state=failed why='it does not exist' advice=''
  [[ ${version[$1]-} ]] || return 0
  local up=${running[$1]-0} ended=${finished[$1]-0} lost=${abandoned[$1]-0} age=${youngest[$1]-0} watch=${monitor[$1]}
  local open=$((${starting[$1]-0} + ${outdated[$1]-0})) reason=${last_error[$1]-${message[$1]}}
  local all=${wanted[$1]:-$((up + ended + lost + open))}
  ((watch > short_watch)) || watch=$short_watch
  ((watch < $2 && ${failures[$1]-0} == 0)) || watch=$2
  ((watch < patience)) || watch=$patience

  if [[ ${update[$1]} == rollback_* ]]; then
    why="it was rolled back: $reason"
    [[ ${update[$1]} != rollback_started ]] || state=waiting why="it is being rolled back: $reason"
    [[ ${update[$1]} != rollback_paused ]] || why="its update failed, and so did the rollback: $reason"
  elif ((ended > 0 && ended >= all && open == 0)); then
    state=ready why='it has finished' # Swarm pauses an update even if the task ends well.
  elif [[ ${update[$1]} == paused ]]; then
    why="its update is paused: $reason" advice="docker service rollback --detach $1"
  elif ((lost > 0 && up + ended < all)); then
    why="its restart policy allows no further attempt: ${own_error[$1]}"
    if ((lost == ${abandoned_before[$1]-0})); then
      why="it failed earlier, and this deploy has not run it again, because it has not changed: ${own_error[$1]}"
    fi
    advice="$(forced_update "$1")  # runs it again"
  elif is_stuck "$1"; then
    why="its task stays pending although $(names_of "$usable") can take it, because the service was updated meanwhile"
    advice="$(forced_update "$1")  # starts a new task"
  elif ((all == 0)) && [[ -z ${wanted[$1]} ]]; then
    why='it has no task, because no active node meets its constraints'
    [[ ${traits[$1]-} == *' server '* ]] || state=ready
  elif ((open > 0 || up + ended != all)); then
    state=waiting reason=${own_error[$1]-${hindrance[$1]-}}
    [[ ${hindrance[$1]-} != *:* ]] || reason=${hindrance[$1]}
    why="$((up + ended)) of $all tasks are ready${reason:+; $reason}"
    if [[ ${forgotten[$1]+pending} ]]; then advice="$(forced_update "$1")  # when a node can take its task"; fi
    ((${failures[$1]-0} < most_failures * all || all == 0)) || state=looping
  elif ((up > 0)) && [[ ${policy[$1]} == job* || ${traits[$1]-} == *' once '* ]]; then
    state=waiting why="it has not finished${own_error[$1]:+; ${own_error[$1]}}"
    [[ ${policy[$1]} == job* ]] ||
      advice='If it is meant to keep running, add swarmplan.optional=false to its deploy.labels.'
  elif [[ ${update[$1]} == updating ]]; then
    state=watched why='Swarm is monitoring its update'
    ((up > 0 && age < ${monitor[$1]} + ${delay[$1]} + long_watch)) || state=waiting
  elif ((up > 0 && age < watch)); then
    state=watched why='it has started, and must keep running for a while'
    ((SECONDS < deadline + watch)) || state=waiting why="its tasks do not keep running: $reason"
  else
    state=ready why=''
  fi
}

# show NAME WORDS: prints each piece of news once.
show() {
  [[ -z $2 || ${told[$1: $2]-} ]] || say "  $1: $2"
  told[$1: $2]=yes
}

# judge_stack LONGEST-WATCH: sets `outcome` to the state that decides, and `complaints`. Progress moves the deadline.
judge_stack() {
  local name state why advice states=' ready ' progress=$tasks_replaced pause=0 names=("${services[@]}")
  complaints=''
  [[ -z $is_edited ]] || ((${#version[@]} == 0)) || names=("${!version[@]}")
  for name in "${names[@]}"; do
    if [[ ${is_left_down[$name]-} ]]; then continue; fi
    if [[ $only == --wait ]] && is_allowed down "$name"; then
      remark "$name is not confirmed"
      continue
    fi
    judge_service "$name" "$1"
    states+="$state " progress=$((progress + ${running[$name]-0} + ${finished[$name]-0}))
    if [[ ${update[$name]-} == updating ]] && ((${delay[$name]} > pause && ${starting[$name]-0} == 0)); then
      pause=${delay[$name]}
    fi
    [[ $state == failed ]] || show "$name" "$why"
    [[ $state != @(ready|watched) ]] || continue
    complaints+="- $name: $why"$'\n'"    docker service logs --tail 50 $name"$'\n'
    complaints+=${advice:+    $advice$'\n'}
  done
  ((progress <= most_progress)) || most_progress=$progress deadline=$((SECONDS + pause + patience))
  for outcome in failed waiting looping watched ready; do
    [[ $states != *" $outcome "* ]] || break
  done
}

# wait_for_stack LONGEST-WATCH: Swarm needs a moment to act on a change, so an outcome counts once it is seen twice.
wait_for_stack() {
  local outcome='' before complaints most_progress=0 deadline=$((SECONDS + patience))
  read_stack_files 2>/dev/null || true
  while :; do
    before=$outcome
    if read_progress; then
      judge_stack "$1"
    else
      outcome=waiting complaints="- The Swarm does not answer, so the result is not known: $trouble"$'\n'
      show "$stack" 'the Swarm does not answer; trying again'
    fi
    case $before/$outcome in
      ready/ready) return 0 ;;
      failed/failed | looping/looping) complain "$stack has failed:" && break ;;
      */waiting | */looping)
        if ((SECONDS >= deadline)); then
          complain "$stack made no progress within the --timeout of $patience seconds:"
          break
        fi
        ;;
    esac
    if [[ $outcome == watched ]]; then sleep 2; else sleep 1; fi
  done
  printf %s "$complaints" >&2
  return 1
}

# The counted rows show that all services of the stack have run for long enough.
is_ready_for_long() {
  local outcome complaints most_progress=0 deadline=$((SECONDS + patience))
  read_stack_files 2>/dev/null || true
  judge_stack "$long_watch"
  [[ $outcome == ready ]]
}

# The deploy has changed no service of the stack, so the tasks from just before it still count.
runs_unchanged() {
  local name rows_behind
  local -A stack_with_id=()
  read_stack_files 2>/dev/null || true
  [[ ${service_ids[$stack]-} && -z $is_edited ]] || return 1
  for name in "${services[@]}"; do
    [[ ${settings_before[$name]-} ]] || return 1
  done
  fetch_services "${service_ids[$stack]}" "$stack" || return 1
  rows_behind=$((SECONDS - ${tasks_read_at[$stack]} + 1))
  ((rows_behind <= long_watch)) || return 1
  count_progress
  for name in "${!settings[@]}"; do
    [[ ${settings[$name]} == "${settings_before[$name]-}" ]] || return 1
  done
  is_ready_for_long
}

# A deploy during an update makes Swarm forget what to roll back to. An update that is stuck may be replaced.
wait_for_earlier_updates() {
  local name id busy deadline=$((SECONDS + patience))
  local -A first_seen=() # The age of a task is known only after the deploy.
  count_progress
  while ((SECONDS < deadline)); do
    busy=''
    for name in "${!update[@]}"; do
      [[ ${update[$name]} == @(updating|rollback_started) && ${hindrance[$name]-} != *'pending: '* ]] || continue
      show "$name" 'waiting for an earlier update to finish'
      busy=yes
    done
    [[ $busy ]] || break
    has_waited=yes
    sleep 1
    read_progress || break
  done
  for name in "${services[@]}"; do failures[$name]=0 was_running[$name]=${running[$name]-}; done
  for id in "${task_ids[@]}"; do is_old[$id]=yes; done
  settings_before=()
  for name in "${!settings[@]}"; do settings_before[$name]=${settings[$name]}; done
}
