# Redis that survives the loss of one node: three members, each a server with its Sentinel, behind one address.
# README.md says how to deploy it, and what a failover costs. Docker reads each "$$" of the scripts as one dollar sign.
version: "3.8"

x-settings: &settings
  REDIS_PASSWORD: ${REDIS_PASSWORD:-}
  REDIS_OPTIONS: ${REDIS_OPTIONS:-}

# Sentinel replaces a primary that fails. This script decides what Sentinel cannot: who has the newest data after a start.
# For that the primary adds 1 to a count in each second in which it takes writes. The count is a key of database 15, so
# it is copied and stored with the data. A server waits on a port of its own, where no Sentinel and no client finds it,
# until it has copied the primary or has been chosen as the primary.
x-member-script: &member-script |
  set -eu
  members='redis-member1 redis-member2 redis-member3'
  # Sentinel remembers old addresses, and Swarm may give one to a proxy. So neither port is that of the proxy.
  serving=6380 waiting=6381
  key=swarmplan:writable-seconds
  server='' sentinel=''

  REDIS_PASSWORD=$${REDIS_PASSWORD:-}
  [ -z "$${REDIS_PASSWORD_FILE:-}" ] || REDIS_PASSWORD=$$(cat "$$REDIS_PASSWORD_FILE")
  [ -z "$$REDIS_PASSWORD" ] || export REDISCLI_AUTH="$$REDIS_PASSWORD"
  # Each byte is written as \xNN, so that none has a meaning in a configuration.
  password=$$(printf %s "$$REDIS_PASSWORD" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g')

  options=$$(printf ' %s' "$$REDIS_OPTIONS" | sed 's/[[:space:]]--/\n/g')
  if printf '%s\n' "$$options" | grep -Eiq '^(requirepass|masterauth|port|dir|replicaof|slaveof) '; then
    echo 'REDIS_OPTIONS cannot set the password, the port, the folder or the primary. Use REDIS_PASSWORD for the first.' >&2
    exit 1
  fi

  # ask HOST PORT [COMMAND...]
  ask() {
    host=$$1 port=$$2
    shift 2
    timeout 2 redis-cli -h "$$host" -p "$$port" -n 15 "$$@" 2>/dev/null | tr -d '\r'
  }

  start_server() {
    cat >/tmp/server.conf <<END
  port $$waiting
  replica-announce-port $$serving
  protected-mode no
  requirepass "$$password"
  masterauth "$$password"
  dir /data
  appendonly yes
  save ""
  min-replicas-to-write 1
  min-replicas-max-lag 3
  repl-timeout 20
  repl-diskless-sync-delay 0
  $$options
  END
    # The image of Redis 8 has JSON, search and other modules here, and only its own entrypoint loads them.
    for module in /usr/local/lib/redis/modules/*.so; do
      [ ! -s "$$module" ] || echo "loadmodule $$module"
    done >>/tmp/server.conf
    redis-server /tmp/server.conf &
    server=$$!
  }

  # describe MEMBER PORT: prints "COUNT RANK STATE MEMBER ADDRESS", or nothing if it does not answer or still loads.
  # The rank decides between equal counts: a running primary, then the last one, then any member with keys.
  describe() {
    printf '%s\n' "hmget $$key count primary" 'info replication keyspace' 'client info' | ask "$$1" "$$2" |
      awk -v member="$$1" -v waits="$$(($$2 == waiting))" '
        NR == 1 && !/^[0-9]*$$/ { exit }
        NR == 1 { count = $$0 + 0; state = waits ? "waiting" : "replica" }
        NR == 2 && $$0 == member { rank += 2 }
        /^db[0-9]+:/ { keys = 1 }
        /^role:master/ && !waits { state = "primary"; rank += 4 }
        sub(/.* laddr=/, "") { sub(/:.*/, ""); print count, rank + keys, state, member, $$0 }'
  }

  survey() {
    for member in $$members; do
      describe "$$member" "$$serving" | grep . || describe "$$member" "$$waiting"
    done | sort -k1,1nr -k2,2nr -k4,4 >/tmp/members
  }

  # Of two members with data, one has all but the last writes. They give the third 10 s. An empty one proves nothing.
  enough_are_waiting() {
    [ "$$(grep -c ' waiting ' /tmp/members)" -lt 3 ] || return 0
    [ "$$(grep -c '^[1-9].* waiting ' /tmp/members)" -ge 2 ] && [ "$$(($$(date +%s) - since))" -ge 10 ]
  }

  # Returns when this server has copied the primary, or is the primary. Sets `primary` to its address.
  join() {
    # A survey must include this server, or its count is not compared and its Sentinel does not know it.
    while kill -0 "$$server" && [ -z "$$(describe 127.0.0.1 "$$waiting")" ]; do sleep 1; done
    since=$$(date +%s) before=''
    while kill -0 "$$server"; do
      survey
      seen=$$(cut -d ' ' -f 3,4 /tmp/members | sort | xargs)
      if [ "$$seen" != "$$before" ]; then
        awk '{ print "Found " $$4 " (" $$3 ") with the count " $$1 "." }' /tmp/members
        since=$$(date +%s) before=$$seen
      fi
      read -r count _ state newest primary </tmp/members || state=''
      if [ "$$state" = primary ]; then
        ask 127.0.0.1 "$$waiting" replicaof "$$primary" "$$serving" >/dev/null
        if ask 127.0.0.1 "$$waiting" info replication | grep -q master_link_status:up; then return; fi
      elif [ "$$state" = waiting ] && [ "$$newest" = "$$OWN_NAME" ] && enough_are_waiting; then
        if ask 127.0.0.1 "$$waiting" replicaof no one | grep -q OK; then return; fi
      fi
      sleep 1
    done
    exit 1
  }

  # With its fixed ID, this Sentinel replaces its predecessor in the lists of the others.
  start_sentinel() {
    cat >/tmp/sentinel.conf <<END
  protected-mode no
  requirepass "$$password"
  sentinel myid $$(echo "$$OWN_NAME" | sha1sum | cut -c 1-40)
  sentinel monitor main $$primary $$serving 2
  sentinel auth-pass main "$$password"
  sentinel down-after-milliseconds main 5000
  sentinel failover-timeout main 10000
  # Tell all replicas of a new primary at once, or the address of a former task holds up the others.
  sentinel parallel-syncs main 1000
  END
    if [ "$$newest" = "$$OWN_NAME" ]; then
      # This choice must win over that of a Sentinel which has been cut off since before it.
      printf '%s\n' "sentinel current-epoch $$count" "sentinel config-epoch main $$count"
    else
      # Sentinel would learn of the replicas only from the primary, every 10 s.
      awk -v port="$$serving" 'NR > 1 && !seen[$$5]++ { print "sentinel known-replica main", $$5, port }' /tmp/members
    fi >>/tmp/sentinel.conf
    redis-server /tmp/sentinel.conf --sentinel &
    sentinel=$$!
  }

  # The count goes on from the last one seen if FLUSHALL has removed it, and also when the memory is full.
  add_to_count() {
    ask 127.0.0.1 "$$serving" eval '#!lua flags=allow-oom
      local count = math.max(redis.call("hget", KEYS[1], "count") or 0, ARGV[1]) + 1
      redis.call("hset", KEYS[1], "count", count, "primary", ARGV[2])' 1 "$$key" "$$count" "$$OWN_NAME" >/dev/null
  }

  # Returns when this server has been without the others for 30 s. Its data may be old by then.
  serve() {
    alone=0
    while [ "$$alone" -lt 30 ]; do
      kill -0 "$$server"
      kill -0 "$$sentinel"
      count=$$(ask 127.0.0.1 "$$serving" hget "$$key" count | grep -Ex '[0-9]+' || echo "$$count")
      case $$(ask 127.0.0.1 "$$serving" info replication) in
        *role:master*slave0:*) alone=0 && add_to_count ;;
        *master_link_status:up* | *master_sync_in_progress:1*) alone=0 ;;
        *role:*) alone=$$((alone + 1)) ;;
      esac
      sleep 1
    done
    echo 'This member has lost the others, and joins them again.'
  }

  # Redis refuses to stop while it writes its first append only file.
  stop() {
    for process in $$server $$sentinel; do
      while kill "$$process" 2>/dev/null; do sleep 1; done
    done
    server='' sentinel=''
  }

  trap stop EXIT
  trap 'exit 0' TERM
  while :; do
    start_server
    join
    ask 127.0.0.1 "$$waiting" config set port "$$serving" | grep -q OK
    start_sentinel
    serve
    stop
  done

# A primary gets clients only while a replica follows it, so one that is cut off loses them.
x-proxy-script: &proxy-script |
  set -eu
  REDIS_PASSWORD=$${REDIS_PASSWORD:-}
  [ -z "$${REDIS_PASSWORD_FILE:-}" ] || REDIS_PASSWORD=$$(cat "$$REDIS_PASSWORD_FILE")
  password=$$(printf %s "$$REDIS_PASSWORD" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g')
  cat >/tmp/haproxy.cfg <<END
  global
    maxconn 4000
  resolvers docker
    nameserver embedded 127.0.0.11:53
    hold valid 2s
  listen primary
    bind :6379
    mode tcp
    timeout connect 2s
    option redispatch 1
    # Subscriptions and blocking reads are silent for long, and a virtual IP forgets a connection after 15 silent minutes.
    timeout client 24d
    timeout server 24d
    option tcpka
    clitcpka-idle 60s
    timeout check 2s
    option tcp-check
    tcp-check send 'AUTH default "$$password"'\r\nINFO\ replication\r\nQUIT\r\n
    tcp-check expect string role:master
    tcp-check expect rstring min_slaves_good_slaves:[1-9]
    default-server check inter 1s fall 3 rise 1 on-marked-down shutdown-sessions
    default-server resolvers docker resolve-prefer ipv4 init-addr none
  END
  for server in $$REDIS_SERVERS; do echo "  server $$server $$server"; done >>/tmp/haproxy.cfg
  exec haproxy -W -db -f /tmp/haproxy.cfg

# The proxy takes these keys too, because it needs the same password.
x-member: &member
  logging:
    driver: json-file
    options: {max-file: "5", max-size: 10m}

x-server: &server
  # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's README.md
  image: redis:7.4.11-alpine
  user: redis
  entrypoint: [sh, -c, *member-script]
  networks: [redis-cluster]
  volumes:
    - redis-disk:/data
  stop_grace_period: 30s

services:
  redis:
    <<: *member
    image: haproxy:3.2.25-alpine
    entrypoint: [sh, -c, *proxy-script]
    environment:
      <<: *settings
      REDIS_SERVERS: redis-member1:6380 redis-member2:6380 redis-member3:6380
    networks: [default, redis-cluster]
    stop_signal: SIGUSR1
    # HAProxy trusts each server until its first check. So a new task gets its clients only after 5 s.
    healthcheck:
      # If the managers elect a leader while a task starts, Docker may never add the task to its DNS and load balancer
      # (github.com/moby/moby/issues/35508). So after its first success, the check also looks up the task's own name.
      test: |
        pidof haproxy || exit 1
        started=/dev/shm/started-$$(hostname)
        if [ -e "$$started" ]; then nslookup -type=a "$$(hostname)." 127.0.0.11; else mkdir "$$started"; fi
      interval: 5s
    deploy:
      mode: global
      labels:
        swarmplan.recipe: redis/2
        swarmplan.uses: redis-member1,redis-member2,redis-member3

  redis-member1:
    <<: [*server, *member]
    environment: {<<: *settings, OWN_NAME: redis-member1}
    deploy:
      endpoint_mode: dnsrr  # Sentinel needs the address of the task, not a virtual one
      placement: {constraints: [node.labels.redis-member == 1]}

  redis-member2:
    <<: [*server, *member]
    environment: {<<: *settings, OWN_NAME: redis-member2}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.redis-member == 2]}

  redis-member3:
    <<: [*server, *member]
    environment: {<<: *settings, OWN_NAME: redis-member3}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.redis-member == 3]}

networks:
  # The members get no address on their node, so only the proxy reaches them.
  redis-cluster:
    internal: true

volumes:
  redis-disk:
