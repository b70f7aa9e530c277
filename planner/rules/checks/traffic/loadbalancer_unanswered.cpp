// Reports load balancers through which no request reaches the application.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/analysis/application/balancer_reach.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::loadbalancer_unanswered {
namespace {

text::Finding finding_on_hosts(const model::Cluster& cluster, const model::Hazard& hazard) {
  static constexpr std::array<std::string_view, 1> kSaysMore{"only-port-dropped"};
  if (hazard.service.empty())
    return {.severity = text::Severity::warning,
            .message = {hazard.why, "the load balancers can serve no request"},
            .where = cluster.services.front().where,
            .help = hazard.fix,
            .same_as = kSaysMore};
  return {.severity = text::Severity::info,
          .message = {hazard.why, "the load balancers do not forward it"},
          .where = std::ranges::find(cluster.services, hazard.service, &model::Service::name)->where,
          .place = hazard.service,
          .help = hazard.fix};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Hazard& hazard : application::find_balancer_reach(facts.cluster, facts.stack).hazards) {
    if (facts.cluster.control == model::Control::decentralized) {
      findings.push_back(finding_on_hosts(facts.cluster, hazard));
      continue;
    }
    const bool is_condition = hazard.kind == text::Bearing::Kind::condition;
    const auto service = std::ranges::find(facts.cluster.services, hazard.service, &model::Service::declared_name);
    findings.push_back(
        {.severity = is_condition                                  ? text::Severity::info
                     : hazard.kind == text::Bearing::Kind::certain ? text::Severity::error
                                                                   : text::Severity::warning,
         .message = {fmt::format("the load balancers do not lead to {}, because {}", hazard.service, hazard.why),
                     is_condition ? "a request to them is refused, unless you forward it"
                                  : "clients reach addresses where the port may be closed"},
         .where = service->where,
         .place = hazard.service,
         .help = hazard.fix});
  }
  const application::Part* entry = application::find_part(facts.application, application::PartKind::entry);
  if (facts.cluster.dns && entry != nullptr && entry->members.silent > 0)
    findings.push_back({.severity = text::Severity::info,
                        .message = {fmt::format("the application's port in host mode is not open on {} of the load "
                                                "balancers",
                                                entry->members.silent),
                                    "they are in no DNS record, and the report does not count them"},
                        .where = facts.cluster.dns->where,
                        .help = "run the service that has the port on every load balancer"});
  return findings;
}

}  // namespace

extern const RulePage page;  // loadbalancer_unanswered.md

extern const Rule rule{
    .name = "loadbalancer-unanswered",
    .severity = text::Severity::error,
    .harm = model::Harm::reach,
    .judged = true,
    .on_all_stacks = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::loadbalancer_unanswered
