// Reports a list of allowed client addresses in a Traefik whose requests all pass the routing mesh.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/traefik/traefik_flags.hpp"
#include "planner/input/traefik/traefik_labels.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_services.hpp"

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

}  // namespace

extern const RulePage page;  // proxy_sees_mesh_address.md

extern const Rule rule{
    .name = "proxy-sees-mesh-address",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_sees_mesh_address
