// Reports a service that calls a name which services of several stacks have on its networks.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/input/systems/ambiguous_hosts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::name_in_several_stacks {
namespace {

/// No service has the full name of one that is split into zones.
std::string help_for(const systems::AmbiguousHost& found) {
  const model::Service& meant = found.own != nullptr ? *found.own : *found.others.front();
  const std::string host = text::shortened(found.host);
  const std::string rename = "give that service a name or an alias that no other stack has, and call that";
  if (meant.stack.empty() || !meant.part_of.empty())
    return fmt::format("decide which service {} means, {}", host, rename);
  if (found.own == nullptr)
    return fmt::format("replace {} with the full name of the service that you mean, such as {}", host, meant.name);
  return fmt::format("replace {} with {}, or {}", host, meant.name, rename);
}

text::Finding finding_of(const systems::AmbiguousHost& found) {
  constexpr std::size_t kNamed = 3;
  std::vector<std::string> others;
  for (const model::Service* other : found.others) others.push_back(other->name);
  const std::string fact =
      fmt::format("calls {} in {}, and on the network {} that name {}belongs to {}", text::shortened(found.host),
                  text::shortened(found.setting), text::shortened(found.network), found.own != nullptr ? "also " : "",
                  text::folded(others, kNamed));
  return {
      .severity = text::Severity::warning,
      .message = {fmt::format("{} {}", found.user->declared_name(), fact), "its connections may go to the wrong stack"},
      .where = found.user->where,
      .place = found.user->name,
      .help = help_for(found)};
}

std::vector<text::Finding> findings_among(std::span<const model::Service> services) {
  std::vector<text::Finding> findings;
  for (const systems::AmbiguousHost& found : systems::find_ambiguous_hosts(services))
    findings.push_back(finding_of(found));
  return findings;
}

/// Only the dump has the aliases of running services. It names their networks by ID.
std::vector<model::Service> running_services(const live::Swarm& dump) {
  std::vector<model::Service> services(dump.services.begin(), dump.services.end());
  for (model::Service& service : services)
    for (model::Attachment& network : service.networks)
      if (const auto known = std::ranges::find(dump.networks, *network.name, &live::Network::id);
          known != dump.networks.end())
        network.name = known->name;
  return services;
}

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.cluster.only_runs()) return findings_among(facts.cluster.services);
  return facts.dump ? findings_among(running_services(*facts.dump)) : std::vector<text::Finding>();
}

}  // namespace

extern const RulePage page;  // name_in_several_stacks.md

extern const Rule rule{
    .name = "name-in-several-stacks",
    .severity = text::Severity::warning,
    .harm = model::Harm::start,
    .only_if = "you make {} call only names that no two stacks share",
    .on_all_stacks = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::name_in_several_stacks
