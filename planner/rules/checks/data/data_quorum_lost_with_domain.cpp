// Reports a single failure domain or node whose loss stops a data quorum.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/quorum_members.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/data_quorum_words.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::rules::data_quorum_lost_with_domain {
namespace {

constexpr std::size_t kNamedLosses = 3;

struct QuorumCheck {
  const Facts& facts;
  const application::Part& part;

  bool states_goal(std::string_view level) const {
    return std::ranges::any_of(facts.cluster.goals.survive, [&](const model::SurvivalGoal& goal) {
      return !goal.together && goal.losses.front().first == level;
    });
  }
  /// Returns true if the loss misses a stated goal, which survival-goal-missed reports instead.
  bool misses_goal(std::string_view level) const { return !part.basis.assumed && states_goal(level); }
  text::Severity severity_of(std::string_view level) const;
  bool takes_every_node(model::DomainIndex domain) const;
  bool is_around_another(model::DomainIndex domain) const;
  text::Finding finding(std::string_view level, const std::vector<std::string>& ids,
                        const application::HostLoss& first) const;
};

text::Severity QuorumCheck::severity_of(std::string_view level) const {
  const bool small = level == "zone" || level == "rack" || level == "node";
  return small && !part.basis.assumed && !facts.cluster.goals.levels_stated ? text::Severity::error
                                                                            : text::Severity::warning;
}

bool QuorumCheck::takes_every_node(model::DomainIndex domain) const {
  const application::Application& all = facts.application;
  for (const application::HostIndex host : all.hosts.indices())
    if (!facts.cluster.topology.places[all.hosts[host].place].edge &&
        !application::contains(all.in_domain[domain], host))
      return false;
  return true;
}

/// Places are in depth-first order, so a fatal place inside this one comes right after it.
bool QuorumCheck::is_around_another(model::DomainIndex domain) const {
  const model::Topology& topology = facts.cluster.topology;
  const auto next = std::ranges::upper_bound(part.fatal.domains, domain);
  return next != part.fatal.domains.end() && topology.domains[domain].place && topology.domains[*next].place &&
         model::lies_in(topology, *topology.domains[*next].place, {*topology.domains[domain].place});
}

text::Finding QuorumCheck::finding(std::string_view level, const std::vector<std::string>& ids,
                                   const application::HostLoss& first) const {
  const model::DataQuorum& quorum = facts.cluster.quorums[*part.quorum];
  const application::Outcome outcome = application::outcome_of(facts.application, part, first);
  text::Finding result{.severity = severity_of(level),
                       .message = data_quorum_lost(part, ids.front(), outcome.left, outcome.by_choice()),
                       .file = quorum.file,
                       .where = quorum.where,
                       .place = ids.front(),
                       .help = part_fix_words(facts, part),
                       .services = quorum.services};
  if (outcome.cause == application::Cause::partition) result.message += "; the others are cut off from each other";
  if (ids.size() > 1)
    result.message += fmt::format("; it is also at risk from the loss of {}",
                                  text::folded({ids.begin() + 1, ids.end()}, kNamedLosses));
  if (!part.basis.assumed) return result;
  result.help += fmt::format(
      ". This cluster is assumed from {}; if that is wrong, declare its members under [quorums.NAME] in a spec",
      quorum.evidence);
  return result;
}

void check_quorum(const QuorumCheck& checker, std::vector<text::Finding>& findings) {
  const model::Topology& topology = checker.facts.cluster.topology;
  const application::Part& part = checker.part;
  std::map<std::string, std::vector<model::DomainIndex>> by_level;
  for (const model::DomainIndex domain : part.fatal.domains)
    if (!checker.takes_every_node(domain) && !checker.is_around_another(domain))
      by_level[topology.domains[domain].level].push_back(domain);
  for (const auto& [level, domains] : by_level) {
    std::vector<std::string> ids;
    for (const model::DomainIndex domain : domains) ids.push_back(topology.domains[domain].id);
    if (!checker.misses_goal(level))
      findings.push_back(checker.finding(level, ids, application::loss_of(checker.facts.application, domains.front())));
  }
  if (part.fatal.nodes.empty() || topology.nodes.size() < 2 || checker.misses_goal("node")) return;
  std::vector<std::string> ids;
  for (const model::NodeIndex node : part.fatal.nodes) ids.push_back(topology.nodes[node].id);
  findings.push_back(
      checker.finding("node", ids, application::loss_of(checker.facts.application, part.fatal.nodes.front())));
}

text::Finding stopped_already(const Facts& facts, const application::Part& part) {
  text::Finding finding = QuorumCheck{facts, part}.finding("node", {""}, {});
  finding.place = part.id;
  const int down = part.members.total - part.members.up;
  if (!part_fix_words(facts, part).empty()) finding.help = "; " + finding.help;
  finding.help = fmt::format("start the {} of {} that {} down or without a node{}",
                             down == 1 ? "member" : text::number_word(down) + " members", part.id,
                             down == 1 ? "is" : "are", finding.help);
  return finding;
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const application::Part& part : facts.application.parts) {
    if (part.kind != application::PartKind::quorum || !part.checked() || part.members.needs == 1) continue;
    if (part.members.up < part.members.needs)
      findings.push_back(stopped_already(facts, part));
    else
      check_quorum({facts, part}, findings);
  }
  return findings;
}

}  // namespace planner::rules::data_quorum_lost_with_domain
