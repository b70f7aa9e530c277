#include "planner/input/stackfile/placeholder_services.hpp"

#include <algorithm>
#include <initializer_list>

#include "planner/base/docker/read_value.hpp"
#include "planner/input/stackfile/zone_parts.hpp"

namespace planner::stackfile {
namespace {

// Traefik's dynamic configuration. Traefik reads it only from a provider, never from its command line. JSON would need
// twice as many quotes in a YAML string.
constexpr std::string_view kRoutes =
    "{http: {"
    "routers: {"
    "plain: {rule: 'PathPrefix(`/`)', entryPoints: [web], service: app}, "
    "secure: {rule: 'PathPrefix(`/`)', entryPoints: [websecure], service: app, tls: {}}}, "
    "services: {app: {loadBalancer: {servers: [{url: 'http://app:80'}]}}}}}";

constexpr std::string_view kStart =
    "printf '%s' \"$ROUTES\" >/tmp/routes.yml && exec traefik --entrypoints.web.address=:80 "
    "--entrypoints.websecure.address=:443 --providers.file.filename=/tmp/routes.yml";

/// The first of these roles that the Swarm has. Outside a Swarm, every host runs everything.
model::Role first_role(const SwarmNodes& nodes, std::initializer_list<model::Role> wanted) {
  for (const model::Role role : wanted)
    if (std::find(nodes.roles.begin(), nodes.roles.end(), role) != nodes.roles.end()) return role;
  return model::Role::service;
}

model::Service load_balancer(const SwarmNodes& nodes) {
  model::Service service;
  service.name = "loadbalancer";
  service.image = "traefik:3.6";
  service.on = {first_role(nodes, {model::Role::loadbalancer, model::Role::worker, model::Role::manager})};
  service.mode = "global";
  service.entrypoint = {"/bin/sh", "-c", std::string(kStart)};
  service.env = {{"ROUTES", std::string(kRoutes)}};
  service.ports = {{80, 80, "tcp", "host"}, {443, 443, "tcp", "host"}};
  service.placeholder = true;
  return service;
}

model::Service application(const model::Topology& topology, const SwarmNodes& nodes) {
  model::Service service;
  service.name = "app";
  service.image = docker::read_text("${APP_IMAGE:?set APP_IMAGE to the image of your application}");
  service.on = {first_role(nodes, {model::Role::worker, model::Role::manager, model::Role::loadbalancer})};
  service.preferences = {model::spread_over("zone")};
  service.placeholder = true;
  service.replicas = std::max(2, static_cast<int>(zones_of(topology, service, nodes).size()));
  return service;
}

}  // namespace

std::vector<model::Service> placeholder_services(const model::Topology& topology) {
  const SwarmNodes nodes = swarm_nodes(topology);
  return {load_balancer(nodes), application(topology, nodes)};
}

}  // namespace planner::stackfile
