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
## [usage] follows the plan.

usage() {
  cat <<'END'
usage: labels.sh [--dry-run] [--allow WHAT]...

Labels each node of a Swarm with its location (such as region and zone), its role and the custom labels of the spec.

  --dry-run              print the changes without making them
  --allow data:SERVICE   label the nodes even if this service may then start without its data
  --allow swarm          label the nodes even if the Swarm's ID differs from swarm_id in the spec

Each host name in the plan must match exactly one Ready node. Otherwise the script lists the host names that do not,
and changes nothing. Autoscaled nodes are identified by their pool's `match`.
The script is safe to run again: it only adds missing labels and corrects wrong ones, and it never
removes one. To remove a label that is no longer in the spec, run `docker node update --label-rm KEY NODE`.
Changing a label that a placement constraint uses can move running tasks. If a label pins a service to its local data,
the script refuses to move that label or to add it to a second node.

Exit code: 0 done, 1 refused or failed, 2 unknown arguments.
END
}

self=labels.sh
swarm() { docker "$@"; }
## [main] follows label_nodes.sh.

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
