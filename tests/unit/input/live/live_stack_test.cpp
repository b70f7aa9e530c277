// A stack of a running Swarm as a file: every setting becomes the key that it came from.
#include "planner/input/live/live_stack.hpp"

#include <doctest/doctest.h>

#include "planner/commands/pipeline/import_swarm.hpp"
#include "tests/support/dumps.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::live_stack_test {
namespace {

constexpr std::string_view service = R"([{
  "ID": "s1",
  "Spec": {
    "Name": "shop_api",
    "Labels": { "com.docker.stack.namespace": "shop", "com.docker.stack.image": "api:1", "tier": "front" },
    "TaskTemplate": {
      "ContainerSpec": {
        "Image": "api:1@sha256:0123456789012345678901234567890123456789012345678901234567890123",
        "Labels": { "com.docker.stack.namespace": "shop" }, "Privileges": { "CredentialSpec": null, "SELinuxContext": null },
        "Args": [ "sh", "-c", "echo $HOME" ], "Env": [ "PRICE=5$", "PASSWORD" ], "StopGracePeriod": 90000000000,
        "DNSConfig": { "Options": [ "ndots:1" ] }, "Healthcheck": { "Test": [ "CMD", "true" ], "Interval": 1500000000 }, "Hosts": [ "10.0.0.9 db" ],
        "Mounts": [ { "Type": "volume", "Source": "shop_data", "Target": "/d",
                      "VolumeOptions": { "Labels": { "com.docker.stack.namespace": "shop" } } },
                    { "Type": "volume", "Source": "old", "Target": "/o" } ],
        "Secrets": [ { "File": { "Name": "key", "UID": "0", "GID": "0", "Mode": 292 }, "SecretID": "x", "SecretName": "shop_key" } ]
      },
      "Resources": { "Limits": { "MemoryBytes": 104857600 }, "Reservations": { "NanoCPUs": 250000000 } },
      "RestartPolicy": { "Condition": "any", "Delay": 5000000000, "MaxAttempts": 0 },
      "Placement": { "Constraints": [ "node.role==worker" ], "MaxReplicas": 2,
        "Preferences": [ { "Spread": { "SpreadDescriptor": "node.labels.zone" } } ] },
      "Networks": [ { "Target": "net1", "Aliases": [ "api", "web" ] }, { "Target": "net2", "Aliases": [ "api" ] } ]
    },
    "Mode": { "Replicated": { "Replicas": 3 } },
    "UpdateConfig": { "Parallelism": 2, "MaxFailureRatio": 0.1, "Order": "start-first" },
    "EndpointSpec": { "Mode": "vip", "Ports": [ { "Protocol": "tcp", "TargetPort": 80, "PublishedPort": 8080, "PublishMode": "ingress" } ] }
  }
}]
[ { "Name": "shop_default", "Id": "net1", "Driver": "overlay", "Labels": { "com.docker.stack.namespace": "shop" }, "IPAM": {},
    "Options": { "com.docker.network.driver.overlay.vxlanid_list": "4097", "encrypted": "" } },
  { "Name": "proxy", "Id": "net2", "Driver": "overlay", "Labels": null, "IPAM": {} } ])";

TEST_CASE("a stack is written back") {
  const std::string dump = dump_of({{"m", true}}) + std::string(service);
  const pipeline::WrittenStack written = pipeline::write_live_stack(dump, "swarm.json", "shop");
  REQUIRE(written.findings.empty());
  const std::size_t version = written.content.find("version:");
  REQUIRE(version != std::string::npos);
  CHECK(written.content.substr(version) == R"(version: "3.9"
services:
  api:
    image: api:1
    environment:
      - "PRICE=5$$"
      - "PASSWORD=${API_PASSWORD:?}"
    secrets:
      - source: shop_key
        target: key
        uid: "0"
        gid: "0"
        mode: 292
    volumes:
      - type: volume
        source: data
        target: /d
      - type: volume
        source: old
        target: /o
    command:
      - sh
      - "-c"
      - "echo $$HOME"
    extra_hosts:
      - db:10.0.0.9
    healthcheck:
      test:
        - CMD
        - "true"
      interval: "1500ms"
    stop_grace_period: "90s"
    networks:
      default:
        aliases:
          - web
      proxy: {}
    ports:
      - target: 80
        published: 8080
        protocol: tcp
        mode: ingress
    deploy:
      mode: replicated
      replicas: 3
      resources:
        limits:
          memory: "100MiB"
        reservations:
          cpus: "0.25"
      restart_policy:
        condition: any
        delay: "5s"
      placement:
        constraints:
          - "node.role==worker"
        preferences:
          - spread: node.labels.zone
        max_replicas_per_node: 2
      update_config:
        parallelism: 2
        max_failure_ratio: 0.1
        order: start-first
      labels:
        - "tier=front"
networks:
  default:
    driver: overlay
    driver_opts:
      encrypted: ""
  proxy:
    external: true
    name: proxy
volumes:
  data: {}
  old:
    external: true
    name: old
secrets:
  shop_key:
    external: true
    name: shop_key
)");
  const std::string head = written.content.substr(0, version);
  CHECK(head.find("Set these variables before the deploy, since the snapshot has no values: API_PASSWORD\n") !=
        std::string::npos);
  CHECK(head.find("# - The contents of secrets and configs") != std::string::npos);
  CHECK(head.find("# - api: TaskTemplate.ContainerSpec.DNSConfig.Options, which a deploy") != std::string::npos);
  CHECK(head.find("Privileges") == std::string::npos);
  for (const text::Finding& finding : judge_file({"stack.yml", written.content}))
    CHECK_MESSAGE(finding.severity != text::Severity::error, finding.message);
}

TEST_CASE("a stack that does not run is refused, with those that do") {
  const std::string dump = dump_of({{"m", true}}) + std::string(service);
  const pipeline::WrittenStack written = pipeline::write_live_stack(dump, "swarm.json", "shopp");
  REQUIRE(written.findings.size() == 1);
  CHECK(written.findings[0].help == "its stacks: shop");
}

}  // namespace
}  // namespace planner::test::live_stack_test
