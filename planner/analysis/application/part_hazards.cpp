#include "planner/analysis/application/part_hazards.hpp"

#include <algorithm>
#include <set>

#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/base/catalogue/proxy_labels.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/local_image.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::application {
namespace {

/// Returns the stores, and the services that a service other than a proxy uses. Their clients need no route and no
/// published port.
std::set<std::string_view> used_inside(const model::Cluster& cluster) {
  std::set<std::string_view> names;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i) {
    const model::ServiceRole& role = cluster.roles[i];
    if (role.store) names.insert(cluster.services[i].declared_name());
    if (!role.proxy && role.optional == model::Optional::no) names.insert(role.uses.begin(), role.uses.end());
  }
  return names;
}

/// Returns true if the service asks a proxy to pass it the requests for a name or a path, on the service or on its
/// containers.
bool has_public_route(const model::Service& service) {
  const auto is_route = [](const model::Pair& pair) {
    return (catalogue::label_names_hosts(*pair.name) || (pair.name == "VIRTUAL_HOST" && pair.has_value())) &&
           pair.value->find("localhost") == std::string::npos;
  };
  return std::ranges::any_of(service.labels, is_route) || std::ranges::any_of(service.env, is_route) ||
         std::ranges::any_of(stackfile::read_pairs(service.other_keys.get("labels")), is_route);
}

/// Returns the services with a public route, which has clients of its own even if other services use them too. Stores
/// are left out, because the route of a store leads only to its console.
std::set<std::string_view> used_through_proxy(const model::Cluster& cluster) {
  std::set<std::string_view> names;
  for (std::size_t i = 0; i < cluster.roles.size(); ++i)
    if (!cluster.roles[i].store && has_public_route(cluster.services[i]))
      names.insert(cluster.services[i].declared_name());
  return names;
}

}  // namespace

HazardsByService hazards_by_service(const model::Cluster& cluster) {
  if (cluster.hazards.empty()) return {};
  const std::set<std::string_view> inside = used_inside(cluster);
  const std::set<std::string_view> routed = used_through_proxy(cluster);
  std::set<std::string_view> disposable;
  for (const model::Service& service : cluster.services)
    if (stackfile::stated_reach(service) == stackfile::DataReach::none) disposable.insert(service.declared_name());
  HazardsByService all;
  for (model::Hazard hazard : cluster.hazards) {
    const bool decides = hazard.kind != text::Bearing::Kind::condition;
    if (decides && hazard.harm == model::Harm::comeback && disposable.contains(hazard.service)) continue;
    const bool breaks_public_route = hazard.at_balancer || (hazard.on_route && routed.contains(hazard.service));
    if (decides && hazard.harm == model::Harm::reach && inside.contains(hazard.service) && !breaks_public_route) {
      hazard.kind = text::Bearing::Kind::condition;
      hazard.condition = {hazard.rule, "no client outside the Swarm has to reach {}", {hazard.service}};
    }
    all[hazard.service].push_back(std::move(hazard));
  }
  return all;
}

const model::Hazard* worst_hazard(const std::vector<model::Hazard>& hazards) {
  const auto worst = std::ranges::max_element(
      hazards, {}, [](const model::Hazard& each) { return std::pair(each.kind, each.harm != model::Harm::comeback); });
  return worst == hazards.end() || worst->kind == text::Bearing::Kind::condition ? nullptr : &*worst;
}

bool prevents_tasks(const model::Hazard* hazard, bool seen) {
  return hazard != nullptr && hazard->harm != model::Harm::comeback && hazard->kind != text::Bearing::Kind::doubt &&
         !seen;
}

void apply_hazard(const model::Hazard& hazard, bool seen, Group& group, Part& part) {
  const bool comeback = hazard.harm == model::Harm::comeback;
  if (!part.basis.hazard && (!comeback || part.kind == PartKind::service)) part.basis.hazard = hazard;
  if (comeback) {
    // The other tasks keep the service working through one loss.
    if (part.kind == PartKind::service && (group.count > 1 || part.is_member()))
      part.basis.conditions.push_back(
          {hazard.rule, "you restore the data and the membership of a lost task of {} yourself", {hazard.service}});
  } else if (prevents_tasks(&hazard, seen)) {
    group.count = 0;
  } else {
    part.uncertainties.always = {Cause::settings, hazard.why};
  }
}

/// Conditions on recovery at another node do not apply to a pinned service.
void add_conditions(const std::vector<model::Hazard>& hazards, Part& part) {
  const bool waits = part.service.pinned && !part.is_member();
  for (const model::Hazard& hazard : hazards)
    if (hazard.kind == text::Bearing::Kind::condition && !(waits && hazard.harm == model::Harm::comeback))
      part.basis.conditions.push_back(hazard.condition);
}

void add_local_image(const model::Service& service, Part& part) {
  if (!part.service.pinned && stackfile::has_local_image(service))
    part.basis.conditions.push_back(
        {"local-image",
         "you build or load {} on every node, because no registry has an image of that name",
         {text::shortened(*service.image)},
         {part.id}});
  else if (service.built && service.image->find_first_of("/$") != std::string::npos)  // need-not-kept has the others.
    part.basis.conditions.push_back({model::kBuiltCondition,
                                     "a registry has the image of {}, which Compose builds but a deploy does not",
                                     {part.id}});
}

void add_attempts_in_window(const model::Service& service, Part& part) {
  const auto is_limited = [](const Group& group) { return group.restarts_on && group.attempts > 0; };
  if (!part.service.pinned && std::ranges::any_of(part.members.groups, is_limited) &&
      service.restart->window.is_given())
    part.basis.conditions.push_back(
        {"replica-not-replaced", std::string(kAttemptsAreLeft), {part.id}, {}, kAmountOfAttempts});
}

}  // namespace planner::application
