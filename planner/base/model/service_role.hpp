#pragma once
// Describes the role of a service in the application: what it depends on, and whether the application can do without
// it. The failure analysis uses this to decide which services are required, and which fail together.
#include <string>
#include <vector>

namespace planner::model {

/// Says why the application works without a service.
enum class Optional {
  /// The service is required.
  no,
  /// It is a known dashboard, exporter, log shipper or observer. It is still required if a required service uses it.
  tool,
  /// It runs only once. It is still required if a required service uses it.
  job,
  /// It has 0 replicas, publishes nothing, and no service uses it.
  off,
  /// The user has declared it optional.
  declared,
  /// The verdict does not cover its stack, and no stack that it covers uses the service.
  stack,
};

/// Says whether a new task serves requests only after somebody has unsealed it, as with Vault.
enum class Sealed { no, maybe, yes };

struct ServiceRole {
  /// The service depends on these services and data quorums (replicated systems such as etcd). The names "database" and
  /// "storage" stand for the database and the storage that the user's TOML description of the Swarm declares apart from
  /// the services.
  std::vector<std::string> uses = {};
  /// If the service is a proxy, it passes requests to these services. The list is separate from `uses`, not a subset of
  /// it.
  std::vector<std::string> routes = {};
  /// The service knows the address of only one member of a replicated system, such as etcd1 of three etcd servers, and
  /// so stops with that member. The list names such members, which are also in `uses`.
  std::vector<std::string> bound_to = {};
  /// If the service is a primary, these services copy its data, but nothing promotes them when it fails.
  std::vector<std::string> replicas = {};
  /// If the input has several stacks, the service belongs to this one.
  std::string stack = {};
  /// Requests for the service pass these proxies and logins.
  std::vector<std::string> behind = {};
  /// These stacks cannot be read, and may have something that the service needs.
  std::vector<std::string> unread_stacks = {};
  Optional optional = Optional::no;
  /// The service is a reverse proxy.
  bool proxy = false;
  /// The service takes requests from outside the Swarm: it publishes a port, runs a tunnel, or is a proxy on the host
  /// network.
  bool published = false;
  /// The service is a database, a cache, a queue or a member of a data quorum.
  bool store = false;
  /// The service is a store whose content can usually be rebuilt: it runs Redis or a similar program, or has "cache" in
  /// its name. `store` is then true as well.
  bool cache = false;
  /// The service runs a program that can form a data quorum, such as etcd, even if it has no peers.
  bool server = false;
  /// The service asks a proxy for requests, for example by Traefik labels. If that proxy is in the input, its `routes`
  /// lists the service.
  bool routed = false;
  bool makes_backups = false;
  /// The service is global, is not a store, has no port or route, and no other service uses it. Each task needs its
  /// state only while its node lives.
  bool agent = false;
  Sealed sealed = Sealed::no;
  /// If not empty, this clause says why the dependencies that the service's labels declare cannot be resolved.
  std::string uncertainty = {};
};

}  // namespace planner::model
