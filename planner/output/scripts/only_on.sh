## The plain commands of `swarmplan labels` test with this function that a pin has not stayed on another node. It is POSIX sh.
# shellcheck shell=sh
## [functions]

# only_on LABEL NODE...: the label pins a service to its data, so it fails if another node has the label.
only_on() (
  label=$1 && shift
  found=$(docker node ls --filter "node.label=$label" --format '{{.Hostname}}') || exit
  printf '%s\n' "$found" | while read -r node; do
    case " $* " in *" ${node:-$1} "*) continue ;; esac
    printf '%s\n' >&2 "Nothing was labelled: $node has the label $label, which the spec gives only to $*." \
      "With the label on both, a service could start without its data. If the data is on $node, correct the spec." \
      "If you have moved the data, run: docker node update --label-rm ${label%%=*} $node"
    exit 1
  done
)
