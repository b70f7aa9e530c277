#!/bin/sh
# Runs one Redis server and its Sentinel in a task of redis-server. Tasks get new addresses, so each start asks the
# others who the primary is. The data is in memory, three times; the task ends when either program does.
set -eu

peers() { nslookup -type=a redis-server. 2>/dev/null | awk '/^Name:/ { seen = 1 } seen && /^Address/ { print $2 }' | sort; }
ask() { timeout 2 redis-cli -h "$1" -p "$2" "$3" ${4:+"$4"} ${5:+"$5"} 2>/dev/null | head -n 1 | grep -E '^[0-9a-z.]+$'; }
primary_of() { ask "$1" 26379 sentinel get-master-addr-by-name appwrite; }

# If no Sentinel runs yet, the lowest address becomes the primary, once two or more tasks have seen no change for a round.
me=$(hostname -i) primary='' before=''
while :; do
  all=$(peers)
  for peer in $all; do
    [ "$peer" = "$me" ] || primary=$(primary_of "$peer") || continue
    [ -z "$primary" ] || break 2
  done
  if [ "$all" = "$before" ] && [ "$(echo "$all" | wc -l)" -ge 2 ] && [ "$(echo "$all" | head -n 1)" = "$me" ]; then break; fi
  before=$all
  sleep 3
done

# The ID follows the node: the others then replace this Sentinel instead of counting a new one.
cat >/tmp/sentinel.conf <<END
sentinel myid $(echo "$NODE" | sha1sum | cut -c 1-40)
sentinel monitor appwrite ${primary:-$me} 6379 2
sentinel down-after-milliseconds appwrite 5000
sentinel failover-timeout appwrite 15000
END

# Sentinel learns of replicas only from the primary, every 10 s, and neither promotes nor redirects one that it does not
# know. So it is told of every task, even if that server does not run yet, and above all of its own. The first primary
# names none: if it only failed to reach the others, its Sentinel would make them copy an empty server.
if [ -n "$primary" ]; then
  for peer in $(printf '%s\n' "$me" "$all" | sort -u); do
    [ "$peer" = "$primary" ] || echo "sentinel known-replica appwrite $peer 6379" >>/tmp/sentinel.conf
  done
fi
redis-server /tmp/sentinel.conf --sentinel --protected-mode no &
sentinel=$!

# The primary may be the task that this one replaces. Then wait until the Sentinels have chosen another.
while [ -n "$primary" ] && [ "$(ask "$primary" 6379 role)" != master ]; do
  kill -0 "$sentinel"
  sleep 1
  primary=$(primary_of 127.0.0.1 || echo "$primary")
done
redis-server --protected-mode no --save '' --maxmemory 1gb --maxmemory-policy allkeys-lru \
  --min-replicas-to-write 1 ${primary:+--replicaof "$primary" 6379} &
server=$!

trap 'exit 0' TERM
while kill -0 "$sentinel" && kill -0 "$server"; do sleep 1; done
exit 1
