// Pools and named machines of a zone or rack, and the host names of unnamed nodes, from a pattern such as
// {zone}-{role}-{index}.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/model/topology.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

/// The pattern with all variables replaced except {index}, which goes between the pieces.
struct HostPattern {
  std::vector<std::string> pieces;  // one piece: the pattern has no {index}
};

std::string dashed(const model::Topology& topology, model::PlaceIndex place, model::Level level,
                   model::Level neighbour) {
  std::optional<model::PlaceIndex> at = model::ancestor(topology, place, level);
  if (!at) at = model::ancestor(topology, place, neighbour);
  std::string id = topology.places[at.value_or(place)].id;
  std::replace(id.begin(), id.end(), '.', '-');
  return id;
}

/// Places are full ids with '-' for '.'. A missing level takes the value of the next one (no group: the region; no
/// rack: the zone).
HostPattern expand_pattern(const model::Topology& topology, const std::string& cluster, std::string_view pattern,
                           model::PlaceIndex place, std::string_view role) {
  HostPattern result{{""}};
  while (!pattern.empty()) {
    const std::size_t open = pattern.find('{');
    result.pieces.back() += pattern.substr(0, open);
    if (open == std::string_view::npos) break;
    const std::size_t close = pattern.find('}', open);
    const std::string_view name = pattern.substr(open + 1, close - open - 1);
    if (name == "cluster") result.pieces.back() += cluster;
    if (name == "group") result.pieces.back() += dashed(topology, place, model::Level::group, model::Level::region);
    if (name == "region") result.pieces.back() += dashed(topology, place, model::Level::region, model::Level::region);
    if (name == "zone") result.pieces.back() += dashed(topology, place, model::Level::zone, model::Level::zone);
    if (name == "rack") result.pieces.back() += dashed(topology, place, model::Level::rack, model::Level::zone);
    if (name == "role") result.pieces.back() += role;
    if (name == "index") result.pieces.emplace_back();
    pattern.remove_prefix(close + 1);
  }
  return result;
}

std::string host_name(const HostPattern& pattern, int index) {
  std::string name = pattern.pieces.front();
  for (std::size_t i = 1; i < pattern.pieces.size(); ++i) {
    name += std::to_string(index);
    name += pattern.pieces[i];
  }
  return name;
}

/// Entry `i` of the list, an IPv6 address in its one usual spelling; empty if the list is shorter.
std::string address_at(const Texts& list, std::size_t i) {
  if (i >= list.size()) return "";
  return docker::is_ipv6(list[i].value) ? docker::address_text(*docker::parse_subnet(list[i].value)) : list[i].value;
}

bool is_dual_stack(const Texts& list) {
  return list.size() == 2 && docker::is_ipv6(list[0].value) != docker::is_ipv6(list[1].value);
}

const PoolSpec* defaults_of(const Spec& spec, model::Role role) {
  if (!spec.defaults) return nullptr;
  const DefaultsSpec& defaults = *spec.defaults;
  const std::optional<PoolSpec>& found = role == model::Role::manager ? defaults.managers
                                         : role == model::Role::loadbalancer
                                             ? (defaults.loadbalancer ? defaults.loadbalancer : defaults.loadbalancers)
                                         : role == model::Role::worker ? defaults.workers
                                                                       : defaults.services;
  return found ? &*found : nullptr;
}

const PoolSpec* machine_defaults(const Spec& spec, const PoolSpec& pool, model::Role role) {
  if (pool.defaults) role = pool.defaults->value == "managers" ? model::Role::manager : model::Role::worker;
  return defaults_of(spec, role);
}

template <class T>
const T& either(const T& own, const PoolSpec* defaults, T PoolSpec::*member) {
  return own || !defaults ? own : defaults->*member;
}

model::Availability availability_of(const Resolver& resolver, const PoolSpec& spec, const PoolSpec* defaults,
                                    model::Role role) {
  const Text& written = either(spec.availability, defaults, &PoolSpec::availability);
  for (const model::Availability each : {model::Availability::active, model::Availability::pause})
    if (written && written->value == model::name_of(each)) return each;
  if (written) return model::Availability::drain;
  const std::optional<StackSpec>& stack = resolver.spec.stack;
  const bool managers_work =
      !resolver.roles.worker || (stack && std::ranges::count(stack->on, "manager", &Located<std::string>::value) > 0);
  return role == model::Role::manager && !managers_work ? model::Availability::drain : model::Availability::active;
}

void copy_sizes(model::Pool& pool, const PoolSpec& spec, const PoolSpec& of_place, const PoolSpec* defaults) {
  const auto nearest = [&](auto member) { return either(either(spec.*member, &of_place, member), defaults, member); };
  if (const Number& cpus = nearest(&PoolSpec::cpus)) pool.cpus = cpus->value;
  if (const Integer& memory = nearest(&PoolSpec::memory)) pool.memory = memory->value;
  if (const Text& arch = nearest(&PoolSpec::arch)) pool.arch = arch->value;
  pool.instance_type = text_of(nearest(&PoolSpec::instance_type));
  if (const Text& os = either(spec.os, defaults, &PoolSpec::os)) pool.os = os->value;
  if (const Integer& requests = either(spec.requests, defaults, &PoolSpec::requests)) pool.requests = requests->value;
  const IntegerMap& generic = spec.generic.empty() && defaults ? defaults->generic : spec.generic;
  for (const IntegerEntry& entry : generic) pool.generic.emplace_back(entry.key.value, entry.value.value);
  std::sort(pool.generic.begin(), pool.generic.end());
}

/// An entry of a list or map, besides its texts.
constexpr std::size_t kBytesOfEntry = 64;

std::size_t bytes_of(const model::Pool& pool) {
  std::size_t bytes = pool.arch.size() + pool.engine.size() + pool.instance_type.size();
  for (const auto& [key, value] : pool.labels) bytes += kBytesOfEntry + key.size() + value.size();
  for (const auto& [kind, amount] : pool.generic) bytes += kBytesOfEntry + kind.size();
  return bytes;
}

model::Pool make_pool(Resolver& resolver, const PoolSpec& spec, model::PlaceIndex place, model::Role role,
                      const Inherited& inherited) {
  const PoolSpec* defaults = machine_defaults(resolver.spec, spec, role);
  model::Pool pool;
  pool.place = place;
  pool.role = role;
  pool.name = text_of(spec.name);
  pool.where = spec.where;
  pool.availability = availability_of(resolver, spec, defaults_of(resolver.spec, role), role);
  pool.is_drained_by_default = pool.availability == model::Availability::drain &&
                               !either(spec.availability, defaults_of(resolver.spec, role), &PoolSpec::availability);
  pool.in_swarm = resolver.cluster.control == model::Control::centralized && !inherited.edge;
  copy_sizes(pool, spec, inherited.machines, defaults);
  TextMap labels = defaults ? defaults->labels : TextMap{};
  labels.insert(labels.end(), inherited.labels.begin(), inherited.labels.end());
  labels.insert(labels.end(), spec.labels.begin(), spec.labels.end());
  check_labels(resolver, spec.labels);
  pool.labels = merge_labels(labels);
  if (const Text& engine = either(spec.engine, defaults, &PoolSpec::engine))
    pool.engine = engine->value;
  else if (!inherited.engine.empty())
    pool.engine = inherited.engine;
  else if (resolver.spec.cluster && resolver.spec.cluster->engine)
    pool.engine = resolver.spec.cluster->engine->value;
  if (spec.weight) pool.weight = static_cast<int>(spec.weight->value);
  if (spec.weight && role != model::Role::loadbalancer)
    resolver.decoder.error(
        "conflicting-keys", spec.weight->where,
        fmt::format("weight is the share of clients that DNS sends to a load balancer, and this is a {}",
                    model::name_of(role)));
  resolver.decoder.count_copy(spec.where, bytes_of(pool));
  pool.first_node = resolver.cluster.topology.nodes.next();
  return pool;
}

void join_domains(Resolver& resolver, const PoolSpec& spec, model::Role role) {
  const PoolSpec* defaults = machine_defaults(resolver.spec, spec, role);
  const auto pool = resolver.cluster.topology.pools.next();
  const Texts& domains = spec.domains.empty() && defaults ? defaults->domains : spec.domains;
  for (const Located<std::string>& domain : domains) {
    resolver.decoder.count_copy(spec.where, kBytesOfEntry + domain.value.size());
    resolver.memberships.push_back({domain, {}, pool});
  }
}

const std::string& id_of(const Resolver& resolver, model::PlaceIndex place) {
  return resolver.cluster.topology.places[place].id;
}

bool is_match(std::string_view text) {
  if (docker::parse_cidr(text)) return true;
  constexpr std::string_view kPrefix = "engine.labels.";
  if (text.substr(0, kPrefix.size()) != kPrefix) return false;
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos) return false;
  return equals > kPrefix.size() && docker::is_label_key(text.substr(0, equals)) &&
         docker::is_label_value(text.substr(equals + 1));
}

void check_scaling(Resolver& resolver, const PoolSpec& spec, const model::Pool& pool, const std::string& id) {
  Decoder& decoder = resolver.decoder;
  const std::string name = fmt::format("the {} pool of {}", model::name_of(pool.role), id);
  if (spec.min && spec.max && spec.min->value > spec.max->value)
    decoder.error("out-of-range", spec.max->where, fmt::format("{}: max is below min", name));
  else if ((spec.max && pool.count > spec.max->value) || (spec.min && pool.count < spec.min->value))
    decoder.error("out-of-range", spec.count ? spec.count->where : spec.where,
                  fmt::format("{}: count {} lies outside min and max", name, pool.count));
  if (pool.role == model::Role::manager)
    decoder.error("conflicting-keys", spec.where,
                  fmt::format("{}: managers are Raft members and never scale by themselves (each dead one would still "
                              "count); drop min and max",
                              name));
  if (spec.hostname || !spec.address.empty() || !spec.public_address.empty())
    decoder.error("conflicting-keys", spec.where,
                  fmt::format("{}: a pool that scales has no host names and no addresses of its own; use match", name));
  if (spec.match && !is_match(spec.match->value))
    decoder.error("invalid-value", spec.match->where,
                  fmt::format("{}: match is a network such as \"10.0.16.0/20\", or engine.labels.KEY=VALUE", name));
}

std::string pattern_of(const Resolver& resolver, const PoolSpec& spec, model::PlaceIndex place, model::Role role) {
  if (spec.hostname) return spec.hostname->value;
  if (const PoolSpec* defaults = defaults_of(resolver.spec, role); defaults && defaults->hostname)
    return defaults->hostname->value;
  const auto& cluster = resolver.spec.cluster;
  if (cluster && cluster->hostname) return cluster->hostname->value;
  const bool rack = resolver.cluster.topology.places[place].level == model::Level::rack;
  return rack ? "{rack}-{role}-{index}" : "{zone}-{role}-{index}";
}

void name_nodes(Resolver& resolver, const PoolSpec& spec, const model::Pool& pool, model::PoolIndex index) {
  model::Topology& topology = resolver.cluster.topology;
  const std::string written = pattern_of(resolver, spec, pool.place, pool.role);
  const auto fields = static_cast<std::size_t>(std::ranges::count(written, '{'));
  resolver.decoder.count_copy(pool.where, written.size() + fields * id_of(resolver, pool.place).size());
  const std::string_view role = pool.name.empty() ? model::name_of(pool.role) : pool.name;
  if (spec.name && !spec.hostname && written.find("{role}") == std::string::npos)
    resolver.decoder.error("conflicting-keys", spec.name->where,
                           fmt::format("the name {} does not appear in the host names {}", pool.name, written),
                           "give this pool a hostname of its own, such as \"{zone}-{role}-{index}\"");
  const HostPattern pattern = expand_pattern(topology, resolver.cluster.name, written, pool.place, role);
  int own = 0;
  int& next = spec.name ? own : resolver.next_index[{pool.place, pool.role, written}];
  bool reported = false;
  for (std::size_t i = 0; i < static_cast<std::size_t>(pool.count); ++i) {
    model::Node node{host_name(pattern, ++next), index, "", ""};
    resolver.decoder.count_copy(pool.where, node.id.size());
    node.address = address_at(spec.address, i);
    node.public_address = address_at(spec.public_address, i);
    if (node.id.size() > 63 && !reported) {
      reported = true;
      resolver.decoder.error("invalid-name", pool.where,
                             fmt::format("the host name {} of {} has {} characters, a host name has at most 63; set "
                                         "cluster.hostname to a shorter pattern",
                                         node.id, id_of(resolver, pool.place), node.id.size()));
    }
    topology.nodes.push_back(std::move(node));
  }
}

void count_nodes(Resolver& resolver, const model::Pool& pool) {
  if (pool.role == model::Role::manager) resolver.managers += pool.count;
  if (resolver.managers > text::kMostManagers)
    resolver.decoder.refuse(pool.where,
                            fmt::format("{}{} has {} managers, at most {} are planned",
                                        resolver.managers > pool.count ? "the spec up to " : "",
                                        id_of(resolver, pool.place), resolver.managers, text::kMostManagers),
                            "a Swarm works best with 3 to 7");
  resolver.nodes += pool.count;
  if (resolver.nodes > text::kMostNodes)
    resolver.decoder.refuse(pool.where,
                            fmt::format("the spec has more than {} nodes: that many are not planned", text::kMostNodes),
                            "check the numbers of nodes");
}

void check_addresses(Resolver& resolver, const PoolSpec& spec, const model::Pool& pool) {
  const auto check = [&](const Texts& list, std::string_view key) {
    if (list.empty() || static_cast<int>(list.size()) == pool.count) return;
    resolver.decoder.error(
        "invalid-value", list[0].where,
        fmt::format("{}: {} has {} entries for {} nodes", id_of(resolver, pool.place), key, list.size(), pool.count));
  };
  check(spec.address, "address");
  if (!spec.role || !is_dual_stack(spec.public_address)) check(spec.public_address, "public");
}

void check_edge(Resolver& resolver, const model::Pool& pool, const Inherited& inherited) {
  if (!inherited.edge || (pool.role != model::Role::manager && pool.role != model::Role::worker)) return;
  resolver.decoder.error("invalid-place", pool.where,
                         fmt::format("{} is an edge and holds {}s: an edge is outside the Swarm and holds load "
                                     "balancers and services only",
                                     id_of(resolver, pool.place), model::name_of(pool.role)));
}

void add_pool(Resolver& resolver, const PoolSpec& spec, model::PlaceIndex place, model::Role role,
              const Inherited& inherited) {
  model::Pool pool = make_pool(resolver, spec, place, role, inherited);
  const bool scales = spec.min || spec.max;
  if (!spec.count && !spec.min && resolver.decoder.damaged.contains(spec.where)) return;
  if (!spec.count && !spec.min) {
    resolver.decoder.error(
        "missing-key", spec.where,
        fmt::format("{}: the pool of {}s has no count", id_of(resolver, place), model::name_of(role)));
    return;
  }
  pool.count = static_cast<int>(spec.count ? spec.count->value : spec.min->value);
  count_nodes(resolver, pool);
  if (pool.count == 0 && !scales) return;
  check_edge(resolver, pool, inherited);
  join_domains(resolver, spec, role);
  if (scales) {
    check_scaling(resolver, spec, pool, id_of(resolver, place));
    pool.scaling = model::Scaling{static_cast<int>(spec.min ? spec.min->value : 0),
                                  spec.max ? std::optional(static_cast<int>(spec.max->value)) : std::nullopt};
    if (spec.match) pool.match = spec.match->value;
  } else {
    if (spec.match)
      resolver.decoder.error("conflicting-keys", spec.match->where,
                             fmt::format("{}: match is for pools that scale by themselves (min, max); these nodes have "
                                         "host names",
                                         id_of(resolver, place)));
    check_addresses(resolver, spec, pool);
    name_nodes(resolver, spec, pool, resolver.cluster.topology.pools.next());
    pool.node_count = pool.count;
  }
  resolver.cluster.topology.pools.push_back(std::move(pool));
}

void add_machine(Resolver& resolver, const PoolSpec& spec, model::PlaceIndex place, const Inherited& inherited) {
  if (!spec.role || !spec.hostname) return;  // reported as missing
  const std::string& word = spec.role->value;
  const model::Role role = word == "manager"        ? model::Role::manager
                           : word == "loadbalancer" ? model::Role::loadbalancer
                           : word == "worker"       ? model::Role::worker
                                                    : model::Role::service;
  model::Pool pool = make_pool(resolver, spec, place, role, inherited);
  pool.count = pool.node_count = 1;
  count_nodes(resolver, pool);
  check_edge(resolver, pool, inherited);
  check_addresses(resolver, spec, pool);
  join_domains(resolver, spec, role);
  resolver.cluster.topology.nodes.push_back({spec.hostname->value, resolver.cluster.topology.pools.next(),
                                             address_at(spec.address, 0), address_at(spec.public_address, 0),
                                             address_at(spec.public_address, 1)});
  resolver.cluster.topology.pools.push_back(std::move(pool));
}

}  // namespace

void resolve_pools(Resolver& resolver, const PlaceSpec& spec, model::PlaceIndex place, const Inherited& inherited) {
  for (const PoolSpec& pool : spec.managers) add_pool(resolver, pool, place, model::Role::manager, inherited);
  for (const PoolSpec& pool : spec.loadbalancer) add_pool(resolver, pool, place, model::Role::loadbalancer, inherited);
  for (const PoolSpec& pool : spec.loadbalancers) add_pool(resolver, pool, place, model::Role::loadbalancer, inherited);
  for (const PoolSpec& pool : spec.workers) add_pool(resolver, pool, place, model::Role::worker, inherited);
  for (const PoolSpec& pool : spec.services) add_pool(resolver, pool, place, model::Role::service, inherited);
  for (const PoolSpec& node : spec.nodes) add_machine(resolver, node, place, inherited);
}

void check_defaults(Resolver& resolver) {
  const auto& defaults = resolver.spec.defaults;
  if (defaults && defaults->loadbalancer && defaults->loadbalancers)
    resolver.decoder.error("duplicate-name", std::max(defaults->loadbalancer->where, defaults->loadbalancers->where),
                           "defaults: loadbalancer and loadbalancers are the same role; keep one of them");
  for (model::Role role : {model::Role::manager, model::Role::loadbalancer, model::Role::worker, model::Role::service})
    if (const PoolSpec* of_role = defaults_of(resolver.spec, role)) check_labels(resolver, of_role->labels);
}

}  // namespace planner::layout
