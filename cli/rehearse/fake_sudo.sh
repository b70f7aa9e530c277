#!/bin/sh
## Replaces sudo in the steps of the runbook: a rehearsal already runs as root.
exec "$@"
