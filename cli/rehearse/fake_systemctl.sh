#!/bin/sh
## Replaces systemctl in the steps of the runbook. The rehearsal restarts the engine when the command has ended.
[ "$*" = 'restart docker' ] || {
  echo "systemctl $*: not in a rehearsal" >&2
  exit 1
}
: >"$MACHINE/restart"
