#pragma once
// The spec as the user wrote it: references are names, defaults are missing, every value has its position.
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "planner/base/model/service.hpp"
#include "planner/input/layout/declared_quorum.hpp"
#include "planner/input/layout/located.hpp"

namespace planner::layout {

struct ClusterSpec {
  text::SourceRange where;
  Text name, topology, hostname, engine, swarm_id;
  Flag autolock, place_labels;
  TextListMap labels;
};

struct LossSpec {  // { region = 1, zone = 2 }
  text::SourceRange where;
  IntegerMap counts;
};

struct GoalsSpec {
  text::SourceRange where;
  IntegerMap survive, application;
  std::vector<LossSpec> survive_together;
  Integer max_managers;
  IntegerMap capacity;
  Number commit_latency, downtime;  // seconds
  Number availability;              // percent
  IntegerMap edges;
  Number edge_rtt;  // seconds
};

struct LocationSpec {
  text::SourceRange where;
  Number lat, lon;
};

struct FailureSpec {  // p, or mtbf and mttr
  text::SourceRange where;
  std::string key;       // the level, kind, domain or place
  Number p, mtbf, mttr;  // mtbf, mttr in seconds
};

struct AvailabilitySpec {
  text::SourceRange where;
  std::vector<FailureSpec> levels;  // levels and kinds
  std::vector<FailureSpec> domains, places;
};

/// A pool, a named machine, or the defaults of a role.
struct PoolSpec {
  text::SourceRange where;
  Integer count, min, max, weight, requests;
  Text hostname, role, arch, os, availability, engine, match, defaults, instance_type, name;
  Number cpus;
  Integer memory;  // bytes
  IntegerMap generic;
  TextMap labels;
  Texts address, public_address, domains;
};

struct DefaultsSpec {
  text::SourceRange where;
  std::optional<PoolSpec> managers, loadbalancer, loadbalancers, workers, services;
};

struct PlaceSpec {
  std::string name;
  text::SourceRange where;  // first header or key that declares it or something inside it
  std::optional<LocationSpec> location;
  std::optional<FailureSpec> availability;
  Text kind, endpoint, engine, subnet;
  Integer mtu;
  Texts home, domains;
  TextMap labels;
  std::vector<PoolSpec> managers, loadbalancer, loadbalancers, workers, services, nodes;
  bool holds_roles = false;  // has a role key, even if 0 or empty
  std::vector<PlaceSpec> racks;
  std::vector<PlaceSpec> places;  // in order of position
};

struct LinkSpec {
  text::SourceRange where;
  Texts between, to;
  Text from;
  Numbers rtt_ms;
  Integer mtu;
  Number loss, jitter_ms, mbit;
  Number p, mtbf, mttr;
};

/// The decoder fills `service` itself. The other members are the keys that the resolver has to check first.
struct ServiceSpec {
  std::string key;
  text::SourceRange where;
  model::Service service;
  Texts on;
  Integer per_zone;
  Flag global, strict_zone, edge, optional;
  std::optional<TextList> spread, uses;
  Text data;
  std::optional<model::ComposeKeys> compose;
};

struct StackSpec {
  text::SourceRange where;
  Texts compose, after, shared, as_configs, on;
  std::optional<TextList> env_file;
  std::optional<Located<std::string>> variables;

  bool has_variables_at_deploy() const { return variables && variables->value == "deploy"; }
};

struct NamedStackSpec {
  std::string key;
  text::SourceRange where;
  Texts files, compose, after, as_configs;
  std::optional<TextList> env_file;
  Flag optional;
  std::deque<ServiceSpec> services;
};

struct NetworkSpec {
  text::SourceRange where;
  Texts address_pool;
  Integer mask, data_path_port, mtu, wireguard_port;
  Integers proxy_protocol;
  Flag own_balancer;
  Texts ssh_from, ssh_keys;
  Text ssh_user;
  Number dispatcher_heartbeat, heartbeat_rtts;  // seconds; a count
};

struct CheckSpec {
  text::SourceRange where;
  Text path;
  Integer port, threshold;
  Number interval, timeout;  // seconds
};

/// Who answers the clients of a country or continent first: NAME = ["eu.fra"].
struct DnsOverrideSpec {
  std::string key;
  text::SourceRange where;
  Texts first;
};

struct DnsSpec {
  text::SourceRange where;
  Text zone;
  Texts records, providers, servers, caa;
  TextMap domains;
  std::vector<DnsOverrideSpec> overrides;
  IntegerMap users;
  Integer ttl, requests;
  std::optional<CheckSpec> check;
};

struct StorageSpec {
  text::SourceRange where;
  Text driver, bucket, endpoint;
  Texts regions, uses;
};

struct DatabaseSpec {
  text::SourceRange where;
  Text engine, hosting, failover, host, user;
  Integer port;
  Texts regions, backups;
};

/// Where one service or store may keep data: NAME = ["eu"], or a table.
struct ServiceResidencySpec {
  std::string key;
  text::SourceRange where;
  Texts data;
  Text because;
};

struct ResidencySpec {
  text::SourceRange where;
  Texts data, logs, users;
  std::vector<ServiceResidencySpec> services, volumes, stores;
};

/// Which rules `lint` applies to some files, by their names and those of their groups.
struct LintPathsSpec {
  text::SourceRange where;
  Texts files;
  Texts select, ignore;
  TextMap severity;
};

struct LintSpec {
  text::SourceRange where;
  Texts select, ignore;
  TextMap severity;
  std::vector<LintPathsSpec> paths;
  Texts exclude;
};

struct Spec {
  text::SourceRange where;
  Text extends;
  std::vector<std::string> bases;  // the specs that it extends, the nearest first, relative to its folder
  std::optional<ClusterSpec> cluster;
  std::optional<DefaultsSpec> defaults;
  std::optional<GoalsSpec> goals;
  std::optional<AvailabilitySpec> availability;
  std::deque<LinkSpec> links;  // these two are many and large: a vector would move them as it grows
  std::deque<ServiceSpec> services;
  std::optional<StackSpec> stack;
  std::deque<NamedStackSpec> stacks;
  std::optional<NetworkSpec> network;
  std::optional<DnsSpec> dns;
  std::optional<StorageSpec> storage;
  std::optional<DatabaseSpec> database;
  std::optional<ResidencySpec> residency;
  std::optional<LintSpec> lint;
  std::vector<QuorumSpec> quorums;
  TextListMap domains;
  NumberTable latency;            // milliseconds between two references
  std::vector<PlaceSpec> places;  // outermost, in order of position

  /// Whether the names of the services are known only once the stacks are read.
  bool has_services_elsewhere() const { return !stacks.empty() || (stack && !stack->compose.empty()); }
};

}  // namespace planner::layout
