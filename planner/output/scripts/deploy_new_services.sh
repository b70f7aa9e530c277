## This part of deploy.sh checks the data of services and stacks that do not run yet under their names.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- New services, which may take the place of a running one, or depend on the files of another

# is_removed_in_time RUNNING: Docker removes the old services of a stack before it creates the new ones.
is_removed_in_time() { [[ $prune && ${is_checked[${stack_of[$1]}]-} ]]; }

# check_second_writer RUNNING SERVICE SOURCE: once RUNNING is removed, Swarm no longer shows where its data is.
check_second_writer() {
  local fix='Fix its other problems first. Then remove the old service. This does not delete its data:'
  fix+="${next_line}docker service rm $1"
  if is_removed_in_time "$1"; then return 0; fi
  [[ -z ${is_checked[${stack_of[$1]}]-} ]] || fix='Add --prune, which removes the old service first.'
  risk "$2" "If the new $2 takes over from $1, they would both write to $(place_words "$3")." "$fix"
}

# has_data_mount SERVICE TARGET [SOURCE]: the plan gives it a mount with data there.
has_data_mount() {
  local line_with_data=$'\n@(local|zone|region|shared)' end=${3:+$3$'\n'}
  [[ $'\n'${new_mounts[$1]} == *$line_with_data"$gap$2$gap$end"* ]]
}

has_local_mount() {
  local line_with_local_data=$'\n@(local|zone|region)'
  [[ $'\n'${new_mounts[$1]} == *$line_with_local_data"$gap"* ]]
}

# check_successor RUNNING SERVICE: a service that leaves the plan may go on as a new one, also in another stack. That
# has its volume, or else its image and the target of its local data.
check_successor() {
  local target source common=''
  while IFS=$gap read -r target source; do
    [[ $source ]] || continue
    if ! has_data_mount "$2" "$target" "$source"; then
      has_data_mount "$2" "$target" || continue
      has_line "${data_of[$1]-}" "$target$gap$source" || continue
      has_same_repository "${new_image[$2]}" "${image_of[$1]}" || continue
      check_mounts "$1" "$2"
    fi
    check_postgres "$1" "$2"
    if [[ ${data_of[$1]-} ]] && has_local_mount "$2"; then check_nodes "$1" "$2"; fi
    common=${common:-$source}
  done <<<"${mounts_of[$1]}"
  if [[ $common ]]; then check_second_writer "$1" "$2" "$common"; fi
}

# is_like STACK: most services of the smaller stack are in both, and one has the same volume or folder.
is_like() {
  local running own target source all=0 common=0 same_data=''
  for running in ${services_in[$1]}; do
    all=$((all + 1)) own=${stack}_${running#"$1"_}
    [[ ${traits[$own]-} ]] || continue
    common=$((common + 1))
    while IFS=$gap read -r target source; do
      [[ -z $source || ${new_mounts[$own]} != *"$gap"@("$source"|"${stack}_${source#"$1"_}")$'\n'* ]] || same_data=yes
    done <<<"${mounts_of[$running]-}"
  done
  [[ $same_data ]] && ((2 * common > all || 2 * common > ${#services[@]}))
}

check_new_stack() {
  local other
  for other in "${!services_in[@]}"; do
    if [[ " ${stacks[*]} " == *" $other "* ]] || ! is_like "$other"; then continue; fi
    problem "The stack $stack is new, but $other runs with the same services and volumes." \
      "Rename the stack to $other in the spec, or create a second stack with --allow new:$stack"
  done
}

# runs_beside SERVICE SUPPLIER: each task has the supplier on its node. Sets `usable` to the nodes that suit both.
runs_beside() {
  local own of_supplier
  find_nodes "${new_constraints[$1]}"
  own=$usable
  find_nodes "${new_constraints[$2]}"
  of_supplier=$usable
  [[ $own && $of_supplier ]] || return 0
  find_nodes "${new_constraints[$1]}${new_constraints[$2]}"
  [[ $usable == "$own" ]] && { has_trait "$2" global || ! has_several_lines "$of_supplier"; }
}

# check_passed_files SERVICE reads|writes VOLUME SUPPLIER...: writers that are held apart may each have their own files.
check_passed_files() {
  local key name supplier=${stack}_$4 homes='' earlier='' fix names
  for key in "${1#"$stack"_}" "${@:4}"; do
    name=${stack}_$key
    if is_allowed unpinned "$name" || is_allowed data "$name"; then return 0; fi
    [[ $name != "$1" ]] || continue
    if runs_beside "$1" "$name"; then return 0; fi
    if [[ $usable && -z $homes ]]; then homes=${usable%%$'\n'*} supplier=$name; fi
  done
  [[ $homes || $2 == reads ]] || return 0
  fix='Pin both services to the same node with a placement constraint, and plan again.'
  [[ -z $homes ]] || fix=$(pin_fix "$1")$next_line$(pin_fix "$supplier")
  if [[ $1 < $supplier ]]; then names="$1 and $supplier"; else names="$supplier and $1"; fi
  problem "$names share files through the local volume $3, but may run on different nodes." \
    "$fix${next_line}Or accept the risk with --allow unpinned:$1"
}

check_all_passed_files() {
  local entry arguments
  for entry in "${passed_files[@]}"; do
    read -r -a arguments <<<"$entry"
    check_passed_files "${arguments[@]}"
  done
}

# Sets `leaving` to the services with data that run in a stack of the plan, although the plan does not have them, and
# `outside` to those of other stacks that have local data.
find_leaving_services() {
  local running
  local -A is_in_plan=()
  leaving=() outside=()
  for running in "${stacks[@]}"; do is_in_plan[$running]=yes; done
  for running in "${!mounts_of[@]}"; do
    [[ ${stack_of[$running]} && -z ${planned_stack_of[$running]-} ]] || continue
    if [[ ${is_in_plan[${stack_of[$running]}]-} ]]; then
      leaving+=("$running")
    elif [[ ${data_of[$running]-} ]]; then
      outside+=("$running")
    fi
  done
}

# is_merged STACK: most services of this running stack are new in the open one.
is_merged() {
  local running own all=0 new=0
  for running in ${services_in[$1]}; do
    all=$((all + 1)) own=${stack}_${running#"$1"_}
    if [[ ${traits[$own]-} ]] && ! is_running "$own"; then new=$((new + 1)); fi
  done
  ((2 * new > all))
}

# takes_over RUNNING SERVICE: another project may run the same database, so an image and a target are not enough here.
takes_over() {
  local other=${stack_of[$1]} target source
  if [[ ${1#"$other"_} == "${2#"$stack"_}" && ${services_in[$stack]-} ]] && is_merged "$other"; then return 0; fi
  has_trait "$2" store || return 1
  while IFS=$gap read -r target source; do
    if [[ $source == [!/]* ]] && has_data_mount "$2" "$target" "$source"; then return 0; fi
  done <<<"${data_of[$1]}"
  return 1
}
