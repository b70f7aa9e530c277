#include "planner/analysis/application/heartbeat_risk.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/application/spots.hpp"
#include "planner/base/docker/heartbeat.hpp"

namespace planner::application {
namespace {

/// The nodes that are up and depend on a manager elsewhere.
std::vector<SpotIndex> workers_of(const model::Topology& topology, const Application& application) {
  std::vector<SpotIndex> workers;
  for (const SpotIndex index : application.spots.indices()) {
    const Spot& spot = application.spots[index];
    if (!spot.pool || spot.down || topology.places[spot.place].edge) continue;
    if (topology.pools[*spot.pool].role != model::Role::manager) workers.push_back(index);
  }
  return workers;
}

/// Null if the input shows no managers.
const Part* managers_in(const model::Cluster& cluster, const Application& application) {
  const Part* swarm = find_part(application, Kind::swarm);
  return swarm != nullptr && swarm->checked() && cluster.has_layout() ? swarm : nullptr;
}

}  // namespace

std::optional<HeartbeatRisk> find_heartbeat_risk(const model::Cluster& cluster, const Application& application) {
  const Part* swarm = managers_in(cluster, application);
  if (swarm == nullptr) return std::nullopt;
  const std::vector<SpotIndex> managers = member_spots(application, *swarm);
  const std::vector<SpotIndex> workers = workers_of(cluster.topology, application);
  HeartbeatRisk worst;
  for (const model::DomainIndex domain : cluster.topology.domains.indices()) {
    const SpotRuns& inside = application.in_domain[domain];
    const int lost = count_in(managers, inside);
    const bool survived = swarm->up - lost >= swarm->needs && !std::ranges::binary_search(swarm->fatal, domain);
    if (lost > worst.managers && survived && count_in(workers, inside) < std::ssize(workers))
      worst = {lost, docker::heartbeat_for(lost), domain};
  }
  if (!docker::is_too_short(docker::heartbeat_of(cluster), worst.managers)) return std::nullopt;
  return worst;
}

std::optional<HeartbeatRisk> heartbeat_risk_of(const model::Cluster& cluster, const Application& application,
                                               const Loss& loss) {
  const Part* swarm = managers_in(cluster, application);
  if (swarm == nullptr) return std::nullopt;
  const Outcome outcome = outcome_of(application, *swarm, loss);
  const int lost = swarm->up - outcome.left;
  if (outcome.stops() || !docker::is_too_short(docker::heartbeat_of(cluster), lost)) return std::nullopt;
  const std::vector<SpotIndex> workers = workers_of(cluster.topology, application);
  if (count_in(workers, loss.down) == std::ssize(workers)) return std::nullopt;
  return HeartbeatRisk{lost, docker::heartbeat_for(lost)};
}

model::Condition condition_of(const model::Cluster& cluster, const HeartbeatRisk& risk) {
  const std::string lost =
      risk.domain ? fmt::format("the {} managers of {}", risk.managers, cluster.topology.domains[*risk.domain].id)
                  : fmt::format("{} managers", risk.managers);
  return {
      fmt::format("Swarm marks no healthy node Down when it loses {} at once, which a heartbeat of {:g} s does not "
                  "ensure",
                  lost, docker::heartbeat_of(cluster))};
}

std::string heartbeat_fix(const model::Cluster& cluster, const HeartbeatRisk& risk) {
  if (!cluster.live)
    return fmt::format("set dispatcher_heartbeat = \"{}\" under [network]", docker::heartbeat_text(risk.needed_s));
  return fmt::format("run `{}` on a manager{}", docker::heartbeat_command(risk.needed_s),
                     docker::heartbeat_is_assumed(cluster) ? ", unless `docker info` shows that much or more" : "");
}

}  // namespace planner::application
