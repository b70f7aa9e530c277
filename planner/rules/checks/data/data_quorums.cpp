// Replicated stores that lose their quorum with one node.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/analysis/application/crowding.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/quorum_members.hpp"

namespace planner::rules::data_quorum_on_one_node {
namespace {

using Constraints = std::set<std::string>;

Constraints constraints_of(const model::Service& service) {
  Constraints result;
  for (const model::Text& entry : service.constraints) {
    const std::optional<docker::Constraint> each = docker::parse_constraint(*entry);
    result.insert(each ? text::lower_case(each->key + (each->equal ? "==" : "!=") + each->value) : *entry);
  }
  return result;
}

std::int64_t most_on_a_node(const model::Service& service) {
  if (service.max_per_node.how() == model::Given::at_deploy || !application::host_port_of(service).empty()) return 1;
  const std::int64_t limit = service.max_per_node.value_or(0);
  return limit > 0 ? std::min<std::int64_t>(limit, service.count()) : service.count();
}

/// A node that meets the constraints of one service also takes those that have only some of them. Services with
/// constraints that differ otherwise are taken to be apart: only the layout can tell.
std::int64_t most_together(const CountedQuorum& counted) {
  constexpr std::size_t kMostCompared = 100;
  std::vector<Constraints> asked;
  for (const model::Service* service : counted.services)
    if (asked.size() < kMostCompared) asked.push_back(constraints_of(*service));
  std::int64_t most = 0;
  for (const Constraints& met : asked) {
    std::int64_t here = 0;
    std::set<std::string> ports;  // Only one task on a node can have a given host port.
    for (std::size_t i = 0; i < asked.size(); ++i) {
      if (!std::ranges::includes(met, asked[i])) continue;
      const std::string port = application::host_port_of(*counted.services[i]);
      if (port.empty() || ports.insert(port).second) here += most_on_a_node(*counted.services[i]);
    }
    most = std::max(most, here);
  }
  return most;
}

std::string help_for(const CountedQuorum& counted) {
  if (counted.services.size() == 1) return "add max_replicas_per_node: 1 under deploy.placement";
  const bool replicated = std::ranges::any_of(counted.services, [](auto* each) { return most_on_a_node(*each) > 1; });
  return fmt::format(
      "give each of these services its own nodes with a different constraint, such as node.labels.member == {}{}",
      counted.services.front()->name,
      replicated ? ", and add max_replicas_per_node: 1 to those with several replicas"
                 : "; max_replicas_per_node does not keep different services apart");
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  for (const CountedQuorum& counted : quorums_without_layout(in)) {
    const std::int64_t together = most_together(counted), left = counted.members - together;
    if (counted.members <= counted.needs || left >= counted.needs) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} needs {} of its {} members, and Swarm may put {} on one node",
                                 cluster_words(counted.quorum), counted.needs, counted.members,
                                 left == 0 ? "all of them" : fmt::format("{} of them", together)),
                     fmt::format("if that node fails, the cluster {}", without_quorum_words(counted.quorum))},
         .where = counted.quorum.where,
         .place = counted.services.front()->name,
         .help = help_for(counted)});
  }
  return findings;
}

}  // namespace planner::rules::data_quorum_on_one_node

namespace planner::rules::data_quorum_without_spare {

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  for (const CountedQuorum& counted : quorums_without_layout(in)) {
    if (counted.members > counted.needs) continue;
    const bool raised = counted.needs > counted.members / 2 + 1;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {fmt::format("{} has {} and needs {}", cluster_words(counted.quorum),
                                 text::counted(counted.members, "member"), counted.needs),
                     fmt::format(
                         "{} it {}",
                         counted.members < counted.needs ? "even with all of them up," : "if any one of them fails,",
                         without_quorum_words(counted.quorum))},
         .where = counted.quorum.where,
         .place = counted.services.front()->name,
         .help = raised ? fmt::format("run {} members on different nodes, or set it to need only a majority",
                                      counted.needs + 1)
                        : "run 3 members on different nodes: then one may be down"});
  }
  return findings;
}

}  // namespace planner::rules::data_quorum_without_spare
