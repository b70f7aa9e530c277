## The scripts that change a running Swarm compare it with `swarm_id` of the spec. They define `swarm` and `complain`.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # the plan sets swarm_id, and not every script names the manager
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

# has_planned_id [WAY-OUT]: fails with a message if the spec names another Swarm. It follows `ask_for_swarm_id`.
has_planned_id() {
  if [[ -z $swarm_id || $reached_id == "$swarm_id" ]]; then return 0; fi
  if [[ $reached_id ]]; then
    complain "nothing was changed: $reached_manager is a manager of the Swarm $reached_id," \
      "but the spec has swarm_id = \"$swarm_id\"."
  else
    complain "nothing was changed: docker info shows no Swarm ID to compare with swarm_id = \"$swarm_id\" in the spec."
  fi
  complain "Connect to the right Swarm, or correct swarm_id${1:+, or add $1}."
  return 1
}

# is_planned_swarm WAY-OUT: it is empty if no option skips the check.
is_planned_swarm() {
  [[ $swarm_id ]] || return 0
  ask_for_swarm_id
  has_planned_id "$@"
}

suggest_swarm_id() {
  if [[ $reached_id && $reached_id != "$swarm_id" ]]; then
    say "To keep the scripts from changing another Swarm, write swarm_id = \"$reached_id\" under [cluster]."
  fi
}
