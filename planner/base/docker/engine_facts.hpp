#pragma once
// What is true of a Swarm on some releases of Docker Engine and not on others: the one place that knows versions.
// Rules, models and docs/engines.md read it. The releases come from the tags that contain the change in
// github.com/moby/moby, moby/swarmkit and docker/cli, up to 29.7.2, and from release notes and advisories after that.
#include <array>
#include <span>
#include <string>
#include <string_view>

#include "planner/base/docker/release.hpp"
#include "planner/base/model/engine_group.hpp"

namespace planner::docker {

/// How the rule engine-release-faulty reports a fact. A fault of nearly every release is not reported.
enum class Fault { no, warning };

struct EngineFact {
  std::string_view name;       // what is true
  std::array<Releases, 3> in;  // of these releases; the rest are empty
  std::string_view what;       // a clause for messages, without versions
  std::string_view cure;       // on such a release; a clause
  std::string_view source;
  std::string_view seen = "";  // engines on which it was tried; empty: only read
  Fault fault = Fault::no;
};

/// The releases that an engine may have of which the spec says nothing: those that Docker and the current releases of
/// Debian and Ubuntu install.
inline constexpr Releases kUnstated{{26, 1, 0}, kAfterAll};

inline constexpr EngineFact kEngineFactRows[] = {
    // The scheduler and the managers.
    {"nested-spread-hangs",
     {{{{}, {25, 0, 12}}, {{26, 0, 0}, {28, 3, 0}}}},
     "two levels of spread can hang the scheduler: the leader loops, and Swarm schedules no task of any service",
     "spread over one level",
     "https://github.com/moby/swarmkit/pull/3200",
     "20.10.24 and 26.1.5 hang, 28.5.2 does not"},
    {"generic-resources-rejected",
     {{{{}, {23, 0, 2}}}},
     "a task that reserves a generic resource is rejected as soon as anything changes on its node, such as a label",
     "reserve none, and pin the service to the nodes with a label",
     "https://github.com/moby/moby/issues/44378",
     "20.10.24 rejects them, 26.1.5 and 28.5.2 do not"},
    {"discrete-resources-rejected",
     {{{{}, {25, 0, 3}}}},
     "a task that reserves part of a generic resource that its node has as a number (gpu=2) is rejected as soon as "
     "anything changes on that node",
     "reserve none, and pin the service to the nodes with a label",
     "https://github.com/moby/swarmkit/commit/d67eec88a4cee1562a972918d13c8c0fec6eef8a"},
    {"promotion-asks-dead-manager",
     {{{{}, {23, 0, 13}}, {{24, 0, 0}, {25, 0, 6}}, {{26, 0, 0}, {26, 1, 4}}}},
     "a promoted node never becomes a manager if the manager through which it joined is dead or demoted",
     "restart docker on the node before you promote it; else let it leave and join again",
     "https://github.com/moby/moby/pull/47870",
     "20.10.24 fails, 26.1.5 and 28.5.2 do not"},
    {"start-interval-unknown",
     {{{{}, {25, 0, 0}}}},
     "the engine does not know `start_interval`, so the first health check of a task runs after a whole `interval`",
     "a short `interval`",
     "https://github.com/moby/moby/pull/40894"},
    {"start-interval-without-default",
     {{{{}, {27, 0, 0}}}},
     "without `start_interval`, the first health check runs after a whole `interval` also within a `start_period`",
     "a short `interval`, or from 25.0 on `start_interval`",
     "https://github.com/moby/moby/commit/c514952774",
     "20.10.24 waits, 28.5.2 checks after 5 s"},
    {"start-interval-outlasts-period",
     {{{{25, 0, 0}, {29, 8, 0}}}},
     "a `start_interval` that is longer than the `start_period` delays health checks beyond that period",
     "keep `start_interval` below `start_period`",
     "https://github.com/moby/moby/pull/52317"},
    {"lock-outlives-leaving",
     {{{{}, {29, 5, 0}}}},
     "after a locked node left its Swarm, the next `docker swarm init` or `join` there may ask for the old unlock key",
     "docker swarm leave --force once more",
     "https://github.com/moby/moby/pull/52479",
     "20.10.24, 26.1.5 and 28.5.2 did not ask, whether or not they were locked when they left"},
    {"large-state-crashes-leader",
     {{{{}, {29, 5, 0}}}},
     "a leader with a large state, such as thousands of configs, may crash when it sends it to a new manager",
     "remove configs and secrets that no service uses",
     "https://github.com/moby/swarmkit/issues/3231"},
    {"jobs-run-twice",
     {{{{}, kAfterAll}}},
     "after a manager has become the leader for the second time, a job starts its tasks twice and may never end",
     "a replicated service with the label `swarmplan.once=true` and the restart condition none",
     "https://github.com/moby/moby/issues/53632",
     "28.5.2 with three managers"},
    {"worker-gets-manager-certificate",
     {{{{23, 0, 0}, {29, 9, 3}}}},
     "just after the leader changes, someone with a worker's certificate and key may get a manager's certificate",
     "",
     "https://www.cve.org/CVERecord?id=CVE-2026-115539"},

    // Networks.
    {"names-lost-after-cut",
     {{{{29, 0, 0}, {29, 8, 0}}}},
     "after a node was out of reach for some 10 s, other nodes may no longer find the names of services that run there",
     "docker service update --force for each service whose name is not found",
     "https://github.com/moby/moby/pull/53142",
     "",
     Fault::warning},
    {"own-node-unreachable",
     {{{{29, 8, 0}, {29, 9, 0}}}},
     "a task may not reach a port of the routing mesh at the address of its own node, as when it calls another service "
     "through a proxy",
     "call the service by its name on an overlay network",
     "https://github.com/moby/moby/issues/53713",
     "",
     Fault::warning},
    {"own-node-behind-firewall",
     {{{{29, 8, 0}, {29, 10, 0}}}},
     "a host firewall that drops incoming traffic, such as ufw, keeps a task from reaching a port of the routing mesh "
     "at the address of its own node",
     "allow the published ports on the interface docker_gwbridge",
     "https://github.com/moby/moby/pull/54006"},
    {"mesh-reserves-ports",
     {{{{29, 8, 0}, kAfterAll}}},
     "the routing mesh reserves its ports as a container does, so a node on which another program listens on one of "
     "them publishes none of that service's ports",
     "publish ports that are free on every node",
     "https://github.com/moby/moby/pull/53118"},
    {"mesh-without-ipv6",
     {{{{}, {29, 8, 0}}}},
     "ports of the routing mesh do not answer at a node's IPv6 addresses",
     "upgrade, and leave the userland proxy on",
     "https://github.com/moby/moby/pull/53727"},
    {"names-lost-with-announcement",
     {{{{}, {29, 8, 0}}}},
     "a node that misses the message that another one joined a network may stop finding the names of services",
     "",
     "https://github.com/moby/moby/pull/53437"},
    {"peer-unreachable-after-rejoin",
     {{{{}, {29, 9, 0}}}},
     "tasks may be unreachable on an overlay network after their node rejoins or their service is deployed again",
     "",
     "https://github.com/moby/moby/pull/53663"},
    {"node-left-out-after-restart",
     {{{{}, {29, 9, 0}}}},
     "after an engine restarts, other nodes may leave its tasks out of service discovery and load balancing",
     "",
     "https://github.com/moby/moby/pull/53688"},
    {"overlay-stays-partitioned",
     {{{{}, {29, 10, 0}}}},
     "if a manager was replaced by one with another address, overlay networks may not recover from a partition",
     "",
     "https://github.com/moby/moby/pull/53715"},
    {"virtual-ips-leak",
     {{{{}, {29, 10, 0}}}},
     "a service that cannot get an address on one network uses up a virtual IP on its other networks with each attempt",
     "give each network a subnet that is large enough",
     "https://github.com/moby/moby/pull/54148"},
    {"connections-cut-at-stop",
     {{{{25, 0, 13}, {25, 0, 15}}, {{29, 0, 0}, {29, 1, 5}}}},
     "each update and each drain cuts open connections at once, without the grace period, where a published port leads "
     "to a task on another node",
     "",
     "https://github.com/moby/moby/pull/51843",
     "",
     Fault::warning},
    {"names-not-found",
     {{{{25, 0, 11}, {25, 0, 12}}, {{28, 2, 0}, {28, 3, 0}}}},
     "some services are not found by their names, and requests through the ingress network time out",
     "",
     "https://github.com/moby/moby/issues/50129",
     "",
     Fault::warning},
    {"ingress-rules-misplaced",
     {{{{28, 0, 0}, {28, 0, 1}}}},
     "published ports may be unreachable, because firewall rules are in the wrong order",
     "",
     "https://github.com/moby/moby/pull/49538",
     "",
     Fault::warning},
    {"subnets-given-twice",
     {{{{27, 0, 0}, {27, 0, 3}}}},
     "two overlay networks may get the same subnet, and no task starts on the second one",
     "a subnet of its own for each network",
     "https://github.com/moby/moby/issues/48069",
     "",
     Fault::warning},
    {"present-image-rejected",
     {{{{29, 6, 0}, {29, 7, 0}}}},
     "a task is rejected when the registry asks for a login, even if its node has the image",
     "docker stack deploy --with-registry-auth",
     "https://github.com/moby/moby/commit/898a7d799e",
     "",
     Fault::warning},
    {"encryption-not-understood",
     {{{{25, 0, 13}, {25, 0, 15}}, {{28, 2, 2}, {28, 3, 0}}, {{29, 0, 0}, {29, 2, 1}}}},
     "encrypted overlay networks carry nothing between such an engine and one of any other release",
     "",
     "https://github.com/moby/moby/issues/51798"},
    {"encryption-on-one-port",
     {{{{}, {23, 0, 7}}, {{24, 0, 0}, {24, 0, 3}}}},
     "encrypted overlay networks carry nothing if the data path port is not 4789",
     "leave data_path_port out",
     "https://github.com/moby/moby/pull/45637"},
    {"encryption-has-gaps",
     {{{{}, {20, 10, 24}}, {{23, 0, 0}, {23, 0, 3}}}},
     "encrypted overlay networks accept packets that are not encrypted, and may send such packets",
     "",
     "https://github.com/moby/moby/security/advisories/GHSA-vwm3-crmr-xfxw"},
    {"encryption-takes-forged-frames",
     {{{{}, {29, 8, 2}}}},
     "any user of a node can send forged frames into the encrypted overlay networks of other nodes (CVE-2026-92542)",
     "",
     "https://github.com/moby/moby/releases/tag/docker-v29.8.2"},
    {"encryption-skipped-on-error",
     {{{{}, {29, 9, 0}}}},
     "if the engine fails to set up encryption in the kernel, an encrypted overlay network may send plain packets",
     "",
     "https://github.com/moby/moby/pull/53420"},
    {"encryption-lost-with-firewalld",
     {{{{}, {29, 9, 3}}}},
     "overlay networks are no longer encrypted after firewalld removes Docker's iptables rules",
     "",
     "https://www.cve.org/CVERecord?id=CVE-2026-115538"},
    {"encryption-needs-input-rule",
     {{{{25, 0, 0}, kAfterAll}}},
     "the engine no longer opens the host's firewall for encrypted overlay networks",
     "let IP protocol 50 and the data path port in, from the other nodes",
     "https://github.com/moby/moby/pull/45280"},
    {"overlay-needs-ipv4",
     {{{{}, {25, 0, 0}}}},
     "overlay networks do not connect nodes that have IPv6 addresses",
     "give the nodes IPv4 addresses",
     "https://github.com/moby/moby/pull/46790",
     "20.10.24 loses every packet, 26.1.5 and 28.5.2 do not"},
    {"overlay-mtu-on-ipv6",
     {{{{25, 0, 0}, {29, 10, 0}}}},
     "between nodes with IPv6 addresses, the MTU of overlay networks is too large by 20 bytes",
     "",
     "https://github.com/moby/moby/pull/54067"},
    {"ports-lost-at-firewalld-reload",
     {{{{}, {25, 0, 13}}, {{26, 0, 0}, {29, 0, 0}}}},
     "published ports are unreachable after firewalld was reloaded",
     "restart docker there",
     "https://github.com/moby/moby/pull/50443"},
    {"subnet-with-host-bits-refused",
     {{{{25, 0, 0}, kAfterAll}}},
     "the engine refuses to make a network whose subnet is an address in it, such as 10.200.0.5/24",
     "write 10.200.0.0/24",
     "https://github.com/moby/moby/commit/4f47013feb",
     "26.1.5 and 28.5.2 refuse it, 20.10.24 does not"},
    {"alias-stays-after-update",
     {{{{}, {29, 5, 0}}}},
     "an alias that an update takes from a service with several replicas still leads to it",
     "take the service away and deploy it again",
     "https://github.com/moby/moby/pull/52236",
     "20.10.24, 26.1.5 and 28.5.2 with two replicas"},
    {"nftables-without-swarm",
     {{{{29, 0, 0}, {29, 10, 0}}}},
     "an engine with `firewall-backend: nftables` cannot be in a Swarm, unless it has the experimental feature "
     "`swarm-nftables`, which came with 29.6",
     "leave the option out",
     "https://github.com/moby/moby/pull/50467"},
    {"nftables-experimental",
     {{{{29, 10, 0}, kAfterNewest}}},
     "an engine with `firewall-backend: nftables` can join a Swarm, but that is experimental",
     "leave the option out",
     "https://github.com/moby/moby/pull/53125"},

    // Programs that use the engine's API.
    {"api-from-1.24",
     {{{{25, 0, 0}, {29, 0, 0}}}},
     "the engine refuses clients that speak an API before 1.24",
     "",
     "https://docs.docker.com/engine/deprecated/#deprecate-legacy-api-versions",
     "26.1.5 and 28.5.2; 20.10.24 takes 1.12"},
    {"api-from-1.44",
     {{{{29, 0, 0}, {29, 3, 0}}}},
     "the engine refuses clients that speak an API before 1.44",
     "DOCKER_MIN_API_VERSION=1.24 in the environment of dockerd",
     "https://docs.docker.com/engine/release-notes/29/#breaking-changes"},
    {"api-from-1.40",
     {{{{29, 3, 0}, kAfterAll}}},
     "the engine refuses clients that speak an API before 1.40",
     "DOCKER_MIN_API_VERSION=1.24 in the environment of dockerd",
     "https://github.com/moby/moby/pull/52067"},

    // Containers.
    {"few-open-files",
     {{{{29, 0, 0}, kAfterAll}}},
     "a container may open 1024 files unless its service says more; before, it was 1048576. The limit comes with the "
     "package containerd.io 2, so an older engine has it too once that is installed",
     "`ulimits: {nofile: 65536}`",
     "https://github.com/moby/moby/issues/51485"},
    {"loopback-registry-needs-entry",
     {{{{29, 10, 0}, kAfterAll}}},
     "an engine with `insecure-registries` no longer pulls over HTTP from a registry at a loopback address that is not "
     "in that list",
     "add the registry to `insecure-registries`",
     "https://github.com/moby/moby/pull/53868"},

    // docker stack deploy, by the release of the client.
    {"format-3.10-unknown",
     {{{{}, {23, 0, 0}}}},
     "`docker stack deploy` refuses files of format 3.10 and later, and files without `version`",
     "version: \"3.8\"",
     "https://github.com/docker/cli/pull/3257",
     "20.10.24"},
    {"format-3.11-unknown",
     {{{{}, {24, 0, 0}}}},
     "`docker stack deploy` refuses files of format 3.11 and later",
     "version: \"3.8\"",
     "https://github.com/docker/cli/pull/4214",
     "20.10.24"},
    {"format-3.12-unknown",
     {{{{}, {25, 0, 0}}}},
     "`docker stack deploy` refuses files of format 3.12 and later",
     "version: \"3.8\", without start_interval",
     "https://github.com/docker/cli/pull/4405",
     "20.10.24"},
    {"format-3.13-unknown",
     {{{{}, {27, 0, 0}}}},
     "`docker stack deploy` refuses files of format 3.13",
     "version: \"3.8\", without driver_opts in the networks of a service, and without oom_score_adj, which needs 27.1",
     "https://github.com/docker/cli/pull/5125",
     "20.10.24 and 26.1.5"},
    {"jobs-unknown",
     {{{{}, {23, 0, 0}}}},
     "`docker stack deploy` does not know the modes of jobs",
     "a replicated service with the label `swarmplan.once=true` and the restart condition none",
     "https://github.com/docker/cli/pull/2907",
     "20.10.24"},
    {"subpath-ignored",
     {{{{}, {28, 0, 0}}}},
     "`docker stack deploy` ignores `subpath` of a volume and mounts the whole volume",
     "a volume for each service",
     "https://github.com/docker/cli/pull/5833",
     "20.10.24; 28.5.2 mounts the subpath"},
    {"words-are-booleans",
     {{{{}, {28, 0, 0}}}},
     "`docker stack deploy` takes yes, no, on, off, y and n without quotes for booleans",
     "quotes",
     "https://github.com/docker/cli/commit/58bf0f1846",
     "20.10.24 and 26.1.5; 28.5.2 takes them for texts"},
};

/// The row of that name. As a constant expression, so that a name that no row has does not compile.
consteval const EngineFact& engine_fact(std::string_view name) {
  for (const EngineFact& fact : kEngineFactRows)
    if (fact.name == name) return fact;
  throw "no such fact";
}

/// `perhaps`: it depends on what the version leaves open.
enum class Holds { no, perhaps, yes };

/// On an engine of that version; empty: not stated.
Holds holds(const EngineFact& fact, std::string_view version);

/// The engines on which the fact holds most, or null if there are none. Of the managers each may lead the Swarm.
const model::EngineGroup* worst(const EngineFact& fact, std::span<const model::EngineGroup> engines);
const model::EngineGroup* worst_manager(const EngineFact& fact, std::span<const model::EngineGroup> engines);

/// There; without engines as for one that is not stated.
Holds holds_on_any(const EngineFact& fact, std::span<const model::EngineGroup> engines);
Holds holds_on_manager(const EngineFact& fact, std::span<const model::EngineGroup> engines);

/// "28.3": since that release no engine has it. Only for a fact that is over.
std::string over_since(const EngineFact& fact);

/// Whether the newest release that was read no longer has it.
bool is_over(const EngineFact& fact);

/// The release that ends the fact for engines of that version, if it holds there; nullopt if none is known.
std::optional<Release> mended_in(const EngineFact& fact, std::string_view version);

}  // namespace planner::docker
