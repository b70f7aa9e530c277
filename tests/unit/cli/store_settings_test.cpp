// These tests cover settings that change what a replicated store survives, and settings whose effect is unknown to
// swarmplan.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/unit/cli/store_members.hpp"

namespace cli::test::store_settings_test {

using namespace stores;

namespace {

const Names kFour{"a1", "a2", "b1", "c1"};

std::string spilo(const std::string& configuration, const std::string& more = "") {
  return fmt::format("image: spilo-17, environment: {{SCOPE: shop, SPILO_CONFIGURATION: '{}'{}}}", configuration, more);
}

std::string dcs(const std::string& settings) { return spilo("bootstrap: {dcs: {" + settings + "}}"); }

std::string repmgr(const std::string& more) {
  return "image: postgresql-repmgr, environment: {REPMGR_PARTNER_NODES: 'pg1,pg2,pg3'" + more + "}";
}

std::string galera(const std::string& more) {
  return "image: mariadb, command: '--wsrep-cluster-address=gcomm://db1,db2 " + more + "'";
}

std::string search(const std::string& roles) { return kSearch + ", node.roles: '" + roles + "'}"; }

/// Returns three MongoDB servers, and the job that gives the second and the third server these settings.
std::string replica_set(const std::string& second, const std::string& third, const std::string& then = "") {
  return members("mongo", kThree, "image: mongo, command: 'mongod --replSet a'") +
         fmt::format(
             "  init: {{image: mongo, deploy: {{restart_policy: {{condition: none}}}}, command: [mongosh, --eval, "
             "'rs.initiate({{members: [{{host: \"mongo1:1\"}}, {{host: \"mongo2:1\", {}}}, {{host: \"mongo3:1\", "
             "{}}}]}}); {}']}}\n",
             second, third, then);
}

std::string state_after(const std::string& services, const Names& lost) {
  const GivenStack given(services);
  Names arguments{"simulate", "cluster.toml"};
  for (const std::string& each : lost) arguments.insert(arguments.end(), {"--fail", each});
  return GivenStack::json_of(arguments)["application"]["state"];
}

}  // namespace

TEST_CASE("in synchronous mode Patroni tolerates as many losses as it has synchronous standbys") {
  const auto four = [](const std::string& keys) { return kEtcd + members("pg", kFour, keys); };
  const std::string strict = "synchronous_mode: true, synchronous_mode_strict: true";
  check_all(
      {{four(dcs("ttl: 30")), "works", "works"},
       {four(dcs("synchronous_mode: false, synchronous_mode_strict: true")), "works", "works"},
       {four(dcs("synchronous_mode: true")), "works", "may_stop"},
       {four(dcs("synchronous_mode: quorum")), "works", "may_stop"},
       {four(dcs(strict)), "works", "may_stop"},
       {four(spilo(R"({"bootstrap":{"dcs":{"synchronous_mode":"on"}}})")), "works", "may_stop"},
       {four(spilo("${CONFIGURATION}")), "works", "may_stop"},
       {four("image: patroni, environment: {PATRONI_SCOPE: a, PATRONI_SYNCHRONOUS_MODE: 'true'}"), "works", "may_stop"},
       {four(dcs("synchronous_mode: true, synchronous_node_count: 2")), "works", "works"},
       {four(dcs("synchronous_mode: true, synchronous_node_count: $N")), "unknown", "may_stop"},
       {kEtcd + members("pg", kTwo, dcs("synchronous_mode: true")), "works", "works"},
       {kEtcd + members("pg", kTwo, dcs(strict)), "stops", "stops"},
       {kEtcd + members("pg", {"a1", "a2", "b1"}, dcs(strict)), "works", "stops"}});
}

TEST_CASE("a cluster needs a member that may become its primary") {
  const auto tagged = [](const std::string& mode, const std::string& tags) {
    const std::string first = "{bootstrap: {dcs: {" + mode + "}}";
    return kEtcd + members("pg", {"a2"}, spilo(first + "}")) +
           members("pg", {"b2", "c2"}, spilo(first + ", tags: {" + tags + "}}"), '2');
  };
  const auto with_third = [](const std::string& mode, const std::string& tags) {
    return kEtcd + members("pg", kTwo, dcs(mode)) + members("pg", {"c1"}, spilo("tags: {" + tags + "}"), '3');
  };
  const std::string keeper = "image: stolon, command: 'stolon-keeper";
  const std::string replica = "image: redis, command: 'redis-server --replicaof redis1 6379 --replica-priority 0'";
  check_all(
      {{tagged("", "nofailover: false"), "works", "works"},
       {tagged("", "nofailover: true"), "stops", "stops"},
       {tagged("", "failover_priority: 0"), "stops", "stops"},
       {tagged("", "nosync: true"), "works", "works"},
       {tagged("synchronous_mode: true", "nosync: true"), "stops", "stops"},
       {with_third("synchronous_mode: true", "nofailover: true"), "unknown", "unknown"},
       {with_third("synchronous_mode: true", "nofailover: true, nosync: true"), "works", "works"},
       {with_third("synchronous_mode: true, synchronous_mode_strict: true", "nosync: true"), "stops", "stops"},
       {kEtcd + members("k", {"a2"}, keeper + "'") + members("k", {"b2"}, keeper + " --can-be-master=false'", '2'),
        "stops", "stops"},
       {kSentinels + members("redis", {"a2"}, "image: redis") + members("redis", {"b2"}, replica, '2'), "stops",
        "stops"},
       {replica_set("priority: 0.5", "arbiterOnly: true"), "works", "works"},
       {replica_set("priority: 0", "priority: 2"), "works", "works"},
       {replica_set("tags: {dc: \"b\"}, priority : 0", "\"priority\":0"), "stops", "stops"}});
  const std::string hidden = replica_set("priority: 0, hidden: true", "arbiterOnly: true");
  CHECK(state_after(hidden, {"fra.a"}) == "stops");
  CHECK(state_after(hidden, {"fra.b"}) == "works");
}

TEST_CASE("arbitrators and witnesses vote, and do not stand in for the data") {
  const std::string garbd = "image: mariadb, command: 'garbd --address gcomm://db1,db2'";
  const std::string witness = repmgr(", REPMGR_NODE_TYPE: witness");
  check_all({{members("db", {"a1", "a2"}, galera("")) + members("arb", {"b1", "b2", "c1"}, garbd), "works", "stops"},
             {members("db", kTwo, galera("")) + members("arb", {"c1"}, garbd), "works", "works"},
             {members("db", {"c1"}, galera("")) + members("arb", kTwo, garbd), "stops", "stops"},
             {members("pg", kTwo, repmgr("")) + members("pg", {"c1"}, witness, '3'), "works", "works"},
             {members("pg", kTwo, repmgr("")) + members("pg", {"a2"}, witness, '3'), "works", "stops"},
             {members("pg", {"a1"}, repmgr("")) + members("pg", {"b1"}, witness, '2'), "stops", "stops"},
             {members("pg", kTwo, repmgr(", POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: 1")), "stops", "stops"}});
}

TEST_CASE("with pc.ignore_sb half of Galera is enough, and with pc.ignore_quorum any member") {
  const std::string half = galera("--wsrep-provider-options=pc.ignore_sb=true");
  const std::string any = galera("--wsrep-provider-options=pc.ignore_quorum=true");
  check_all({{members("db", {"a1", "a2", "b1", "b2"}, half), "works", "works"},
             {members("db", {"a1", "a2", "b1"}, half), "works", "stops"},
             {members("db", {"a1", "a2", "b1"}, any), "works", "works"}});
}

TEST_CASE("each tier of Elasticsearch needs its own copies") {
  const std::string masters = members("os", kThree, search("master"));
  const std::string hot = members("hot", kTwo, search("data_hot,data_content"));
  check_all({{members("os", {"a1"}, search("master,data_content")) +
                  members("os", {"b1", "c1"}, search("master,data_hot"), '2'),
              "stops", "stops"},
             {members("os", kThree, search("[master, data_hot, data_content]")), "works", "works"},
             {masters + hot, "works", "works"},
             {masters + hot + members("warm", {"c1", "c2"}, search("data_warm")), "works", "stops"},
             {masters + members("all", {"a2"}, search("data")) + members("warm", kTwo, search("data_warm")), "stops",
              "stops"},
             {members("os", {"c1"}, kSearch + "}") +
                  members("os", kTwo, kSearch + "}, command: 'opensearch -Enode.roles=data'", '2'),
              "stops", "stops"}});
}

TEST_CASE("with three localities CockroachDB survives any loss inside one of them, and no other") {
  const auto in = [](const char* zone, const Names& hosts, char first) {
    return members("db", hosts, fmt::format("image: cockroach, command: 'start --join=db1 --locality=zone={}'", zone),
                   first);
  };
  const std::string six = in("a", {"a1", "a2"}, '1') + in("b", {"b1", "b2"}, '3') + in("c", {"c1", "c2"}, '5');
  for (const std::string& one : kSix)
    for (const std::string& other : kSix)
      if (one < other)
        CHECK_MESSAGE(state_after(six, {one, other}) == (one[0] == other[0] ? "works" : "stops"), one, other);
  check_all({{six, "works", "works"},
             {in("a", {"a1", "b1"}, '1') + in("b", {"b2", "c1"}, '3') + in("c", {"c2", "a2"}, '5'), "works", "stops"}});
}

TEST_CASE("each log of Kafka has its own copies") {
  const auto three = [](const std::string& more) { return members("kafka", kThree, kafka(more)); };
  const std::string log = ", KAFKA_TRANSACTION_STATE_LOG_";
  check_all(
      {{three(log + "REPLICATION_FACTOR: 1"), "stops", "stops"},
       {three(log + "REPLICATION_FACTOR: 2"), "stops", "stops"},
       {three(log + "REPLICATION_FACTOR: 2" + log + "MIN_ISR: 1, KAFKA_MIN_INSYNC_REPLICAS: 2"), "works", "works"},
       {three(log + "MIN_ISR: 3"), "stops", "stops"},
       {three(log + "REPLICATION_FACTOR: 3, KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1"), "stops", "stops"},
       {three(", KAFKA_CREATE_TOPICS: 'orders:6:3,mail:1:1'"), "stops", "stops"}});
}

TEST_CASE("a setting on replication or votes that is not understood gives no promise, and is named") {
  const std::string shard =
      "image: redis, command: 'redis-server --cluster-enabled yes --cluster-replica-no-failover yes'";
  const std::vector<std::pair<const char*, std::string>> cases{
      {"synchronous_standby_names", members("pg", kThree, dcs("parameters: {synchronous_standby_names: \"*\"}"))},
      {"pause", members("pg", kThree, dcs("pause: true"))},
      {"STANDBY_HOST", members("pg", kThree, spilo("{}", ", STANDBY_HOST: db.example.org"))},
      {"REPMGR_NODE_LOCATION", members("pg", kThree, repmgr(", REPMGR_NODE_LOCATION: 'dc#'"))},
      {"REPMGR_NODE_PRIORITY", members("pg", kThree, repmgr(", REPMGR_NODE_PRIORITY: '${PRIORITY}'"))},
      {"pc.npvo", members("db", kThree, galera("--wsrep-provider-options=gcache.size=1G;pc.npvo=1"))},
      {"--force-new-cluster", members("etcd", kThree, kEtcdKeys + ", command: 'etcd --force-new-cluster'")},
      {"KAFKA_AUDIT_REPLICATION_FACTOR", members("kafka", kThree, kafka(", KAFKA_AUDIT_REPLICATION_FACTOR: 1"))},
      {"index.number_of_replicas", members("os", kThree, kSearch + ", index.number_of_replicas: 0}")},
      {"CASSANDRA_DC",
       members("db", kThree, "image: cassandra, environment: {CASSANDRA_SEEDS: db1, CASSANDRA_DC: 'a#'}")},
      {"members[].priority", replica_set("votes: 1", "votes: 1", "c = rs.conf(); c.members[1].priority = 0")},
      {"MINIO_ERASURE_SET_DRIVE_COUNT",
       members("minio", kThree, minio("http://minio{1...3}/data", "MINIO_ERASURE_SET_DRIVE_COUNT: '${N}'"))}};
  for (const auto& each : cases) {
    CAPTURE(each.second);
    const GivenStack given(each.second);
    CHECK(GivenStack::application({"cluster.toml"})["verdict"]["node"] == "unknown");
    const std::string report = GivenStack::words({"report", "--details", "cluster.toml"});
    CHECK(has(report, each.first));
    CHECK(has(report, "must stay up with these settings"));
    const std::string simulation = GivenStack::words({"simulate", "cluster.toml", "--fail", "a1"});
    CHECK(has(simulation, each.first));
    CHECK(has(simulation, "must stay up with these settings"));
  }
  {
    // The headline of this report is about a zone whose loss may stop the store.
    const GivenStack weak(members("redis", kSix, shard));
    CHECK(GivenStack::application({"cluster.toml"})["verdict"]["node"] == "unknown");
    CHECK(has(GivenStack::words({"report", "--details", "cluster.toml"}),
              "has the setting --cluster-replica-no-failover"));
  }
  const GivenStack declared(members("pg", kThree, dcs("pause: true")),
                            "[quorums.pg]\nservices = ['pg1', 'pg2', 'pg3']\n");
  CHECK(GivenStack::application({"cluster.toml"})["verdict"]["node"] == "works");
}

TEST_CASE("credentials, ports, times, defaults and the variables of other programs leave a promise alone") {
  const std::string parameters =
      "{postgresql: {authentication: {replication: {username: standby}}, parameters: {wal_level: replica, hot_standby: "
      "on, max_replication_slots: 10}}, bootstrap: {dcs: {maximum_lag_on_failover: 1048576, pause: false}}}";
  const std::string credentials = ", PATRONI_REPLICATION_USERNAME: a, REPLICATION_PASSWORD: 'quorum=1'";
  const std::string times = ", KAFKA_REPLICA_LAG_TIME_MAX_MS: 1, KAFKA_UNCLEAN_LEADER_ELECTION_ENABLE: 'false'";
  check_all(
      {{kEtcd + members("pg", kThree, spilo(parameters, credentials)), "works", "works"},
       {members("pg", kThree, repmgr(", REPMGR_NODE_LOCATION: fra, REPMGR_NODE_PRIORITY: '#0'")), "works", "works"},
       {members("kafka", kThree, kafka(times + ", CELERY_PRIORITY: 1, WEB_REPLICAS: 3")), "works", "works"},
       {members("db", kThree, galera("--wsrep-provider-options=pc.ignore_quorum=no")), "works", "works"},
       {members("etcd", kThree, kEtcdKeys + ", command: 'etcd --election-timeout 5000 --force-new-cluster=false'"),
        "works", "works"}});
}

TEST_CASE("a part of a word says nothing about a store") {
  const std::string no_proxy =
      "image: etcd, command: 'etcd --discovery-srv=a', environment: {NO_PROXY: 'localhost,stolon'}";
  const std::string set = "image: mongo, command: 'mongod --replSet a'";
  check_all({{members("etcd", {"a1", "a2", "b1"}, no_proxy), "works", "stops"},
             {members("mongo", {"c1"}, set) + members("mongo-arbor", kTwo, set), "works", "works"}});
  const auto is_found = [](const std::string& network, const std::string& definition) {
    const GivenStack given(
        members("etcd", kThree,
                kEtcdKeys + ", healthcheck: {test: 'etcdctl endpoint health'}, networks: [" + network + "]") +
        "networks: {" + network + ": " + definition + "}\n");
    const bool found = has(run({"lint", "stack.yml"}).out, "health-check-needs-peers");
    CHECK((GivenStack::application({"cluster.toml"})["verdict"]["node"] == "works") != found);
    return found;
  };
  CHECK(is_found("hosting", "{driver: overlay}"));
  CHECK(is_found("host-metrics", "{driver: overlay}"));
  CHECK_FALSE(is_found("outside", "{external: true, name: host}"));
}

TEST_CASE("members of MongoDB that cannot lead are found however the script writes them") {
  CHECK(state_after(replica_set("priority: NumberInt(0)", "priority:NumberInt(0)"), {"a1"}) == "stops");
  CHECK(state_after(replica_set("priority: low", "priority: low"), {"a1"}) == "unknown");
  std::string without_ports = replica_set("priority: 0", "priority: 0");
  for (std::size_t at = without_ports.find(":1\""); at != std::string::npos; at = without_ports.find(":1\""))
    without_ports.erase(at, 2);
  CHECK(state_after(without_ports, {"a1"}) == "stops");
  const std::string server = "image: mongo, command: 'mongod --replSet a'";
  CHECK(state_after(members("mongo", {"a1"}, server) + members("rsarbiter", {"b1", "c1"}, server), {"a1"}) == "stops");
}

TEST_CASE("a replica set with an arbiter is promised only to clients that do not write to a majority") {
  const GivenStack given(replica_set("priority: 1", "arbiterOnly: true"));
  CHECK(has(GivenStack::application({"cluster.toml"})["only_if"].dump(), "write concern majority"));
}

}  // namespace cli::test::store_settings_test
