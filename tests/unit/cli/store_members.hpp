#pragma once
// These helpers write the stack file YAML for replicated data stores, such as etcd, Redis and Kafka, and check whether
// swarmplan says that the stores survive failures. The services run on the workers of the fixture GivenStack: a1, a2,
// b1, b2, c1 and c2, where the letter is the zone.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::stores {

/// Returns one service for each host, pinned to that host and with its own volume. The services are called `name` plus
/// a digit that counts up from `first`. `keys` has their further YAML keys, in which # stands for that digit.
inline std::string members(const std::string& name, const Names& hosts, const std::string& keys, char first = '1') {
  std::string text;
  for (const std::string& host : hosts) {
    const std::string body = fmt::format(
        "  {0}#: {{{1}, volumes: ['data-{0}#:/data'], deploy: {{endpoint_mode: dnsrr, placement: {{constraints: "
        "[node.hostname == {2}]}}}}}}\n",
        name, keys, host);
    for (const char c : body) text += c == '#' ? first : c;
    ++first;
  }
  return text;
}

inline const Names kTwo{"a1", "b1"}, kThree{"a1", "b1", "c1"};
inline const Names kFive{"a1", "a2", "b1", "b2", "c1"}, kSix{"a1", "a2", "b1", "b2", "c1", "c2"};
inline const std::string kEtcdKeys =
    "image: etcd, environment: {ETCD_INITIAL_CLUSTER: 'a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380'}";
inline const std::string kEtcd = members("etcd", kThree, kEtcdKeys);
inline const std::string kSentinels =
    members("sentinel", kThree, "image: bitnami/redis-sentinel, environment: {REDIS_MASTER_HOST: redis1}");
inline const std::string kRedis =
    members("redis", {"a2"}, "image: redis") +
    members("redis", {"b2"}, "image: redis, command: 'redis-server --replicaof redis1 6379'", '2');
/// These keys of an OpenSearch node leave `environment` open, so the caller must add the closing brace.
inline const std::string kSearch = "image: opensearchproject/opensearch, environment: {discovery.seed_hosts: 'os1,os2'";

/// Returns the `keys` of a Kafka node that is both broker and controller. `more` is appended to its environment.
inline std::string kafka(const std::string& more) {
  return "image: apache/kafka, environment: {KAFKA_NODE_ID: '#', KAFKA_PROCESS_ROLES: 'broker,controller', "
         "KAFKA_CONTROLLER_QUORUM_VOTERS: '1@kafka1:9093,2@kafka2:9093,3@kafka3:9093'" +
         more + "}";
}

/// Returns the `keys` of a MongoDB replica set member. `mode` is its role, such as "primary".
inline std::string mongo(const char* mode) {
  return fmt::format(
      "image: bitnami/mongodb, environment: {{MONGODB_REPLICA_SET_MODE: {}, "
      "MONGODB_INITIAL_PRIMARY_HOST: mongo1}}",
      mode);
}

/// Returns the `keys` of a MinIO server. `more` is its environment.
inline std::string minio(const char* drives, const char* more = "") {
  return fmt::format("image: minio/minio, command: 'server {}', environment: {{{}}}", drives, more);
}

/// Describes one test case: the YAML of a store's services and the expected verdicts.
struct Store {
  std::string services;
  /// The report must give these verdicts, such as "works" or "stops", for the loss of one node and of one zone.
  const char *node, *zone;
};

/// Runs `swarmplan report` on each store and checks its verdicts.
inline void check_all(const std::vector<Store>& stores) {
  for (const Store& store : stores) {
    const GivenStack given(store.services);
    const nlohmann::json verdict = GivenStack::application({"cluster.toml"})["verdict"];
    CHECK_MESSAGE(verdict == nlohmann::json({{"node", store.node}, {"zone", store.zone}}), store.services);
  }
}

}  // namespace cli::test::stores
