// Resolves the keys of a service that are the spec's own. The rest waits for the reader of compose files.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/layout/compose_values.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/resolve.hpp"
#include "planner/input/layout/short_names.hpp"
#include "planner/input/layout/undecided_dollars.hpp"

namespace planner::layout {
namespace {

/// Returns true if the table has the key, and no spec that extends it has another key for that setting.
bool is_in_force(const ServiceSpec& spec, std::string_view key) {
  return spec.compose.is_written_as(setting_of(key), key);
}

void resolve_scale(Resolver& resolver, const ServiceSpec& spec, model::Service& service) {
  if (spec.global && is_in_force(spec, "global")) {
    const bool is_global = spec.global->value && spec.compose.is_written_as("deploy.replicas", "global");
    service.mode = {model::mode_of(is_global, false), spec.global->where};
  }
  service.per_zone = spec.per_zone && is_in_force(spec, "per_zone");
  if (service.per_zone) service.replicas = {spec.per_zone->value, spec.per_zone->where};
  service.strict_zone = spec.strict_zone && spec.strict_zone->value;
  if (service.strict_zone && (service.per_zone || service.is_global())) {
    service.strict_zone = false;  // If it comes from a base, it goes with the replicas of that base.
    if (spec.strict_zone->where.file >= (service.per_zone ? spec.per_zone->where : spec.global->where).file)
      resolver.decoder.error(
          "conflicting-keys", spec.strict_zone->where,
          fmt::format("services.{}: strict_zone fixes replicas to zones, so it needs replicas", spec.key));
  }
  if (resolver.cluster.topology.as_labelled && (service.per_zone || service.strict_zone))
    resolver.decoder.error(
        "conflicting-keys", spec.where,
        fmt::format("services.{}: {} ties tasks to zones by the label zone, which place_labels = false leaves "
                    "out; use replicas and spread",
                    spec.key, service.per_zone ? "per_zone" : "strict_zone"));
}

void resolve_spread(Resolver& resolver, const ServiceSpec& spec, model::Service& service) {
  service.spread_written = spec.spread && is_in_force(spec, "spread");
  if (!service.spread_written) {
    service.preferences = {model::spread_over("zone", spec.where)};
    return;
  }
  for (const Located<std::string>& key : spec.spread->items) {
    if (key.value.empty() || !docker::is_label_key("node.labels." + key.value))
      resolver.decoder.error("invalid-name", key.where,
                             fmt::format("services.{}.spread: \"{}\" is not a label key: zone, region, or one of your "
                                         "node labels",
                                         spec.key, key.value));
    service.preferences.push_back(model::spread_over(key.value, key.where));
  }
}

/// A running Swarm does not know the quorums of the spec, so the label names their services.
std::string label_of_uses(const Resolver& resolver, const TextList& uses) {
  std::vector<std::string> names;
  for (const Located<std::string>& name : uses.items) {
    const auto quorum = std::ranges::find(resolver.spec.quorums, name.value, &QuorumSpec::key);
    if (quorum == resolver.spec.quorums.end())
      names.push_back(name.value);
    else
      for (const Located<std::string>& member : quorum->services) names.push_back(member.value);
  }
  return fmt::to_string(fmt::join(names, ","));
}

void add_own_labels(const Resolver& resolver, const ServiceSpec& spec, yaml::YamlValue& tree) {
  yaml::YamlValue labels = yaml::new_mapping({.where = spec.where});
  const auto add = [&](std::string_view key, std::string value, text::SourceRange where) {
    yaml::set(labels, key, yaml::new_text(std::move(value), {.where = where}));
  };
  if (spec.data) add(model::kDataLabel, spec.data->value, spec.data->where);
  if (spec.optional) add(model::kOptionalLabel, spec.optional->value ? "true" : "false", spec.optional->where);
  if (spec.uses) add(model::kUsesLabel, label_of_uses(resolver, *spec.uses), spec.uses->where);
  const yaml::YamlValue* deploy = tree.get("deploy");
  const yaml::YamlValue* written = deploy == nullptr ? nullptr : deploy->get("labels");
  const bool is_refused = (deploy != nullptr && !deploy->is_mapping()) || (written != nullptr && written->is_scalar());
  if (labels.entries.empty() || is_refused) return;
  yaml::YamlValue added = yaml::new_mapping({.where = spec.where});
  yaml::set(yaml::set(added, "deploy", yaml::new_mapping(added)), "labels", std::move(labels));
  extend_value(tree, std::move(added));
}

model::ComposeKeys resolve_compose_keys(const Resolver& resolver, const ServiceSpec& spec,
                                        const model::StackSource& stack) {
  model::ComposeKeys keys = spec.compose;
  if (!stack.variables_at_deploy) make_dollars_text(keys.tree);
  if (is_in_force(spec, "arch")) yaml::take(keys.tree, "platform");
  add_own_labels(resolver, spec, keys.tree);
  return keys;
}

model::Service make_service(Resolver& resolver, const ServiceSpec& spec, const model::StackSource& stack) {
  model::Service service{.name = spec.key, .where = spec.where};
  if (stack.files.empty() && spec.compose.tree.find("image") == nullptr &&
      !resolver.decoder.damaged.contains(spec.where))
    resolver.decoder.error("missing-key", spec.where, fmt::format("services.{}: image is missing", spec.key));
  service.compose_keys = std::make_shared<const model::ComposeKeys>(resolve_compose_keys(resolver, spec, stack));
  resolve_scale(resolver, spec, service);
  resolve_spread(resolver, spec, service);
  service.constraints = constraints_of_places(resolver, spec);
  service.on_written = !spec.on.empty();
  service.on = service.on_written ? resolve_roles(resolver, spec.on, "services." + spec.key)
                                  : model::default_roles(resolver.cluster, &stack);
  if (is_in_force(spec, "arch")) service.arch = values_of(spec.arch);
  service.edge = spec.edge && spec.edge->value;
  if (spec.uses) {
    service.uses.emplace();
    for (const Located<std::string>& name : spec.uses->items) service.uses->emplace_back(name.value, name.where);
  }
  return service;
}

/// Swarm ignores the case of service names.
void check_case(Resolver& resolver, const std::deque<ServiceSpec>& tables) {
  std::map<std::string, const ServiceSpec*> seen;
  for (const ServiceSpec& spec : tables) {
    const std::string lower = text::lower_case(spec.key);
    const auto [first, fresh] = seen.emplace(lower, &spec);
    if (!fresh)
      resolver.decoder.error(
          "duplicate-name", spec.where,
          fmt::format("services.{} and services.{} (line {}) differ only in case: Swarm takes them for "
                      "one service",
                      spec.key, first->second->key, first->second->where.line));
  }
}

}  // namespace

std::vector<model::Role> resolve_roles(Resolver& resolver, const Texts& on, std::string_view table) {
  std::set<model::Role> roles;
  for (const Located<std::string>& name : on) {
    const model::Role role = role_named(name.value).value_or(model::Role::service);
    if ((role == model::Role::service) != (resolver.cluster.control == model::Control::decentralized))
      resolver.decoder.error("conflicting-keys", name.where,
                             fmt::format("{}: it cannot run on nodes of role {}: the plan is {}", table, name.value,
                                         model::name_of(resolver.cluster.control)));
    roles.insert(role);
  }
  return {roles.begin(), roles.end()};
}

std::vector<model::Service> resolve_services(Resolver& resolver, const std::deque<ServiceSpec>& tables,
                                             const model::StackSource& stack) {
  check_case(resolver, tables);
  std::vector<model::Service> services;
  services.reserve(tables.size());
  for (const ServiceSpec& spec : tables) services.push_back(make_service(resolver, spec, stack));
  return services;
}

namespace {

bool gives_figures(const PlaceSpec& place) {
  const auto any = [](const std::vector<PlaceSpec>& places) {
    return std::any_of(places.begin(), places.end(), gives_figures);
  };
  return place.availability || any(place.places) || any(place.racks);
}

}  // namespace

void note_written(Resolver& resolver) {
  const Spec& spec = resolver.spec;
  resolver.cluster.written = {
      .availability = spec.availability || std::any_of(spec.places.begin(), spec.places.end(), gives_figures),
      .dns = spec.dns.has_value(),
      .storage = spec.storage.has_value(),
      .database = spec.database.has_value(),
      .lint = spec.lint.has_value(),
  };
}

}  // namespace planner::layout
