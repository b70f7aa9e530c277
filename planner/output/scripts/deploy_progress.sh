## This part of deploy.sh reads the services and tasks of stacks, and counts them for deploy_wait.sh.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- The progress of a deploy

rows_behind=0    # seconds by which the rows of the tasks are older than those of the services
tasks_replaced=0 # by the rolling updates that were seen
declare -A first_seen=() failure_seen=() failures=() was_running=()
declare -A is_old=() # the tasks of a stack before its deploy

# A task has the same values here as its service, unless it is from before the update.
version_template='{{.ForceUpdate}}{{with .ContainerSpec}}{{.Image}}{{json .Command}}{{json .Args}}{{json .Env}}'
version_template+='{{json .Labels}}{{json .Mounts}}{{json .Configs}}{{json .Secrets}}{{json .Healthcheck}}{{end}}'

service_template="{{.ID}}|{{.Spec.Name}}|{{.UpdatedAt.Unix}}|{{with .Spec.TaskTemplate}}$version_template{{end}}"
service_template+='{{with .JobStatus}}{{.JobIteration.Index}}{{end}}|'
service_template+='{{with .Spec.Mode.Replicated}}{{.Replicas}}{{end}}'
service_template+='{{with .Spec.Mode.ReplicatedJob}}{{.TotalCompletions}}{{end}}|'
service_template+='{{with .Spec.UpdateConfig}}{{printf "%.0f|%.0f" .Monitor.Seconds .Delay.Seconds}}{{else}}0|0{{end}}|'
service_template+='{{with .UpdateStatus}}{{.State}}|{{.Message}}{{else}}|{{end}}|{{if .JobStatus}}job{{end}}'
service_template+='{{json .Spec.TaskTemplate.RestartPolicy}}|{{json .Spec.Mode}}{{json .Spec.TaskTemplate}}'
service_template+='{{json .Spec.EndpointSpec}}|{{index .Spec.Labels "com.docker.stack.namespace"}}|'
service_template+='{{with .Spec.TaskTemplate.ContainerSpec}}{{.Image}}{{end}}'

task_template='{{.CreatedAt.UnixNano}}|{{.ID}}|{{.ServiceID}}|{{.Slot}}|{{.NodeID}}|{{.UpdatedAt.Unix}}|'
task_template+="{{with .Spec}}$version_template{{end}}{{with .JobIteration}}{{.Index}}{{end}}|"
task_template+='{{.DesiredState}}|{{.Status.State}}|{{printf "%q" .Status.Err}}'

# note_task FIELD...: counts a line of task_template. The newest task comes first.
note_task() {
  local id=$2 name=${name_of_id[$3]-} slot=$3/$4 node=$5 since=$6 desired=$8 state=$9 error=${10:1:-1} age=0
  [[ $name && $desired != remove ]] || return 0
  [[ ${wanted[$name]} ]] || slot=$3/$node # A global service has no slots.
  task_ids+=("$id")
  local newer=${slot_seen[$slot]-} is_current=''
  slot_seen[$slot]=yes error=${error//\\\"/\"}
  [[ $7 != "${version[$name]}" ]] || is_current=yes
  [[ $state != complete ]] || error='the task ended with exit code 0'

  if [[ $state == @(failed|rejected|complete) ]]; then
    [[ $error != *'no longer meets constraints'* ]] || return 0
    : "${last_error[$name]:=$error}"
    [[ $is_current ]] || return 0
    local was_ended=${slot_ended[$slot]-}
    slot_ended[$slot]=yes
    if [[ $state == complete ]] && may_finish "$name" "$newer"; then
      [[ $was_ended ]] || add_one finished
      return 0
    fi
    : "${own_error[$name]:=$error}"
    [[ ${failure_seen[$id]-} ]] || add_one failures
    failure_seen[$id]=yes
    if [[ -z $newer ]] && gives_up "$name" "$state" "$desired"; then
      add_one abandoned
      if [[ ${is_old[$id]-} ]]; then add_one abandoned_before; fi
    fi
  elif [[ $desired == shutdown || $state == @(shutdown|orphaned) ]]; then
    return 0
  elif [[ -z $is_current ]]; then
    add_one outdated
  elif [[ $state == running ]]; then
    add_one running
    # Both times come from the clock of the managers.
    age=$((${changed_at[$name]} - since - rows_behind))
    ((age > 0)) || age=0
    if [[ -z ${first_seen[$id]-} && ${update[$name]} == updating ]]; then tasks_replaced=$((tasks_replaced + 1)); fi
    : "${first_seen[$id]:=$((SECONDS - age))}"
    age=$((SECONDS - ${first_seen[$id]})) node_of[$name]=$node
    ((age > ${youngest[$name]-$age})) || youngest[$name]=$age
  elif [[ $desired != ready ]] || ! is_periodic "$name"; then
    add_one starting
    hindrance[$name]="a task is ${state/ready/starting}${error:+: $error}"
    # Swarm no longer tries to place a pending task once its service has been updated.
    if [[ $state == pending && (${is_old[$id]-} || $since -lt ${changed_at[$name]}) ]]; then forgotten[$name]=$error; fi
  fi
}

# add_one TABLE: counts for the service `name`.
add_one() {
  local -n table=$1
  table["$name"]=$((${table[$name]-0} + 1))
}

is_periodic() {
  [[ ${policy[$1]} =~ \"Condition\":\"any\",\"Delay\":([0-9]+) ]] && ((BASH_REMATCH[1] >= 60 * 10 ** 9))
}

# may_finish SERVICE HAS-NEWER-TASK: a task that ends with exit code 0 has done its work.
may_finish() {
  if [[ ${policy[$1]} == job* || ${traits[$1]-} == *' once '* ]]; then
    [[ -z $2 ]]
  elif [[ ${traits[$1]-} == *' server '* ]]; then
    return 1
  elif [[ ${policy[$1]} == *'"any"'* ]]; then
    is_periodic "$1"
  else
    [[ -z $2 && (${policy[$1]} == *'"none"'* || -z ${was_running[$1]-}) ]]
  fi
}

# gives_up SERVICE STATE DESIRED-STATE: Swarm starts no further task after this one.
gives_up() {
  [[ ${policy[$1]} == *'"none"'* || ($2 == complete && ${policy[$1]} != *'"any"'*) ||
    ($3 == shutdown && ${policy[$1]} == *'"MaxAttempts":'[1-9]*) ]]
}

# Each call of Docker takes its time, so several stacks are read together, and each is counted from its own rows.
declare -A service_rows=() task_rows=() service_ids=() tasks_read_at=()

# fetch_services IDS STACK...: reads those of the services that belong to these stacks.
fetch_services() {
  local list row field owner
  for owner in "${@:2}"; do service_rows[$owner]='' service_ids[$owner]=''; done
  [[ $1 ]] || return 0
  # shellcheck disable=SC2086  # each id is a word
  ask list rows "$service_template" service inspect $1 || return 1
  while IFS= read -r row; do
    [[ $row ]] || continue
    IFS=$gap read -ra field <<<"$row"
    owner=${field[11]:-$stack}
    [[ " ${*:2} " == *" $owner "* ]] || continue
    stack_with_id[${field[0]}]=$owner
    service_rows[$owner]+=$row$'\n'
    service_ids[$owner]+=" ${field[0]}"
  done <<<"$list"
}

# fetch_progress STACK...: reads their services and tasks. Sets `trouble` if Docker fails.
fetch_progress() {
  local name ids list row owner filter=com.docker.stack.namespace
  local -A stack_with_id=()
  for name; do task_rows[$name]='' tasks_read_at[$name]=$SECONDS; done
  if (($# == 1)); then filter+="=$1"; fi
  ask ids swarm service ls --quiet --filter "label=$filter" || return 1
  fetch_services "$ids" "$@" || return 1
  ((${#stack_with_id[@]})) || return 0
  ask ids swarm service ps --quiet --no-trunc --no-resolve "${!stack_with_id[@]}" || return 1
  [[ $ids ]] || return 0
  # Swarm deletes old tasks at any time.
  # shellcheck disable=SC2086
  ask list rows "$task_template" inspect --type task $ids || [[ ${trouble,,} == *@(no such|not found)* ]] || return 1
  while IFS= read -r row; do
    IFS=$gap read -r _ _ owner _ <<<"$row"
    if [[ $owner && ${stack_with_id[$owner]-} ]]; then task_rows[${stack_with_id[$owner]}]+=$row$'\n'; fi
  done < <(sort -rn <<<"$list")
}

# Counts the rows of the open stack.
count_progress() {
  declare -gA name_of_id=() changed_at=() version=() wanted=() monitor=() delay=() update=() message=() policy=()
  declare -gA running=() finished=() starting=() outdated=() abandoned=() youngest=() node_of=()
  declare -gA slot_seen=() slot_ended=() last_error=() own_error=() hindrance=()
  declare -gA settings=() deployed_image=() abandoned_before=() forgotten=()
  local name field
  task_ids=()
  while IFS=$gap read -ra field; do
    ((${#field[@]})) || continue
    name=${field[1]}
    name_of_id[${field[0]}]=$name changed_at[$name]=${field[2]} version[$name]=${field[3]} wanted[$name]=${field[4]}
    monitor[$name]=${field[5]} delay[$name]=${field[6]} update[$name]=${field[7]} message[$name]=${field[8]}
    policy[$name]=${field[9]} settings[$name]=${field[10]-} deployed_image[$name]=${field[12]-}
  done <<<"${service_rows[$stack]-}"
  while IFS=$gap read -ra field; do
    ((${#field[@]} != 10)) || note_task "${field[@]}"
  done <<<"${task_rows[$stack]-}"
}

read_progress() {
  local status=0
  fetch_progress "$stack" || status=1
  count_progress
  return "$status"
}

# ask VARIABLE COMMAND...: keeps the output, which may have secrets, apart from the errors.
ask() {
  local both status=0
  both=$(
    exec 3>&1
    errors=$("${@:2}" 2>&1 >&3) || status=1
    printf '\x1e%s' "$errors"
    exit "$status"
  ) || status=1
  trouble=${both##*$'\x1e'} both=${both%$'\x1e'*}
  printf -v "$1" %s "${both%$'\n'}"
  return "$status"
}
