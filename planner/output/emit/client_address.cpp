#include "planner/output/emit/client_address.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/analysis/edges/balancing.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::emit {
namespace {

std::string port_words(const std::vector<std::string>& ports) {
  return (ports.size() == 1 ? "port " : "ports ") + text::enumerate(ports);
}

Markdown hidden_note(const model::Cluster& cluster, const std::vector<std::string>& ports) {
  return Markdown(
      "   On {}, services see the address of the {} in place of the client's, so its clients share any rate limit. If "
      "your proxy can read the PROXY protocol, list the port in `proxy_protocol` under `[network]`.\n\n",
      port_words(ports), cluster.control == model::Control::centralized ? "edge" : "load balancer");
}

Markdown trusted_note(const model::Cluster& cluster, const std::vector<std::string>& ports) {
  Markdown text(
      "   On {}, HAProxy sends the client's address with the PROXY protocol. Before you run the script, make your "
      "proxy "
      "accept it from these addresses. If it trusts others, a client can choose its own address.\n\n"
      "   ```text\n   {}\n   ```\n\n",
      port_words(ports), fmt::to_string(fmt::join(edges::haproxy_addresses(cluster), ",")));
  if (cluster.control == model::Control::centralized)
    text +=
        "   The proxy must also accept connections without it, because clients reach the home regions directly.\n\n";
  if (std::ranges::any_of(cluster.topology.places, [](const model::Place& place) { return !place.endpoint.empty(); }))
    text +=
        "   Edges also send it to a managed load balancer, which must pass TCP on unchanged and keep the edge's "
        "address.\n\n";
  return text;
}

}  // namespace

Markdown client_address_note(const model::Cluster& cluster) {
  std::vector<std::string> sent, hidden;
  for (const int port : edges::balanced_ports(cluster).tcp) {
    if (cluster.network.proxy_protocol.contains(port))
      sent.push_back(fmt::to_string(port));
    else if (port != edges::kHttpPort)
      hidden.push_back(fmt::to_string(port));
  }
  return (sent.empty() ? Markdown() : trusted_note(cluster, sent)) +
         (hidden.empty() ? Markdown() : hidden_note(cluster, hidden));
}

}  // namespace planner::emit
