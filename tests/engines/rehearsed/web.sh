#!/bin/sh
# This script serves the page of shop.yml. It answers only if prices and store do. /?7 stores a number, and /?list
# prints all of them.
case ${QUERY_STRING-} in
  '') set -- ping ;;
  list) set -- smembers numbers ;;
  *) set -- sadd numbers "$QUERY_STRING" ;;
esac
if timeout 3 wget -q -O /dev/null "$PRICES_URL" && answer=$(timeout 3 redis-cli -e -h "$REDIS_HOST" "$@"); then
  printf 'Content-Type: text/plain\r\n\r\n%s\n' "$answer"
else
  printf 'Status: 503 Service Unavailable\r\n\r\nclosed'
fi
