# Settings that say which services form a cluster, and who needs whom.
services:
  etcd1: {image: "etcd:3.5", command: "etcd --name a --initial-cluster a=http://etcd1:2380,b=http://etcd2:2380"}
  etcd2: {image: "etcd:3.5", command: "etcd --name b --initial-cluster a=http://etcd1:2380,b=http://etcd2:2380"}
  db:
    image: patroni:4
    hostname: "db-{{.Task.Slot}}"
    environment: {PATRONI_SCOPE: shop, PATRONI_ETCD3_HOSTS: "etcd1:2379,etcd2:2379"}
    volumes: ["data:/var/lib/postgresql/data"]
    deploy: {replicas: 2, placement: {max_replicas_per_node: 1}}
  zoo:
    image: zookeeper:3.9
    environment: {ZOO_SERVERS: "server.1=zoo:2888:3888 server.2=zoo2:2888:3888:observer"}
  kafka:
    image: apache/kafka:3.9
    environment: {KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_DEFAULT_REPLICATION_FACTOR: 3, KAFKA_MIN_INSYNC_REPLICAS: 2}
  minio: {image: minio/minio, command: "server http://minio{1...4}/data{1...2}"}
  roach: {image: cockroachdb/cockroach, command: "start --join=roach,roach2 --locality=zone=a"}
  sentinel:
    image: bitnami/redis-sentinel
    environment: {REDIS_MASTER_HOST: redis, REDIS_SENTINEL_QUORUM: 2}
    deploy: {mode: global, labels: {swarmplan.quorum: votes, swarmplan.needs: "2"}}
  web:
    image: shop:1
    environment: {DATABASE_URL: "postgres://shop@db:5432/shop"}
    deploy: {replicas: 2, labels: {swarmplan.uses: "kafka,minio", traefik.http.routers.web.rule: "Host(`shop.example`)"}}
  proxy: {image: "traefik:v3", ports: ["80:80"], deploy: {placement: {constraints: [node.role == manager]}}}
volumes:
  data: {driver_opts: {type: nfs, o: "addr=wrk-2,rw", device: ":/export"}}
