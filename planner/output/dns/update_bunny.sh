#!/usr/bin/env bash
## Publishes bunny.json in a zone that exists. NEXT.md shows the part "steps".
## [steps]
set -euo pipefail
api() {  # METHOD PATH OPTION…
  curl -sS --fail-with-body -H "AccessKey: $KEY" -H 'Content-Type: application/json' \
    -X "$1" "https://api.bunny.net/dnszone/$ZONE$2" "${@:3}"
}
old=$(api GET '')
# shellcheck disable=SC2016  # for jq
same='def same($r): .Type == $r.Type and .Name == $r.Name and .Value == $r.Value;'
jq -c '.Records[]' bunny.json | while read -r record; do
  id=$(jq --argjson r "$record" "$same"' first(.Records[] | select(same($r)) | .Id)' <<<"$old")
  if [ "$id" ]; then api POST "/records/$id" -d "$record"; else api PUT /records -d "$record"; fi
done
jq --slurpfile new bunny.json "$same"' .Records[] | select(.SmartRoutingType == 2) | . as $r
  | select(any($new[0].Records[]; same($r)) | not) | .Id' <<<"$old" |
  while read -r id; do api DELETE "/records/$id"; done
