## This template becomes labels.sh, which labels the nodes of a running Swarm. labels_script.cpp adds the data.
# shellcheck shell=bash
# shellcheck disable=SC2034  # label_nodes.sh reads dry_run
## [head]
#
# Needs bash 4.4 or later and a docker client that reaches a manager: run it there, or set DOCKER_HOST or the context.
# `labels.sh --help` explains more. Printed by swarmplan: to change it, change the spec and print it again.
#
# Label values and Docker templates are in single quotes on purpose:
# shellcheck disable=SC1003,SC2016
set -euo pipefail
export LC_ALL=C

usage() {
  cat <<'END'
usage: labels.sh [--dry-run] [--allow WHAT]...

Labels the nodes of a Swarm with their places, their role and the spec's own labels.

  --dry-run              say what would change, change nothing
  --allow data:SERVICE   label the nodes, although this service may then start without its data
  --allow swarm          label the nodes, although the Swarm is not that of swarm_id in the spec

Every host name of the plan must be that of exactly one Ready node; otherwise all that are missing, not Ready or
ambiguous are listed and nothing is changed. Nodes that come and go are found by their pool's `match`.
Run again, it changes only what is not right: a second run changes nothing. It adds and corrects labels; it never
removes one, so a label that the spec has dropped stays until `docker node update --label-rm KEY NODE`.
A label that changes can move running tasks, where a constraint speaks of it. So the script stops before it moves
or repeats a label that keeps a service with its local data.

Exit code: 0 done, 1 refused or failed, 2 unknown arguments.
END
}

self=labels.sh
swarm() { docker "$@"; }
## [main] follows label_nodes.sh and the function `plan`.

main() {
  dry_run=''
  while (($#)); do
    if [[ $1 == --allow=* ]]; then set -- --allow "${1#*=}" "${@:2}"; fi
    case $1 in
      --allow)
        [[ ${2-} == @(data:?*|swarm) ]] || { complain '--allow takes data:SERVICE or swarm' && exit 2; }
        accepted["$2"]=yes && shift
        ;;
      --dry-run) dry_run=yes ;;
      -h | --help) usage && exit 0 ;;
      *) complain "unknown argument $1, see labels.sh --help" && exit 2 ;;
    esac
    shift
  done
  plan
  share_connections
  [[ ${accepted[swarm]-} ]] || is_planned_swarm '--allow swarm' || exit 1
  label_all || exit 1
}

main "$@"
