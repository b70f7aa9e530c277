// Services: replicas, nodes, and the settings that Swarm expects.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/docker/constraint.hpp"
#include "planner/layout/place_names.hpp"
#include "planner/layout/resolve.hpp"
#include "planner/layout/service_parts.hpp"
#include "planner/text/ascii.hpp"
#include "planner/text/size_limits.hpp"

namespace planner::layout {
namespace {

void resolve_scale(Resolver& resolver, const ServiceSpec& spec, model::Service& service) {
  Decoder& decoder = resolver.decoder;
  const bool global = spec.global && spec.global->value;
  const bool from_compose = resolver.spec.stack && !resolver.spec.stack->compose.empty();
  const int written = (spec.replicas ? 1 : 0) + (spec.per_zone ? 1 : 0) + (global ? 1 : 0);
  service.scale_written = written != 0;
  if (written != 1 && !(written == 0 && (from_compose || decoder.damaged.contains(spec.where))))
    decoder.error(written == 0 ? "missing-key" : "conflicting-keys", spec.where,
                  fmt::format("services.{}: exactly one of replicas, per_zone and global = true is needed, found "
                              "{}",
                              spec.key, written == 0 ? "none" : fmt::format("{} of them", written)));
  if (spec.strict_zone && spec.strict_zone->value && !spec.replicas && (written != 0 || !from_compose))
    decoder.error("conflicting-keys", spec.strict_zone->where,
                  fmt::format("services.{}: strict_zone fixes replicas to zones, so it needs replicas", spec.key));
  if (resolver.cluster.topology.as_labelled && (spec.per_zone || (spec.strict_zone && spec.strict_zone->value)))
    decoder.error(
        "conflicting-keys", spec.where,
        fmt::format("services.{}: {} ties tasks to zones by the label zone, which place_labels = false leaves "
                    "out; use replicas and spread",
                    spec.key, spec.per_zone ? "per_zone" : "strict_zone"));
  service.scale = global ? model::Scale::global : spec.per_zone ? model::Scale::per_zone : model::Scale::replicas;
  if (spec.replicas) service.count = static_cast<int>(spec.replicas->value);
  if (spec.per_zone) service.count = static_cast<int>(spec.per_zone->value);
  service.strict_zone = spec.strict_zone && spec.strict_zone->value;
  service.edge = spec.edge && spec.edge->value;
  if (spec.max_per_node) service.max_per_node = static_cast<int>(spec.max_per_node->value);
}

void resolve_roles(Resolver& resolver, const ServiceSpec& spec, model::Service& service) {
  for (const Located<std::string>& role : spec.on) {
    service.on.push_back(role_named(role.value).value_or(model::Role::service));
    if ((service.on.back() == model::Role::service) != (resolver.cluster.control == model::Control::decentralized))
      resolver.decoder.error("conflicting-keys", role.where,
                             fmt::format("services.{}: it cannot run on nodes of role {}: the plan is {}", spec.key,
                                         role.value, model::name_of(resolver.cluster.control)));
  }
  std::sort(service.on.begin(), service.on.end());
  service.on.erase(std::unique(service.on.begin(), service.on.end()), service.on.end());
  service.on_written = !service.on.empty();
  if (service.on_written) return;
  const bool decentralized = resolver.cluster.control == model::Control::decentralized;
  service.on.push_back(decentralized           ? model::Role::service
                       : resolver.roles.worker ? model::Role::worker
                                               : model::Role::manager);
}

void resolve_constraints(Resolver& resolver, const ServiceSpec& spec, model::Service& service) {
  for (const Located<std::string>& constraint : spec.constraints) {
    if (!docker::parse_constraint(constraint.value))
      resolver.decoder.error("invalid-value", constraint.where,
                             fmt::format("services.{}.where: \"{}\" is no Swarm constraint: write KEY == VALUE or KEY "
                                         "!= VALUE, such as node.labels.disk == ssd",
                                         spec.key, constraint.value));
    service.constraints.push_back(constraint.value);
    service.constraint_where.push_back(constraint.where);
  }
}

void resolve_spread(Resolver& resolver, const ServiceSpec& spec, model::Service& service) {
  service.spread_written = spec.spread.has_value();
  service.spread_where = spec.spread ? spec.spread->where : spec.where;
  if (!spec.spread) {
    service.spread = {"zone"};
    return;
  }
  for (const Located<std::string>& key : spec.spread->items) {
    if (key.value.empty() || !docker::is_label_key("node.labels." + key.value))
      resolver.decoder.error("invalid-name", key.where,
                             fmt::format("services.{}.spread: \"{}\" is no label key: zone, region, or one of your "
                                         "node labels",
                                         spec.key, key.value));
    service.spread.push_back(key.value);
  }
}

void check_name(Resolver& resolver, const ServiceSpec& spec) {
  const std::string full = resolver.cluster.name + "_" + spec.key;
  if (full.size() <= 63) return;
  resolver.decoder.error("invalid-name", spec.where,
                         fmt::format("services.{}: the Swarm's name for it, {}, has {} characters, at most 63 are "
                                     "allowed",
                                     spec.key, full, full.size()));
}

model::Service make_service(Resolver& resolver, const ServiceSpec& spec) {
  model::Service service;
  service.name = spec.key;
  service.where = spec.where;
  if (spec.image)
    service.image = spec.image->value;
  else if ((!resolver.spec.stack || resolver.spec.stack->compose.empty()) &&
           !resolver.decoder.damaged.contains(spec.where))
    resolver.decoder.error("missing-key", spec.where, fmt::format("services.{}: image is missing", spec.key));
  check_name(resolver, spec);
  resolve_scale(resolver, spec, service);
  resolve_roles(resolver, spec, service);
  resolve_constraints(resolver, spec, service);
  resolve_spread(resolver, spec, service);
  copy_service_parts(resolver.decoder, spec, service);
  return service;
}

/// Swarm ignores the case of service names.
void check_case(Resolver& resolver) {
  std::map<std::string, const ServiceSpec*> seen;
  for (const ServiceSpec& spec : resolver.spec.services) {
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

void resolve_services(Resolver& resolver) {
  check_case(resolver);
  resolver.cluster.services.reserve(resolver.spec.services.size());
  for (const ServiceSpec& spec : resolver.spec.services)
    resolver.cluster.services.push_back(make_service(resolver, spec));
  if (!resolver.spec.stack) return;
  const Texts& files = resolver.spec.stack->compose;
  if (files.size() > text::kMostComposeFiles)
    resolver.decoder.refuse(
        files[text::kMostComposeFiles].where,
        fmt::format("the spec names {} compose files, at most {} are read", files.size(), text::kMostComposeFiles),
        "merge them with docker compose config");
  for (const Located<std::string>& file : files) resolver.cluster.compose.push_back({file.value, file.where});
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
