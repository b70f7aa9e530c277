// These tests check how the loss of a node or a zone affects each replicated store, and which settings keep its members
// from forming a cluster.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/unit/cli/store_members.hpp"

namespace cli::test::replicated_stores_test {

using namespace stores;

TEST_CASE("a primary with standbys needs one member, and whatever elects it") {
  const std::string spilo = "image: ghcr.io/zalando/spilo-16, environment: {SCOPE: shop, ETCD3_HOSTS: 'etcd1:2379'}";
  const std::string repmgr = "image: bitnami/postgresql-repmgr, environment: {REPMGR_PARTNER_NODES: 'pg1,pg2,pg3'";
  check_all(
      {{kEtcd + members("pg", kTwo, spilo), "works", "works"},
       {kEtcd + members("pg", {"a1", "a2"}, spilo), "works", "stops"},
       {members("etcd", {"a1", "a2", "b1"}, kEtcdKeys) + members("pg", kThree, spilo), "works", "stops"},
       {kEtcd + members("pg", kTwo, "image: own/postgres, environment: {PATRONI_SCOPE: shop}"), "works", "works"},
       {kEtcd + members("pg", kTwo, "image: patroni, environment: {PATRONI_SCOPE: 'shop#'}"), "unknown", "unknown"},
       {kEtcd + "  pg: {image: spilo-16, deploy: {replicas: 3}}\n", "may_stop", "may_stop"},
       {kEtcd + "  pg: {image: spilo-16}\n", "may_stop", "may_stop"},
       {kEtcd + members("keeper", kTwo, "image: sorintlab/stolon, command: 'gosu stolon stolon-keeper'"), "works",
        "works"},
       {members("pg", kTwo, repmgr + "}"), "works", "works"},
       {members("pg", {"a1", "a2", "b1"}, repmgr + "}"), "works", "stops"},
       {members("pg", kThree, repmgr + ", REPMGR_FAILOVER: manual}"), "stops", "stops"},
       {kSentinels + kRedis, "works", "works"},
       {kRedis, "stops", "stops"}});
  const GivenStack given(kEtcd + members("pg", {"a2", "b2", "c2"}, spilo));
  const nlohmann::json after = GivenStack::json_of({"simulate", "cluster.toml", "--fail", "a1", "--fail", "b1"});
  CHECK(GivenStack::part(after, "pg")["state"] == "works");
  CHECK(GivenStack::part(after, "pg")["blocked_by"] == Names{"etcd"});
}

TEST_CASE("writes pause for a failover where the task of a Sentinel also runs a server") {
  const auto pauses = [](const char* script) {
    const GivenStack given(members("cache", kThree, fmt::format("image: redis, command: [sh, -c, '{}']", script)));
    return has(GivenStack::words({"report", "stack.yml"}), "Writes pause if cache has to fail over");
  };
  CHECK(pauses("redis-server a.conf & redis-server b.conf --sentinel"));
  CHECK(pauses("redis-server a.conf & redis-sentinel b.conf"));
  CHECK_FALSE(pauses("redis-server b.conf --sentinel"));
  CHECK_FALSE(pauses("redis-sentinel b.conf"));
  const GivenStack declared(
      "  cache: {image: redis, command: [sh, -c, 'redis-server & redis-sentinel b.conf'], "
      "deploy: {mode: global, labels: [swarmplan.quorum=votes]}}\n");
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "Writes pause if votes has to fail over"));
}

TEST_CASE("an equals sign between spaces in a script names no host") {
  const auto uses = [](const char* script) {
    const GivenStack given(fmt::format("  api: {{image: x}}\n  web: {{image: x, command: [sh, -c, '{}']}}\n", script));
    return has(GivenStack::words({"report", "--details", "stack.yml"}), "web uses api");
  };
  CHECK(uses("HOST=api run"));
  CHECK_FALSE(uses("test $$MODE = api && run"));
}

TEST_CASE("a client that names one member stops with it, unless it learns the others") {
  const std::string patroni = kEtcd + members("pg", kTwo, "image: patroni, environment: {PATRONI_SCOPE: shop}");
  const auto web = [](const char* url) {
    return fmt::format("  web: {{image: x, environment: {{URL: '{}'}}}}\n", url);
  };
  check_all({{patroni + web("postgres://pg1:5432/shop"), "stops", "stops"},
             {patroni + web("postgres://pg1:5432,pg2:5432/shop"), "recovers", "recovers"},
             {patroni + "  web: {image: x, depends_on: [pg1]}\n", "recovers", "recovers"},
             {kSentinels + kRedis + web("redis://redis1"), "stops", "stops"},
             {kSentinels + kRedis + web("redis1:6379 sentinel1:26379 sentinel2:26379"), "recovers", "recovers"},
             {members("kafka", kThree, kafka("")) + web("kafka1:9092"), "recovers", "recovers"},
             {"  db: {image: postgres, deploy: {replicas: 0}}\n" + web("db:5432"), "stops", "stops"}});
  const GivenStack given(patroni + web("postgres://pg1:5432/shop"));
  CHECK(has(GivenStack::words({"report", "--details", "stack.yml"}), "Put a proxy before all members of the cluster"));
}

TEST_CASE("members that cannot take over, and clusters that only look like one, give no promise") {
  const std::string citus = "image: patroni, environment: {PATRONI_SCOPE: shop, PATRONI_CITUS_GROUP: '#'}";
  const std::string never = "image: patroni, environment: {PATRONI_SCOPE: shop, PATRONI_TAGS_NOFAILOVER: 'true'}";
  const std::string shard = "image: redis, command: 'redis-server --cluster-enabled yes'";
  check_all({{kEtcd + members("pg", kThree, citus), "unknown", "unknown"},
             {kEtcd + members("pg", {"c1"}, "image: patroni, environment: {PATRONI_SCOPE: shop}") +
                  members("pg", kTwo, never, '2'),
              "stops", "stops"},
             {members("os", {"c1"}, kSearch + "}") +
                  members("os", kTwo, kSearch + ", node.roles: 'master,data,voting_only'}", '2'),
              "stops", "stops"},
             {members("kafka", kThree, kafka(", KAFKA_MIN_INSYNC_REPLICAS: '${N}'")), "unknown", "unknown"},
             {members("redis", kSix, shard) + "  init: {image: redis, command: 'redis-cli --cluster create a:1 b:1'}\n",
              "stops", "stops"}});
  const GivenStack given(members("kafka", kThree, kafka(", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3")));
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "This holds only if each topic has 3 copies"));
}

TEST_CASE("a store with some copies of each piece tolerates as many losses as one piece") {
  const std::string cassandra = "image: cassandra, environment: {CASSANDRA_SEEDS: db1}";
  const std::string shard = "image: redis, command: 'redis-server --cluster-enabled yes'";
  const std::string rabbit = "image: 'rabbitmq:4.1', environment: {RABBITMQ_ERLANG_COOKIE: x}";
  const std::string roach = "image: cockroachdb/cockroach, command: 'start --join=db1 --locality=region=fra,host=db#'";
  check_all({{members("db", kThree, cassandra), "works", "works"},
             {members("db", kFive, cassandra), "works", "may_stop"},
             {members("db", kTwo, cassandra), "stops", "stops"},
             {members("db", kThree, "image: scylladb/scylla, command: '--seeds=db1'"), "works", "works"},
             {members("db", kThree, "image: redpanda, command: 'redpanda start --seeds db1:33145'"), "works", "works"},
             {members("redis", kSix, shard), "works", "may_stop"},
             {members("redis", kThree, shard), "stops", "stops"},
             {members("redis", kSix, shard) + "  init: {image: redis, command: 'redis-cli --cluster-replicas 0'}\n",
              "stops", "stops"},
             {members("kafka", kThree, kafka("")), "works", "works"},
             {members("kafka", kThree, kafka(", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1")), "stops", "stops"},
             {members("kafka", kThree, kafka(", KAFKA_MIN_INSYNC_REPLICAS: 3")), "stops", "stops"},
             {members("kafka", {"a1", "b1", "c1", "a2"}, kafka(", KAFKA_MIN_INSYNC_REPLICAS: 2")), "works", "may_stop"},
             {members("kafka", kThree, "image: cp-kafka, environment: {KAFKA_ZOOKEEPER_CONNECT: 'zk:2181'}"), "works",
              "works"},
             {members("mq", kFive, rabbit), "works", "may_stop"},
             {members("db", kSix, roach), "works", "may_stop"},
             {members("os", kThree, kSearch + "}"), "works", "works"},
             {members("os", kTwo, kSearch + "}"), "stops", "stops"},
             {members("os", kThree, kSearch + ", node.roles: cluster_manager}") +
                  members("os", {"a2"}, kSearch + ", node.roles: data}", '4'),
              "stops", "stops"},
             {members("os", {"a2"}, kSearch + "}") + members("os", kTwo, kSearch + ", node.master: 'false'}", '2'),
              "stops", "stops"}});
  const GivenStack given(members("kafka", kThree, kafka("")));
  CHECK(has(GivenStack::words({"report", "stack.yml"}), "This holds only if each topic has 3 copies"));
}

TEST_CASE("MinIO tolerates as many servers as its weakest erasure set") {
  const std::vector<std::tuple<int, std::string, int>> pools{
      {2, minio("http://minio{1...2}/data"), 2},
      {3, minio("http://minio{1...3}/data"), 2},
      {4, minio("http://minio{1...4}/data"), 3},
      {5, minio("http://minio{1...5}/data"), 3},
      {6, minio("http://minio{1...6}/data"), 4},
      {4, minio("http://minio{1...4}/data{1...2}"), 3},
      {2, minio("http://minio{1...2}/data{1...2}"), 2},
      {3, minio("http://minio1/d http://minio2/d http://minio3/d"), 2},
      {6, minio("http://minio{1...6}/data", "MINIO_STORAGE_CLASS_STANDARD: 'EC:1'"), 5},
      {4, minio("http://minio{1...4}/data{1...2}", "MINIO_STORAGE_CLASS_STANDARD: 'EC:1'"), 4},
      {6, minio("http://minio{1...6}/data{1...2}"), 4},
      {6, minio("http://minio{1...6}/data{1...2}", "MINIO_ERASURE_SET_DRIVE_COUNT: 4"), 5},
      {4,
       minio("http://minio1/a http://minio1/b http://minio2/a http://minio2/b http://minio3/a http://minio3/b "
             "http://minio4/a http://minio4/b",
             "MINIO_ERASURE_SET_DRIVE_COUNT: 4"),
       4}};
  for (const auto& pool : pools) {
    const GivenStack given(members("minio", {kSix.begin(), kSix.begin() + std::get<0>(pool)}, std::get<1>(pool)));
    CHECK_MESSAGE(GivenStack::part(GivenStack::application(), "minio")["needs"] == std::get<2>(pool),
                  std::get<1>(pool));
  }
}

TEST_CASE("arbiters, weights, defaults and releases decide who counts") {
  const std::string galera =
      "image: mariadb, command: '--wsrep-cluster-address=gcomm://db1,db2 --wsrep-provider-options=";
  const std::string zookeeper =
      "image: cp-zookeeper, environment: {ZOOKEEPER_SERVER_ID: '#', ZOOKEEPER_SERVERS: 'zk1:1:2;zk2:1:2;zk3:1:2', "
      "ZOOKEEPER_GROUPS: '1:2:3', ZOOKEEPER_WEIGHTS: '3;1;1'}";
  const std::string shares =
      "image: bitnami/redis, environment: {REDIS_MASTER_HOST: redis1, REDIS_SENTINEL_QUORUM: 2, "
      "REDIS_REPLICATION_MODE: replica}";
  check_all(
      {{members("mongo", {"a1", "a2", "b1", "b2"}, mongo("secondary")) +
            members("mongo", {"c1"}, mongo("arbiter"), '5'),
        "works", "stops"},
       {members("mongo", kTwo, mongo("secondary")) + members("mongo", {"c1"}, mongo("arbiter"), '3'), "works", "works"},
       {members("mongo", {"c1"}, mongo("primary")) + members("mongo", kTwo, mongo("arbiter"), '2'), "stops", "stops"},
       {members("mq", kTwo, "image: 'rabbitmq:3.7', environment: {RABBITMQ_ERLANG_COOKIE: x}"), "works", "works"},
       {members("db", kTwo, galera + "pc.ignore_sb=true'"), "works", "works"},
       {members("db", kThree, galera + "'") + members("db", {"a2"}, galera + "pc.weight=0'", '4'), "works", "works"},
       {members("db", kThree, "image: mysql, command: '--loose-group-replication-group-seeds=db1:33061'"), "works",
        "works"},
       {members("consul", kThree, "image: bitnami/consul, environment: {CONSUL_RETRY_JOIN_ADDRESS: consul1}"), "works",
        "works"},
       {members("redis", {"b2", "c2"}, shares) +
            members("sentinel", {"a1", "a2", "b1"}, "image: redis-sentinel, environment: {REDIS_MASTER_HOST: redis1}"),
        "works", "stops"},
       {"  vault: {image: vault, command: server, environment: {VAULT_LOCAL_CONFIG: '{}'}}\n", "may_stop", "may_stop"},
       {"  vault: {image: vault, command: server, environment: {VAULT_SEAL_TYPE: awskms}}\n", "recovers", "recovers"}});
  const GivenStack given(members("zk", kThree, zookeeper));
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "LOSING a1 STOPS THE APPLICATION"));
  CHECK(run({"simulate", "cluster.toml", "--fail", "b1", "--fail", "c1"}).code == 0);
}

TEST_CASE("a store that may survive the loss of a zone may also survive its isolation") {
  const GivenStack given(members("db", kSix, "image: cockroachdb/cockroach, command: 'start --join=db1,db2,db3'"));
  const Names cut{"simulate", "cluster.toml", "--cut", "fra.a:fra.b", "--cut", "fra.a:fra.c"};
  CHECK(GivenStack::part(GivenStack::json_of(cut), "db")["state"] == "may_stop");
  CHECK(has(GivenStack::words(cut), "4 of its 6 members, and the others may hold the only current copies"));
}

TEST_CASE("a health check with disable: false still keeps a cluster from forming") {
  const GivenStack given(
      members("etcd", kThree, kEtcdKeys + ", healthcheck: {test: 'etcdctl endpoint health', disable: false}"));
  CHECK(has(GivenStack::words({"report", "cluster.toml"}), "the health check of etcd1 needs its peers"));
}

TEST_CASE("the settings that keep a cluster from forming are found, and their harmless neighbours are not") {
  const auto checked = [](const char* test) { return kEtcdKeys + fmt::format(", healthcheck: {{test: '{}'}}", test); };
  const std::string redpanda =
      "image: redpanda, healthcheck: {test: 'curl -f localhost:9644/v1/status/ready'}, command: 'start --seeds ";
  const std::string sentinel =
      "image: redis-sentinel, environment: [REDIS_MASTER_NAME=m], healthcheck: {test: 'redis-cli sentinel ckquorum m'}";
  const std::string mesh = ", ports: ['920#:9200']";
  const std::vector<std::tuple<const char*, std::string, bool>> cases{
      {"health-check-needs-peers", members("etcd", kThree, checked("etcdctl endpoint health")), true},
      {"health-check-needs-peers", members("etcd", kThree, checked("curl -f localhost:2379/health")), true},
      {"health-check-needs-peers", members("etcd", kThree, checked("curl -f x/health?serializable=true")), true},
      {"health-check-needs-peers", members("etcd", kThree, checked("etcdctl endpoint status")), true},
      {"health-check-needs-peers", members("etcd", kThree, checked("wget -qO- localhost:2379/version")), true},
      {"health-check-needs-peers", members("etcd", kThree, checked("curl -f localhost:2380/version")), false},
      {"health-check-needs-peers", members("etcd", kThree, checked("nc -z localhost 2379")), false},
      {"health-check-needs-peers", members("db", kThree, redpanda + "db1:33145,db2:33145,db3:33145'"), true},
      {"health-check-needs-peers", members("db", kThree, redpanda + "db1:33145'"), false},
      {"health-check-needs-peers", members("os", kThree, kSearch + "}, healthcheck: {test: 'curl -sSf x/_cat/health'}"),
       true},
      {"health-check-needs-peers", members("os", kThree, kSearch + "}, healthcheck: {test: 'curl -s x/_cat/health'}"),
       false},
      {"health-check-needs-peers", "  etcd: {image: etcd, healthcheck: {test: 'etcdctl endpoint health'}}\n", false},
      {"health-check-needs-peers", members("s", kThree, sentinel), false},
      {"health-check-needs-peers", members("s", kThree, sentinel + ", command: '--sentinel announce-hostnames yes'"),
       true},
      {"member-announces-ingress", members("os", kThree, kSearch + ", network.host: 0.0.0.0}" + mesh), true},
      {"member-announces-ingress", members("os", kThree, kSearch + ", network.publish_host: 'os#'}" + mesh), false},
      {"member-announces-ingress", members("db", kThree, "image: cassandra, environment: [CASSANDRA_SEEDS=db1]" + mesh),
       true},
      {"member-identity-changes", members("os", kThree, kSearch + ", cluster.initial_master_nodes: os1}"), true},
      {"member-identity-changes",
       members("os", kThree, kSearch + ", cluster.initial_master_nodes: os1}, hostname: os#"), false},
      {"member-identity-changes", members("pg", kTwo, "image: patroni, environment: {PATRONI_NAME: '{{.Task.ID}}'}"),
       true},
      {"single-writer-runs-twice", "  db: {image: postgres, volumes: ['/mnt/gluster/db:/var/lib/postgresql']}\n", true},
      {"single-writer-runs-twice", "  web: {image: x, volumes: ['/mnt/gluster/www:/www:ro']}\n", false}};
  for (const auto& each : cases) {
    const GivenStack given(std::get<1>(each));
    CHECK_MESSAGE(has(run({"lint", "stack.yml"}).out, std::get<0>(each)) == std::get<2>(each), std::get<1>(each));
  }
  check_all({{members("etcd", kThree, checked("etcdctl endpoint health")), "stops", "stops"}});
  const GivenStack given("  db: {image: postgres, volumes: ['/mnt/gluster/db:/var/lib/postgresql']}\n");
  CHECK(has(GivenStack::words({"simulate", "cluster.toml", "--cut", "fra.a:fra.b", "--cut", "fra.a:fra.c"}),
            "db MAY RUN TWICE"));
}

}  // namespace cli::test::replicated_stores_test
