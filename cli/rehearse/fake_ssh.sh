#!/bin/sh
## Replaces ssh in the steps of the runbook: runs a command in a shell that sees the disk of the machine.
# shellcheck disable=SC2016  # the inner shell expands these
# ssh [-t] HOST COMMAND...
[ "$1" != -t ] || shift
MACHINE=$(readlink "/run/rehearsal/names/$1") || {
  echo "no route to $1" >&2
  exit 255
}
shift
export MACHINE DOCKER_HOST="unix://$MACHINE/sock"
exec unshare --mount sh -c 'mount --bind "$MACHINE/data" /var/lib/docker && eval "$0"' "$*"
