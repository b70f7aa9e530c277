// Reports a Traefik that reads its routes from Docker's API at the address of one node.
#include <fmt/format.h>

#include "planner/analysis/application/asked_node.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"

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

std::vector<text::Finding> check(const ServiceInFile& in) {
  const model::Topology& topology = in.layout.topology;
  const std::optional<traefik::Endpoint> endpoint = traefik::remote_endpoint_of(in.service);
  if (!endpoint || application::has_one_manager(topology)) return {};
  if (const std::optional<model::NodeIndex> node = application::node_at(*endpoint, in.stack.services, topology))
    return {on_node(in.service, *endpoint, topology.nodes[*node].id)};
  if (!is_address_of_other_machine(endpoint->host)) return {};
  return {on_address(in.service, *endpoint)};
}

}  // namespace

extern const RulePage page;  // proxy_asks_one_manager.md

extern const Rule rule{
    .name = "proxy-asks-one-manager",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,
    .wider = true,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_asks_one_manager
