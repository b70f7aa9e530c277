#!/bin/sh
# watch-connections.sh restart|reload: a health check that restarts Appwrite, or reloads the processes of its API, when it
# has lost a connection to Redis or to the database. Appwrite never closes these itself, and does not reliably open them again.
set -u
before=/dev/shm/connections.before
now=/dev/shm/connections.now

# Prints "good LOCAL REMOTE" or "bad LOCAL REMOTE" for each connection. Appwrite sends no keepalives to Redis, so a
# connection to a proxy whose node has died stays open. Such a proxy is no longer in Docker's DNS.
connections() {
  netstat -tn | awk -v proxies=" $proxies " -v redis="$_APP_REDIS_PORT" -v database="$_APP_DB_PORT" '
    $6 != "ESTABLISHED" && $6 != "CLOSE_WAIT" { next }
    { host = port = $5; sub(/:[0-9]+$/, "", host); sub(/.*:/, "", port) }
    port == redis || port == database {
      is_good = $6 == "ESTABLISHED" && (port == database || index(proxies, " " host " "))
      print is_good ? "good" : "bad", $4, $5
    }'
}

redis_answers() {
  for proxy in $proxies; do
    printf 'PING\r\nQUIT\r\n' | timeout 2 nc "$proxy" "$_APP_REDIS_PORT" | grep -q PONG && return
  done
  return 1
}

touch "$before"
proxies=$(nslookup -type=a "$_APP_REDIS_HOST." 127.0.0.11 | sed -n 's/^Address: \([0-9.]*\)$/\1/p' | xargs)
connections >"$now"

# A process that starts without Redis may never connect. So wait for Redis, and count its absence as a lost connection.
if ! redis_answers; then
  grep -qx 'good Redis' "$before" || echo 'good Redis' >>"$before"
  exit 0
fi

lost=$(awk 'FILENAME == ARGV[1] { was[$0]; next } { is[$0] } /^bad/ && !($0 in was)
  END { for (line in was) if (line ~ /^good/ && !(line in is)) print line }' "$before" "$now")
if [ -z "$lost" ]; then
  cp "$now" "$before"
  exit 0
fi

# This goes to the log of the container.
echo "A connection to Redis or to the database was lost, so this container will $1." >/proc/1/fd/2
grep '^bad' "$now" >"$before"
if [ "$1" = reload ]; then
  kill -USR1 1
  sleep 5 # The old processes end within 3 s, and the next check must not count their connections.
else
  kill -TERM 1
  sleep 5
  kill -KILL -1
fi
