# The tests that rehearse the stacks of this folder source this file. They set `swarmplan` and `images`, and may set
# `engine`.
# shellcheck shell=bash
# shellcheck disable=SC2154  # the tests set the variables

inputs=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
schema=$inputs/../../../schemas/rehearse.schema.json
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
# shellcheck source=tests/engines/swarm/engines.sh
. "$inputs/../swarm/engines.sh"
engines_or_skip

skip() {
  echo "########## ${0##*/}: $*" >&2
  exit 77
}

[[ -e $images ]] || skip 'the images could not be built'

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  cat "$work/result" "$work/said" >&2
  exit 1
}

# rehearse CODE ARGUMENT...: runs in this folder, and must end with CODE. The JSON must fit its schema.
rehearse() {
  local code=0
  (cd "$inputs" && exec "$swarmplan" rehearse "${@:2}" --images "$images" ${engine:+--engine "$engine"} --format json) \
    >"$work/result" 2>"$work/said" || code=$?
  ((code == $1)) || fail "rehearse ${*:2} ended with $code, not with $1"
  /usr/bin/python3 -m jsonschema --instance "$work/result" "$schema" 2>>"$work/said" ||
    fail 'the JSON does not fit its schema'
  jq -r '.never_up // (.drills[] | "\(.drill): \(.application.summary)")' "$work/result"
}

# expect_lost PART WHAT INPUT…: the report on these inputs says that the part loses WHAT with a zone. Only if that is not
# "none" may the last rehearsal have counted lost writes.
expect_lost() {
  local said
  said=$("$swarmplan" report "${@:3}" --format json | jq -r --arg id "$1" '.application.parts[] | select(.id == $id).data_lost.zone')
  [[ $said == "$2" ]] || fail "the report says that $1 loses $said with a zone, not $2"
  [[ $said != none ]] || expect 'all(.drills[].application; .lost == 0)'
}

# expect FILTER: checks that the jq filter is true for the last result.
expect() { jq -e "$1" "$work/result" >/dev/null || fail "this does not hold: $1"; }
