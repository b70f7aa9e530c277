// Servers whose identity is the name of their container, which is new with each task.
#include <fmt/format.h>

#include "planner/input/systems/traps.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::member_identity_changes {
namespace {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::vector<text::Finding> findings;
  for (const auto& [system, member, in_cluster] : servers_of(services)) {
    const model::Service& service = *member.named->service;
    const std::string source = in_cluster || !service.volumes.empty() ? systems::changing_identity(system, member) : "";
    if (source.empty()) continue;
    const std::string name = service.is_global()   ? "\"{{.Node.Hostname}}\""
                             : service.count() > 1 ? fmt::format("\"{}-{{{{.Task.Slot}}}}\"", service.name)
                                                   : service.name;
    findings.push_back({.severity = text::Severity::warning,
                        .message = fmt::format(
                            "services.{} runs {}, which knows a member and its data by {}, and that changes with "
                            "each task: after a restart it is another member, and the cluster waits for the old one",
                            service.name, system.name, source),
                        .where = service.where,
                        .place = service.name,
                        .help = fmt::format("give each member a name that stays: set {} to {}",
                                            source == "its host name" ? "hostname" : source, name)});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // member_identity_changes.md

extern const Rule rule{
    .name = "member-identity-changes",
    .severity = text::Severity::warning,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::member_identity_changes
