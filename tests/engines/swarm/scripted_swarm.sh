# The tests that run migrate and maintain on real engines source this file after engines.sh. A host name
# is a letter, which is its zone, and a digit. `witness` names the manager that the test itself asks.
# shellcheck shell=bash
# shellcheck disable=SC2154  # the test sets here, swarmplan and witness

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  exit 1
}
passed() { printf '%4d s  %s\n' "$SECONDS" "$*"; }
said() { [[ $output == *"$1"* ]] || fail "no \"$1\" in:"$'\n'"$output"; }
ask() { docker -H "$(engine_socket "$witness")" "$@"; }

# run CODE COMMAND...: runs the command, which must exit with CODE, and stores its output in `output`.
run() {
  local code=0
  output=$("${@:2}" 2>&1) || code=$?
  [[ $code == "$1" ]] || fail "${*:2} ended with $code instead of $1:"$'\n'"$output"
}

# apply ARGUMENT...: runs a command of swarmplan with --apply, connected to the witness.
apply() { DOCKER_HOST=$(engine_socket "$witness") "$swarmplan" "$@" --apply; }

# apply_and COMMAND ARGUMENT...: does the same, and runs the shell command after each change of the Swarm, while
# swarmplan waits for the answer. The command reads the request, and finds the process ID of swarmplan in $applying.
apply_and() {
  mkdir -p relayed
  cat >relayed/docker <<END
#!/bin/bash
[[ \$* != 'system dial-stdio' ]] || exec /usr/bin/python3 '$here/after_change.py' "\$AFTER_CHANGE" '$(command -v docker)' "\$@"
exec '$(command -v docker)' "\$@"
END
  chmod +x relayed/docker
  # shellcheck disable=SC2016  # for the inner shell
  AFTER_CHANGE=$1 PATH=$PWD/relayed:$PATH DOCKER_HOST=$(engine_socket "$witness") \
    bash -c 'applying=$$ exec "$@"' bash "$swarmplan" "${@:2}" --apply
}

# killed_after CONDITION ARGUMENT...: sends swarmplan SIGKILL after the first change for which that command succeeds.
killed_after() { run 137 apply_and "$1 && kill -KILL \$applying" "${@:2}"; }

# Prints the line of the table [cluster] that ties a spec to the Swarm.
swarm_id() { ask info --format 'swarm_id = "{{.Swarm.Cluster.ID}}"'; }

address_for() { printf '192.0.2.%d' "$((($(printf '%d' "'$1") - 96) * 9 + ${1:1}))"; }

# boot NAME...: starts engines, each with the image box:1.
boot() {
  local name
  if [[ ! -d box ]]; then
    mkdir -p box/bin
    cp "$(command -v busybox)" box/bin
    ln -s busybox box/bin/sh
    cat >on <<'END'
#!/bin/bash
# Replaces ssh.
DOCKER_HOST=unix:///run/engines/$1.sock exec "${@:2}"
END
    chmod +x on
    export SWARMPLAN_ON=$PWD/on DOCKER_CONFIG=$PWD/config
    unset DOCKER_HOST DOCKER_CONTEXT DOCKER_TLS_VERIFY
  fi
  for name; do engine_start "$name" "$(address_for "$name")"; done
  engines_wait
  for name; do tar -C box -c . | docker -H "$(engine_socket "$name")" import - box:1 >/dev/null; done
}

# write_restart: writes ./restart, a command for maintain --run that restarts the engine. It adds a line to `restarted`:
# the name of the node, followed by the containers that still ran.
write_restart() {
  cat >restart <<END
#!/bin/bash
. '$here/engines.sh'
name=\$(docker info --format '{{.Name}}')
echo "\$name\$(docker ps -q)" >>restarted
process=\$(cat "\$(dirname "\$(readlink "\$name.sock")")/pid")
kill "\$process"
has_ended() { [[ \$(ps -o state= -p "\$process") != [RSD] ]]; }
wait_for 120 has_ended
setsid bash -c ". '$here/engines.sh' && engine_start_again \$name"
END
  chmod +x restart
}

# write_spec NAME...: prints a spec with these nodes. A * after the name makes it a manager. Zones from x on are in a
# region of their own.
write_spec() {
  local word role region
  for word; do
    role=worker region=old
    [[ $word != *'*' ]] || role=manager
    [[ $word != [x-z]* ]] || region=new
    printf '[[%s.%s.nodes]]\nhostname = "%s"\nrole = "%s"\naddress = "%s"\n' \
      "$region" "${word:0:1}" "${word:0:2}" "$role" "$(address_for "${word:0:2}")"
  done
}

# deploy NAME REPLICAS OPTION...: creates a service whose tasks sleep for `lifetime`, by which a test can tell their
# processes from others.
deploy() {
  timeout 120 docker -H "$(engine_socket "$witness")" service create --quiet --name "$1" --replicas "$2" "${@:3}" \
    --no-resolve-image --stop-grace-period 1s --restart-delay 1s --update-monitor 1s \
    box:1 /bin/busybox sleep "${lifetime:-9999}" >/dev/null
}

voters() { ask node ls --format '{{if .ManagerStatus}}{{.Hostname}}{{end}}'; }

# settled COUNT: succeeds if every node is Ready, and COUNT nodes are managers, all of them reachable.
settled() {
  local list
  list=$(ask node ls --format '{{.Status}} {{.ManagerStatus}}' 2>/dev/null) || return 1
  ! grep -qvE '^Ready (Leader|Reachable)?$' <<<"$list" && [[ $(grep -cE 'Leader|Reachable' <<<"$list") == "$1" ]]
}
