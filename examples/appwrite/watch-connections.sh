#!/bin/sh
# watch-connections.sh restart|reload: a health check that restarts Appwrite, or reloads the processes of its API, when it
# has lost a connection to Redis or to the database. Appwrite never closes these itself, and does not always reconnect.
# It needs the settings beside the check in docker-compose.yml, and `endpoint_mode: dnsrr` for a proxy of Redis.
set -u
stores=/dev/shm/stores  # every ADDRESS:PORT that Redis and the database have had
before=/dev/shm/connections.before
now=/dev/shm/connections.now

# addresses HOST PORT: prints ADDRESS:PORT for each address in DNS, or for the host itself.
addresses() {
  { nslookup "$1." 127.0.0.11 | sed -n 's/^Address: //p' | grep . || echo "$1"; } | sed "s/$/:$2/"
}

# Prints "good LOCAL REMOTE" or "bad LOCAL REMOTE" for each connection. Appwrite sends no keepalives to Redis, so a
# connection to a proxy whose node has died stays open. Such a proxy is no longer in Docker's DNS.
connections() {
  netstat -tn | awk -v proxies=" $proxies " -v port=":$_APP_REDIS_PORT$" '
    FILENAME != "-" { is_store[$0]; next }
    $5 in is_store && ($6 == "ESTABLISHED" || $6 == "CLOSE_WAIT") {
      is_gone = $5 ~ port && !index(proxies, " " $5 " ")
      print $6 == "ESTABLISHED" && !is_gone ? "good" : "bad", $4, $5
    }' "$stores" -
}

redis_answers() {
  for proxy in $proxies; do
    printf 'PING\r\nQUIT\r\n' | timeout 2 nc "${proxy%:*}" "$_APP_REDIS_PORT" | grep -Eq 'PONG|NOAUTH' && return
  done
  return 1
}

proxies=$(addresses "$_APP_REDIS_HOST" "$_APP_REDIS_PORT" | xargs)
{ echo "$proxies" | tr ' ' '\n' && addresses "$_APP_DB_HOST" "$_APP_DB_PORT"; } >>"$stores"
sort -u -o "$stores" "$stores"
connections >"$now"

# A process that starts without Redis may never connect. So wait for Redis, and then restart such a process too.
if ! redis_answers; then
  [ -e "$before" ] || echo 'good Redis' >"$before"
  exit 0
fi

touch "$before"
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
