// Which services are members of a recipe, and when they have caught up.
#include "planner/operations/apply/caught_up.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "planner/operations/apply/member_state.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::apply::caught_up_test {
namespace {

using deploy::test::Body;
using deploy::test::Service;

Service proxy_of(const std::string& name, const std::string& recipe, const std::string& members) {
  return Service(name, "haproxy").label("swarmplan.recipe", recipe).label("swarmplan.uses", members);
}

/// Returns the test of the last service.
const MemberTest* test_among(const std::vector<Service>& services) {
  deploy::test::DeployCase swarm;
  for (const Service& service : services) swarm.start(service);
  const Present present{swarm.read(), {}};
  return test_of_member(present, *present.swarm.find_service(services.back().name()));
}

TEST_CASE("a member of a recipe gets the test of its product, whatever the copy is called") {
  const Service proxy = proxy_of("shop_pg", "postgres/2", "pg-member1, pg-member2");
  const Service patroni =
      Service("shop_pg-member2", "own/patroni").env("PATRONI_NAME=pg-member2").label("swarmplan.uses", "pg-etcd1");
  const auto judge_of = [](const MemberTest* test) { return test == nullptr ? nullptr : test->find_fault; };
  CHECK((judge_of(test_among({proxy, patroni})) == &fault_of_patroni));
  CHECK((judge_of(test_among({proxy_of("shop_db", "mariadb/3", "db-member1"),
                              Service("shop_db-member1", "mariadb").env("MEMBER=1")})) == &fault_of_galera));
  CHECK((judge_of(test_among({proxy_of("shop_cache", "redis/2", "cache-member1"),
                              Service("shop_cache-member1", "valkey").env("OWN_NAME=x")})) == &fault_of_redis));
  const MemberTest* etcd = test_among({proxy, patroni, Service("shop_pg-etcd1", "etcd").env("ETCD_NAME=pg-etcd1")});
  REQUIRE(etcd != nullptr);
  CHECK(etcd->command.front() == "etcdctl");
}

TEST_CASE("a service outside a copy of a recipe gets no test") {
  const Service proxy = proxy_of("shop_db", "postgres/2", "db-member1,logs");
  const auto patroni = [](const std::string& name) { return Service(name, "spilo").env("PATRONI_NAME=a"); };
  CHECK(test_among({proxy, patroni("shop_db-member1")}) != nullptr);
  CHECK(test_among({patroni("shop_db-member1")}) == nullptr);
  CHECK(test_among({proxy, patroni("blog_db-member1")}) == nullptr);
  CHECK(test_among({proxy, patroni("shop_db-member")}) == nullptr);
  CHECK(test_among({proxy, Service("shop_logs", "loki")}) == nullptr);
  CHECK(test_among({proxy, Service("shop_logs", "etcd").env("ETCD_NAME=a")}) == nullptr);
  CHECK(test_among({proxy_of("shop_db", "redis/2", "db-member1"), patroni("shop_db-member1")}) == nullptr);
  CHECK(test_among({Service("shop_db", "haproxy").label("swarmplan.uses", "db-member1"), patroni("shop_db-member1")}) ==
        nullptr);
}

/// Asks the replica m3 of a healthy cluster, after these values of its two answers were replaced.
std::string patroni_with(const std::map<std::string, Body>& changes) {
  Body answers = Body::parse(R"({
    "own": {"state": "running", "role": "replica", "timeline": 2, "replication_state": "streaming",
            "xlog": {"received_location": 90000000, "replayed_location": 90000000}, "patroni": {"name": "m3"}},
    "cluster": {"members": [{"name": "m1", "role": "leader", "state": "running", "timeline": 2},
                            {"name": "m2", "role": "sync_standby", "state": "streaming", "timeline": 2, "lag": 0},
                            {"name": "m3", "role": "replica", "state": "streaming", "timeline": 2, "lag": 0}]}})");
  for (const auto& [path, value] : changes) answers[Body::json_pointer(path)] = value;
  return fault_of_patroni(answers["own"].dump() + "\n" + answers["cluster"].dump() + "\n");
}

TEST_CASE("a standby of Patroni has caught up if it streams the newest timeline with little lag") {
  CHECK(patroni_with({}) == "");
  CHECK(patroni_with({{"/cluster/members/2/lag", 100'000}}) == "");
  CHECK(patroni_with({{"/cluster/members/2/lag", 30 << 20}}) == "it is 30 MiB behind the primary");
  CHECK(patroni_with({{"/own/xlog/replayed_location", 0}}) == "it is 85 MiB behind the primary");
  CHECK(patroni_with({{"/cluster/members/2/lag", "unknown"}}) == "Patroni does not know its lag");
  CHECK(patroni_with({{"/own/state", "starting"}}) == "its server is starting");
  CHECK(patroni_with({{"/own/replication_state", "in archive recovery"}}) == "it does not stream from the primary");
  CHECK(patroni_with({{"/own/timeline", 1}}) == "it is on timeline 1, and the primary on 2");
  CHECK(patroni_with({{"/cluster/members/2/tags/nosync", true}}) == "it has the tag nosync");
  CHECK(patroni_with({{"/own/patroni/name", "m4"}}) == "Patroni does not list it");
}

TEST_CASE("a member of Patroni passes only in a cluster that can fail over") {
  CHECK(patroni_with({{"/cluster/members/0/role", "replica"}}) == "the cluster has no leader");
  CHECK(patroni_with({{"/cluster/members/1/role", "replica"}}) == "the cluster has no synchronous standby");
  CHECK(patroni_with({{"/cluster/members/1/state", "stopped"}}) == "the cluster has no synchronous standby");
  CHECK(patroni_with({{"/cluster/members/1/role", "quorum_standby"}}) == "");
  CHECK(patroni_with({{"/cluster/pause", true}}) == "Patroni is paused, so it would not fail over");
  CHECK(patroni_with({{"/own/patroni/name", "m1"}}) == "it leads, but is not promoted yet");
  CHECK(patroni_with({{"/own/patroni/name", "m1"}, {"/own/role", "primary"}}) == "");
}

TEST_CASE("a member of Galera has caught up if it is synced and takes clients") {
  const auto fault = [](const char* line, const char* cluster, const char* state) {
    return fault_of_galera(
        fmt::format("{}\nwsrep_local_state_comment\t{}\nwsrep_cluster_status\t{}\n", line, state, cluster));
  };
  CHECK(fault("ready 5f", "Primary", "Synced") == "");
  CHECK(fault("synced 5f", "Primary", "Synced") == "it takes no clients yet");
  CHECK(fault("ready 5f", "Primary", "Donor/Desynced") == "its state is Donor/Desynced, not Synced");
  CHECK(fault("ready 5f", "non-Primary", "Initialized") == "it is not in a cluster with a majority");
}

/// Asks the replica at 10.0.0.3 of a healthy cluster, after one text of its answers was replaced.
std::string redis_with(const std::string& text, const std::string& replacement) {
  std::string output =
      "name\nmain\nip\n10.0.0.1\nflags\nmaster\n"
      "ip\n10.0.0.9\nrunid\n\nflags\ns_down,slave,disconnected\n"
      "ip\n10.0.0.2\nflags\nslave\nip\n10.0.0.3\nflags\nslave\n"
      "ip\n10.0.0.1\nflags\nsentinel\nip\n10.0.0.2\nflags\nsentinel\n"
      "# Replication\r\nrole:master\r\nslave0:ip=10.0.0.2,port=6380,state=online,offset=80,lag=0\r\n"
      "slave1:ip=10.0.0.3,port=6380,state=online,offset=80,lag=0\r\nmaster_replid:5f\r\nmaster_repl_offset:80\r\n"
      "# Replication\r\nrole:slave\r\nmaster_link_status:up\r\nmaster_replid:5f\r\nmaster_repl_offset:95\r\n";
  return fault_of_redis(output.replace(output.find(text), text.size(), replacement));
}

TEST_CASE("a member of Redis has caught up if its server follows the primary, and its Sentinel could replace that") {
  CHECK(redis_with("", "") == "");
  CHECK(redis_with("role:slave\r\nmaster_link_status:up", "role:master") == "");
  CHECK(redis_with("status:up", "status:down") == "it has no link to the primary");
  CHECK(redis_with("repl_offset:80", "repl_offset:90000000") == "it is 85 MiB behind the primary");
  CHECK(redis_with("replid:5f", "replid:60") == "its server and its Sentinel have different primaries");
  CHECK(redis_with("role:master", "role:slave") == "its Sentinel names a primary that is a replica");
  CHECK(redis_with("flags\nmaster", "flags\nmaster,failover_in_progress") ==
        "its Sentinel does not reach the primary, or is replacing it");
  CHECK(redis_with("ip=10.0.0.2", "ip=10.0.0.9") == "its Sentinel does not reach the replica at 10.0.0.9");
  CHECK(redis_with("flags\nsentinel", "flags\ns_down,sentinel") == "its Sentinel reaches 1 of the 2 others");
}

TEST_CASE("an answer that cannot be read never counts as caught up") {
  for (const auto find_fault : {fault_of_patroni, fault_of_galera, fault_of_redis})
    for (const char* output : {"", "\n\n", "{}\n{}\n", "[1]\n7\n", "NOAUTH", "# Replication\n# Replication\n"})
      CHECK(find_fault(output) != "");
}

}  // namespace
}  // namespace planner::apply::caught_up_test
