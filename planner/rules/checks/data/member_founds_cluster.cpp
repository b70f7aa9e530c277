// Reports members that bootstrap a new cluster at each start, and so never rejoin their own.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::member_founds_cluster {
namespace {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::vector<systems::NamedService> services = named_services(stack);
  std::vector<text::Finding> findings;
  ClusterMembers members(services);
  for (const auto& [system, member] : servers_of(services)) {
    if (member.config.founds.empty() || !members.has(*member.named->service)) continue;
    const model::Service& service = *member.named->service;
    const std::string setting = text::shortened(member.config.founds);
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = text::service_that(
             service.name,
             {fmt::format("founds a new cluster at each start, because of {}", setting),
              "after a restart it refuses to start or is a second cluster, and never joins the others again"}),
         .where = service.where,
         .place = service.name,
         .help = fmt::format("once the cluster runs, remove {}, give it the addresses of the other members, and deploy "
                             "again",
                             setting),
         .bearing = {text::Bearing::Kind::certain, fmt::format("{} founds a new cluster at each start", setting)}});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // member_founds_cluster.md

extern const Rule rule{
    .name = "member-founds-cluster",
    .severity = text::Severity::warning,
    .harm = model::Harm::comeback,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::member_founds_cluster
