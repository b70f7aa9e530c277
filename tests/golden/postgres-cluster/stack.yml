# Printed by swarmplan from cluster.toml: change the spec and print it again.
# Run labels.sh, then, in the folder of the spec, to which paths in this file are relative:
#   docker stack deploy -c - shop < stack.yml, with the path of this file
# Taken from stack.yml: 5 rewritten, 3 left out, 3 added; swarmplan stack cluster.toml --explain lists each.
# By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm
# watches each new task for 30s and rolls back if one fails.
# The secrets and configs named at the end must exist before it is deployed.
version: "3.8"
services:
  proxy:
    image: haproxy:3.2.25-alpine
    environment:
      - "WEB_SERVERS=tasks.web"
    ports:
      - target: 8080
        published: 80
        protocol: tcp
        mode: host
    networks:
      - front
    configs:
      - source: proxy
        target: /usr/local/etc/haproxy/haproxy.cfg
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.role == loadbalancer"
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
  web:
    image: postgrest/postgrest:v14.18
    environment:
      - "PGRST_DB_URI=postgres://shop@db:5432/shop?sslmode=require&passfile=/run/secrets/web-pgpass"
      - "PGRST_DB_SCHEMAS=api"
      - "PGRST_DB_ANON_ROLE=visitor"
    networks:
      - front
      - back
    secrets:
      - source: web-pgpass
        uid: "1000"
        # 0400 in octal
        mode: 256
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.runs == web"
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
    user: "1000"
  db:
    image: haproxy:3.2.25-alpine
    environment:
      - "MEMBER_1=patroni1"
      - "MEMBER_2=patroni2"
      - "MEMBER_3=patroni3"
    networks:
      - back
      - database
    configs:
      - source: db
        target: /usr/local/etc/haproxy/haproxy.cfg
    deploy:
      mode: global
      placement:
        constraints:
          - "node.labels.runs == web"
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
  patroni1:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    command:
      - sh
      - /start-patroni.sh
    environment:
      - "SCOPE=shop"
      - "SPILO_PROVIDER=local"
      - "ETCD3_HOSTS=etcd1:2379,etcd2:2379,etcd3:2379"
      - "SPILO_CONFIGURATION=bootstrap:\n  post_init: sh /create-database.sh\n  dcs:\n    synchronous_mode: true\n    synchronous_mode_strict: true\n"
    stop_grace_period: "1m"
    networks:
      - database
    volumes:
      - type: volume
        source: patroni1
        target: /home/postgres/pgdata
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 1073741824
    secrets:
      - source: superuser-password
      - source: replication-password
      - source: web-pgpass
    configs:
      - source: start-patroni
        target: /start-patroni.sh
      - source: create-database
        target: /create-database.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db == 1"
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
    hostname: patroni1
  patroni2:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    command:
      - sh
      - /start-patroni.sh
    environment:
      - "SCOPE=shop"
      - "SPILO_PROVIDER=local"
      - "ETCD3_HOSTS=etcd1:2379,etcd2:2379,etcd3:2379"
      - "SPILO_CONFIGURATION=bootstrap:\n  post_init: sh /create-database.sh\n  dcs:\n    synchronous_mode: true\n    synchronous_mode_strict: true\n"
    stop_grace_period: "1m"
    networks:
      - database
    volumes:
      - type: volume
        source: patroni2
        target: /home/postgres/pgdata
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 1073741824
    secrets:
      - source: superuser-password
      - source: replication-password
      - source: web-pgpass
    configs:
      - source: start-patroni
        target: /start-patroni.sh
      - source: create-database
        target: /create-database.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db == 2"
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
    hostname: patroni2
  patroni3:
    image: ghcr.io/zalando/spilo-17:4.0-p3
    command:
      - sh
      - /start-patroni.sh
    environment:
      - "SCOPE=shop"
      - "SPILO_PROVIDER=local"
      - "ETCD3_HOSTS=etcd1:2379,etcd2:2379,etcd3:2379"
      - "SPILO_CONFIGURATION=bootstrap:\n  post_init: sh /create-database.sh\n  dcs:\n    synchronous_mode: true\n    synchronous_mode_strict: true\n"
    stop_grace_period: "1m"
    networks:
      - database
    volumes:
      - type: volume
        source: patroni3
        target: /home/postgres/pgdata
      - type: tmpfs
        target: /dev/shm
        tmpfs:
          size: 1073741824
    secrets:
      - source: superuser-password
      - source: replication-password
      - source: web-pgpass
    configs:
      - source: start-patroni
        target: /start-patroni.sh
      - source: create-database
        target: /create-database.sh
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db == 3"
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
    hostname: patroni3
  etcd1:
    image: quay.io/coreos/etcd:v3.6.7
    environment:
      - "ETCD_NAME=etcd1"
      - "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://etcd1:2380"
      - "ETCD_ADVERTISE_CLIENT_URLS=http://etcd1:2379"
      - "ETCD_DATA_DIR=/var/lib/etcd"
      - "ETCD_INITIAL_CLUSTER=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380"
      - "ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380"
      - "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379"
      - "ETCD_AUTO_COMPACTION_RETENTION=1h"
    networks:
      - database
    volumes:
      - type: volume
        source: etcd1
        target: /var/lib/etcd
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db == 1"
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
  etcd2:
    image: quay.io/coreos/etcd:v3.6.7
    environment:
      - "ETCD_NAME=etcd2"
      - "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://etcd2:2380"
      - "ETCD_ADVERTISE_CLIENT_URLS=http://etcd2:2379"
      - "ETCD_DATA_DIR=/var/lib/etcd"
      - "ETCD_INITIAL_CLUSTER=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380"
      - "ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380"
      - "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379"
      - "ETCD_AUTO_COMPACTION_RETENTION=1h"
    networks:
      - database
    volumes:
      - type: volume
        source: etcd2
        target: /var/lib/etcd
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db == 2"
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
  etcd3:
    image: quay.io/coreos/etcd:v3.6.7
    environment:
      - "ETCD_NAME=etcd3"
      - "ETCD_INITIAL_ADVERTISE_PEER_URLS=http://etcd3:2380"
      - "ETCD_ADVERTISE_CLIENT_URLS=http://etcd3:2379"
      - "ETCD_DATA_DIR=/var/lib/etcd"
      - "ETCD_INITIAL_CLUSTER=etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380"
      - "ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380"
      - "ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379"
      - "ETCD_AUTO_COMPACTION_RETENTION=1h"
    networks:
      - database
    volumes:
      - type: volume
        source: etcd3
        target: /var/lib/etcd
    deploy:
      mode: replicated
      replicas: 1
      placement:
        constraints:
          - "node.labels.db == 3"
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
networks:
  back:
    driver: overlay
  database:
    driver: overlay
  front:
    driver: overlay
volumes:
  etcd1: {}
  etcd2: {}
  etcd3: {}
  patroni1: {}
  patroni2: {}
  patroni3: {}
secrets:
  replication-password:
    external: true
  superuser-password:
    external: true
  web-pgpass:
    external: true
configs:
  create-database:
    file: "./create-database.sh"
    name: shop_create-database-05bac5ce361c
  db:
    file: "./db.cfg"
    name: shop_db-66a59d35fc77
  proxy:
    file: "./proxy.cfg"
    name: shop_proxy-f1bc8ba6abbc
  start-patroni:
    file: "./start-patroni.sh"
    name: shop_start-patroni-ab09a7dc6cf9
