// Reports a service with a route in Traefik, on a network that Traefik is not on.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/systems/stack_networks.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/traefik_routers.hpp"

namespace planner::rules::proxy_network_missing {
namespace {

/// Returns the network on which Traefik is told to reach the service, or a missing value if nothing names one.
model::Text chosen_network(const RoutedService& routed, const std::vector<traefik::Flag>& flags) {
  for (const char* name : {"traefik.swarm.network", "traefik.docker.network"})
    if (const model::Pair* label = routed.labels.find(name)) return label->value;
  for (const char* name : {"providers.swarm.network", "providers.docker.network"})
    if (const traefik::Flag* flag = traefik::find_flag(flags, name)) return {flag->value, {}, flag->how};
  return {};
}

bool has_own_url(const RoutedService& routed) {
  return std::ranges::any_of(routed.labels.services, [](const traefik::Object& each) {
    return each.options.contains("loadbalancer.server.url");
  });
}

text::Finding never_reached(const model::Service& service, const model::Service& proxy, const std::string& network) {
  const std::string why =
      fmt::format("{} sends its requests to the network {}, which {} is not on, so they get 502 or 504", proxy.name,
                  text::shortened(network), proxy.name);
  text::Finding finding{.severity = text::Severity::warning,
                        .message = text::in_service(service.name, why),
                        .where = service.where,
                        .place = service.name,
                        .help = fmt::format("add the network {} to {}", text::shortened(network), proxy.name),
                        .bearing = {text::Bearing::Kind::certain, why}};
  if (!service.ports.empty())
    finding.bearing = {text::Bearing::Kind::condition, "no client has to reach {} through Traefik"};
  return finding;
}

text::Finding reached_by_chance(const model::Service& service, const model::Service& proxy, const std::string& apart,
                                const std::string& common) {
  return {.severity = text::Severity::info,
          .message = text::in_service(
              service.name, fmt::format("{} may send its requests to the network {}, which {} is not on", proxy.name,
                                        text::shortened(apart), proxy.name)),
          .where = service.where,
          .place = service.name,
          .help = fmt::format("name the network {} in the label traefik.swarm.network, as docker network ls shows it. "
                              "Before Traefik 3.2.2, the label is traefik.docker.network",
                              text::shortened(common)),
          .bearing = {text::Bearing::Kind::condition, "Traefik picks a network that reaches {}"}};
}

std::optional<text::Finding> finding_on(const model::Service& service, const model::Text& chosen,
                                        const model::Service& proxy, const systems::StackNetworks& networks) {
  std::vector<std::string> common, apart;
  for (const model::Attachment& network : systems::attachments_of(service)) {
    const std::string& name = networks.name_of(*network.name);
    if (name == "host") return std::nullopt;
    (networks.may_join(proxy, name) ? common : apart).push_back(*network.name);
  }
  if (apart.empty()) return std::nullopt;
  if (common.empty()) return never_reached(service, proxy, apart.front());
  if (!chosen.is_given()) return reached_by_chance(service, proxy, apart.front(), common.front());
  const auto is_chosen = [&](const std::string& key) {
    return *chosen == networks.name_of(key) || chosen->ends_with("_" + key);
  };
  const auto named = std::ranges::find_if(apart, is_chosen);
  if (named == apart.end() || std::ranges::any_of(common, is_chosen) || chosen.is_assumed()) return std::nullopt;
  return never_reached(service, proxy, *named);
}

}  // namespace

/// Only a Traefik of the same file counts, because the keys of networks mean nothing in another.
std::vector<text::Finding> check(const FileAndLayout& in) {
  const std::vector<const model::Service*> proxies = traefiks_in({&in.stack, 1});
  if (proxies.size() != 1) return {};
  const model::Service& proxy = *proxies.front();
  const traefik::Setup setup = traefik_setup_of(in);
  std::span<const yaml::YamlField> defined;
  if (const yaml::YamlValue* section = in.stack.root.get("networks")) defined = section->entries;
  const systems::StackNetworks networks(defined);
  if (setup.count != 1 || !setup.reads.services || networks.may_join(proxy, "host")) return {};
  const std::vector<traefik::Flag> flags = traefik::flags_of(proxy);
  std::vector<text::Finding> findings;
  for (const RoutedService& routed : routed_services(in.stack, setup)) {
    if (routed.service == &proxy || has_own_url(routed)) continue;
    if (auto finding = finding_on(*routed.service, chosen_network(routed, flags), proxy, networks))
      findings.push_back(std::move(*finding));
  }
  return findings;
}

}  // namespace planner::rules::proxy_network_missing
