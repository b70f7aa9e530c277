#!/bin/sh
# put_verified.sh FOLDER NUMBER: stores the number over HTTPS, and accepts only certificates of the authority.
# It fails until it has seen three of them, so no drill begins before each task of Traefik has its own.
# FOLDER/serials gets the serial number of each certificate, and FOLDER/refused a line for each bad one from then on.
set -eu
cd "$1"
has_seen_three() { [ "$(sort -u serials | wc -l)" -ge 3 ]; }

[ -s root.pem ] || curl --fail --silent --noproxy '*' --max-time 5 --cacert authority.pem --output root.pem \
  --resolve "authority:15000:$SWARMPLAN_ENTRY" https://authority:15000/roots/0

code=0
answer=$(curl --fail --silent --noproxy '*' --max-time 8 --cacert root.pem --write-out '%{certs}' --data "$2" \
  --resolve "www.shop.example:443:$SWARMPLAN_ENTRY" https://www.shop.example/cgi-bin/numbers) || code=$?
if [ "$code" = 60 ] && has_seen_three; then echo "$2" >>refused; fi
[ "$code" = 0 ]
echo "$answer" | grep -m 1 '^Serial Number' >>serials
has_seen_three
