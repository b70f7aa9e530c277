// These tests check which services of a stack file are recognised as a data quorum.
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/systems/recognise_quorums.hpp"

namespace planner::test::recognise_test {
namespace {

/// Repeats `body` for each digit, and replaces every # with that digit.
std::string each(std::string_view digits, std::string_view body) {
  std::string text;
  for (const char digit : digits) {
    for (const char c : body) text += c == '#' ? digit : c;
    text += ",\n";
  }
  return text;
}

std::string three(const std::string& name, const std::string& keys) {
  return fmt::format("{}: {{{}, deploy: {{replicas: 3}}}},\n", name, keys);
}

/// Returns a text such as "etcd: a b c; needs 3" for each quorum among `services`, the entries of a YAML flow mapping.
std::string found(const std::string& services) {
  const auto stack = stackfile::read_stack_file("services: {\n" + services + "}\n", "stack.yml").stack;
  REQUIRE(stack);
  std::vector<systems::NamedService> named;
  for (std::size_t i = 0; i < stack->services.size(); ++i)
    named.push_back(systems::with_hostname(stack->services[i], stackfile::written_services(*stack)[i].value));
  std::string text;
  for (const model::DataQuorum& quorum : systems::recognise_quorums(named)) {
    text += fmt::format("{}{}: {}", text.empty() ? "" : " | ", quorum.system, fmt::join(quorum.services, " "));
    if (quorum.needs) text += fmt::format("; needs {}", *quorum.needs);
    if (quorum.tolerates && (quorum.needs || quorum.services.size() > 3))
      text += fmt::format("; {} may be down", *quorum.tolerates);
    if (quorum.at_least) text += fmt::format("; at least {}", *quorum.at_least);
    if (quorum.unseen > 0) text += fmt::format("; {} unseen", quorum.unseen);
  }
  return text;
}

const std::string kEtcdList = "'e1=http://e1:2380,e2=http://e2:2380,e3=http://e3:2380'";

}  // namespace

TEST_CASE("etcd is recognised by flags and by variables, in any registry") {
  for (const std::string image : {"quay.io/coreos/etcd:v3.5.9", "bitnami/etcd", "r.example:5000/etcd-amd64@sha256:00",
                                  "${REGISTRY}/etcd:${TAG}", "${IMAGE:-bitnami/etcd}:${TAG}"}) {
    CAPTURE(image);
    CHECK(found(each("123", "e#: {image: '" + image + "', environment: {ETCD_INITIAL_CLUSTER: " + kEtcdList + "}}")) ==
          "etcd: e1 e2 e3");
  }
  const std::string member = "e#: {image: own, command: [/bin/etcd, --initial-cluster, " + kEtcdList + "]}";
  CHECK(found(each("123", member)) == "etcd: e1 e2 e3");
  CHECK(found(each("1", member)) == "etcd: e1; 2 unseen");
  CHECK(found(three("db", "image: etcd, command: 'etcd --discovery-srv=example.org'")) == "etcd: db");
  CHECK(found("db: {image: etcd, command: 'etcd --discovery=$URL', deploy: {mode: global}}") == "etcd: db");
}

TEST_CASE("several tasks of etcd or ZooKeeper are a cluster even without settings") {
  CHECK(found(three("db", "image: etcd")) == "etcd: db");
  CHECK(found("db: {image: quay.io/coreos/etcd, deploy: {mode: global}}") == "etcd: db");
  CHECK(found(each("123", "z#: {image: zookeeper}") + "other: {image: zookeeper}") == "ZooKeeper: z1 z2 z3");
  CHECK(found(each("123", "v#: {image: vault, command: server, volumes: ['v#:/vault/file']}")) == "Vault: v1 v2 v3");
  CHECK(found(each("123", "v#: {image: openbao, command: server, volumes: ['v#:/openbao/file']}")) ==
        "Vault: v1 v2 v3");
  CHECK(found(each("123", "v#: {image: vault, command: server}")) == "");
}

TEST_CASE("a program that is named after a system needs the settings of a cluster") {
  for (const std::string image : {"acme/etcd-watcher", "acme/zk-prover", "acme/galera-healthcheck", "sentinel-agent"})
    CHECK(found(three("a", "image: " + image)) == "");
  CHECK(found(three("a", "image: etcd-arm64")) == "etcd: a");
  CHECK(found(three("a", "image: confluentinc/cp-zookeeper")) == "ZooKeeper: a");
  CHECK(found(three("a", "image: etcd-hardened, environment: [ETCD_DISCOVERY_SRV=x]")) == "etcd: a");
}

TEST_CASE("servers that a shell, a script or a file sets up are recognised") {
  CHECK(found(each("123", "e#: {image: kv, command: [sh, -c, 'exec etcd'], environment: {ETCD_INITIAL_CLUSTER: " +
                              kEtcdList + "}}")) == "etcd: e1 e2 e3");
  CHECK(found(three("a", "image: app, command: [sh, -c, 'wait-for etcd && app']")) == "");
  CHECK(found(three("sentinel", "image: redis, entrypoint: /sentinel-entrypoint.sh")) == "Redis Sentinel: sentinel");
  CHECK(found(three("cache", "image: redis, entrypoint: /ask-sentinel.sh")) == "");
  CHECK(found(each("123", "n#: {image: nats, command: '-js -c /etc/cluster.conf'}")) == "NATS JetStream: n1 n2 n3");
  CHECK(found(each("1234",
                   "k#: {image: 'bitnami/kafka:3.4', environment: {KAFKA_CFG_NODE_ID: '#', "
                   "KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: '1@k1:9093,2@k2:9093,3@k3:9093'}}")) ==
        "Kafka: k1 k2 k3 | Kafka: k1 k2 k3 k4; needs 1; 2 may be down");
}

TEST_CASE("a stopped member still counts among the voters that the others list") {
  const std::string keys = "image: etcd, environment: {ETCD_INITIAL_CLUSTER: " + kEtcdList + "}";
  CHECK(found(each("12", "e#: {" + keys + "}") + "e3: {" + keys + ", deploy: {replicas: 0}}") ==
        "etcd: e1 e2; at least 2");
}

TEST_CASE("two clusters of one system stay apart") {
  const auto cluster = [](std::string_view digits) {
    std::string list;
    for (const char digit : digits) list += fmt::format("e{0}=http://e{0}:2380,", digit);
    return each(digits, "e#: {image: etcd, command: 'etcd --initial-cluster-token t --initial-cluster " + list + "'}");
  };
  CHECK(found(cluster("123") + cluster("456")) == "etcd: e1 e2 e3 | etcd: e4 e5 e6");
  CHECK(found(each("123", "m#: {image: mongo, command: mongod --replSet a}") +
              each("456", "m#: {image: mongo, command: mongod --replSet b}")) ==
        "MongoDB: m1 m2 m3 | MongoDB: m4 m5 m6");
  CHECK(found(each("12", "s#: {image: bitnami/redis-sentinel, environment: {REDIS_MASTER_HOST: cache}}") +
              each("34", "s#: {image: bitnami/redis-sentinel, environment: {REDIS_MASTER_HOST: queue}}")) ==
        "Redis Sentinel: s1 s2 | Redis Sentinel: s3 s4");
  CHECK(found(each("12", "db#: {image: mariadb-galera, command: 'node tasks.db#', deploy: {replicas: 3}}")) ==
        "Galera: db1 | Galera: db2");
}

TEST_CASE("members that list addresses are one cluster") {
  const std::string keys =
      ": {image: zookeeper, environment: {ZOO_SERVERS: 'server.1=10.0.0.1:2888:3888;2181 "
      "server.2=10.0.0.2:2888:3888;2181 server.3=10.0.0.3:2888:3888;2181'}},\n";
  CHECK(found("ams" + keys + "fra" + keys + "par" + keys) == "ZooKeeper: ams fra par");
}

TEST_CASE("observers, clients, brokers and routers do not vote") {
  CHECK(found(each("1234",
                   "z#: {image: confluentinc/cp-zookeeper, environment: {ZOOKEEPER_SERVER_ID: #, "
                   "ZOOKEEPER_SERVERS: 'z1:2:3;z2:2:3;z3:2:3;z4:2:3:observer'}}")) == "ZooKeeper: z1 z2 z3");
  CHECK(found(three("server", "image: consul, command: agent -server -bootstrap-expect=3 -retry-join server") +
              three("agent", "image: consul, command: agent -retry-join server")) == "Consul: server");
  const std::string voters = ", KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: '1@k1:9093,2@k2:9093,3@k3:9093'}}";
  CHECK(found(each("123", "k#: {image: bitnami/kafka, environment: {KAFKA_CFG_PROCESS_ROLES: controller" + voters) +
              each("45", "k#: {image: bitnami/kafka, environment: {KAFKA_CFG_PROCESS_ROLES: broker" + voters)) ==
        "Kafka: k1 k2 k3 | Kafka: k4 k5; needs 1; 1 may be down");
  CHECK(found(each("1234", "m#: {image: 'mongo:7', command: --replSet rs}") +
              "router: {image: mongo, command: 'mongos --configdb rs/m1,m2'},\n"
              "init: {image: mongo, command: [mongosh, --eval, 'rs.initiate({members: [{host: \"m1:1\"}, "
              "{host: \"m2:1\"}, {host: \"m3:1\"}, {host: \"m4:1\", votes: 0}]})']}") == "MongoDB: m1 m2 m3");
}

TEST_CASE("a member whose settings are in a file is known by its siblings or by a connection string") {
  CHECK(found("m1: {image: mongo, entrypoint: /start.sh},\n" +
              each("23", "m#: {image: mongo, command: --replSet a}")) == "MongoDB: m1 m2 m3");
  const std::string servers = "ams: {image: mongo}, fra: {image: mongo}, par: {image: mongo},\n";
  CHECK(found(servers + "api: {image: api, environment: {URL: 'mongodb://u:p@ams,fra,par/db?replicaSet=a'}}") ==
        "MongoDB: ams fra par");
  CHECK(found(servers) == "");
  CHECK(found(each("12", "server#: {image: consul, command: agent -bootstrap-expect=1, configs: [dc#.json]}")) == "");
}

TEST_CASE("arbiters vote") {
  const std::string set = ", MONGODB_INITIAL_PRIMARY_HOST: first}},\n";
  CHECK(found("first: {image: bitnami/mongodb, environment: {MONGODB_REPLICA_SET_MODE: primary}},\n"
              "second: {image: bitnami/mongodb, environment: {MONGODB_REPLICA_SET_MODE: secondary" +
              set + "third: {image: bitnami/mongodb, environment: {MONGODB_REPLICA_SET_MODE: arbiter" + set) ==
        "MongoDB: first second third");
  CHECK(found(each("12", "db#: {image: 'mariadb:11', command: '--wsrep-cluster-address=gcomm://db1,db2'}") +
              "judge: {image: own, command: 'garbd -a gcomm://db1,db2 -g shop'}") == "Galera: db1 db2 judge");
}

TEST_CASE("where it is not known which members vote, the worst choice counts") {
  CHECK(found("z: {image: zookeeper, hostname: 'z-{{ .Task.Slot }}', deploy: {replicas: 5}, environment: "
              "{ZOO_SERVERS: 'server.1=z-1:2:3 server.2=z-2:2:3 server.3=z-3:2:3 server.4=z-4:2:3:observer'}}") ==
        "ZooKeeper: z; needs 4");
  const std::string roach = "r#: {image: cockroachdb/cockroach, command: 'start --join=r1,r2";
  CHECK(found(each("12345", roach + "'}")) == "CockroachDB: r1 r2 r3 r4 r5; 1 may be down");
  CHECK(found(each("12345", roach + " --locality=zone=#'}")) == "CockroachDB: r1 r2 r3 r4 r5; 1 may be down");
  CHECK(found(each("123", roach + " --locality=zone=#'}")) == "CockroachDB: r1 r2 r3");
  CHECK(found(each("125",
                   "g#: {image: mariadb, command: '--wsrep-cluster-address=gcomm://g1,g2,g5 "
                   "--wsrep-provider-options=pc.weight=#'}")) ==
        "Galera: g5 | Galera: g1 g2 g5; needs 1; 2 may be down");
}

TEST_CASE("the quorum of Sentinel raises its majority") {
  CHECK(found(three("watch", "image: bitnami/valkey-sentinel, environment: {VALKEY_SENTINEL_QUORUM: '${Q:-3}'}")) ==
        "Redis Sentinel: watch; at least 3");
  CHECK(found(each("123",
                   "s#: {image: redis, command: 'sh -c \"echo sentinel monitor m db 6379 2 > c; "
                   "redis-server c --sentinel\"'}")) == "Redis Sentinel: s1 s2 s3; at least 2");
}

TEST_CASE("the other systems are recognised") {
  CHECK(found(each("123", "v#: {image: hashicorp/vault, command: server, environment: [VAULT_RAFT_NODE_ID=v#]}")) ==
        "Vault: v1 v2 v3");
  CHECK(found(three("db", "image: percona/percona-xtradb-cluster, environment: [CLUSTER_NAME=c]")) == "Galera: db");
  CHECK(found(each("123", "mq#: {image: 'rabbitmq:4', environment: [RABBITMQ_ERLANG_COOKIE=c]}")) ==
        "RabbitMQ: mq1 mq2 mq3");
  CHECK(found(each("123", "n#: {image: nats, command: '-js --cluster nats://0.0.0.0:6222 --routes nats://n1:6222'}")) ==
        "NATS JetStream: n1 n2 n3");
  CHECK(found(three(
            "c", R"(image: consul, environment: {CONSUL_LOCAL_CONFIG: '{"server": true, "bootstrap_expect": 5}'})")) ==
        "Consul: c; 2 unseen");
}

TEST_CASE("names of variables are enough, as in a snapshot without their values") {
  CHECK(found(each("123", "a#: {image: etcd, environment: [ETCD_INITIAL_CLUSTER]}") +
              each("123", "b#: {image: etcd, environment: [ETCD_INITIAL_CLUSTER]}")) ==
        "etcd: a1 a2 a3 | etcd: b1 b2 b3");
  const std::string keys =
      ": {image: apache/kafka, environment: [KAFKA_PROCESS_ROLES, KAFKA_CONTROLLER_QUORUM_VOTERS]}";
  CHECK(found(each("123", "controller#" + keys) + each("123", "kafka#" + keys)) ==
        "Kafka: controller1 controller2 controller3 | Kafka: kafka1 kafka2 kafka3; needs 1; 2 may be down");
}

TEST_CASE("tools, jobs and single instances are not a cluster") {
  const std::string list = "environment: {ETCD_INITIAL_CLUSTER: " + kEtcdList + "}";
  for (const std::string& services : {
           each("1", "e#: {image: etcd}"),
           each("12", "z#: {image: zookeeper}"),
           three("a", "image: etcd-exporter, " + list),
           three("a", "image: shop/api, " + list),
           three("a", "image: etcd, command: etcd grpc-proxy start, " + list),
           "a: {image: etcd, command: etcdctl put a b, " + list + "}",
           "a: {image: etcd, deploy: {mode: replicated-job}, " + list + "}",
           each("12", "e#: {image: etcd, command: 'etcd --initial-cluster e#=http://e#:2380'}"),
           three("a", "image: consul, command: agent -dev"),
           three("a", "image: vault, command: server -dev"),
           three("a", "image: 'redis:7'"),
           three("a", "image: mariadb"),
           three("a", "image: rabbitmq"),
           three("a", "image: mongo-express, environment: [ME_REPLSET=rs0]"),
           three("a", "image: nats, command: '--cluster nats://0.0.0.0:6222 --routes nats://a:6222'"),
           three("a", "image: cockroachdb/cockroach, command: start-single-node"),
           std::string("orders: {image: mongo, command: --replSet rs0}, users: {image: mongo, command: --replSet rs0}"),
       }) {
    CAPTURE(services);
    CHECK(found(services) == "");
  }
}

}  // namespace planner::test::recognise_test
