#include "planner/input/stackfile/placement_constraints.hpp"

#include <algorithm>

#include "planner/base/docker/arch.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/node_match.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/model/node_labels.hpp"
#include "planner/base/text/ascii.hpp"

namespace planner::stackfile {
namespace {

template <class T>
void sort_unique(std::vector<T>& values) {
  std::sort(values.begin(), values.end());
  values.erase(std::unique(values.begin(), values.end()), values.end());
}

template <class T>
bool contains(const std::vector<T>& values, const T& value) {
  return std::find(values.begin(), values.end(), value) != values.end();
}

std::string is(std::string_view key, std::string_view value) { return std::string(key) + " == " + std::string(value); }
std::string is_not(std::string_view key, std::string_view value) {
  return std::string(key) + " != " + std::string(value);
}

/// Swarm knows managers and workers; a load balancer is a worker with the label role = loadbalancer.
void add_swarm_roles(const model::Service& service, const SwarmNodes& nodes, std::vector<model::Text>& constraints) {
  const auto leaves_out = [&](model::Role role) { return contains(nodes.roles, role) && !contains(service.on, role); };
  const bool managers = contains(service.on, model::Role::manager);
  const bool balancers = contains(service.on, model::Role::loadbalancer);
  const bool workers = contains(service.on, model::Role::worker);
  if (leaves_out(model::Role::manager)) constraints.push_back(is("node.role", "worker"));
  const bool others = leaves_out(model::Role::loadbalancer) || leaves_out(model::Role::worker);
  if (managers && !balancers && !workers) {
    if (others) constraints.push_back(is("node.role", "manager"));
    return;
  }
  if (leaves_out(model::Role::loadbalancer)) constraints.push_back(is_not("node.labels.role", "loadbalancer"));
  if (balancers && leaves_out(model::Role::worker)) constraints.push_back(is("node.labels.role", "loadbalancer"));
}

/// All constraints must hold, so "any of these" is written as "none of the others". A node without the label satisfies
/// every !=, which is why every node gets all labels.
void add_roles(const model::Service& service, const SwarmNodes& nodes, std::vector<model::Text>& constraints) {
  if (!nodes.role_labels) return add_swarm_roles(service, nodes, constraints);
  if (service.on.size() == 1) {
    constraints.push_back(is("node.labels.role", model::name_of(service.on.front())));
    return;
  }
  for (const model::Role role : nodes.roles)
    if (!contains(service.on, role)) constraints.push_back(is_not("node.labels.role", model::name_of(role)));
}

/// For one architecture, returns one constraint. For several, excludes those that some node has and the image lacks. If
/// no node declares its architecture there is nothing to exclude, and only Swarm's platform filter remains; it reads
/// the image's manifest at deploy time.
void add_archs(const model::Service& service, const SwarmNodes& nodes, std::vector<model::Text>& constraints) {
  std::vector<std::string> wanted;
  for (const std::string& arch : service.arch) wanted.emplace_back(docker::reported_arch(arch));
  sort_unique(wanted);
  if (wanted.size() == 1) {
    constraints.push_back(is("node.platform.arch", wanted.front()));
  } else if (!wanted.empty()) {
    for (const std::string& arch : nodes.archs)
      if (!contains(wanted, arch)) constraints.push_back(is_not("node.platform.arch", arch));
  }
}

bool is_populated(const model::Pool& pool) { return pool.in_swarm && (pool.count > 0 || pool.scaling.has_value()); }

}  // namespace

SwarmNodes swarm_nodes(const model::Topology& topology) {
  SwarmNodes nodes;
  bool roles[4] = {};
  for (const model::Pool& pool : topology.pools) {
    if (!is_populated(pool)) continue;
    roles[static_cast<std::size_t>(pool.role)] = true;
    const std::string arch(docker::reported_arch(pool.arch));
    if (!arch.empty() && !contains(nodes.archs, arch)) nodes.archs.push_back(arch);
  }
  std::sort(nodes.archs.begin(), nodes.archs.end());
  for (const model::Role role :
       {model::Role::manager, model::Role::loadbalancer, model::Role::worker, model::Role::service})
    if (roles[static_cast<std::size_t>(role)]) nodes.roles.push_back(role);
  nodes.levels = model::level_labels(topology);
  nodes.role_labels = !topology.as_labelled;
  const auto has_zone = [](const model::Pool& pool) { return !docker::label_of(pool.labels, "zone").empty(); };
  nodes.zone_label = !topology.as_labelled || topology.labels_unknown || std::ranges::any_of(topology.pools, has_zone);
  return nodes;
}

/// A variable may name any node, a manager too.
bool names_nodes(const std::string& written) {
  const std::optional<docker::Constraint> constraint =
      docker::parse_constraint(docker::with_variables_as(written, "manager"));
  if (!constraint) return docker::holds_variable(written);
  const std::string key = text::lower_case(constraint->key);
  const std::string value = text::lower_case(constraint->value);
  if (key == "node.role") return constraint->equal ? value == "manager" : value == "worker";
  return constraint->equal && (key == "node.id" || key == "node.hostname" || key == "node.ip" ||
                               key.starts_with("node.labels.") || key.starts_with("engine.labels."));
}

bool picks_nodes(const model::Text& constraint) {
  const std::string key = text::lower_case(constraint->substr(0, constraint->find_first_of("=!")));
  const auto has = [&](std::string_view word) { return key.find(word) != std::string::npos; };
  const std::optional<docker::Constraint> parsed = docker::parse_constraint(*constraint);
  const bool names_role = parsed && parsed->key == "node.labels.role" &&
                          (parsed->value == "manager" || parsed->value == "worker" || parsed->value == "loadbalancer");
  return !has("node.role") && !has("node.platform.") && !has("engine.labels.") && !names_role;
}

std::vector<model::Text> constraints_of(const model::Service& service, const SwarmNodes& nodes) {
  std::vector<model::Text> constraints;
  add_roles(service, nodes, constraints);
  std::erase_if(constraints, [&](const model::Text& role) {
    return std::ranges::any_of(service.constraints, [&](const model::Text& own) { return own && *own == *role; });
  });
  constraints.insert(constraints.end(), service.constraints.begin(), service.constraints.end());
  add_archs(service, nodes, constraints);
  return constraints;
}

std::vector<model::PoolIndex> eligible_pools(const model::Topology& topology, const model::Service& service,
                                             const SwarmNodes& nodes) {
  if (!nodes.eligible) nodes.eligible = std::make_shared<EligibleNodes>(topology);
  model::Service deployed;
  deployed.constraints = constraints_of(service, nodes);
  std::vector<model::PoolIndex> pools;
  for (const NodeRange& run : nodes.eligible->of(deployed).runs)
    if (const model::Pool& pool = topology.pools[run.pool];
        pool.availability == model::Availability::active && contains(service.on, pool.role))
      pools.push_back(run.pool);
  sort_unique(pools);
  return pools;
}

bool asks_only_for_places(const model::Service& service) {
  const auto is_place = [](const model::Text& constraint) {
    const std::optional<docker::Constraint> asked = docker::parse_constraint(*constraint);
    const std::string label = asked ? text::lower_case(asked->key.substr(asked->key.rfind('.') + 1)) : "";
    return label == "region" || label == "zone" || label == "az" || label == "rack" || label == "datacenter" ||
           label == "dc";
  };
  return std::ranges::any_of(service.constraints, is_place) &&
         std::ranges::all_of(service.constraints,
                             [&](const model::Text& each) { return !picks_nodes(each) || is_place(each); });
}

}  // namespace planner::stackfile
