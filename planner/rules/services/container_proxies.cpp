// Sources: github.com/nginx-proxy/docker-gen internal/generator/generator.go, which nginx-proxy and https-portal run,
// lists only containers. github.com/lucaslorentz/caddy-docker-proxy generator/generator.go lists services too.
#include "planner/rules/services/container_proxies.hpp"

#include <algorithm>

#include "planner/base/catalogue/service_product.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/systems/program_settings.hpp"

namespace planner::rules {
namespace {

bool has_variable_named(const model::Service& service, std::string_view name) {
  return std::ranges::any_of(service.env,
                             [&](const model::Pair& each) { return each.name == name && each.has_value(); });
}

/// People also give these image names to a plain nginx of their own, which has no access to a Docker Engine.
bool runs_docker_gen(const model::Service& service) {
  const auto has_socket = [&](std::string_view end) {
    return std::ranges::any_of(service.volumes, [&](const model::Mount& each) { return each.target->ends_with(end); });
  };
  const std::string image = catalogue::program_name(service);
  if (!systems::has_word(image, {"nginx-proxy", "docker-gen", "https-portal"}))
    return has_socket("/tmp/docker.sock") && systems::has_word(image, {"nginx", "proxy"});
  if (systems::has_word(image, {"companion", "manager", "swarm"})) return false;
  return has_socket("docker.sock") || has_variable_named(service, "DOCKER_HOST");
}

/// SERVICE_PORTS belongs to dockercloud/haproxy, which reads VIRTUAL_HOST from the services of the Swarm.
bool asks_docker_gen(const model::Service& service, const yaml::YamlField& /*written*/) {
  if (has_variable_named(service, "SERVICE_PORTS")) return false;
  return has_variable_named(service, "VIRTUAL_HOST") || has_variable_named(service, "VIRTUAL_HOST_MULTIPORTS");
}

/// In the mode "server", the proxy gets its routes from a controller instead.
bool runs_caddy_docker_proxy(const model::Service& service) {
  const std::string image = catalogue::program_name(service);
  if (!systems::has_word(image, {"caddy"})) return false;
  const systems::ProgramSettings& settings = systems::settings_of(service);
  return (image == "caddy-docker-proxy" || settings.runs({"docker-proxy"})) && settings.value({"mode"}) != "server";
}

bool asks_caddy_in_containers(const model::Service& service, const yaml::YamlField& written) {
  const auto is_route = [](const model::Pair& label) {
    return label.name->starts_with("caddy") && label.name->find("reverse_proxy") != std::string::npos;
  };
  return std::ranges::none_of(service.labels, is_route) &&
         std::ranges::any_of(stackfile::read_pairs(written.value.get("labels")), is_route);
}

constexpr ContainerProxy kContainerProxies[] = {
    {"nginx-proxy", "VIRTUAL_HOST",
     "use a proxy that reads the services of the Swarm, such as Traefik with --providers.swarm, or give each service "
     "behind it "
     "mode: global so that each node of the proxy has a task",
     runs_docker_gen, asks_docker_gen},
    {"caddy-docker-proxy", "caddy labels of containers",
     "move the caddy labels to deploy.labels, and run the proxy on a manager", runs_caddy_docker_proxy,
     asks_caddy_in_containers},
};

}  // namespace

std::span<const ContainerProxy> container_proxies() { return kContainerProxies; }

std::vector<const model::Service*> services_running(const ContainerProxy& proxy, const FileAndLayout& in) {
  std::vector<const model::Service*> found;
  const auto search = [&](const stackfile::StackFile& file) {
    for (const model::Service& service : file.services)
      if (proxy.runs_in(service)) found.push_back(&service);
  };
  search(in.stack);
  if (found.empty()) std::ranges::for_each(in.files, search);
  return found;
}

bool has_some_proxy(const stackfile::StackFile& file) {
  return std::ranges::any_of(file.services, [](const model::Service& service) {
    return !service.ports.empty() && catalogue::is_proxy(service);
  });
}

}  // namespace planner::rules
