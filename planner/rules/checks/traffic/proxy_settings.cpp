// The settings of a proxy itself.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "planner/analysis/application/asked_node.hpp"
#include "planner/base/catalogue/plain_image.hpp"
#include "planner/base/catalogue/service_product.hpp"
#include "planner/base/catalogue/volume_storage.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/systems/program_settings.hpp"
#include "planner/input/traefik/traefik_dated_flags.hpp"
#include "planner/input/traefik/traefik_flags.hpp"
#include "planner/input/traefik/traefik_labels.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_services.hpp"

namespace planner::rules::proxy_asks_one_manager {
namespace {

constexpr std::string_view kConsequence = "keeps sending requests to lost tasks, and a new task of it has no routes";

/// The loopback address and the default gateways of Docker's bridges lead to the task's own node.
bool is_address_of_other_machine(const std::string& host) {
  const bool is_address = host.find_first_not_of("0123456789.") == std::string::npos || host.find(':') != host.npos;
  const bool is_own =
      host.starts_with("127.") || host == "::1" || host == "0.0.0.0" || host == "172.17.0.1" || host == "172.18.0.1";
  return !host.empty() && is_address && !is_own;
}

/// The evaluator finds this node by itself, so the finding has no bearing on the verdict.
text::Finding on_node(const model::Service& proxy, const traefik::Endpoint& endpoint, const std::string& node) {
  text::Finding finding = unless_set(
      endpoint.assumed, {.severity = text::Severity::warning,
                         .message = {fmt::format("services.{} reads its routes only from {}", proxy.name, node),
                                     fmt::format("while that node is down, {} {}", proxy.name, kConsequence)},
                         .where = endpoint.where,
                         .help = std::string(application::kAskEveryManager)});
  finding.bearing = {text::Bearing::Kind::none};
  return finding;
}

/// The address may also be that of a load balancer in front of all managers.
text::Finding on_address(const model::Service& proxy, const traefik::Endpoint& endpoint) {
  const std::string address = text::shortened(endpoint.host);
  return {.severity = text::Severity::info,
          .message = {fmt::format("services.{} reads its routes only from {}", proxy.name, address),
                      fmt::format("if that is one node and it fails, {} {}", proxy.name, kConsequence)},
          .where = endpoint.where,
          .help = std::string(application::kAskEveryManager),
          .bearing = {text::Bearing::Kind::condition,
                      fmt::format("{}, from which {{}} reads its routes, leads to more than one manager", address)}};
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Topology& topology = in.layout.topology;
  const std::optional<traefik::Endpoint> endpoint = traefik::remote_endpoint_of(in.service);
  if (!endpoint || application::has_one_manager(topology)) return {};
  if (const std::optional<model::NodeIndex> node = application::node_at(*endpoint, in.stack.services, topology))
    return {on_node(in.service, *endpoint, topology.nodes[*node].id)};
  if (!is_address_of_other_machine(endpoint->host)) return {};
  return {on_address(in.service, *endpoint)};
}

}  // namespace planner::rules::proxy_asks_one_manager

namespace planner::rules::proxy_flag_refused {
namespace {

constexpr int kLatestMajor = 3;

text::Finding finding_on(const model::Service& proxy, const traefik::Flag& flag, const traefik::DatedFlag& row,
                         std::optional<int> major) {
  const std::string version = major ? fmt::format("Traefik {}", *major) : "the latest Traefik";
  const std::string why = fmt::format("{} does not start with the option {}, which belongs to version {}", version,
                                      text::shortened(text::lower_case(flag.name)), row.major);
  const std::string still_old = fmt::format("every node has Traefik {} as the image of {{}}", row.major);
  return {.severity = text::Severity::warning,
          .message = text::in_service(proxy.name, why),
          .where = flag.written->where,
          .help = major ? std::string(row.help) : fmt::format("give the image a tag of Traefik {}", row.major),
          .bearing = major ? text::Bearing{text::Bearing::Kind::certain, why}
                           : text::Bearing{text::Bearing::Kind::condition, still_old}};
}

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Service& proxy = in.service;
  if (!traefik::is_traefik(proxy) || traefik::may_have_static_file(proxy)) return {};
  const std::optional<docker::Releases> releases = traefik::tagged_releases_of(proxy);
  const std::string image = catalogue::plain_image(proxy);
  if (releases ? releases->from.major == 1 : image != "traefik" && image != "traefik:latest") return {};
  const std::optional<int> major = releases ? std::optional(releases->from.major) : std::nullopt;
  for (const traefik::Flag& flag : traefik::flags_of(proxy)) {
    const traefik::DatedFlag* row = traefik::refused_flag(flag.name, major.value_or(kLatestMajor));
    const bool is_default = flag.written->is_assumed() && flag.written->written.starts_with('$');
    if (row != nullptr)
      return {unless_set(is_default || proxy.image.is_assumed(), finding_on(proxy, flag, *row, major))};
  }
  return {};
}

}  // namespace planner::rules::proxy_flag_refused

namespace planner::rules::proxy_sees_mesh_address {
namespace {

bool sees_only_mesh(const model::Service* proxy) {
  const auto brings_address = [](const traefik::Flag& flag) {
    return flag.is("entryPoints.*.proxyProtocol.trustedIPs") || flag.is("entryPoints.*.proxyProtocol.insecure");
  };
  return !proxy->ports.empty() && std::ranges::none_of(proxy->ports, &model::PortMapping::is_host) &&
         std::ranges::none_of(traefik::flags_of(*proxy), brings_address);
}

/// With an ipStrategy, the list is compared with a header.
bool lists_addresses(const traefik::Object& middleware) {
  const auto is_strategy = [](const auto& option) { return option.first.find(".ipstrategy") != std::string::npos; };
  return (middleware.options.contains("ipallowlist.sourcerange") ||
          middleware.options.contains("ipwhitelist.sourcerange")) &&
         std::ranges::none_of(middleware.options, is_strategy);
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  const std::vector<const model::Service*> proxies = in.traefiks != nullptr ? *in.traefiks : traefiks_in(in.files);
  if (proxies.empty() || !std::ranges::all_of(proxies, sees_only_mesh)) return {};
  std::vector<text::Finding> findings;
  for (const model::Service& service : in.stack.services)
    for (const traefik::Object& middleware : traefik::read_labels(service.labels).middlewares)
      if (lists_addresses(middleware))
        findings.push_back(
            {.severity = text::Severity::warning,
             .message = {fmt::format("services.{} admits clients by their address, but {} sees only addresses of the "
                                     "routing mesh",
                                     service.name, proxies.front()->name),
                         "a list that includes the ingress network admits everybody, and any other admits nobody"},
             .where = middleware.where,
             .place = service.name,
             .help = fmt::format("publish the ports of {} with `mode: host`, or let a load balancer send the PROXY "
                                 "protocol to it",
                                 proxies.front()->name)});
  return findings;
}

}  // namespace planner::rules::proxy_sees_mesh_address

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

}  // namespace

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

}  // namespace planner::rules::proxy_without_docker
