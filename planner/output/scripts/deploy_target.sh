## This part of deploy.sh makes sure that it has reached the Swarm of its plan.
# shellcheck shell=bash
# shellcheck disable=SC2004,SC2016,SC2034,SC2154  # the other parts of the script share its variables
## [functions]

# ---- Which Swarm is this?

name_manager() {
  ask_for_swarm_id
  if [[ $reached_id ]]; then say "Connected to the manager $reached_manager."; fi
}

# has_labels_of_a_plan ID: labels.sh gives a node its role, its region, and a zone whose name begins with the region's.
has_labels_of_a_plan() {
  local region=${node_label[$1/region]-}
  [[ ${node_label[$1/role]-} && $region && ${node_label[$1/zone]-}. == "$region".* ]]
}

is_of_another_plan() {
  local id name zone found=''
  local -A is_in_plan=()
  for name in "${planned_hosts[@]}"; do is_in_plan[host=$name]=yes; done
  for name in "${planned_zones[@]}"; do is_in_plan[zone=$name]=yes; done
  for id in "${!host_name[@]}"; do
    zone=zone${node_label[$id/zone]-}
    if [[ ${is_in_plan[host=${host_name[$id]}]-}${is_in_plan[$zone]-} ]]; then return 1; fi
    if has_labels_of_a_plan "$id"; then found=yes; fi
  done
  [[ $found ]]
}

check_swarm() {
  if [[ ${accepted[swarm]-} ]]; then return 0; fi
  has_planned_id '--allow swarm' || exit 1
  if [[ -z $swarm_id ]] && is_of_another_plan; then
    complain "nothing was changed: this Swarm seems to belong to another plan. None of its nodes has a host name or" \
      "a zone from this plan, such as ${planned_hosts[0]-${planned_zones[0]-}}."
    die 'Connect to the right Swarm, or add --allow swarm.'
  fi
  suggest_swarm_id
}
