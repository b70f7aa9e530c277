// Reports a proxy that reads its routes from Docker's API, and has no way to that API.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::proxy_without_docker {
namespace {

/// Traefik looks for the socket only at its usual path, unless a setting names another.
bool may_have_socket(const model::Service& proxy, const systems::ProgramSettings& settings) {
  const bool has_usual_path =
      traefik::is_traefik(proxy) && std::ranges::none_of(settings.settings, [](const systems::Setting& each) {
        return each.value.starts_with("unix:");
      });
  return std::ranges::any_of(proxy.volumes, [&](const model::Mount& mount) {
    const auto holds = [&](const char* socket) { return catalogue::lies_under(socket, *mount.target); };
    const std::string paths = *mount.source + *mount.target;
    return !mount.source || !mount.target || mount.type == "npipe" || systems::contains_any(paths, {"docker_engine"}) ||
           (!has_usual_path && systems::contains_any(paths, {"sock"})) ||
           std::ranges::any_of(std::array{"/var/run/docker.sock", "/run/docker.sock"}, holds);
  });
}

/// Returns what may give the proxy an address that the input does not show, or an empty string.
std::string_view unseen_settings_of(const ServiceInFile& in) {
  const auto is_open = [](const model::Text& word) {
    return word->starts_with('$') || systems::contains_any(*word, {" $"});
  };
  if (in.written.value.get("env_file") != nullptr) return "its env file";
  if (std::ranges::any_of(in.service.command, is_open)) return "a variable in its command";
  return traefik::is_traefik(in.service) && !catalogue::is_public_image(in.service) ? "its image" : "";
}

/// A variable that the deploy fills in may be an address.
bool has_address_of_docker(const systems::ProgramSettings& settings) {
  return std::ranges::any_of(settings.settings, [](const systems::Setting& each) {
    const bool names_docker = each.has_key("docker_host") || each.has_key("docker_endpoint") ||
                              each.has_key("swarm_endpoint") || each.has_key("docker_sockets");
    return names_docker && !each.value.starts_with("unix:");
  });
}

/// In the mode "server", Caddy gets its routes from a controller. People also call an nginx of their own nginx-proxy.
bool asks_docker(const model::Service& service) {
  if (!catalogue::is_proxy(service) && !traefik::is_traefik(service)) return false;
  const std::string program = catalogue::program_name(service), owner = catalogue::image_owner(service);
  if (program == "caddy-docker-proxy") {
    const systems::ProgramSettings& settings = systems::settings_of(service);
    return (service.command.empty() || systems::contains_any(settings.command, {"docker-proxy"})) &&
           !systems::contains_any(settings.value({"mode"}), {"server", "$"});
  }
  if (program == "nginx-proxy") return owner == "nginxproxy" || owner == "jwilder";
  return traefik::providers_of(service).any() && !traefik::may_have_static_file(service);
}

bool is_of_other_provider(const traefik::Flag& flag) {
  return flag.is_under("providers.*") && !flag.is_off() && !flag.is_under("providers.docker") &&
         !flag.is_under("providers.swarm") && !flag.is("providers.providersThrottleDuration");
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& proxy = in.service;
  if (!asks_docker(proxy)) return {};
  const systems::ProgramSettings& settings = systems::settings_of(proxy);
  if (may_have_socket(proxy, settings) || has_address_of_docker(settings)) return {};
  const bool is_nginx = catalogue::program_name(proxy) == "nginx-proxy";
  const std::string lack = "reads its routes from Docker, but has neither Docker's socket nor an address of its API";
  text::Finding finding{
      .message = text::service_that(proxy.name, {lack, "it finds no service"}),
      .where = proxy.where,
      .help = fmt::format("mount /var/run/docker.sock{}, or give it the address of a socket proxy",
                          is_nginx ? " at /tmp/docker.sock" : " at the same path and run it on a manager")};
  if (const std::string_view unseen = unseen_settings_of(in); !unseen.empty()) {
    finding.message = finding.message.after(fmt::format("unless {} has the address, ", unseen));
    finding.severity = text::Severity::info;
  } else if (std::ranges::any_of(traefik::flags_of(proxy), is_of_other_provider)) {
    finding.severity = text::Severity::warning;
  } else {
    finding.bearing = {text::Bearing::Kind::certain, "it " + lack};
  }
  return {finding};
}

}  // namespace

extern const RulePage page;  // proxy_without_docker.md

extern const Rule rule{
    .name = "proxy-without-docker",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .only_if = "{} can reach Docker, or needs no route from labels",
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_without_docker
