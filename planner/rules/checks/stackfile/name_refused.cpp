// Names that Swarm refuses. Seen on engines: tests/engines/swarm/deploy_rows/objects.yaml.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::name_refused {
namespace {

constexpr std::size_t kLongest = docker::kLongestServiceName;
constexpr std::size_t kShortStackName = 8;

void check_service(const model::Service& service, std::vector<text::Finding>& findings) {
  const auto add_finding = [&](text::Severity severity, text::Statement message, std::string help) {
    findings.push_back({.severity = severity,
                        .message = std::move(message),
                        .where = service.where,
                        .place = service.name,
                        .help = std::move(help)});
  };
  if (service.name.size() + 2 > kLongest)
    return add_finding(
        text::Severity::error,
        fmt::format("{} has {} characters; with the stack's name and _ before it, at most {} are allowed", service.name,
                    service.name.size(), kLongest),
        "shorten it");
  if (!docker::is_service_name("s_" + service.name))
    return add_finding(text::Severity::error,
                       {fmt::format("{} is not a name for a service", service.name),
                        "it becomes a DNS name, and the engine refuses it"},
                       "letters and digits, with - and _ between them; no dots");
  if (service.name.size() + 1 + kShortStackName > kLongest)
    add_finding(text::Severity::warning,
                {fmt::format("{} has {} characters and leaves {} for the name of the stack", service.name,
                             service.name.size(), kLongest - 1 - service.name.size()),
                 fmt::format("{} are taken together", kLongest)},
                "shorten it");
}

/// Of a network that the stack makes: its own name, or STACK_KEY.
void check_network(const stackfile::StackObject& network, std::vector<text::Finding>& findings) {
  const std::string name = network.name.is_given() ? docker::written_text(network.name) : "s_" + network.key;
  if (network.external || network.assumed_own) return;
  if (name == "host" || name == "bridge" || name == "none" || name == "ingress")
    findings.push_back(
        {.message = {fmt::format("networks.{} would be made with the name {}, which a network of Docker has already",
                                 network.key, name),
                     "the engine refuses it"},
         .where = network.name.where,
         .help = name == "ingress" ? "choose another name" : "add external: true to use that network"});
  if (docker::is_service_name(docker::with_variables_as(name, "x"))) return;
  findings.push_back(
      {.message = {fmt::format("{} is not a valid name for a network, which has a DNS name",
                               network.name.is_given() ? name : network.key),
                   "the engine refuses it"},
       .where = network.name.is_given() ? network.name.where : network.where,
       .help = "letters and digits, with - and _ between them, at most 63 with the stack's name; no dots"});
}

/// Of a volume on the nodes' own disks. The engine takes it from the service, and each node then refuses to make it.
void check_volume(const stackfile::StackObject& volume, std::vector<text::Finding>& findings) {
  if (volume.external || volume.assumed_own || volume.name.how() != model::Given::fixed ||
      (!volume.driver->empty() && (volume.driver != "local" || volume.driver.has_variable())))
    return;
  const std::string& name = *volume.name;
  if (name.find("{{") != std::string::npos || docker::is_volume_name(name)) return;
  findings.push_back({.message = {fmt::format("{} is not a valid name for a volume", name),
                                  "every node rejects the tasks that mount it"},
                      .where = volume.name.where,
                      .help = "2 or more letters, digits, _ . and -, the first a letter or digit"});
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const model::Service& service : stack.services) check_service(service, findings);
  std::set<std::string_view> used;  // the client makes no other network
  for (const model::Service& service : stack.services) {
    if (service.networks.empty()) used.insert("default");
    for (const model::Attachment& network : service.networks) used.insert(*network.name);
  }
  for (const stackfile::StackObject& network : stack.networks)
    if (used.contains(network.key)) check_network(network, findings);
  for (const stackfile::StackObject& volume : stack.volumes) check_volume(volume, findings);
  for (const auto* objects : {&stack.secrets, &stack.configs})
    for (const stackfile::StackObject& object : *objects) {
      if (object.external || object.assumed_own || object.name.how() != model::Given::fixed) continue;
      if (docker::is_object_name(*object.name)) continue;
      findings.push_back(
          {.message = {fmt::format("{} is not a name for a secret or config", *object.name), "the engine refuses it"},
           .where = object.name.where,
           .help = "1 to 64 letters, digits, - _ and ., the first and last a letter or digit"});
    }
  return findings;
}

}  // namespace planner::rules::name_refused
