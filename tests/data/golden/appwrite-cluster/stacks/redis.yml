# Printed by swarmplan from cluster.toml: change the spec and print it again.
# On a manager, once labels.sh has run: docker stack deploy -c stacks/redis.yml redis
# Taken from ../recipes/redis/stack.yml, redis.yml: 1 rewritten, 6 left out, 4 added; swarmplan stack cluster.toml --stack redis --explain lists each.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
version: "3.8"
services:
  redis:
    image: haproxy:3.2.25-alpine
    entrypoint:
      - sh
      - "-c"
      - "set -eu\nREDIS_PASSWORD=$${REDIS_PASSWORD:-}\n[ -z \"$${REDIS_PASSWORD_FILE:-}\" ] || REDIS_PASSWORD=$$(cat \"$$REDIS_PASSWORD_FILE\")\npassword=$$(printf %s \"$$REDIS_PASSWORD\" | od -An -v -tx1 | tr -d '\\n' | sed 's/ /\\\\x/g')\ncat >/tmp/haproxy.cfg <<END\nglobal\n  maxconn 4000\nresolvers docker\n  nameserver embedded 127.0.0.11:53\n  hold valid 2s\nlisten primary\n  bind :6379\n  mode tcp\n  timeout connect 2s\n  option redispatch 1\n  # Subscriptions and blocking reads are silent for long, and a virtual IP forgets a connection after 15 silent minutes.\n  timeout client 24d\n  timeout server 24d\n  option tcpka\n  clitcpka-idle 60s\n  timeout check 2s\n  option tcp-check\n  tcp-check send 'AUTH default \"$$password\"'\\r\\nINFO\\ replication\\r\\nQUIT\\r\\n\n  tcp-check expect string role:master\n  tcp-check expect rstring min_slaves_good_slaves:[1-9]\n  default-server check inter 1s fall 3 rise 1 on-marked-down shutdown-sessions\n  default-server resolvers docker resolve-prefer ipv4 init-addr none\nEND\nfor server in $$REDIS_SERVERS; do echo \"  server $$server $$server\"; done >>/tmp/haproxy.cfg\nexec haproxy -W -db -f /tmp/haproxy.cfg\n"
    environment:
      - "REDIS_SERVERS=redis-member1:6380 redis-member2:6380 redis-member3:6380"
      - "REDIS_PASSWORD="
      - "REDIS_OPTIONS=--maxmemory 1gb --maxmemory-policy allkeys-lru"
    healthcheck:
      test:
        - CMD-SHELL
        - "pidof haproxy || exit 1\nstarted=/dev/shm/started-$$(hostname)\nif [ -e \"$$started\" ]; then nslookup -type=a \"$$(hostname).\" 127.0.0.11; else mkdir \"$$started\"; fi\n"
      interval: "5s"
    networks:
      - appwrite
      - redis-cluster
    deploy:
      mode: replicated
      replicas: 3
      labels:
        swarmplan.recipe: redis/2
        swarmplan.uses: "redis-member1,redis-member2,redis-member3"
      placement:
        constraints:
          - "node.labels.role == worker"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      endpoint_mode: dnsrr
    stop_signal: SIGUSR1
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  redis-member1:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's README.md
    image: redis:7.4.11-alpine
    entrypoint:
      - sh
      - "-c"
      - "set -eu\nmembers='redis-member1 redis-member2 redis-member3'\n# Sentinel remembers old addresses, and Swarm may give one to a proxy. So neither port is that of the proxy.\nserving=6380 waiting=6381\nkey=swarmplan:writable-seconds\nserver='' sentinel=''\n\nREDIS_PASSWORD=$${REDIS_PASSWORD:-}\n[ -z \"$${REDIS_PASSWORD_FILE:-}\" ] || REDIS_PASSWORD=$$(cat \"$$REDIS_PASSWORD_FILE\")\n[ -z \"$$REDIS_PASSWORD\" ] || export REDISCLI_AUTH=\"$$REDIS_PASSWORD\"\n# Each byte is written as \\xNN, so that none has a meaning in a configuration.\npassword=$$(printf %s \"$$REDIS_PASSWORD\" | od -An -v -tx1 | tr -d '\\n' | sed 's/ /\\\\x/g')\n\noptions=$$(printf ' %s' \"$$REDIS_OPTIONS\" | sed 's/[[:space:]]--/\\n/g')\nif printf '%s\\n' \"$$options\" | grep -Eiq '^(requirepass|masterauth|port|dir|replicaof|slaveof) '; then\n  echo 'REDIS_OPTIONS cannot set the password, the port, the folder or the primary. Use REDIS_PASSWORD for the first.' >&2\n  exit 1\nfi\n\n# ask HOST PORT [COMMAND...]\nask() {\n  host=$$1 port=$$2\n  shift 2\n  timeout 2 redis-cli -h \"$$host\" -p \"$$port\" -n 15 \"$$@\" 2>/dev/null | tr -d '\\r'\n}\n\nstart_server() {\n  cat >/tmp/server.conf <<END\nport $$waiting\nreplica-announce-port $$serving\nprotected-mode no\nrequirepass \"$$password\"\nmasterauth \"$$password\"\ndir /data\nappendonly yes\nsave \"\"\nmin-replicas-to-write 1\nmin-replicas-max-lag 3\nrepl-timeout 20\nrepl-diskless-sync-delay 0\n$$options\nEND\n  # The image of Redis 8 has JSON, search and other modules here, and only its own entrypoint loads them.\n  for module in /usr/local/lib/redis/modules/*.so; do\n    [ ! -s \"$$module\" ] || echo \"loadmodule $$module\"\n  done >>/tmp/server.conf\n  redis-server /tmp/server.conf &\n  server=$$!\n}\n\n# describe MEMBER PORT: prints \"COUNT RANK STATE MEMBER ADDRESS\", or nothing if it does not answer or still loads.\n# The rank decides between equal counts: a running primary, then the last one, then any member with keys.\ndescribe() {\n  printf '%s\\n' \"hmget $$key count primary\" 'info replication keyspace' 'client info' | ask \"$$1\" \"$$2\" |\n    awk -v member=\"$$1\" -v waits=\"$$(($$2 == waiting))\" '\n      NR == 1 && !/^[0-9]*$$/ { exit }\n      NR == 1 { count = $$0 + 0; state = waits ? \"waiting\" : \"replica\" }\n      NR == 2 && $$0 == member { rank += 2 }\n      /^db[0-9]+:/ { keys = 1 }\n      /^role:master/ && !waits { state = \"primary\"; rank += 4 }\n      sub(/.* laddr=/, \"\") { sub(/:.*/, \"\"); print count, rank + keys, state, member, $$0 }'\n}\n\nsurvey() {\n  for member in $$members; do\n    describe \"$$member\" \"$$serving\" | grep . || describe \"$$member\" \"$$waiting\"\n  done | sort -k1,1nr -k2,2nr -k4,4 >/tmp/members\n}\n\n# Of two members with data, one has all but the last writes. They give the third 10 s. An empty one proves nothing.\nenough_are_waiting() {\n  [ \"$$(grep -c ' waiting ' /tmp/members)\" -lt 3 ] || return 0\n  [ \"$$(grep -c '^[1-9].* waiting ' /tmp/members)\" -ge 2 ] && [ \"$$(($$(date +%s) - since))\" -ge 10 ]\n}\n\n# Returns when this server has copied the primary, or is the primary. Sets `primary` to its address.\njoin() {\n  # A survey must include this server, or its count is not compared and its Sentinel does not know it.\n  while kill -0 \"$$server\" && [ -z \"$$(describe 127.0.0.1 \"$$waiting\")\" ]; do sleep 1; done\n  since=$$(date +%s) before=''\n  while kill -0 \"$$server\"; do\n    survey\n    seen=$$(cut -d ' ' -f 3,4 /tmp/members | sort | xargs)\n    if [ \"$$seen\" != \"$$before\" ]; then\n      awk '{ print \"Found \" $$4 \" (\" $$3 \") with the count \" $$1 \".\" }' /tmp/members\n      since=$$(date +%s) before=$$seen\n    fi\n    read -r count _ state newest primary </tmp/members || state=''\n    if [ \"$$state\" = primary ]; then\n      ask 127.0.0.1 \"$$waiting\" replicaof \"$$primary\" \"$$serving\" >/dev/null\n      if ask 127.0.0.1 \"$$waiting\" info replication | grep -q master_link_status:up; then return; fi\n    elif [ \"$$state\" = waiting ] && [ \"$$newest\" = \"$$OWN_NAME\" ] && enough_are_waiting; then\n      if ask 127.0.0.1 \"$$waiting\" replicaof no one | grep -q OK; then return; fi\n    fi\n    sleep 1\n  done\n  exit 1\n}\n\n# With its fixed ID, this Sentinel replaces its predecessor in the lists of the others.\nstart_sentinel() {\n  cat >/tmp/sentinel.conf <<END\nprotected-mode no\nrequirepass \"$$password\"\nsentinel myid $$(echo \"$$OWN_NAME\" | sha1sum | cut -c 1-40)\nsentinel monitor main $$primary $$serving 2\nsentinel auth-pass main \"$$password\"\nsentinel down-after-milliseconds main 5000\nsentinel failover-timeout main 10000\n# Tell all replicas of a new primary at once, or the address of a former task holds up the others.\nsentinel parallel-syncs main 1000\nEND\n  if [ \"$$newest\" = \"$$OWN_NAME\" ]; then\n    # This choice must win over that of a Sentinel which has been cut off since before it.\n    printf '%s\\n' \"sentinel current-epoch $$count\" \"sentinel config-epoch main $$count\"\n  else\n    # Sentinel would learn of the replicas only from the primary, every 10 s.\n    awk -v port=\"$$serving\" 'NR > 1 && !seen[$$5]++ { print \"sentinel known-replica main\", $$5, port }' /tmp/members\n  fi >>/tmp/sentinel.conf\n  redis-server /tmp/sentinel.conf --sentinel &\n  sentinel=$$!\n}\n\n# The count goes on from the last one seen if FLUSHALL has removed it, and also when the memory is full.\nadd_to_count() {\n  ask 127.0.0.1 \"$$serving\" eval '#!lua flags=allow-oom\n    local count = math.max(redis.call(\"hget\", KEYS[1], \"count\") or 0, ARGV[1]) + 1\n    redis.call(\"hset\", KEYS[1], \"count\", count, \"primary\", ARGV[2])' 1 \"$$key\" \"$$count\" \"$$OWN_NAME\" >/dev/null\n}\n\n# Returns when this server has been without the others for 30 s. Its data may be old by then.\nserve() {\n  alone=0\n  while [ \"$$alone\" -lt 30 ]; do\n    kill -0 \"$$server\"\n    kill -0 \"$$sentinel\"\n    count=$$(ask 127.0.0.1 \"$$serving\" hget \"$$key\" count | grep -Ex '[0-9]+' || echo \"$$count\")\n    case $$(ask 127.0.0.1 \"$$serving\" info replication) in\n      *role:master*slave0:*) alone=0 && add_to_count ;;\n      *master_link_status:up* | *master_sync_in_progress:1*) alone=0 ;;\n      *role:*) alone=$$((alone + 1)) ;;\n    esac\n    sleep 1\n  done\n  echo 'This member has lost the others, and joins them again.'\n}\n\n# Redis refuses to stop while it writes its first append only file.\nstop() {\n  for process in $$server $$sentinel; do\n    while kill \"$$process\" 2>/dev/null; do sleep 1; done\n  done\n  server='' sentinel=''\n}\n\ntrap stop EXIT\ntrap 'exit 0' TERM\nwhile :; do\n  start_server\n  join\n  ask 127.0.0.1 \"$$waiting\" config set port \"$$serving\" | grep -q OK\n  start_sentinel\n  serve\n  stop\ndone\n"
    environment:
      - "OWN_NAME=redis-member1"
      - "REDIS_PASSWORD="
      - "REDIS_OPTIONS=--maxmemory 1gb --maxmemory-policy allkeys-lru"
    stop_grace_period: "30s"
    networks:
      - redis-cluster
    volumes:
      - type: volume
        source: redis-disk
        target: /data
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.redis-member == 1"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      endpoint_mode: dnsrr
    user: redis
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  redis-member2:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's README.md
    image: redis:7.4.11-alpine
    entrypoint:
      - sh
      - "-c"
      - "set -eu\nmembers='redis-member1 redis-member2 redis-member3'\n# Sentinel remembers old addresses, and Swarm may give one to a proxy. So neither port is that of the proxy.\nserving=6380 waiting=6381\nkey=swarmplan:writable-seconds\nserver='' sentinel=''\n\nREDIS_PASSWORD=$${REDIS_PASSWORD:-}\n[ -z \"$${REDIS_PASSWORD_FILE:-}\" ] || REDIS_PASSWORD=$$(cat \"$$REDIS_PASSWORD_FILE\")\n[ -z \"$$REDIS_PASSWORD\" ] || export REDISCLI_AUTH=\"$$REDIS_PASSWORD\"\n# Each byte is written as \\xNN, so that none has a meaning in a configuration.\npassword=$$(printf %s \"$$REDIS_PASSWORD\" | od -An -v -tx1 | tr -d '\\n' | sed 's/ /\\\\x/g')\n\noptions=$$(printf ' %s' \"$$REDIS_OPTIONS\" | sed 's/[[:space:]]--/\\n/g')\nif printf '%s\\n' \"$$options\" | grep -Eiq '^(requirepass|masterauth|port|dir|replicaof|slaveof) '; then\n  echo 'REDIS_OPTIONS cannot set the password, the port, the folder or the primary. Use REDIS_PASSWORD for the first.' >&2\n  exit 1\nfi\n\n# ask HOST PORT [COMMAND...]\nask() {\n  host=$$1 port=$$2\n  shift 2\n  timeout 2 redis-cli -h \"$$host\" -p \"$$port\" -n 15 \"$$@\" 2>/dev/null | tr -d '\\r'\n}\n\nstart_server() {\n  cat >/tmp/server.conf <<END\nport $$waiting\nreplica-announce-port $$serving\nprotected-mode no\nrequirepass \"$$password\"\nmasterauth \"$$password\"\ndir /data\nappendonly yes\nsave \"\"\nmin-replicas-to-write 1\nmin-replicas-max-lag 3\nrepl-timeout 20\nrepl-diskless-sync-delay 0\n$$options\nEND\n  # The image of Redis 8 has JSON, search and other modules here, and only its own entrypoint loads them.\n  for module in /usr/local/lib/redis/modules/*.so; do\n    [ ! -s \"$$module\" ] || echo \"loadmodule $$module\"\n  done >>/tmp/server.conf\n  redis-server /tmp/server.conf &\n  server=$$!\n}\n\n# describe MEMBER PORT: prints \"COUNT RANK STATE MEMBER ADDRESS\", or nothing if it does not answer or still loads.\n# The rank decides between equal counts: a running primary, then the last one, then any member with keys.\ndescribe() {\n  printf '%s\\n' \"hmget $$key count primary\" 'info replication keyspace' 'client info' | ask \"$$1\" \"$$2\" |\n    awk -v member=\"$$1\" -v waits=\"$$(($$2 == waiting))\" '\n      NR == 1 && !/^[0-9]*$$/ { exit }\n      NR == 1 { count = $$0 + 0; state = waits ? \"waiting\" : \"replica\" }\n      NR == 2 && $$0 == member { rank += 2 }\n      /^db[0-9]+:/ { keys = 1 }\n      /^role:master/ && !waits { state = \"primary\"; rank += 4 }\n      sub(/.* laddr=/, \"\") { sub(/:.*/, \"\"); print count, rank + keys, state, member, $$0 }'\n}\n\nsurvey() {\n  for member in $$members; do\n    describe \"$$member\" \"$$serving\" | grep . || describe \"$$member\" \"$$waiting\"\n  done | sort -k1,1nr -k2,2nr -k4,4 >/tmp/members\n}\n\n# Of two members with data, one has all but the last writes. They give the third 10 s. An empty one proves nothing.\nenough_are_waiting() {\n  [ \"$$(grep -c ' waiting ' /tmp/members)\" -lt 3 ] || return 0\n  [ \"$$(grep -c '^[1-9].* waiting ' /tmp/members)\" -ge 2 ] && [ \"$$(($$(date +%s) - since))\" -ge 10 ]\n}\n\n# Returns when this server has copied the primary, or is the primary. Sets `primary` to its address.\njoin() {\n  # A survey must include this server, or its count is not compared and its Sentinel does not know it.\n  while kill -0 \"$$server\" && [ -z \"$$(describe 127.0.0.1 \"$$waiting\")\" ]; do sleep 1; done\n  since=$$(date +%s) before=''\n  while kill -0 \"$$server\"; do\n    survey\n    seen=$$(cut -d ' ' -f 3,4 /tmp/members | sort | xargs)\n    if [ \"$$seen\" != \"$$before\" ]; then\n      awk '{ print \"Found \" $$4 \" (\" $$3 \") with the count \" $$1 \".\" }' /tmp/members\n      since=$$(date +%s) before=$$seen\n    fi\n    read -r count _ state newest primary </tmp/members || state=''\n    if [ \"$$state\" = primary ]; then\n      ask 127.0.0.1 \"$$waiting\" replicaof \"$$primary\" \"$$serving\" >/dev/null\n      if ask 127.0.0.1 \"$$waiting\" info replication | grep -q master_link_status:up; then return; fi\n    elif [ \"$$state\" = waiting ] && [ \"$$newest\" = \"$$OWN_NAME\" ] && enough_are_waiting; then\n      if ask 127.0.0.1 \"$$waiting\" replicaof no one | grep -q OK; then return; fi\n    fi\n    sleep 1\n  done\n  exit 1\n}\n\n# With its fixed ID, this Sentinel replaces its predecessor in the lists of the others.\nstart_sentinel() {\n  cat >/tmp/sentinel.conf <<END\nprotected-mode no\nrequirepass \"$$password\"\nsentinel myid $$(echo \"$$OWN_NAME\" | sha1sum | cut -c 1-40)\nsentinel monitor main $$primary $$serving 2\nsentinel auth-pass main \"$$password\"\nsentinel down-after-milliseconds main 5000\nsentinel failover-timeout main 10000\n# Tell all replicas of a new primary at once, or the address of a former task holds up the others.\nsentinel parallel-syncs main 1000\nEND\n  if [ \"$$newest\" = \"$$OWN_NAME\" ]; then\n    # This choice must win over that of a Sentinel which has been cut off since before it.\n    printf '%s\\n' \"sentinel current-epoch $$count\" \"sentinel config-epoch main $$count\"\n  else\n    # Sentinel would learn of the replicas only from the primary, every 10 s.\n    awk -v port=\"$$serving\" 'NR > 1 && !seen[$$5]++ { print \"sentinel known-replica main\", $$5, port }' /tmp/members\n  fi >>/tmp/sentinel.conf\n  redis-server /tmp/sentinel.conf --sentinel &\n  sentinel=$$!\n}\n\n# The count goes on from the last one seen if FLUSHALL has removed it, and also when the memory is full.\nadd_to_count() {\n  ask 127.0.0.1 \"$$serving\" eval '#!lua flags=allow-oom\n    local count = math.max(redis.call(\"hget\", KEYS[1], \"count\") or 0, ARGV[1]) + 1\n    redis.call(\"hset\", KEYS[1], \"count\", count, \"primary\", ARGV[2])' 1 \"$$key\" \"$$count\" \"$$OWN_NAME\" >/dev/null\n}\n\n# Returns when this server has been without the others for 30 s. Its data may be old by then.\nserve() {\n  alone=0\n  while [ \"$$alone\" -lt 30 ]; do\n    kill -0 \"$$server\"\n    kill -0 \"$$sentinel\"\n    count=$$(ask 127.0.0.1 \"$$serving\" hget \"$$key\" count | grep -Ex '[0-9]+' || echo \"$$count\")\n    case $$(ask 127.0.0.1 \"$$serving\" info replication) in\n      *role:master*slave0:*) alone=0 && add_to_count ;;\n      *master_link_status:up* | *master_sync_in_progress:1*) alone=0 ;;\n      *role:*) alone=$$((alone + 1)) ;;\n    esac\n    sleep 1\n  done\n  echo 'This member has lost the others, and joins them again.'\n}\n\n# Redis refuses to stop while it writes its first append only file.\nstop() {\n  for process in $$server $$sentinel; do\n    while kill \"$$process\" 2>/dev/null; do sleep 1; done\n  done\n  server='' sentinel=''\n}\n\ntrap stop EXIT\ntrap 'exit 0' TERM\nwhile :; do\n  start_server\n  join\n  ask 127.0.0.1 \"$$waiting\" config set port \"$$serving\" | grep -q OK\n  start_sentinel\n  serve\n  stop\ndone\n"
    environment:
      - "OWN_NAME=redis-member2"
      - "REDIS_PASSWORD="
      - "REDIS_OPTIONS=--maxmemory 1gb --maxmemory-policy allkeys-lru"
    stop_grace_period: "30s"
    networks:
      - redis-cluster
    volumes:
      - type: volume
        source: redis-disk
        target: /data
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.redis-member == 2"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      endpoint_mode: dnsrr
    user: redis
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
  redis-member3:
    # swarmplan: allow update-restarts-all-members because you follow "Upgrade one member at a time" in the recipe's README.md
    image: redis:7.4.11-alpine
    entrypoint:
      - sh
      - "-c"
      - "set -eu\nmembers='redis-member1 redis-member2 redis-member3'\n# Sentinel remembers old addresses, and Swarm may give one to a proxy. So neither port is that of the proxy.\nserving=6380 waiting=6381\nkey=swarmplan:writable-seconds\nserver='' sentinel=''\n\nREDIS_PASSWORD=$${REDIS_PASSWORD:-}\n[ -z \"$${REDIS_PASSWORD_FILE:-}\" ] || REDIS_PASSWORD=$$(cat \"$$REDIS_PASSWORD_FILE\")\n[ -z \"$$REDIS_PASSWORD\" ] || export REDISCLI_AUTH=\"$$REDIS_PASSWORD\"\n# Each byte is written as \\xNN, so that none has a meaning in a configuration.\npassword=$$(printf %s \"$$REDIS_PASSWORD\" | od -An -v -tx1 | tr -d '\\n' | sed 's/ /\\\\x/g')\n\noptions=$$(printf ' %s' \"$$REDIS_OPTIONS\" | sed 's/[[:space:]]--/\\n/g')\nif printf '%s\\n' \"$$options\" | grep -Eiq '^(requirepass|masterauth|port|dir|replicaof|slaveof) '; then\n  echo 'REDIS_OPTIONS cannot set the password, the port, the folder or the primary. Use REDIS_PASSWORD for the first.' >&2\n  exit 1\nfi\n\n# ask HOST PORT [COMMAND...]\nask() {\n  host=$$1 port=$$2\n  shift 2\n  timeout 2 redis-cli -h \"$$host\" -p \"$$port\" -n 15 \"$$@\" 2>/dev/null | tr -d '\\r'\n}\n\nstart_server() {\n  cat >/tmp/server.conf <<END\nport $$waiting\nreplica-announce-port $$serving\nprotected-mode no\nrequirepass \"$$password\"\nmasterauth \"$$password\"\ndir /data\nappendonly yes\nsave \"\"\nmin-replicas-to-write 1\nmin-replicas-max-lag 3\nrepl-timeout 20\nrepl-diskless-sync-delay 0\n$$options\nEND\n  # The image of Redis 8 has JSON, search and other modules here, and only its own entrypoint loads them.\n  for module in /usr/local/lib/redis/modules/*.so; do\n    [ ! -s \"$$module\" ] || echo \"loadmodule $$module\"\n  done >>/tmp/server.conf\n  redis-server /tmp/server.conf &\n  server=$$!\n}\n\n# describe MEMBER PORT: prints \"COUNT RANK STATE MEMBER ADDRESS\", or nothing if it does not answer or still loads.\n# The rank decides between equal counts: a running primary, then the last one, then any member with keys.\ndescribe() {\n  printf '%s\\n' \"hmget $$key count primary\" 'info replication keyspace' 'client info' | ask \"$$1\" \"$$2\" |\n    awk -v member=\"$$1\" -v waits=\"$$(($$2 == waiting))\" '\n      NR == 1 && !/^[0-9]*$$/ { exit }\n      NR == 1 { count = $$0 + 0; state = waits ? \"waiting\" : \"replica\" }\n      NR == 2 && $$0 == member { rank += 2 }\n      /^db[0-9]+:/ { keys = 1 }\n      /^role:master/ && !waits { state = \"primary\"; rank += 4 }\n      sub(/.* laddr=/, \"\") { sub(/:.*/, \"\"); print count, rank + keys, state, member, $$0 }'\n}\n\nsurvey() {\n  for member in $$members; do\n    describe \"$$member\" \"$$serving\" | grep . || describe \"$$member\" \"$$waiting\"\n  done | sort -k1,1nr -k2,2nr -k4,4 >/tmp/members\n}\n\n# Of two members with data, one has all but the last writes. They give the third 10 s. An empty one proves nothing.\nenough_are_waiting() {\n  [ \"$$(grep -c ' waiting ' /tmp/members)\" -lt 3 ] || return 0\n  [ \"$$(grep -c '^[1-9].* waiting ' /tmp/members)\" -ge 2 ] && [ \"$$(($$(date +%s) - since))\" -ge 10 ]\n}\n\n# Returns when this server has copied the primary, or is the primary. Sets `primary` to its address.\njoin() {\n  # A survey must include this server, or its count is not compared and its Sentinel does not know it.\n  while kill -0 \"$$server\" && [ -z \"$$(describe 127.0.0.1 \"$$waiting\")\" ]; do sleep 1; done\n  since=$$(date +%s) before=''\n  while kill -0 \"$$server\"; do\n    survey\n    seen=$$(cut -d ' ' -f 3,4 /tmp/members | sort | xargs)\n    if [ \"$$seen\" != \"$$before\" ]; then\n      awk '{ print \"Found \" $$4 \" (\" $$3 \") with the count \" $$1 \".\" }' /tmp/members\n      since=$$(date +%s) before=$$seen\n    fi\n    read -r count _ state newest primary </tmp/members || state=''\n    if [ \"$$state\" = primary ]; then\n      ask 127.0.0.1 \"$$waiting\" replicaof \"$$primary\" \"$$serving\" >/dev/null\n      if ask 127.0.0.1 \"$$waiting\" info replication | grep -q master_link_status:up; then return; fi\n    elif [ \"$$state\" = waiting ] && [ \"$$newest\" = \"$$OWN_NAME\" ] && enough_are_waiting; then\n      if ask 127.0.0.1 \"$$waiting\" replicaof no one | grep -q OK; then return; fi\n    fi\n    sleep 1\n  done\n  exit 1\n}\n\n# With its fixed ID, this Sentinel replaces its predecessor in the lists of the others.\nstart_sentinel() {\n  cat >/tmp/sentinel.conf <<END\nprotected-mode no\nrequirepass \"$$password\"\nsentinel myid $$(echo \"$$OWN_NAME\" | sha1sum | cut -c 1-40)\nsentinel monitor main $$primary $$serving 2\nsentinel auth-pass main \"$$password\"\nsentinel down-after-milliseconds main 5000\nsentinel failover-timeout main 10000\n# Tell all replicas of a new primary at once, or the address of a former task holds up the others.\nsentinel parallel-syncs main 1000\nEND\n  if [ \"$$newest\" = \"$$OWN_NAME\" ]; then\n    # This choice must win over that of a Sentinel which has been cut off since before it.\n    printf '%s\\n' \"sentinel current-epoch $$count\" \"sentinel config-epoch main $$count\"\n  else\n    # Sentinel would learn of the replicas only from the primary, every 10 s.\n    awk -v port=\"$$serving\" 'NR > 1 && !seen[$$5]++ { print \"sentinel known-replica main\", $$5, port }' /tmp/members\n  fi >>/tmp/sentinel.conf\n  redis-server /tmp/sentinel.conf --sentinel &\n  sentinel=$$!\n}\n\n# The count goes on from the last one seen if FLUSHALL has removed it, and also when the memory is full.\nadd_to_count() {\n  ask 127.0.0.1 \"$$serving\" eval '#!lua flags=allow-oom\n    local count = math.max(redis.call(\"hget\", KEYS[1], \"count\") or 0, ARGV[1]) + 1\n    redis.call(\"hset\", KEYS[1], \"count\", count, \"primary\", ARGV[2])' 1 \"$$key\" \"$$count\" \"$$OWN_NAME\" >/dev/null\n}\n\n# Returns when this server has been without the others for 30 s. Its data may be old by then.\nserve() {\n  alone=0\n  while [ \"$$alone\" -lt 30 ]; do\n    kill -0 \"$$server\"\n    kill -0 \"$$sentinel\"\n    count=$$(ask 127.0.0.1 \"$$serving\" hget \"$$key\" count | grep -Ex '[0-9]+' || echo \"$$count\")\n    case $$(ask 127.0.0.1 \"$$serving\" info replication) in\n      *role:master*slave0:*) alone=0 && add_to_count ;;\n      *master_link_status:up* | *master_sync_in_progress:1*) alone=0 ;;\n      *role:*) alone=$$((alone + 1)) ;;\n    esac\n    sleep 1\n  done\n  echo 'This member has lost the others, and joins them again.'\n}\n\n# Redis refuses to stop while it writes its first append only file.\nstop() {\n  for process in $$server $$sentinel; do\n    while kill \"$$process\" 2>/dev/null; do sleep 1; done\n  done\n  server='' sentinel=''\n}\n\ntrap stop EXIT\ntrap 'exit 0' TERM\nwhile :; do\n  start_server\n  join\n  ask 127.0.0.1 \"$$waiting\" config set port \"$$serving\" | grep -q OK\n  start_sentinel\n  serve\n  stop\ndone\n"
    environment:
      - "OWN_NAME=redis-member3"
      - "REDIS_PASSWORD="
      - "REDIS_OPTIONS=--maxmemory 1gb --maxmemory-policy allkeys-lru"
    stop_grace_period: "30s"
    networks:
      - redis-cluster
    volumes:
      - type: volume
        source: redis-disk
        target: /data
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.redis-member == 3"
        preferences:
          - spread: node.labels.zone
      update_config:
        parallelism: 1
        delay: "10s"
        failure_action: rollback
        monitor: "30s"
        order: stop-first
      rollback_config:
        parallelism: 1
        failure_action: pause
        monitor: "30s"
        order: stop-first
      endpoint_mode: dnsrr
    user: redis
    logging:
      driver: json-file
      options:
        max-file: "5"
        max-size: "10m"
networks:
  appwrite:
    driver: overlay
    driver_opts:
      com.docker.network.driver.mtu: "1420"
    name: appwrite
  redis-cluster:
    driver: overlay
    driver_opts:
      com.docker.network.driver.mtu: "1420"
    internal: true
volumes:
  redis-disk: {}
