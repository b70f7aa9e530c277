// Reports a port of `proxy_protocol` whose receiver does not take the client's address from exactly the load balancers.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>

#include "planner/analysis/edges/balancing.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/traefik/traefik_proxy_protocol.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::proxy_protocol_mismatch {
namespace {

using Bearing = text::Bearing::Kind;
using Receiver = traefik::EntryPoint;

text::Finding warning(text::Statement message, text::Statement help) {
  return {.severity = text::Severity::warning,
          .message = std::move(message),
          .help = std::move(help),
          .bearing = {.kind = Bearing::none}};
}

/// Returns the addresses that the entry point must trust, or a placeholder if HAProxy sends it no PROXY protocol.
std::string senders_to(const model::Cluster& cluster, const model::Service& proxy, const Receiver& receiver) {
  const auto is_listed = [&](const model::PortMapping& port) {
    return cluster.network.proxy_protocol.contains(*port.published) && receiver.listens_on(*port.target);
  };
  if (std::ranges::none_of(proxy.ports, is_listed) || !edges::why_not_balanced(cluster).empty())
    return "ADDRESS,ADDRESS";
  return fmt::format("{}", fmt::join(edges::haproxy_addresses(cluster), ","));
}

text::Finding finding_on_fault(const model::Cluster& cluster, const model::Service& proxy, const Receiver& receiver) {
  using Kind = traefik::ProxyProtocolFault::Kind;
  const traefik::ProxyProtocolFault& fault = *receiver.fault;
  const std::string line = fmt::format("{}={}", receiver.setting(), senders_to(cluster, proxy, receiver));
  std::string consequence = "Traefik does not start";
  std::string help =
      fmt::format("give {} {} once, without quotes in the value or another option of proxyProtocol", proxy.name, line);
  if (fault.kind == Kind::by_chance) consequence = "Traefik reads that correctly only at some of its starts";
  if (fault.kind == Kind::unread_port) {
    consequence = "Traefik ignores all its variables because it has a flag, and does not listen there";
    help = fmt::format("configure {} only by flags, or only by variables such as {}", proxy.name, line);
  }
  const std::string entry = text::shortened(receiver.name);
  text::Finding finding{.message = {fmt::format("the entry point {} of {} takes the PROXY protocol, but {}", entry,
                                                proxy.name, fault.what),
                                    consequence},
                        .where = fault.where,
                        .help = help,
                        .bearing = {.kind = Bearing::condition, .things = {proxy.name}}};
  if (cluster.control == model::Control::decentralized) return finding;  // Its verdict has no part for a service.
  finding.place = proxy.name;
  finding.bearing = {fault.kind == Kind::by_chance ? Bearing::doubt : Bearing::certain,
                     fmt::format("its entry point {} {}, so {}", entry, fault.what, consequence)};
  return finding;
}

std::vector<text::Finding> check_forms(const model::Cluster& cluster, const model::Service& service) {
  std::vector<text::Finding> findings;
  for (const Receiver& receiver : traefik::entry_points_of(service))
    if (receiver.fault) findings.push_back(finding_on_fault(cluster, service, receiver));
  return findings;
}

std::optional<text::Finding> check_trust(const model::Cluster& cluster, const std::string& name, int port,
                                         const Receiver& receiver) {
  constexpr int kBitsOfWidestPrivateNetwork = 7;  // fc00::/7
  constexpr std::size_t kNamed = 4;
  std::vector<std::string> senders = edges::haproxy_addresses(cluster);
  const std::string help = fmt::format("give {} {}={}", name, receiver.setting(), fmt::join(senders, ","));
  if (!receiver.expects)
    return text::Finding{
        .message = {fmt::format("HAProxy sends the PROXY protocol to port {}, where {} does not expect it", port, name),
                    "every connection through HAProxy fails"},
        .help = help,
        .bearing = {.kind = Bearing::condition, .things = {name}}};
  if (std::ranges::any_of(receiver.trusted, [](const auto& each) { return each.bits < kBitsOfWidestPrivateNetwork; }))
    return warning({fmt::format("{} takes the PROXY protocol on port {} from the whole Internet", name, port),
                    "a client that reaches it can choose its own address"},
                   help + ", and no other option of proxyProtocol");
  std::erase_if(senders, [&](const std::string& sender) { return receiver.trusts(sender); });
  if (senders.empty()) return std::nullopt;
  return warning({fmt::format("{} does not trust the PROXY protocol from {}", name, text::folded(senders, kNamed)),
                  "all clients behind such a load balancer share its address"},
                 help);
}

/// On a TCP port, the first bytes of the client arrive from the address of the load balancer.
std::optional<text::Finding> check_unlisted(const model::Cluster& cluster, const std::string& name, int port,
                                            const Receiver& receiver) {
  const auto is_trusted = [&](const std::string& sender) { return receiver.trusts(sender); };
  if (port == edges::kHttpPort || std::ranges::none_of(edges::haproxy_addresses(cluster), is_trusted))
    return std::nullopt;
  text::Finding finding = warning(
      {fmt::format("{} trusts the PROXY protocol from the load balancers, which send none on port {}", name, port),
       "a client can send it through them, and so choose its own address"},
      fmt::format("add {} to `proxy_protocol` under [network]", port));
  if (cluster.network.proxy_protocol.empty()) finding.severity = text::Severity::info;
  return finding;
}

std::optional<text::Finding> check_port(const model::Cluster& cluster, const model::Service& service,
                                        const model::PortMapping& port) {
  const bool is_listed = cluster.network.proxy_protocol.contains(*port.published);
  if (is_listed && cluster.control == model::Control::centralized && !port.is_host())
    return warning({fmt::format("{} publishes port {} in the routing mesh, which hides where a connection comes from",
                                service.name, *port.published),
                    "if it accepts the PROXY protocol from the edges, it also does so from every client"},
                   fmt::format("publish the port with `mode: host`, and run {} on the load balancers", service.name));
  const std::vector<Receiver> receivers = traefik::entry_points_of(service);
  const auto receiver = std::ranges::find_if(receivers, [&](auto& each) { return each.listens_on(*port.target); });
  if (receiver == receivers.end() || !receiver->is_known || receiver->fault) return std::nullopt;
  return (is_listed ? check_trust : check_unlisted)(cluster, service.name, *port.published, *receiver);
}

std::vector<text::Finding> check_ports(const model::Cluster& cluster) {
  const std::map<int, text::SourceRange>& listed = cluster.network.proxy_protocol;
  const std::string why = edges::why_not_balanced(cluster);
  const std::vector<int> forwarded = why.empty() ? edges::balanced_ports(cluster).tcp : std::vector<int>();
  std::vector<text::Finding> findings;
  for (const auto& [number, where] : listed) {
    if (std::ranges::binary_search(forwarded, number)) continue;
    findings.push_back(warning({fmt::format("proxy_protocol has no effect on port {}", number),
                                why.empty() ? fmt::format("HAProxy forwards only {}", fmt::join(forwarded, ", "))
                                            : "the plan has no haproxy.sh, because " + why},
                               "remove the port from `proxy_protocol`"));
    findings.back().where = where;
  }
  for (const model::Service& service : cluster.services)
    for (const model::PortMapping& port : service.ports) {
      if (!port.published || port.protocol != "tcp" || !std::ranges::binary_search(forwarded, *port.published))
        continue;
      std::optional<text::Finding> finding = check_port(cluster, service, port);
      if (!finding) continue;
      finding->where = listed.contains(*port.published) ? listed.at(*port.published) : service.where;
      findings.push_back(std::move(*finding));
    }
  return findings;
}

}  // namespace

/// The services that the plan writes are checked here, also without a Swarm. check_file has all others.
std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.services_unread) return {};
  std::vector<text::Finding> findings = check_ports(cluster);
  for (const model::Service& service : cluster.services)
    if (cluster.is_planned() && !service.as_written)
      std::ranges::move(check_forms(cluster, service), std::back_inserter(findings));
  for (text::Finding& finding : findings)
    if (finding.where.file > 0) finding.file = cluster.compose_source.files[at(finding.where.file)];
  return findings;
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  return in.stack.planned ? std::vector<text::Finding>() : check_forms(in.layout, in.service);
}

}  // namespace planner::rules::proxy_protocol_mismatch
