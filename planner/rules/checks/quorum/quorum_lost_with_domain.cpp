// A single failure domain, one of several, whose loss stops the quorum.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::quorum_lost_with_domain {
namespace {

bool reported_as_missed(const Facts& facts, std::string_view level) {
  const model::SurvivalGoal* goal = survival_goal_of(facts.cluster, level);
  if (goal == nullptr) return false;
  return !facts.quorum->goals[static_cast<std::size_t>(goal - facts.cluster.goals.survive.data())].met;
}

text::Finding finding_of(const Facts& facts, std::string_view level, std::string_view id, text::SourceRange where,
                         int managers) {
  const quorum::Quorum& quorum = *facts.quorum;
  const int left = quorum.managers - managers;
  return {.severity = severity_of_lost_quorum(facts.cluster, level),
          .message = {fmt::format("losing {} leaves {} of {} managers, {} are needed", text::domain_name(id), left,
                                  quorum.managers, quorum.majority),
                      fmt::format("nothing can be deployed, scaled or restarted until {} {} back",
                                  quorum.majority - left, quorum.majority - left == 1 ? "is" : "are")},
          .where = where,
          .place = std::string(id),
          .help = managers_fix(facts)};
}

/// For a domain that forwards the traffic between the other managers.
text::Finding tell_parting(const Facts& facts, const model::FailureDomain& domain, const quorum::DomainQuorum& result) {
  const quorum::Quorum& quorum = *facts.quorum;
  return {.severity = severity_of_lost_quorum(facts.cluster, domain.level),
          .message = {fmt::format("losing {} leaves {} of {} managers and cuts them off from each other",
                                  text::domain_name(domain.id), result.left, quorum.managers),
                      fmt::format("{} {} on the largest side, {} are needed, so nothing can be deployed, scaled or "
                                  "restarted until it is back",
                                  result.side, result.side == 1 ? "is" : "are", quorum.majority)},
          .where = domain.where,
          .place = domain.id,
          .help = fmt::format("add a link between two of the sides that does not pass through {}",
                              text::domain_name(domain.id))};
}

/// For a domain with every manager. Other rules report a zone, and a single manager.
bool is_avoidable(const Facts& facts, const model::FailureDomain& domain) {
  if (facts.quorum->managers == 1 || domain.level == "zone") return false;
  if (domain.place) return &domain == domain_of_all_managers(facts);
  const model::Topology& topology = facts.cluster.topology;
  const auto is_outside = [&](model::NodeIndex node) {
    return topology.pools[topology.nodes[node].pool].in_swarm && !std::ranges::binary_search(domain.nodes, node);
  };
  return std::ranges::any_of(topology.nodes.indices(), is_outside);
}

void tell_domains(const Facts& facts, std::vector<text::Finding>& findings) {
  for (const quorum::DomainQuorum& result : facts.quorum->domains) {
    const model::FailureDomain& domain = facts.cluster.topology.domains[result.domain];
    if (result.parts(facts.quorum->majority) && !reported_as_missed(facts, domain.level))
      findings.push_back(tell_parting(facts, domain, result));
    if (result.kept || result.managers == 0) continue;
    if (result.managers == facts.quorum->managers && !is_avoidable(facts, domain)) continue;
    if (!reported_as_missed(facts, domain.level))
      findings.push_back(finding_of(facts, domain.level, domain.id, domain.where, result.managers));
  }
}

/// Topology::domains has no nodes. One of several managers stops the quorum alone only if none may fail.
void tell_nodes(const Facts& facts, std::vector<text::Finding>& findings) {
  if (facts.quorum->tolerated > 0 || facts.quorum->managers < 2 || reported_as_missed(facts, "node")) return;
  const model::Topology& topology = facts.cluster.topology;
  for (const model::NodeIndex index : model::managers_of(topology)) {
    const model::Node& node = topology.nodes[index];
    findings.push_back(finding_of(facts, "node", node.id, topology.pools[node.pool].where, 1));
  }
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.quorum) return findings;
  tell_domains(facts, findings);
  tell_nodes(facts, findings);
  return findings;
}

}  // namespace

extern const RulePage page;  // quorum_lost_with_domain.md

extern const Rule rule{
    .name = "quorum-lost-with-domain",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::quorum_lost_with_domain
