## bootstrap.sh compares a running Swarm with `swarm_id` of the spec. It defines `swarm` and `complain`.
# shellcheck shell=bash
# shellcheck disable=SC2154  # the plan sets swarm_id
## [functions]

# Sets `reached_manager` to the host name of the manager that answers, and `reached_id` to the ID of its Swarm.
ask_for_swarm_id() {
  local answer
  answer=$(swarm info --format '{{with .Swarm.Cluster}}{{.ID}}{{end}}|{{.Name}}' 2>/dev/null) || answer='|'
  answer=${answer##*$'\n'}
  reached_id=${answer%%|*}
  reached_manager=${answer#*|}
  reached_manager=${reached_manager//[^[:print:]]/?}
}

# Fails with a message if the spec names another Swarm.
is_planned_swarm() {
  [[ $swarm_id ]] || return 0
  ask_for_swarm_id
  [[ $reached_id != "$swarm_id" ]] || return 0
  if [[ $reached_id ]]; then
    complain "nothing was changed: $reached_manager is a manager of the Swarm $reached_id," \
      "but the spec has swarm_id = \"$swarm_id\"."
  else
    complain "nothing was changed: docker info shows no Swarm ID to compare with swarm_id = \"$swarm_id\" in the spec."
  fi
  complain 'Connect to the right Swarm, or correct swarm_id.'
  return 1
}

suggest_swarm_id() {
  ask_for_swarm_id
  if [[ $reached_id && $reached_id != "$swarm_id" ]]; then
    say "To keep the scripts from changing another Swarm, write swarm_id = \"$reached_id\" under [cluster]."
  fi
}
