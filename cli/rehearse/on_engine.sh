#!/bin/sh
## SWARMPLAN_ON in a rehearsal of a Swarm: runs a command against the engine of a machine.
# HOST COMMAND ARGUMENT...: replaces ssh.
machine=$(readlink "/run/rehearsal/names/$1") || {
  echo "no route to $1" >&2
  exit 255
}
shift
DOCKER_HOST=unix://$machine/sock exec "$@"
