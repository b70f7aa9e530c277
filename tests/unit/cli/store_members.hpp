#pragma once
// The services of replicated stores, on the workers of a GivenStack.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::stores {

/// A service with a volume on each host. In `keys`, # is its number.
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
inline const std::string kSearch = "image: opensearchproject/opensearch, environment: {discovery.seed_hosts: 'os1,os2'";

inline std::string kafka(const std::string& more) {
  return "image: apache/kafka, environment: {KAFKA_NODE_ID: '#', KAFKA_PROCESS_ROLES: 'broker,controller', "
         "KAFKA_CONTROLLER_QUORUM_VOTERS: '1@kafka1:9093,2@kafka2:9093,3@kafka3:9093'" +
         more + "}";
}

inline std::string mongo(const char* mode) {
  return fmt::format(
      "image: bitnami/mongodb, environment: {{MONGODB_REPLICA_SET_MODE: {}, "
      "MONGODB_INITIAL_PRIMARY_HOST: mongo1}}",
      mode);
}

inline std::string minio(const char* drives, const char* more = "") {
  return fmt::format("image: minio/minio, command: 'server {}', environment: {{{}}}", drives, more);
}

struct Store {
  std::string services;
  const char *node, *zone;
};

inline void check_all(const std::vector<Store>& stores) {
  for (const Store& store : stores) {
    const GivenStack given(store.services);
    const nlohmann::json verdict = GivenStack::application({"cluster.toml"})["verdict"];
    CHECK_MESSAGE(verdict == nlohmann::json({{"node", store.node}, {"zone", store.zone}}), store.services);
  }
}

}  // namespace cli::test::stores
