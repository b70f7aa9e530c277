#!/bin/sh
# The page of shop.yml. It answers only if prices and store do.
if timeout 3 wget -q -O /dev/null "$PRICES_URL" && timeout 3 redis-cli -h "$REDIS_HOST" ping >/dev/null; then
  printf 'Content-Type: text/plain\r\n\r\nopen'
else
  printf 'Status: 503 Service Unavailable\r\n\r\nclosed'
fi
