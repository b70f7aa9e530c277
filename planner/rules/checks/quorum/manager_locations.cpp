// The failure domains and links on which the quorum depends.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/manager_findings.hpp"
#include "planner/rules/wording/placement_fix.hpp"
#include "planner/rules/wording/sites.hpp"

namespace planner::rules::domain_named_twice {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (facts.dump) return findings;
  std::map<std::string, const model::FailureDomain*> known;
  for (const model::FailureDomain& domain : facts.cluster.topology.domains) {
    if (domain.place) continue;  // Places that differ only in case make the spec invalid.
    const auto [first, fresh] = known.emplace(text::lower_case(domain.id), &domain);
    if (fresh) continue;
    findings.push_back(
        {.severity = text::Severity::error,
         .message = {fmt::format("the domains {} and {} (line {}) differ only in case", domain.id, first->second->id,
                                 first->second->where.line),
                     "the report assumes that they fail together"},
         .where = domain.where,
         .place = domain.id,
         .help = "if they are one domain, list all of its members under one name. Otherwise, rename one"});
  }
  return findings;
}

}  // namespace planner::rules::domain_named_twice

namespace planner::rules::managers_in_one_zone {

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum || facts.quorum->managers < 2) return {};
  const model::FailureDomain* zone = domain_of_all_managers(facts);
  if (zone == nullptr || zone->level != "zone") return {};
  return {{.severity = severity_of_lost_quorum(facts.cluster, zone->level),
           .message = {fmt::format("all {} managers are in {}, one of {} zones", facts.quorum->managers, zone->id,
                                   sites_of(facts.cluster.topology, model::Level::zone).size()),
                       "when it fails, no manager is left to run the other zones"},
           .where = zone->where,
           .place = zone->id,
           .help = managers_fix(facts)}};
}

}  // namespace planner::rules::managers_in_one_zone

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

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.quorum) return findings;
  tell_domains(facts, findings);
  tell_nodes(facts, findings);
  return findings;
}

}  // namespace planner::rules::quorum_lost_with_domain

namespace planner::rules::quorum_lost_with_link {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.partitions || !facts.quorum) return findings;
  for (const std::vector<links::RoutingElement>& set : facts.partitions->found.link_cuts.sets) {
    if (set.size() != 1) continue;
    const auto link = static_cast<std::size_t>(set.front().index);
    const auto& [from, to] = facts.partitions->links[link];
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format(
                         "cutting the link between {} and {} leaves no side with the {} of {} managers that are needed",
                         from, to, facts.quorum->majority, facts.quorum->managers),
                     "all of them stay up, but nothing can be deployed, scaled or restarted until the link is back"},
         .where = facts.partitions->link_where[link],
         .place = from,
         .help = "add a second path between the two sides, or move managers so that one side has a majority of an odd "
                 "number"});
  }
  return findings;
}

}  // namespace planner::rules::quorum_lost_with_link

namespace planner::rules::two_sites_only {
namespace {

/// The outermost of group, region and zone that has more than one site.
std::optional<model::Level> outermost_level(const model::Topology& topology) {
  for (const model::Level level : {model::Level::group, model::Level::region, model::Level::zone})
    if (sites_of(topology, level).size() > 1) return level;
  return std::nullopt;
}

int managers_in(const Facts& facts, model::PlaceIndex place) {
  for (const quorum::DomainQuorum& result : facts.quorum->domains)
    if (facts.cluster.topology.domains[result.domain].place == place) return result.managers;
  return 0;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  if (!facts.quorum) return {};
  const model::Topology& topology = facts.cluster.topology;
  const std::optional<model::Level> level = outermost_level(topology);
  if (!level) return {};
  const std::vector<model::PlaceIndex> sites = sites_of(topology, *level);
  if (sites.size() != 2) return {};
  const int first = managers_in(facts, sites[0]);
  const int second = managers_in(facts, sites[1]);
  // With two groups, managers in a region without a group are a third site.
  if (first == 0 || second == 0 || first + second != facts.quorum->managers) return {};
  return {{.severity = text::Severity::info,
           .message = {fmt::format("{} and {} are the only {}s, with {} and {} of {} managers",
                                   text::domain_name(place_at(topology, sites[0]).id),
                                   text::domain_name(place_at(topology, sites[1]).id), model::name_of(*level), first,
                                   second, facts.quorum->managers),
                       "one of them always has half of the managers or more, and losing that one loses the quorum"},
           .where = where_of_managers(facts.cluster),
           .help = managers_fix(facts)}};
}

}  // namespace planner::rules::two_sites_only
