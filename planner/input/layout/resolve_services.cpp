// Services: replicas, nodes, and the settings that Swarm expects.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/names.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/resolve.hpp"

namespace planner::layout {
namespace {

void resolve_scale(Resolver& resolver, const ServiceSpec& spec, bool from_compose, model::Service& service) {
  Decoder& decoder = resolver.decoder;
  const bool global = spec.global && spec.global->value;
  const int written = (service.replicas ? 1 : 0) + (spec.per_zone ? 1 : 0) + (global ? 1 : 0);
  if (written > 1)
    decoder.error("conflicting-keys", spec.where,
                  fmt::format("services.{}: at most one of replicas, per_zone and global = true is allowed, found {} "
                              "of them",
                              spec.key, written));
  if (written == 0 && !from_compose) service.replicas = {1, spec.where};
  if (spec.strict_zone && spec.strict_zone->value && !service.replicas && (written != 0 || !from_compose))
    decoder.error("conflicting-keys", spec.strict_zone->where,
                  fmt::format("services.{}: strict_zone fixes replicas to zones, so it needs replicas", spec.key));
  if (resolver.cluster.topology.as_labelled && (spec.per_zone || (spec.strict_zone && spec.strict_zone->value)))
    decoder.error(
        "conflicting-keys", spec.where,
        fmt::format("services.{}: {} ties tasks to zones by the label zone, which place_labels = false leaves "
                    "out; use replicas and spread",
                    spec.key, spec.per_zone ? "per_zone" : "strict_zone"));
  if (global) service.mode = {"global", spec.global->where};
  service.per_zone = spec.per_zone && !global;
  if (spec.per_zone) service.replicas = {spec.per_zone->value, spec.per_zone->where};
  service.strict_zone = spec.strict_zone && spec.strict_zone->value;
  service.edge = spec.edge && spec.edge->value;
}

constexpr const char* kHowToUseVariables = "to use variables here, write variables = \"deploy\" under [stack]";

/// Reports a text that Swarm refuses. One with variables is checked later, with their values.
void refuse_text(Resolver& resolver, const char* rule, const model::Text& text, std::string message) {
  const bool has_dollar = text->find('$') != std::string::npos;
  if (has_dollar && resolver.spec.stack && resolver.spec.stack->has_variables_at_deploy()) return;
  resolver.decoder.error(rule, text.where, std::move(message), has_dollar ? kHowToUseVariables : "");
}

void check_ports(Resolver& resolver, const ServiceSpec& spec) {
  for (const model::PortMapping& port : spec.service.ports)
    for (const model::Value<int>& number : {port.published, port.target})
      if (number.has_variable())
        refuse_text(resolver, "invalid-value", {number.written, number.where},
                    fmt::format("services.{}.ports: \"{}\" is not a port", spec.key, number.written));
}

void check_constraints(Resolver& resolver, const ServiceSpec& spec) {
  for (const model::Text& constraint : spec.service.constraints) {
    if (!docker::parse_constraint(*constraint))
      refuse_text(resolver, "invalid-value", constraint,
                  fmt::format("services.{}.where: \"{}\" is not a Swarm constraint: write KEY == VALUE or KEY "
                              "!= VALUE, such as node.labels.disk == ssd",
                              spec.key, *constraint));
  }
}

void resolve_spread(Resolver& resolver, const ServiceSpec& spec, model::Service& service) {
  service.spread_written = spec.spread.has_value();
  if (!spec.spread) {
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

void check_name(Resolver& resolver, const ServiceSpec& spec, const std::string& stack) {
  const std::string full = stack + "_" + spec.key;
  if (full.size() <= 63) return;
  resolver.decoder.error("invalid-name", spec.where,
                         fmt::format("services.{}: the Swarm's name for it, {}, has {} characters, at most 63 are "
                                     "allowed",
                                     spec.key, full, full.size()));
}

void check_mounts(Resolver& resolver, const ServiceSpec& spec) {
  for (const model::Mount& mount : spec.service.volumes) {
    if (mount.type == "bind" && !mount.source->starts_with('/'))
      refuse_text(resolver, "invalid-value", {*mount.source, mount.where},
                  fmt::format("services.{}: a bind mount needs a source that starts with /", spec.key));
    if (mount.type == "volume" && !mount.source->empty() && !docker::is_object_name(*mount.source))
      refuse_text(resolver, "invalid-name", {*mount.source, mount.where},
                  fmt::format("services.{}: \"{}\" is not a volume name", spec.key, *mount.source));
    if (mount.type == "tmpfs" && !mount.source->empty())
      resolver.decoder.error("conflicting-keys", mount.where,
                             fmt::format("services.{}: a tmpfs has no source", spec.key));
  }
}

void check_grants(Resolver& resolver, const ServiceSpec& spec, const std::vector<model::FileGrant>& grants,
                  std::string_view what) {
  for (const model::FileGrant& grant : grants)
    if (grant.source && !docker::is_object_name(*grant.source))
      refuse_text(resolver, "invalid-name", grant.source,
                  fmt::format("services.{}: \"{}\" is not a name of a {}: 1 to 64 of A-Z a-z 0-9 - _ ., the first and "
                              "last a letter or digit",
                              spec.key, *grant.source, what));
}

void set_label(model::Service& service, std::string_view key, std::string value, text::SourceRange where) {
  std::erase_if(service.labels, [&](const model::Pair& label) { return label.name == key; });
  service.labels.push_back({{std::string(key), where}, {std::move(value), where}});
}

/// A running Swarm does not know the quorums of the spec, so the label names their services.
void resolve_uses(const Resolver& resolver, const TextList& uses, model::Service& service) {
  std::vector<std::string> names;
  service.uses.emplace();
  for (const Located<std::string>& name : uses.items) {
    service.uses->emplace_back(name.value, name.where);
    const auto quorum = std::ranges::find(resolver.spec.quorums, name.value, &QuorumSpec::key);
    if (quorum == resolver.spec.quorums.end())
      names.push_back(name.value);
    else
      for (const Located<std::string>& member : quorum->services) names.push_back(member.value);
  }
  set_label(service, model::kUsesLabel, fmt::to_string(fmt::join(names, ",")), uses.where);
}

void make_dollars_text(yaml::YamlValue& value) {
  value.text = docker::escape_dollars(value.text);
  for (yaml::YamlValue& item : value.items) make_dollars_text(item);
  for (yaml::YamlField& entry : value.entries) make_dollars_text(entry.value);
}

/// Without a Swarm, `labels` are those of the container, in each of their forms.
model::ComposeKeys resolve_compose_keys(const Resolver& resolver, model::ComposeKeys keys, bool has_variables) {
  if (!has_variables) make_dollars_text(keys.tree);
  const auto labels = keys.written.find("labels");
  if (resolver.cluster.control == model::Control::decentralized && labels != keys.written.end() &&
      labels->second.size() == 1) {
    yaml::set(keys.tree, "labels", *yaml::take(*yaml::value_in(keys.tree, "deploy"), "labels"));
    if (yaml::is_empty(*keys.tree.get("deploy"))) yaml::take(keys.tree, "deploy");
  }
  return keys;
}

model::Service make_service(Resolver& resolver, const ServiceSpec& spec, const model::StackSource& stack) {
  model::Service service = spec.service;
  service.name = spec.key;
  service.where = spec.where;
  if (!service.image && stack.files.empty() && !resolver.decoder.damaged.contains(spec.where))
    resolver.decoder.error("missing-key", spec.where, fmt::format("services.{}: image is missing", spec.key));
  check_name(resolver, spec, stack.name);
  if (spec.compose)
    service.compose_keys = std::make_shared<const model::ComposeKeys>(
        resolve_compose_keys(resolver, *spec.compose, stack.variables_at_deploy));
  const bool has_scale =
      spec.compose && (spec.compose->written.contains("replicas") || spec.compose->written.contains("global"));
  resolve_scale(resolver, spec, !stack.files.empty() || has_scale, service);
  service.on_written = !spec.on.empty();
  service.on = service.on_written ? resolve_roles(resolver, spec.on, "services." + spec.key)
                                  : model::default_roles(resolver.cluster, &stack);
  check_constraints(resolver, spec);
  resolve_spread(resolver, spec, service);
  check_ports(resolver, spec);
  check_mounts(resolver, spec);
  check_grants(resolver, spec, service.secrets, "secret");
  check_grants(resolver, spec, service.configs, "config");
  if (spec.data) set_label(service, model::kDataLabel, spec.data->value, spec.data->where);
  if (spec.optional)
    set_label(service, model::kOptionalLabel, spec.optional->value ? "true" : "false", spec.optional->where);
  if (spec.uses) resolve_uses(resolver, *spec.uses, service);
  std::ranges::stable_sort(service.labels, {}, [](const model::Pair& label) { return std::tie(*label.name); });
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
