## This part of deploy.sh reads the services and tasks of stacks, and counts them for deploy_wait.sh.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- The progress of a deploy

tasks_replaced=0 # by the rolling updates that were seen
declare -A first_seen=() failure_seen=() failures=() was_running=()
declare -A is_old=()         # the tasks from before the deploy
declare -A failed_version=() # of the services that had failed by then

# A task has the same values here as its service, unless it is from before the update.
version_template='{{.ForceUpdate}}{{with .ContainerSpec}}{{.Image}}{{json .Command}}{{json .Args}}{{json .Env}}'
version_template+='{{json .Labels}}{{json .Mounts}}{{json .Configs}}{{json .Secrets}}{{json .Healthcheck}}{{end}}'
placement_template='{{with .Placement}}{{range .Constraints}}{{.}}{{end}}{{range .Preferences}}{{json .}}{{end}}'
placement_template+='{{range .Platforms}}{{json .}}{{end}}{{with .MaxReplicas}}{{.}}{{end}}{{end}}'

# Docker adds defaults to the spec, but not to the previous one. The outline has the settings that get none.
outline_template="{{json .Labels}}{{json .Mode}}{{json .EndpointSpec}}{{with .TaskTemplate}}$version_template"
outline_template+="$placement_template{{json .Networks}}{{json .LogDriver}}{{with .Resources}}{{with .Limits}}"
outline_template+='{{json .}}{{end}}{{with .Reservations}}{{json .}}{{end}}{{end}}{{with .ContainerSpec}}'
for field in User Hostname Dir Hosts CapabilityAdd CapabilityDrop Ulimits Sysctls Init ReadOnly StopSignal; do
  outline_template+="{{json .$field}}"
done
outline_template+='|{{.Image}}{{end}}{{end}}'

service_template='progress|{{.Spec.Name}}|{{index .Spec.Labels "com.docker.stack.namespace"}}|{{.ID}}|'
service_template+="{{.UpdatedAt.Unix}}|{{with .Spec.TaskTemplate}}$placement_template|$platforms_template|"
service_template+=$version_template'{{end}}{{with .JobStatus}}{{.JobIteration.Index}}{{end}}|'
service_template+='{{with .Spec.Mode.Replicated}}{{.Replicas}}{{end}}'
service_template+='{{with .Spec.Mode.ReplicatedJob}}{{.TotalCompletions}}{{end}}|'
service_template+='{{with .Spec.UpdateConfig}}{{printf "%.0f|%.0f" .Monitor.Seconds .Delay.Seconds}}{{else}}0|0{{end}}|'
service_template+='{{with .UpdateStatus}}{{.State}}|{{.Message}}{{else}}|{{end}}|{{if .JobStatus}}job{{end}}'
service_template+='{{json .Spec.TaskTemplate.RestartPolicy}}|'
service_template+="{{with .Spec}}$outline_template{{end}}|{{with .PreviousSpec}}$outline_template{{else}}|{{end}}|"
# The spec follows in the two halves of a request. A deploy keeps the count of forced updates, so it is left out.
service_template+='{{with .Spec}}{{with .TaskTemplate}}{{json .ContainerSpec}}{{json .Resources}}{{json .Networks}}'
service_template+='{{json .RestartPolicy}}{{json .LogDriver}}{{end}}{{json .EndpointSpec}}|{{json .Labels}}'
service_template+='{{json .TaskTemplate.Placement}}{{json .Mode}}{{json .UpdateConfig}}{{json .RollbackConfig}}{{end}}'
running_template+=$service_template

task_template='{{.CreatedAt.UnixNano}}|{{.ID}}|{{.ServiceID}}|{{.Slot}}|{{.NodeID}}|{{.UpdatedAt.Unix}}|'
task_template+="{{with .Spec}}$version_template{{end}}{{with .JobIteration}}{{.Index}}{{end}}|"
task_template+='{{.DesiredState}}|{{.Status.State}}|{{printf "%q" .Status.Err}}|'
task_template+="{{with .Spec}}$placement_template{{end}}"

# note_task FIELD...: counts a line of task_template. The newest task comes first.
note_task() {
  local id=$2 name=${name_of_id[$3]-} slot=$3/$4 node=$5 since=$6 desired=$8 state=$9 error=${10:1:-1} age=0
  [[ $name && $desired != remove ]] || return 0
  [[ ${wanted[$name]} ]] || slot=$3/$node # A global service has no slots.
  task_ids+=("$id")
  local newer=${slot_seen[$slot]-} is_current=''
  slot_seen[$slot]=yes error=${error//\\\"/\"}
  [[ $7 != "${version[$name]}" ]] || is_current=yes
  if [[ $state == complete ]]; then
    error='the task ended with exit code 0'
    if has_health_check "$name"; then error+=', probably because Swarm stopped it when its health check failed'; fi
  fi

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
    if [[ -z $newer ]] && gives_up "$name" "$state" "$desired"; then add_one abandoned; fi
  elif [[ $desired == shutdown || $state == @(shutdown|orphaned) ]]; then
    return 0
  elif [[ -z $is_current ]]; then
    add_one outdated
    if [[ $state == running ]]; then add_one running_outdated; fi
  elif [[ $state == running ]]; then
    add_one running
    [[ ${11-} == "${placement_of[$name]}" ]] || has_older_placement[$name]=yes
    # The clock of this machine may differ from that of the managers, so it counts only before the deploy.
    age=$(((${changed_at[$name]} > clock ? ${changed_at[$name]} : clock) - since))
    ((age > 0)) || age=0
    if [[ -z ${first_seen[$id]-} && ${update[$name]} == updating ]]; then tasks_replaced=$((tasks_replaced + 1)); fi
    : "${first_seen[$id]:=$((SECONDS - age))}"
    age=$((SECONDS - ${first_seen[$id]})) node_of[$name]=$node task_of[$name]=$id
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

has_health_check() { [[ ${version[$1]} == *'{"Test":["CMD'* ]]; }

# may_finish SERVICE HAS-NEWER-TASK: a task that ends with exit code 0 has done its work.
may_finish() {
  if [[ ${policy[$1]} == job* || ${traits[$1]-} == *' once '* ]]; then
    [[ -z $2 ]]
  elif [[ ${traits[$1]-} == *' server '* ]]; then
    return 1
  elif [[ ${policy[$1]} == *'"any"'* ]]; then
    is_periodic "$1"
  elif has_health_check "$1"; then
    return 1
  else
    [[ -z $2 && (${policy[$1]} == *'"none"'* || -z ${was_running[$1]-}) ]]
  fi
}

# gives_up SERVICE STATE DESIRED-STATE: Swarm starts no further task after this one.
gives_up() {
  [[ ${policy[$1]} == *'"none"'* || ($2 == complete && ${policy[$1]} != *'"any"'*) ||
    ($3 == shutdown && ${policy[$1]} == *'"MaxAttempts":'[1-9]*) ]]
}

# note_services ROWS STACK...: begins a new count with the services of these stacks.
note_services() {
  declare -gA name_of_id=() changed_at=() version=() wanted=() monitor=() delay=() update=() message=() policy=()
  declare -gA running=() finished=() starting=() outdated=() running_outdated=() abandoned=() youngest=()
  declare -gA slot_seen=() slot_ended=() last_error=() own_error=() hindrance=() forgotten=() members_of=()
  declare -gA placement_of=() platforms_of=() has_older_placement=() spec_of=() outline=() deployed_image=()
  declare -gA previous_outline=() previous_image=() node_of=() task_of=()
  local name field
  task_ids=()
  while IFS=$gap read -ra field; do
    [[ ${field[0]-} == progress && " ${*:2} " == *" ${field[2]} "* ]] || continue
    name=${field[1]}
    members_of[${field[2]}]+=" $name" name_of_id[${field[3]}]=$name changed_at[$name]=${field[4]}
    placement_of[$name]=${field[5]} platforms_of[$name]=${field[6]} version[$name]=${field[7]} wanted[$name]=${field[8]}
    monitor[$name]=${field[9]} delay[$name]=${field[10]} update[$name]=${field[11]} message[$name]=${field[12]}
    policy[$name]=${field[13]} outline[$name]=${field[14]} deployed_image[$name]=${field[15]}
    previous_outline[$name]=${field[16]} previous_image[$name]=${field[17]} spec_of[$name]=${field[18]}$gap${field[19]}
  done <<<"$1"
}

# count_tasks CLOCK ID...: CLOCK is the time in seconds since 1970, or 0.
count_tasks() {
  local list field clock=$1
  shift
  (($#)) || return 0
  # Swarm deletes old tasks at any time.
  ask list rows "$task_template" inspect --type task "$@" || [[ ${trouble,,} == *@(no such|not found)* ]] || return 1
  while IFS=$gap read -ra field; do
    ((${#field[@]} < 10)) || note_task "${field[@]}"
  done < <(sort -rn <<<"$list")
}

# read_progress STACK...: reads and counts their services and tasks. Sets `trouble` if Docker fails.
# shellcheck disable=SC2086  # each id is a word
read_progress() {
  local ids list='' filter=com.docker.stack.namespace
  if (($# == 1)); then filter+="=$1"; fi
  ask ids swarm service ls --quiet --filter "label=$filter" || return 1
  [[ -z $ids ]] || ask list rows "$service_template" service inspect $ids || return 1
  note_services "$list" "$@"
  ((${#name_of_id[@]})) || return 0
  ask ids swarm service ps --quiet --no-trunc --no-resolve "${!name_of_id[@]}" && count_tasks 0 $ids
}

# The tasks and failures that were just counted are not the result of this deploy.
note_old_tasks() {
  local name id
  for id in "${task_ids[@]}"; do is_old[$id]=yes; done
  for name in "${!version[@]}"; do
    failures[$name]=0 was_running[$name]=${running[$name]-}
    if [[ ${own_error[$name]-} ]]; then failed_version[$name]=${version[$name]}; fi
  done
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
