// A traefik.docker.network label that names none of the service's networks.
#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "planner/rules/rule.hpp"

namespace planner::rules::proxy_network_unknown {
namespace {

/// Returns whether the deployed network may have this name: STACK_KEY, its own name, or the key of an external one.
bool may_be_called(const stackfile::StackObject& network, std::string_view name) {
  if (network.name) return network.name->text == name || network.name->text.find('$') != std::string::npos;
  if (network.external) return network.key == name;
  return name.size() > network.key.size() + 1 && name.ends_with("_" + network.key);
}

void check_label(const stackfile::StackFile& stack, const stackfile::StackFileService& service,
                 const stackfile::StackLabel& label, std::vector<text::Finding>& findings) {
  if (label.key != "traefik.docker.network" && label.key != "traefik.swarm.network") return;
  if (label.value.find('$') != std::string::npos || label.value.empty()) return;
  if (std::ranges::any_of(stack.networks,
                          [&](const stackfile::StackObject& n) { return may_be_called(n, label.value); }))
    return;
  const auto own = std::ranges::find(stack.networks, label.value, &stackfile::StackObject::key);
  if (own == stack.networks.end() && label.value.ends_with("_default")) return;
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = fmt::format("services.{}: {} is {}, and no network of this file will have that name{}", service.name,
                              label.key, label.value,
                              own != stack.networks.end() ? ": Swarm makes it STACK_" + label.value : ""),
       .where = label.where,
       .place = service.name,
       .help = own != stack.networks.end()
                   ? fmt::format("name: {} below networks.{}, or the stack's name and _ before it", label.value,
                                 label.value)
                   : "name a network of this file as docker network ls shows it"});
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  constexpr std::size_t most_networks = 1000;  // each label is held against each; nobody has more
  const stackfile::StackFileService& service = in.service;
  for (const auto* labels : {&service.labels, &service.container_labels})
    for (const stackfile::StackLabel& label : *labels)
      if (in.stack.networks.size() <= most_networks) check_label(in.stack, service, label, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // proxy_network_unknown.md

extern const Rule rule{
    .name = "proxy-network-unknown",
    .severity = text::Severity::warning,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_network_unknown
