#include "planner/analysis/geodns/health_check.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/geodns/dns_zone.hpp"
#include "planner/analysis/geodns/provider_limits.hpp"
#include "planner/base/catalogue/data_ports.hpp"
#include "planner/base/text/last_day.hpp"

namespace planner::geodns {
namespace {

bool may_answer(const model::Service& service, int checked) {
  return service.placeholder || std::ranges::any_of(service.ports, [&](const model::PortMapping& port) {
           return port.has_variable() || (port.published == checked && catalogue::is_port_for_clients(service, port));
         });
}

bool is_published_at_edges(const model::Cluster& cluster, int number) {
  return std::ranges::any_of(cluster.services, [&](const model::Service& service) {
    return service.edge &&
           std::ranges::any_of(service.ports, [&](const model::PortMapping& port) { return port.published == number; });
  });
}

/// Returns a port that the edges forward to their homes, preferably the one that is checked now.
std::optional<int> port_of_homes(const model::Cluster& cluster) {
  if (const int checked = port_check(cluster).port;
      !is_published_at_edges(cluster, checked) && !check_is_unanswered(cluster))
    return checked;
  for (const model::Service& service : cluster.services)
    for (const model::PortMapping& port : service.ports)
      if (catalogue::is_port_for_clients(service, port) && !is_published_at_edges(cluster, *port.published))
        return *port.published;
  return std::nullopt;
}

}  // namespace

std::string fix_of_health_check(const model::Cluster& cluster) {
  if (!cluster.dns)
    return "add [dns] with check = { path = \"/health\" }, and a path that a service in the homes answers";
  const bool bunny = !cluster.dns->providers.empty() && names_provider(*cluster.dns, "bunny");
  const std::optional<int> port = bunny ? kBunnyPort : port_of_homes(cluster);
  if (!port || is_published_at_edges(cluster, *port))
    return fmt::format(
        "publish {} from a service that runs only in the homes, and give it to `check` under [dns], with a path",
        bunny ? "port 80 only" : "a port");
  return fmt::format(
      "set check = {{ path = \"{}\", port = {} }} under [dns], with a path that the service on that port answers",
      bunny ? "/" : "/health", *port);
}

/// The owner may say that a program outside the stack answers the health check.
bool fails_over(const model::Cluster& cluster) {
  const auto says_so = [&](const text::Allowance& each) {
    return each.rule == "dns-check-unanswered" && text::is_in_force(each, cluster.today);
  };
  return !check_is_unanswered(cluster) || cluster.network.own_balancer ||
         std::ranges::any_of(cluster.allowances, says_so);
}

bool check_is_unanswered(const model::Cluster& cluster) {
  if (!cluster.dns || !cluster.dns->check.port || cluster.services_unread || cluster.services.empty()) return false;
  // A managed load balancer has ports of its own.
  const auto is_managed = [](const model::Place& place) { return !place.endpoint.empty(); };
  const auto answers = [&](const model::Service& service) { return may_answer(service, *cluster.dns->check.port); };
  return std::ranges::none_of(cluster.topology.places, is_managed) && std::ranges::none_of(cluster.services, answers);
}

}  // namespace planner::geodns
