// A traefik.docker.network label that names none of the service's networks.
#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "planner/base/model/split_defaults.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::proxy_network_unknown {
namespace {

/// Returns whether the deployed network may have this name: STACK_KEY, its own name, or the key of an external one.
bool may_be_called(const stackfile::StackObject& network, std::string_view name) {
  if (network.name.is_given()) return !network.name || *network.name == name;
  if (network.external) return network.key == name;
  return name.size() > network.key.size() + 1 && name.ends_with("_" + network.key);
}

void check_label(const stackfile::StackFile& stack, const model::Service& service, const model::Pair& label,
                 std::vector<text::Finding>& findings) {
  if (label.name != "traefik.docker.network" && label.name != "traefik.swarm.network") return;
  if (!label.value || label.value->empty()) return;
  if (std::ranges::any_of(stack.networks,
                          [&](const stackfile::StackObject& n) { return may_be_called(n, *label.value); }))
    return;
  const auto own = std::ranges::find(stack.networks, *label.value, &stackfile::StackObject::key);
  if (own == stack.networks.end() && label.value->ends_with("_default")) return;
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = {"services." + service.name,
                   fmt::format(
                       "{} is {}, but no network of this file gets that name{}", *label.name, *label.value,
                       own != stack.networks.end() ? ": docker stack deploy names it STACK_" + *label.value : "")},
       .where = label.value.where,
       .place = service.name,
       .help = own != stack.networks.end()
                   ? fmt::format(
                         "add name: {} under networks.{}, or put the stack's name and _ before the name in the label",
                         *label.value, *label.value)
                   : "set the label to the full name of one of the service's networks, as docker network ls shows it"});
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  constexpr std::size_t most_networks = 1000;  // each label is held against each; nobody has more
  const model::Service& service = in.service;
  if (in.stack.networks.size() > most_networks || text::lower_case(service.label("traefik.enable")) == "false")
    return findings;
  for (const model::Pair& label : model::split_defaults(service.labels))
    check_label(in.stack, service, label, findings);
  for (const model::Pair& label : model::split_defaults(stackfile::read_pairs(in.written.value.get("labels"))))
    check_label(in.stack, service, label, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // proxy_network_unknown.md

extern const Rule rule{
    .name = "proxy-network-unknown",
    .severity = text::Severity::warning,
    .harm = model::Harm::reach,
    .only_if = "Traefik picks a network that reaches {}",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::proxy_network_unknown
