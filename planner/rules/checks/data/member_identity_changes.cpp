// Reports servers whose identity is the name of their container, which is new with each task.
#include <fmt/format.h>

#include <algorithm>

#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::member_identity_changes {
namespace {

bool is_named_by_slot(const systems::NamedService& named) {
  const auto has_slot = [](std::string_view text) { return text.find(".Task.Slot") != std::string_view::npos; };
  return has_slot(named.hostname) ||
         std::ranges::any_of(named.service->env, [&](const model::Pair& each) { return has_slot(*each.value); });
}

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    const model::Service& service = *member.named->service;
    const std::string source = systems::changing_identity(system, member);
    if (service.is_global() && member.config.listed > 0 && is_named_by_slot(*member.named) && members.has(service))
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = text::service_that(service.name,
                                         {"is global and names its members with {{.Task.Slot}}",
                                          fmt::format("a global task has no slot, so Swarm puts the id of its node "
                                                      "there, and {} does not find it in its list of members",
                                                      system.name)}),
           .where = service.where,
           .place = service.name,
           .help = "use replicas with max_replicas_per_node: 1, or name the members with {{.Node.Hostname}}"});
    if (source.empty() || (service.volumes.empty() && !members.has(service))) continue;
    const std::string name = service.is_global()   ? "\"{{.Node.Hostname}}\""
                             : service.count() > 1 ? fmt::format("\"{}-{{{{.Task.Slot}}}}\"", service.name)
                                                   : service.name;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = text::service_that(
             service.name,
             {fmt::format("runs {}, which knows a member and its data by {}, and that changes with each task",
                          system.name, source),
              "after a restart it is another member, and the cluster waits for the old one"}),
         .where = service.where,
         .place = service.name,
         .help = fmt::format("give each member a name that stays: set {} to {}",
                             source == "its host name" ? "hostname" : source, name),
         .bearing = {text::Bearing::Kind::certain,
                     fmt::format("{} knows its data by {}, which changes with each task", system.name, source)}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // member_identity_changes.md

extern const Rule rule{
    .name = "member-identity-changes",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::member_identity_changes
