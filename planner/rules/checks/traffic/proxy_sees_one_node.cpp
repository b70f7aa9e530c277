// Reports a proxy that finds its routes among the containers on its own node.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/model/split_defaults.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/traefik/traefik_labels.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/container_proxies.hpp"
#include "planner/rules/services/service_constraints.hpp"
#include "planner/rules/services/traefik_services.hpp"

namespace planner::rules::proxy_sees_one_node {
namespace {

/// A plan constrains its services to the workers by a label.
bool is_on_workers(const model::Service& service) {
  return held_to_role(service, "worker") != nullptr ||
         std::ranges::any_of(service.constraints,
                             [](const model::Text& each) { return each == "node.labels.role == worker"; });
}

bool never_meet(const model::Service& one, const model::Service& other) {
  return (held_to_role(one, "manager") != nullptr && is_on_workers(other)) ||
         (held_to_role(other, "manager") != nullptr && is_on_workers(one));
}

/// Returns true if each node that runs the proxy has a task of the service too, as far as the constraints show.
bool always_meet(const model::Service& proxy, const model::Service& service) {
  const auto proxy_has = [&](const model::Text& constraint) {
    const std::optional<docker::Constraint> own = docker::parse_constraint(*constraint);
    return std::ranges::any_of(proxy.constraints, [&](const model::Text& each) {
      const std::optional<docker::Constraint> its = docker::parse_constraint(*each);
      return own && its ? own->key == its->key && own->value == its->value && own->equal == its->equal
                        : *each == *constraint;
    });
  };
  const auto leaves_out_no_proxy = [&](const model::Text& each) {
    return each->starts_with("node.platform.os") || proxy_has(each);
  };
  if (service.is_global()) return std::ranges::all_of(service.constraints, leaves_out_no_proxy);
  return std::ranges::any_of(service.constraints,
                             [&](const model::Text& each) { return is_pin(each) && proxy_has(each); });
}

/// Returns the reason why the proxy does not pass requests to the service. The kind is `none` if the proxy passes them,
/// or is not asked to.
text::Bearing bearing_on(const model::Service& proxy, const model::Service& service, const yaml::YamlField& written) {
  const bool on_service = traefik::route_label(model::split_defaults(service.labels)) != nullptr;
  const bool on_containers =
      traefik::route_label(model::split_defaults(stackfile::read_pairs(written.value.get("labels")))) != nullptr;
  const bool covered = on_service && traefik::providers_of(proxy).services;
  if (&service == &proxy || covered || (!on_service && !on_containers) ||
      (on_containers && always_meet(proxy, service)))
    return {text::Bearing::Kind::none};
  if (!service.ports.empty()) return {text::Bearing::Kind::condition};
  const std::string sees = fmt::format(
      "{} has the provider docker, which reads only the labels of the containers on its own node", proxy.name);
  if (!on_containers) return {text::Bearing::Kind::certain, sees + ", and not deploy.labels"};
  if (never_meet(proxy, service)) return {text::Bearing::Kind::certain, sees + ", and the two never share a node"};
  return {text::Bearing::Kind::doubt, sees + ", so requests arrive only while Swarm happens to run both on one node"};
}

/// Returns the services of all files that have the provider docker. Returns none if another proxy has only the provider
/// swarm, because labels do not say for which proxy they are.
std::vector<const model::Service*> proxies_of_containers(const FileAndLayout& in) {
  std::vector<const model::Service*> proxies;
  for (const model::Service* proxy : traefiks_for(in)) {
    const traefik::Providers providers = traefik::providers_of(*proxy);
    if (providers.services && !providers.containers) return {};
    if (providers.containers) proxies.push_back(proxy);
  }
  return proxies;
}

std::vector<text::Finding> behind_traefik(const FileAndLayout& in) {
  const std::vector<model::Service>& services = in.stack.services;
  const std::vector<const model::Service*> proxies = proxies_of_containers(in);
  if (proxies.empty()) return {};
  std::vector<text::Finding> findings;
  for (std::size_t i = 0; i < services.size(); ++i) {
    const yaml::YamlField& written = stackfile::written_services(in.stack)[i];
    const model::Service* proxy = std::ranges::min(proxies, {}, [&](const model::Service* each) {
      return std::pair(bearing_on(*each, services[i], written).kind, each->name);
    });
    text::Bearing bearing = bearing_on(*proxy, services[i], written);
    if (bearing.kind == text::Bearing::Kind::none) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = text::service_that(
             services[i].name,
             {fmt::format("has a route in {}, whose Docker provider sees only the containers on its own node",
                          proxy->name),
              "requests get 404 unless both run on the same node"}),
         .where = services[i].where,
         .place = services[i].name,
         .help = fmt::format(
             "run {} on a manager with --providers.swarm in place of --providers.docker (in Traefik 2, add "
             "--providers.docker.swarmMode=true), and write the routes with their ports under deploy.labels",
             proxy->name),
         .bearing = std::move(bearing)});
  }
  return findings;
}

text::Bearing bearing_behind(const model::Service& proxy, const model::Service& service) {
  if (&service == &proxy || always_meet(proxy, service)) return {text::Bearing::Kind::none};
  if (!service.ports.empty())
    return {text::Bearing::Kind::condition, fmt::format("no client has to reach {{}} through {}", proxy.name)};
  const std::string sees = fmt::format("{} sees only the containers on its own node", proxy.name);
  if (never_meet(proxy, service)) return {text::Bearing::Kind::certain, sees + ", and the two never share a node"};
  return {text::Bearing::Kind::doubt, sees + ", so requests arrive only while Swarm happens to run both on one node"};
}

/// `proxies` are all of this kind. Without one, the proxy is in another stack, and may be a program that knows Swarm.
std::optional<text::Finding> finding_behind(const ContainerProxy& kind,
                                            const std::vector<const model::Service*>& proxies,
                                            const model::Service& service) {
  text::Finding finding{.severity = text::Severity::info, .where = service.where, .place = service.name};
  finding.help = std::string(kind.help);
  if (proxies.empty()) {
    finding.message = text::service_that(
        service.name, fmt::format("asks for a route with {}, but {} sees only the containers on its own node",
                                  kind.sign, kind.program));
    finding.bearing = {text::Bearing::Kind::condition,
                       fmt::format("the proxy that reads {} sees the containers of {{}} on every node", kind.sign)};
    return service.is_global() ? std::nullopt : std::optional(finding);
  }
  const model::Service* proxy =
      std::ranges::min(proxies, {}, [&](const model::Service* each) { return bearing_behind(*each, service).kind; });
  finding.severity = text::Severity::warning;
  finding.message = text::service_that(
      service.name, {fmt::format("has a route in {}, which sees only the containers on its own node", proxy->name),
                     "requests fail unless both run on the same node"});
  finding.bearing = bearing_behind(*proxy, service);
  return finding.bearing.kind == text::Bearing::Kind::none ? std::nullopt : std::optional(finding);
}

void add_findings_behind(const ContainerProxy& kind, const FileAndLayout& in, std::vector<text::Finding>& findings) {
  std::vector<const model::Service*> routed;
  for (std::size_t i = 0; i < in.stack.services.size(); ++i)
    if (kind.asks(in.stack.services[i], stackfile::written_services(in.stack)[i]))
      routed.push_back(&in.stack.services[i]);
  if (routed.empty()) return;
  const std::vector<const model::Service*> proxies = services_running(kind, in);
  // The settings that ask for a route are left over from another setup.
  if (proxies.empty() && has_some_proxy(in.stack)) return;
  for (const model::Service* service : routed)
    if (std::optional<text::Finding> finding = finding_behind(kind, proxies, *service))
      findings.push_back(std::move(*finding));
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  if (in.layout.topology.nodes.size() == 1) return {};
  std::vector<text::Finding> findings = behind_traefik(in);
  for (const ContainerProxy& kind : container_proxies()) add_findings_behind(kind, in, findings);
  return findings;
}

}  // namespace planner::rules::proxy_sees_one_node
