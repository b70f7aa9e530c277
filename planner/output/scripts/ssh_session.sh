## With --apply, the program runs these two texts to reach the machines as the scripts do.
# shellcheck shell=bash
# shellcheck disable=SC2034,SC2154  # remote.sh and find_ways.sh have the other half
## [start]
set -euo pipefail
export LC_ALL=C
## [ways] follows find_ways.sh. Its arguments are NAME ADDRESS PUBLIC for each machine, then --, then the options.
names=()
declare -A address_of=()
while [[ $1 != -- ]]; do
  names+=("$1")
  address_of[$1]=$2 public_of[$1]=$3
  shift 3
done
way_options "${@:2}"
find_ways address_of replace "${names[@]}"
refuse_wrong
printf '%s\0' "$PATH" "${#ssh_options[@]}" "${ssh_options[@]}"
for name in "${names[@]}"; do printf '%s\0' "${way_of[$name]}" "${address_of[$name]}" "${listed_listen[$name]-}"; done
# The shared connections stay open until the program ends, which closes this input.
read -r || true
## [call] follows join.sh. Its arguments are a function and the arguments of that.
code=0
{ said=$("$@" 2>&1 >&3) || code=$?; } 3>&1
[[ -z $said ]] || printf '%s\n' "$said" >&2
((code != 255)) || explain_failed_logins "$said"
exit "$code"
