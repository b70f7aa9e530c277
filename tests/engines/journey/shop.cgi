#!/bin/sh
# This script is the web application of the journey. ?health needs both stores. ?NUMBER stores an order in the database,
# in the queue and as an upload. ?orders prints the orders that have both their row and their upload.
export PGCONNECT_TIMEOUT=2

sql() { timeout 4 psql -X -q -At -v ON_ERROR_STOP=1 "$DATABASE_URL" -c "$1"; }
queue() { timeout 4 redis-cli -e -u "$CELERY_BROKER_URL" "$@"; }

store() {
  sql "create table if not exists orders (n bigint); insert into orders values ($1)" || return
  queue sadd orders "$1" || return
  touch "/app/media/$1"
}

orders() {
  rows=$(sql 'select n from orders') || return
  for row in $rows; do
    [ ! -e "/app/media/$row" ] || echo "$row"
  done
}

answer() {
  case $QUERY_STRING in
    health) sql 'select 1' && queue ping ;;
    orders) orders ;;
    *) store "$QUERY_STRING" ;;
  esac
}

if body=$(answer); then
  printf 'Content-Type: text/plain\r\n\r\n%s\n' "$body"
else
  printf 'Status: 503 Service Unavailable\r\n\r\n'
fi
