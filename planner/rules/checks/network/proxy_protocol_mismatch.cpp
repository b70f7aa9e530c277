// Reports a port of `proxy_protocol` whose receiver does not take the client's address from exactly the load balancers.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <sstream>

#include "planner/analysis/edges/balancing.hpp"
#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/traefik/traefik_proxy.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::proxy_protocol_mismatch {
namespace {

using Bearing = text::Bearing::Kind;

text::Finding warning(text::Statement message, text::Statement help) {
  return {.severity = text::Severity::warning,
          .message = std::move(message),
          .help = std::move(help),
          .bearing = {.kind = Bearing::none}};
}

std::vector<docker::Subnet> subnets_in(const std::string& list) {
  std::vector<docker::Subnet> subnets;
  std::istringstream items(list);
  for (std::string item; std::getline(items >> std::ws, item, ',');)
    if (const std::optional<docker::Subnet> subnet = docker::parse_subnet(item)) subnets.push_back(*subnet);
  return subnets;
}

std::optional<text::Finding> check_traefik(const model::Cluster& cluster, const model::Service& proxy,
                                           const model::PortMapping& port) {
  const std::vector<traefik::Flag> flags = traefik::flags_of(proxy);
  const auto entry = std::ranges::find_if(flags, [&](const traefik::Flag& flag) {
    return flag.is("entryPoints.*.address") && (flag.value.ends_with(fmt::format(":{}", *port.target)) ||
                                                flag.value.ends_with(fmt::format(":{}/tcp", *port.target)));
  });
  if (entry == flags.end() || traefik::may_have_static_file(proxy)) return std::nullopt;
  const std::string group = fmt::format("entryPoints.{}.proxyProtocol", entry->subject());
  std::vector<std::string> senders = edges::haproxy_addresses(cluster);
  const std::string help =
      fmt::format("give {} {}={}", proxy.name,
                  entry->is_variable ? text::upper(fmt::format("TRAEFIK_entryPoints_{}_proxyProtocol_trustedIPs", entry->subject()))
                                     : fmt::format("--{}.trustedIPs", group),
                  fmt::join(senders, ","));
  if (!traefik::enables(flags, group))
    return text::Finding{
        .message = {fmt::format("HAProxy sends the PROXY protocol to port {}, where {} does not expect it",
                                *port.published, proxy.name),
                    "every connection through HAProxy fails"},
        .help = help,
        .bearing = {.kind = cluster.control == model::Control::centralized ? Bearing::condition : Bearing::certain}};

  const traefik::Flag* listed = traefik::find_flag(flags, group + ".trustedIPs");
  const traefik::Flag* insecure = traefik::find_flag(flags, group + ".insecure");
  if (listed != nullptr && listed->how != model::Given::fixed) return std::nullopt;
  const std::vector<docker::Subnet> trusted = subnets_in(listed == nullptr ? "" : listed->value);
  if ((insecure != nullptr && insecure->is_on()) || std::ranges::count(trusted, 0, &docker::Subnet::bits) > 0)
    return warning({fmt::format("{} takes the PROXY protocol on port {} from every address", proxy.name, *port.published),
                    "a client that reaches it can choose its own address"},
                   help + ", and no other option of proxyProtocol");
  std::erase_if(senders, [&](const std::string& sender) {
    return std::ranges::any_of(trusted, [&](const docker::Subnet& each) {
      return docker::inside(each, *docker::parse_subnet(sender));
    });
  });
  if (senders.empty()) return std::nullopt;
  return warning({fmt::format("{} does not trust the PROXY protocol from {}", proxy.name, text::folded(senders, 4)),
                  "all clients behind such a load balancer share its address"},
                 help);
}

std::optional<text::Finding> check_receiver(const model::Cluster& cluster, const model::Service& service,
                                            const model::PortMapping& port) {
  if (cluster.control == model::Control::centralized && !port.is_host())
    return warning({fmt::format("{} publishes port {} in the routing mesh, which hides where a connection comes from",
                                service.name, *port.published),
                    "if it accepts the PROXY protocol from the edges, it also does so from every client"},
                   fmt::format("publish the port with `mode: host`, and run {} on the load balancers", service.name));
  return traefik::is_traefik(service) ? check_traefik(cluster, service, port) : std::nullopt;
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.network.proxy_protocol.empty() || cluster.services_unread) return {};
  const std::string why = edges::why_not_balanced(cluster);
  const std::vector<int> forwarded = edges::balanced_ports(cluster).tcp;
  std::vector<text::Finding> findings;
  for (const auto& [number, where] : cluster.network.proxy_protocol) {
    if (!why.empty() || !std::ranges::binary_search(forwarded, number)) {
      findings.push_back(
          warning({fmt::format("proxy_protocol has no effect on port {}", number),
                   why.empty() ? fmt::format("HAProxy forwards only {}", fmt::join(forwarded, ", "))
                               : "the plan has no haproxy.sh, because " + why},
                  "list only published ports that the generated HAProxy forwards"));
      findings.back().where = where;
      continue;
    }
    for (const model::Service& service : cluster.services)
      for (const model::PortMapping& port : service.ports) {
        if (port.published != number || port.protocol != "tcp") continue;
        std::optional<text::Finding> finding = check_receiver(cluster, service, port);
        if (!finding) continue;
        finding->where = where;
        finding->place = service.name;
        findings.push_back(std::move(*finding));
      }
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // proxy_protocol_mismatch.md

extern const Rule rule{
    .name = "proxy-protocol-mismatch",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .only_if = "no client reaches {} through an edge",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_protocol_mismatch
