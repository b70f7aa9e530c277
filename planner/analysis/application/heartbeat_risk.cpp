#include "planner/analysis/application/heartbeat_risk.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <map>
#include <numeric>
#include <vector>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::application {
namespace {

/// Returns the nodes that are up and depend on a manager elsewhere.
std::vector<HostIndex> workers_of(const model::Topology& topology, const Application& application) {
  std::vector<HostIndex> workers;
  for (const HostIndex index : application.hosts.indices()) {
    const MemberHost& host = application.hosts[index];
    if (!host.pool || host.down || topology.places[host.place].edge) continue;
    if (topology.pools[*host.pool].role != model::Role::manager) workers.push_back(index);
  }
  return workers;
}

/// Returns null if the input shows no managers.
const Part* managers_in(const model::Cluster& cluster, const Application& application) {
  const Part* swarm = find_part(application, PartKind::swarm);
  return swarm != nullptr && swarm->checked() && cluster.has_layout() ? swarm : nullptr;
}

/// Returns the most managers that a loss named by the goal takes, up to the number that the Swarm tolerates.
int most_lost_in(const model::SurvivalGoal& goal, const std::map<std::string_view, std::vector<int>>& by_level,
                 const Part& swarm) {
  int lost = 0;
  for (const auto& [level, count] : goal.losses) {
    const auto found = by_level.find(level);
    if (found == by_level.end()) {
      lost += std::min(count, swarm.members.up);  // The goal counts nodes.
      continue;
    }
    std::vector<int> managers = found->second;
    std::ranges::sort(managers, std::greater<>());
    managers.resize(std::min(managers.size(), at(count)));
    lost += std::accumulate(managers.begin(), managers.end(), 0);
  }
  return std::min(lost, swarm.members.up - swarm.members.needs);
}

/// Considers the losses that `goals` name, and the single domains of the levels that `has_level` accepts.
std::optional<HeartbeatRisk> worst_heartbeat_risk(const model::Cluster& cluster, const Application& application,
                                                  std::span<const model::SurvivalGoal> goals,
                                                  const std::function<bool(const std::string&)>& has_level) {
  const Part* swarm = managers_in(cluster, application);
  if (swarm == nullptr) return std::nullopt;
  const std::vector<HostIndex> managers = member_hosts(application, *swarm);
  const std::vector<HostIndex> workers = workers_of(cluster.topology, application);
  if (workers.empty()) return std::nullopt;
  HeartbeatRisk worst;
  bool has_rate = false;                                  // Some loss with this risk counts in the availability.
  std::map<std::string_view, std::vector<int>> by_level;  // Counts the managers in each domain of each level.
  for (const model::DomainIndex domain : cluster.topology.domains.indices()) {
    const HostRuns& inside = application.in_domain[domain];
    const int lost = count_in(managers, inside);
    by_level[cluster.topology.domains[domain].level].push_back(lost);
    const bool survived =
        swarm->members.up - lost >= swarm->members.needs && !std::ranges::binary_search(swarm->fatal.domains, domain);
    has_rate = has_rate || (survived && cluster.topology.domains[domain].p &&
                            docker::is_too_short(docker::heartbeat_of(cluster), lost));
    if (lost > worst.managers && survived && has_level(cluster.topology.domains[domain].level) &&
        count_in(workers, inside) < std::ssize(workers))
      worst = {lost, docker::heartbeat_for(lost), domain, cluster.topology.domains[domain].where};
  }
  for (const model::SurvivalGoal& goal : goals) {
    const bool several = goal.losses.size() > 1 || (!goal.losses.empty() && goal.losses.front().second > 1);
    if (const int lost = several ? most_lost_in(goal, by_level, *swarm) : 0; lost > worst.managers)
      worst = {lost, docker::heartbeat_for(lost), std::nullopt, goal.where};
  }
  if (!docker::is_too_short(docker::heartbeat_of(cluster), worst.managers)) return std::nullopt;
  // The managers keep their quorum, so the goal `survive` does not depend on the heartbeat.
  const auto covers_risk = [&](const model::SurvivalGoal& goal) {
    return docker::is_too_short(docker::heartbeat_of(cluster), most_lost_in(goal, by_level, *swarm));
  };
  worst.endangers_goal =
      (cluster.goals.availability && has_rate) || std::ranges::any_of(cluster.goals.application, covers_risk);
  return worst;
}

}  // namespace

std::optional<HeartbeatRisk> find_heartbeat_risk(const model::Cluster& cluster, const Application& application) {
  std::vector<model::SurvivalGoal> goals = cluster.goals.survive;
  goals.insert(goals.end(), cluster.goals.application.begin(), cluster.goals.application.end());
  return worst_heartbeat_risk(cluster, application, goals, [](const std::string&) { return true; });
}

std::optional<HeartbeatRisk> find_heartbeat_risk(const model::Cluster& cluster, const Application& application,
                                                 std::span<const model::SurvivalGoal> goals) {
  return worst_heartbeat_risk(cluster, application, goals,
                              [&](const std::string& level) { return names_level(goals, level); });
}

bool names_level(std::span<const model::SurvivalGoal> goals, std::string_view level) {
  return std::ranges::any_of(goals, [&](const model::SurvivalGoal& goal) {
    return std::ranges::any_of(goal.losses, [&](const auto& loss) { return loss.first == level; });
  });
}

std::optional<HeartbeatRisk> heartbeat_risk_of(const model::Cluster& cluster, const Application& application,
                                               const HostLoss& loss) {
  const Part* swarm = managers_in(cluster, application);
  if (swarm == nullptr) return std::nullopt;
  const Outcome outcome = outcome_of(application, *swarm, loss);
  const std::optional<HeartbeatRisk> risk = heartbeat_risk_of(cluster, application, swarm->members.up - outcome.left);
  if (outcome.stops() || !risk) return std::nullopt;
  const std::vector<HostIndex> workers = workers_of(cluster.topology, application);
  return count_in(workers, loss.down) == std::ssize(workers) ? std::nullopt : risk;
}

std::optional<HeartbeatRisk> heartbeat_risk_of(const model::Cluster& cluster, const Application& application,
                                               int lost) {
  if (managers_in(cluster, application) == nullptr || !docker::is_too_short(docker::heartbeat_of(cluster), lost))
    return std::nullopt;
  return HeartbeatRisk{lost, docker::heartbeat_for(lost)};
}
std::string heartbeat_harm(const model::Cluster& cluster, const HeartbeatRisk& risk) {
  return fmt::format("the loss of {} may also restart tasks on healthy nodes",
                     risk.domain ? text::domain_name(cluster.topology.domains[*risk.domain].id)
                                 : fmt::format("{} managers at once", risk.managers));
}

model::Condition condition_of(const model::Cluster& cluster, const HeartbeatRisk& risk) {
  return {.kind = model::kHeartbeatCondition,
          .clause = fmt::format("you set the heartbeat to {:g} s: with {:g} s, {}", risk.needed_s,
                                docker::heartbeat_of(cluster), heartbeat_harm(cluster, risk)),
          .amount = risk.needed_s};
}

std::string heartbeat_fix(const model::Cluster& cluster, const HeartbeatRisk& risk) {
  if (!cluster.live)
    return fmt::format("set dispatcher_heartbeat = \"{}\" under [network]", docker::heartbeat_text(risk.needed_s));
  return fmt::format("run `{}` on a manager{}", docker::heartbeat_command(risk.needed_s),
                     docker::heartbeat_is_assumed(cluster) ? ", unless `docker info` shows that much or more" : "");
}

}  // namespace planner::application
