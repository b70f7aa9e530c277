# A request goes from proxy to web, and a query from web through db to the Patroni member that leads.
version: "3.8"

x-etcd: &etcd
  image: quay.io/coreos/etcd:v3.6.7
  networks: [database]

x-etcd-settings: &etcd-settings
  ETCD_DATA_DIR: /var/lib/etcd
  ETCD_INITIAL_CLUSTER: etcd1=http://etcd1:2380,etcd2=http://etcd2:2380,etcd3=http://etcd3:2380
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
  ETCD_AUTO_COMPACTION_RETENTION: 1h

x-patroni: &patroni
  image: ghcr.io/zalando/spilo-17:4.0-p3
  command: [sh, /start-patroni.sh]
  networks: [database]               # only one, because a member announces the address of its host name
  environment:
    SCOPE: shop
    SPILO_PROVIDER: local
    ETCD3_HOSTS: etcd1:2379,etcd2:2379,etcd3:2379
    # A commit waits for one standby, and only that standby may take over.
    # Patroni reads this once, when it creates the cluster. Later use `patronictl edit-config`.
    SPILO_CONFIGURATION: |
      bootstrap:
        post_init: sh /create-database.sh
        dcs:
          synchronous_mode: true
          synchronous_mode_strict: true
  configs:
    - {source: start-patroni, target: /start-patroni.sh}
    - {source: create-database, target: /create-database.sh}
  secrets: [superuser-password, replication-password, web-pgpass]
  stop_grace_period: 1m

services:
  proxy:
    image: haproxy:3.2.25-alpine
    environment: {WEB_SERVERS: tasks.web}
    ports:
      - {target: 8080, published: 80, mode: host}
    networks: [front]
    configs:
      - {source: proxy, target: /usr/local/etc/haproxy/haproxy.cfg}
    deploy:
      mode: global
      placement: {constraints: [node.labels.role == loadbalancer]}

  web:
    image: postgrest/postgrest:v14.18
    user: "1000"
    environment:
      PGRST_DB_URI: postgres://shop@db:5432/shop?sslmode=require&passfile=/run/secrets/web-pgpass
      PGRST_DB_SCHEMAS: api
      PGRST_DB_ANON_ROLE: visitor
    networks: [front, back]
    secrets:
      - {source: web-pgpass, uid: "1000", mode: 0400}     # libpq ignores a file that others can read
    deploy: &in-every-zone
      mode: global
      placement: {constraints: [node.labels.runs == web]}

  db:
    image: haproxy:3.2.25-alpine
    environment: {MEMBER_1: patroni1, MEMBER_2: patroni2, MEMBER_3: patroni3}
    networks: [back, database]
    configs:
      - {source: db, target: /usr/local/etc/haproxy/haproxy.cfg}
    deploy: *in-every-zone

  patroni1:
    <<: *patroni
    hostname: patroni1
    volumes:
      - patroni1:/home/postgres/pgdata
      - {type: tmpfs, target: /dev/shm, tmpfs: {size: 1073741824}}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.db == 1]}

  patroni2:
    <<: *patroni
    hostname: patroni2
    volumes:
      - patroni2:/home/postgres/pgdata
      - {type: tmpfs, target: /dev/shm, tmpfs: {size: 1073741824}}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.db == 2]}

  patroni3:
    <<: *patroni
    hostname: patroni3
    volumes:
      - patroni3:/home/postgres/pgdata
      - {type: tmpfs, target: /dev/shm, tmpfs: {size: 1073741824}}
    deploy:
      endpoint_mode: dnsrr
      placement: {constraints: [node.labels.db == 3]}

  etcd1:
    <<: *etcd
    environment:
      <<: *etcd-settings
      ETCD_NAME: etcd1
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd1:2380
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd1:2379
    volumes: ["etcd1:/var/lib/etcd"]
    deploy:
      placement: {constraints: [node.labels.db == 1]}

  etcd2:
    <<: *etcd
    environment:
      <<: *etcd-settings
      ETCD_NAME: etcd2
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd2:2380
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd2:2379
    volumes: ["etcd2:/var/lib/etcd"]
    deploy:
      placement: {constraints: [node.labels.db == 2]}

  etcd3:
    <<: *etcd
    environment:
      <<: *etcd-settings
      ETCD_NAME: etcd3
      ETCD_INITIAL_ADVERTISE_PEER_URLS: http://etcd3:2380
      ETCD_ADVERTISE_CLIENT_URLS: http://etcd3:2379
    volumes: ["etcd3:/var/lib/etcd"]
    deploy:
      placement: {constraints: [node.labels.db == 3]}

networks:
  front:
  back:
  database:                          # etcd and the API of Patroni ask for no password, so web stays out

volumes:
  patroni1:
  patroni2:
  patroni3:
  etcd1:
  etcd2:
  etcd3:

configs:
  proxy: {file: ./proxy.cfg}
  db: {file: ./db.cfg}
  start-patroni: {file: ./start-patroni.sh}
  create-database: {file: ./create-database.sh}

secrets:
  superuser-password: {external: true}
  replication-password: {external: true}
  web-pgpass: {external: true}
