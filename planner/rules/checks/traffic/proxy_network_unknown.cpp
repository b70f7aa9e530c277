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
/// An empty `stack` stands for any.
bool may_be_called(const stackfile::StackObject& network, std::string_view name, std::string_view stack) {
  if (network.name.is_given()) return !network.name || *network.name == name;
  if (network.external) return network.key == name;
  if (!stack.empty()) return name == fmt::format("{}_{}", stack, network.key);
  return name.size() > network.key.size() + 1 && name.ends_with("_" + network.key);
}

/// The label would be right if the stack had another name. The Swarm may have a network of that stack too.
text::Finding for_another_stack(const model::Service& service, const model::Pair& label, const std::string& network) {
  return {
      .severity = text::Severity::info,
      .message = text::in_service(service.name, fmt::format("{} is {}, but docker stack deploy names this network {}",
                                                            *label.name, *label.value, network)),
      .where = label.value.where,
      .place = service.name,
      .help = "set the label to " + network};
}

void check_label(const ServiceInFile& in, const model::Service& service, const model::Pair& label,
                 std::vector<text::Finding>& findings) {
  if (label.name != "traefik.docker.network" && label.name != "traefik.swarm.network") return;
  if (!label.value || label.value->empty()) return;
  const stackfile::StackFile& stack = in.stack;
  const auto network_in = [&](std::string_view stack_name) {
    return std::ranges::find_if(stack.networks, [&](const stackfile::StackObject& each) {
      return may_be_called(each, *label.value, stack_name);
    });
  };
  if (network_in(in.stack_name) != stack.networks.end()) return;
  const auto own = std::ranges::find(stack.networks, *label.value, &stackfile::StackObject::key);
  if (own == stack.networks.end() && label.value->ends_with("_default")) return;
  if (const auto meant = network_in(""); meant != stack.networks.end())
    return findings.push_back(for_another_stack(service, label, fmt::format("{}_{}", in.stack_name, meant->key)));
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

}  // namespace

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  constexpr std::size_t most_networks = 1000;  // each label is held against each; nobody has more
  const model::Service& service = in.service;
  if (in.stack.networks.size() > most_networks || text::lower_case(service.label("traefik.enable")) == "false")
    return findings;
  for (const model::Pair& label : model::split_defaults(service.labels)) check_label(in, service, label, findings);
  for (const model::Pair& label : model::split_defaults(stackfile::read_pairs(in.written.value.get("labels"))))
    check_label(in, service, label, findings);
  return findings;
}

}  // namespace planner::rules::proxy_network_unknown
