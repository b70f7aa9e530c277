// Asks analysis/application how many members are left, with the worst placement that Swarm may have chosen.
#include "planner/analysis/migration/task_quorums.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/application/find_parts.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/application/spots.hpp"

namespace planner::migration {
namespace {

bool has_member(const std::vector<std::string>& members, const std::vector<std::string>& services) {
  return std::ranges::find_first_of(services, members) != services.end();
}

application::SpotRuns with_node(const application::SpotRuns& runs, model::NodeIndex node) {
  return application::united(runs, {{application::spot_of(node), application::spot_of(node) + 1}});
}

}  // namespace

QuorumMembers::QuorumMembers(const model::Cluster& cluster, const stackfile::Stack& stack)
    : application_(application::find_parts(cluster, stack)) {
  for (std::size_t i = 0; i < application_.parts.size(); ++i) {
    const application::Part& part = application_.parts[i];
    if (part.kind != application::Kind::quorum || !part.checked()) continue;
    const model::DataQuorum& declared = cluster.quorums[*part.quorum];
    if (part.needs < 2 && !declared.has_primary) continue;
    std::vector<std::string> services;
    for (const model::Service& service : stack.services)
      if (std::ranges::count(declared.services, service.declared_name()) > 0)
        services.push_back(stackfile::deployed_name(stack.name, service.name));
    if (services.empty()) continue;
    quorums_.push_back(std::move(services));
    parts_.push_back(i);
  }
  gone_.resize(quorums_.size());
}

std::vector<std::string> QuorumMembers::lost(model::NodeIndex node, const std::vector<std::string>& services) const {
  std::vector<std::string> clauses;
  for (std::size_t i = 0; i < quorums_.size(); ++i) {
    if (!has_member(quorums_[i], services)) continue;
    const application::Part& part = application_.parts[parts_[i]];
    const application::Outcome outcome = application::outcome_of(application_, part, {{}, with_node(gone_[i], node)});
    if (outcome.left < part.needs)
      clauses.push_back(fmt::format("{} {} keep only {} of its {} members and needs {}", part.id,
                                    outcome.left_at_best < part.needs ? "would" : "might", outcome.left, part.members,
                                    part.needs));
  }
  return clauses;
}

void QuorumMembers::stop(model::NodeIndex node, const std::vector<std::string>& services) {
  const auto restarts = [](const application::Group& group) { return group.services.empty() || group.restarts_on; };
  for (std::size_t i = 0; i < quorums_.size(); ++i)
    if (has_member(quorums_[i], services) && !std::ranges::all_of(application_.parts[parts_[i]].groups, restarts))
      gone_[i] = with_node(gone_[i], node);
}

}  // namespace planner::migration
