// Reports a port of `proxy_protocol` whose receiver does not take the client's address from exactly the load balancers.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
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

/// Describes the entry point of a Traefik that listens on a port.
struct Receiver {
  bool expects = false;  // It reads the PROXY protocol.
  std::vector<docker::Subnet> trusted;
  std::string setting;  // The flag or variable with this name lists them.

  bool trusts(const std::string& address) const {
    return std::ranges::any_of(trusted,
                               [&](const auto& each) { return docker::inside(each, *docker::parse_subnet(address)); });
  }
};

/// Returns nullopt if the flags and variables of the service do not show it.
std::optional<Receiver> receiver_of(const model::Service& proxy, const model::PortMapping& port) {
  if (!traefik::is_traefik(proxy) || traefik::may_have_static_file(proxy)) return std::nullopt;
  const std::vector<traefik::Flag> flags = traefik::flags_of(proxy);
  const auto entry = std::ranges::find_if(flags, [&](const traefik::Flag& flag) {
    return flag.is("entryPoints.*.address") && (flag.value.ends_with(fmt::format(":{}", *port.target)) ||
                                                flag.value.ends_with(fmt::format(":{}/tcp", *port.target)));
  });
  if (entry == flags.end()) return std::nullopt;
  const std::string group = fmt::format("entryPoints.{}.proxyProtocol", entry->subject());
  Receiver receiver{traefik::enables(flags, group), {}, "--" + group + ".trustedIPs"};
  if (entry->is_variable)
    receiver.setting = text::upper(fmt::format("TRAEFIK_entryPoints_{}_proxyProtocol_trustedIPs", entry->subject()));
  for (const traefik::Flag& flag : flags) {
    if (flag.is_under(group) && flag.how != model::Given::fixed) return std::nullopt;
    const bool trusts_all = flag.is(group + ".insecure") && flag.is_on();
    std::istringstream items(trusts_all ? "0.0.0.0/0,::/0" : flag.is(group + ".trustedIPs") ? flag.value : "");
    for (std::string item; std::getline(items >> std::ws, item, ',');)
      if (const std::optional<docker::Subnet> subnet = docker::parse_subnet(item)) receiver.trusted.push_back(*subnet);
  }
  return receiver;
}

std::optional<text::Finding> check_trust(const model::Cluster& cluster, const std::string& name, int port,
                                         const Receiver& receiver) {
  constexpr int kBitsOfWidestPrivateNetwork = 7;  // fc00::/7
  constexpr std::size_t kNamed = 4;
  std::vector<std::string> senders = edges::haproxy_addresses(cluster);
  const std::string help = fmt::format("give {} {}={}", name, receiver.setting, fmt::join(senders, ","));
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
  const std::optional<Receiver> receiver = receiver_of(service, port);
  if (!receiver) return std::nullopt;
  return (is_listed ? check_trust : check_unlisted)(cluster, service.name, *port.published, *receiver);
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (cluster.services_unread) return {};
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

extern const RulePage page;  // proxy_protocol_mismatch.md

extern const Rule rule{
    .name = "proxy-protocol-mismatch",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .only_if = "you make {} accept the PROXY protocol from the load balancers",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_protocol_mismatch
