#!/bin/sh
## SWARMPLAN_ON in a rehearsal of the network. Each machine has its own WireGuard configuration, sockets and engine.
# shellcheck disable=SC2016  # the inner shell expands these
machine=$(readlink "/run/rehearsal/names/$1") || { echo "no route to $1" >&2; exit 255; }
shift
export DOCKER_HOST="unix://$machine/sock"
exec ip netns exec "e${machine##*/}" unshare --mount sh -c '
  mount --bind "$0/wireguard" /etc/wireguard && mount --bind "$0/run" /run/wireguard &&
  mount --bind "$0/run" /run/haproxy && exec "$@"' "$machine" "$@"
