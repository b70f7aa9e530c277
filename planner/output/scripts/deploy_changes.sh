## This part of deploy.sh compares the requests of the open stack with the running services, and lists the changes.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- What changes

declare -A change=()       # new, changed, unchanged, or unknown if the record lacks the service
declare -A is_replaced=()  # why a running service gets new tasks: settings, update, login, or yes for any other reason
declare -A is_sent=()      # the services that Docker gets
declare -A removed_from=() # the services of each stack that --prune removes
declare -A has_other_login=()

keeps_constraints() { [[ ${new_constraints[$2]-} == "${constraints_of[$1]-}" ]]; }
is_job() { [[ ${mode_of[$1]-} == *-job ]]; }

# is_at_work SERVICE: it is a job that has not finished. A service that runs once and has failed is only being retried.
is_at_work() {
  is_job "$1" || { has_trait "$1" once && [[ -z ${own_error[$1]-} ]]; } || return 1
  [[ ${running[$1]-}${running_outdated[$1]-} || ${hindrance[$1]-} == 'a task is '@(assigned|preparing|starting)* ]]
}

# Swarm pauses the update of a service that runs once even if its task ends well.
is_paused() { [[ ${update[$1]-} == *paused ]] && ! has_trait "$1" once; }
is_unfinished() { is_paused "$1" || [[ ${update[$1]-} == @(updating|rollback_started) ]]; }

leaves_its_nodes() {
  local id
  if keeps_constraints "$1" "$1"; then return 1; fi
  [[ ${new_constraints[$1]-} != *node.ip* ]] || return 0 # `meets` cannot judge that.
  find_nodes "${new_constraints[$1]-}"
  for id in ${runs_on[$1]-}; do
    has_line "$fitting" "$id" || return 0
  done
  return 1
}

# has_other_mounts SERVICE: their order counts too. `docker service update` sorts them, and so may a merge of files.
has_other_mounts() {
  local target rest=$'\n'${targets_of[$1]-}
  while IFS=$gap read -r _ target _; do
    [[ $target ]] || continue
    has_line "${targets_of[$1]-}" "$target" || return 0
    if [[ $rest == *$'\n'"$target"$'\n'* ]]; then
      rest=$'\n'${rest#*$'\n'"$target"$'\n'}
    elif ((${#files[@]} == 1)) || ! printf %s "${targets_of[$1]}" | sort -c 2>/dev/null; then
      return 0
    fi
  done <<<"${new_mounts[$1]-}"
  return 1
}

# has_other_variable SERVICE: it sees only the values that YAML and JSON write alike.
has_other_variable() {
  local line plain='^ +(- "?([[:alnum:]_]+)=|([[:alnum:]_]+): "?)([[:alnum:]/][-[:alnum:]_./:@,=+ ]*)"?$'
  while IFS= read -r line; do
    [[ $line =~ $plain && $line != *': null' && $line != '       '* ]] || continue
    [[ ${spec_of[$1]} == *"\"${BASH_REMATCH[2]}${BASH_REMATCH[3]}=${BASH_REMATCH[4]}"[\"\ ]* ]] || return 0
  done <<<"${variables_of[$1]-}"
  return 1
}

# compare_service SERVICE: sets `change`, and `is_replaced` if its own changes replace its tasks.
compare_service() {
  local spec=${held[$1]-} asked=${request[$1]-}
  if ! is_running "$1"; then
    change[$1]=new
  elif [[ -z ${some_entry[$1]-} || -z $spec || -z $asked ]]; then
    change[$1]=unknown
    if has_other_mounts "$1" || has_other_variable "$1"; then is_replaced[$1]=settings; fi
  elif is_recorded "$1" && ! changes_image "$1"; then
    change[$1]=unchanged
  else
    change[$1]=changed
    [[ ${recorded_tasks[$1@${spec%.*}=${asked%.*}]-} ]] || is_replaced[$1]=settings
  fi
  [[ ${change[$1]} == @(changed|unknown) && -z ${is_replaced[$1]-} ]] || return 0
  if changes_image "$1" || changes_mode "$1" || leaves_its_nodes "$1"; then is_replaced[$1]=yes; fi
}

# needs_sending SERVICE: a finished job runs again, and only a deploy resumes an update or clears a rollback.
needs_sending() {
  if is_job "$1" && is_at_work "$1" && [[ -z ${is_replaced[$1]-} && ${change[$1]} != changed ]]; then return 1; fi
  [[ ${change[$1]} != unchanged || ${update[$1]} == rollback_completed ]] || is_job "$1" || is_paused "$1"
}

# Docker does not show the content of a secret, but refuses another one. So a secret is sent even if no service is.
# The same goes for objects that `check_needs` cannot compare.
must_send_objects() {
  local entry kind name file
  if [[ ${objects_of[$stack]-} && ($is_edited || ${objects_of[$stack]} == *' labels:'*) ]]; then return 0; fi
  for entry in "${created[@]}"; do
    IFS=$gap read -r kind name file <<<"$entry"
    if [[ $file && ($kind == secret || ${exists[$kind $name]-} != now) ]]; then return 0; fi
  done
  return 1
}

# Swarm keeps a task if only its registry login differs from the service, or only its placement, but not if both do.
# The platforms of the image are part of the placement, and Docker drops them unless a registry names them again.
may_restart_for_login() {
  local image=${new_image[$1]:-.} platforms=null
  [[ $with_login${has_used_login[$stack]-} && ${runs_on[$1]-} && -z $only ]] || return 1
  if [[ $resolving == always ]]; then platforms=${resolved_platforms[$image]-null}; fi
  [[ $platforms != "${platforms_of[$1]}" || ${has_older_placement[$1]-} ]] || ! keeps_constraints "$1" "$1"
}

can_renew_login() {
  [[ -z ${has_pending_task[$1]-} ]] && ! is_job "$1" && ! is_unfinished "$1" && ! may_restart_for_login "$1"
}

# choose_sent SERVICE...: Docker gets all of these or none.
choose_sent() {
  local service resolving is_needed='' is_renewed=$with_login
  choose_resolving "$@"
  [[ ${objects_of[$stack]+known} ]] || is_needed=yes # They are needed, and cannot be sent alone.
  for service; do
    if needs_sending "$service"; then is_needed=yes; fi
    if [[ -z $is_needed && $is_renewed ]]; then can_renew_login "$service" || is_renewed=''; fi
  done
  if [[ -z $is_needed$is_renewed ]]; then
    [[ -z $with_login ]] || complain "note: the registry login of $* is not renewed, as that could restart tasks." \
      'That matters only if the stored login expires.'
    return 0
  fi
  for service; do
    is_sent[$service]=yes
    [[ -z ${is_replaced[$service]-} && ${change[$service]} != new ]] || continue
    if is_unfinished "$service"; then
      is_replaced[$service]=update
    elif may_restart_for_login "$service"; then
      has_other_login[$service]=yes
      [[ ${change[$service]} == unknown ]] || is_replaced[$service]=login
    fi
  done
}

# describe_change SERVICE: sets `sign` and `words`, which are empty if nothing happens to it.
describe_change() {
  local clauses=() image=${exact_image_of[$1]-}
  sign='~' words=''
  if [[ ${change[$1]} == new ]]; then
    sign=+ words=new
    return
  fi
  if ! is_image "$image" "${new_image[$1]}"; then
    clauses+=("image: ${image%@*} -> ${new_image[$1]:-unknown}")
  elif has_new_digest "$1"; then
    clauses+=("image: a new build of ${new_image[$1]}")
  fi
  if [[ ${replicas_of[$1]} && ${new_replicas[$1]-${replicas_of[$1]}} != "${replicas_of[$1]}" ]]; then
    clauses+=("replicas: ${replicas_of[$1]} -> ${new_replicas[$1]}")
  fi
  [[ ${is_replaced[$1]-} != settings && ${change[$1]}${clauses[*]} != changed ]] || clauses+=('settings changed')
  if [[ -z ${clauses[*]} ]] && is_unfinished "$1"; then clauses+=('its update is not finished, and continues'); fi
  [[ -z ${has_other_login[$1]-} ]] || clauses+=('may restart, because its tasks may have an older registry login')
  if is_job "$1"; then
    if is_at_work "$1"; then clauses+=('the job is still running'); else clauses+=('the job runs again'); fi
  fi
  ((${#clauses[@]} == 0)) || printf -v words ', %s' "${clauses[@]}"
  words=${words#, }
  if [[ ${change[$1]} == unknown ]]; then
    sign='?' words+="${words:+ (}no record of an earlier deploy${words:+)}"
  elif [[ ${change[$1]} == changed && -z ${recorded[$1@${held[$1]}]-} ]]; then
    words+=' (changed by hand since the last deploy)'
  elif [[ $words && ${update[$1]} == rollback_* ]]; then
    words+=' (rolled back since the last deploy)'
  fi
}

list_changes() {
  local service sign words width=0 unchanged=0
  for service in "${services[@]}" ${removed_from[$stack]-}; do ((${#service} < width)) || width=${#service}; done
  width=$((width - ${#stack} + 1))
  say "$stack"
  for service in "${services[@]}"; do
    describe_change "$service"
    [[ $words ]] || unchanged=$((unchanged + 1))
    [[ -z $words ]] || printf '  %s %-*s %s\n' "$sign" "$width" "${service#"$stack"_}" "${words//[^[:print:]]/?}"
  done
  for service in ${removed_from[$stack]-}; do printf '  - %-*s removed\n' "$width" "${service#"$stack"_}"; done
  ((unchanged != 1)) || say '    1 service is unchanged.'
  ((unchanged < 2)) || say "    $unchanged services are unchanged."
}

# Decides what becomes of each service of the open stack, and prints it.
compare_stack() {
  local service
  for service in "${services[@]}"; do compare_service "$service"; done
  must_send_objects || objects_of[$stack]=''
  if is_divisible; then
    for service in "${services[@]}"; do choose_sent "$service"; done
  else
    choose_sent "${services[@]}"
  fi
  for service in ${services_in[$stack]-}; do
    if [[ ${change[$service]-} ]]; then
      expected[$service]=${spec_of[$service]-}
    elif [[ -z $prune ]]; then
      complain "note: the plan does not have $service. It keeps running, unless you add --prune."
    elif [[ -z $is_edited || ${request[${services[0]-.}]-} ]]; then
      removed_from[$stack]+=" $service"
    fi
  done
  list_changes
}
