// Reports a service that is on the host network and on another one. Docker deploys it, and then rejects each task.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/rules/rule.hpp"

namespace planner::rules::host_network_combined {
namespace {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::set<std::string> host_keys;
  for (const stackfile::StackObject& network : stack.networks)
    if (network.external && (network.name.is_given() ? *network.name : network.key) == "host")
      host_keys.insert(network.key);
  const auto is_host = [&](const model::Attachment& each) { return host_keys.contains(*each.name); };
  std::vector<text::Finding> findings;
  for (const model::Service& service : stack.services)
    if (std::ranges::any_of(service.networks, is_host) && !std::ranges::all_of(service.networks, is_host))
      findings.push_back(
          {.message = text::service_that(service.name,
                                         "is on the network host and on another one, so Docker rejects its tasks"),
           .where = service.where,
           .place = service.name,
           .help = "keep only one of them; without the network host, publish its ports with mode: host"});
  return findings;
}

}  // namespace

extern const RulePage page;  // host_network_combined.md

extern const Rule rule{
    .name = "host-network-combined",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::host_network_combined
