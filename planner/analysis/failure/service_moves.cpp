#include "planner/analysis/failure/service_moves.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>

#include "planner/analysis/application/crowding.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/update_policy.hpp"

namespace planner::failure {
namespace {

using application::Part;

/// Returns true if `docker node ls` or the labels of a node show whether the constraint is met.
bool is_visible(const docker::Constraint& constraint) {
  const std::string key = text::lower_case(constraint.key);
  return key == "node.id" || key == "node.hostname" || key == "node.role" || key.starts_with("node.labels.");
}

bool names_one_node(const docker::Constraint& constraint) {
  const std::string key = text::lower_case(constraint.key);
  return constraint.equal && (key == "node.id" || key == "node.hostname");
}

/// Returns 0 if there is no limit.
int tasks_per_node(const model::Service& service) {
  return application::host_port_of(service).empty() ? model::bounded(service.max_per_node.value_or(0)) : 1;
}

bool has_spare_slot_on(const model::Service& service, int nodes) {
  const int limit = tasks_per_node(service);
  return nodes > 1 && (limit == 0 || std::int64_t{limit} * nodes > service.count());
}

class MoveFinder {
 public:
  MoveFinder(const model::Cluster& cluster, const application::Application& application)
      : cluster_(cluster), application_(application), nodes_(cluster.topology) {
    for (const model::DataQuorum& quorum : cluster.quorums)
      if (quorum.suspected) suspected_.insert(quorum.services.begin(), quorum.services.end());
    for (std::size_t i = 0; i < cluster.roles.size(); ++i)
      if (cluster.roles[i].sealed != model::Sealed::no)
        sealed_.emplace(cluster.services[i].declared_name(), cluster.roles[i].sealed);
  }

  ServiceMoves moves_of(const model::Service& service, std::size_t part_index);

 private:
  const model::DataQuorum* known_quorum(const Part& part) const {
    return part.quorum && !cluster_.quorums[*part.quorum].suspected ? &cluster_.quorums[*part.quorum] : nullptr;
  }
  Pin pin_of(const model::Service& service);
  bool finds_other_node(const model::Service& service, const Part& part);
  void add_update_policy(const model::Service& service, const Part& part, ServiceMoves& moves) const;

  const model::Cluster& cluster_;
  const application::Application& application_;
  stackfile::EligibleNodes nodes_;
  // Both have the declared names of services, as the spec has them.
  std::set<std::string> suspected_;
  std::map<std::string, model::Sealed> sealed_;
};

Pin MoveFinder::pin_of(const model::Service& service) {
  if (service.listed || service.is_global()) return Pin::none;
  model::Service asking;
  bool is_assumed = false;
  for (const docker::Constraint& constraint : docker::read_placement(service.constraints).constraints) {
    if (names_one_node(constraint)) return Pin::certain;
    if (!is_visible(constraint)) continue;
    asking.constraints.emplace_back(constraint.key + (constraint.equal ? "==" : "!=") + constraint.value);
    is_assumed = is_assumed || (cluster_.topology.labels_unknown && constraint.key.starts_with("node.labels."));
  }
  const stackfile::Eligible& eligible = nodes_.of(asking);
  int nodes = 0;
  for (const stackfile::NodeRange& run : eligible.runs) {
    const model::Pool& pool = cluster_.topology.pools[run.pool];
    if (pool.scaling) return Pin::none;
    if (pool.availability != model::Availability::drain) nodes += run.count;
  }
  if (!eligible.unseen.empty()) nodes = std::min(nodes, service.count());
  if (has_spare_slot_on(service, nodes)) return Pin::none;
  return is_assumed ? Pin::assumed : Pin::certain;
}

bool MoveFinder::finds_other_node(const model::Service& service, const Part& part) {
  const stackfile::Eligible& eligible = nodes_.of(service);
  int open = 0;
  for (const stackfile::NodeRange& run : eligible.runs)
    if (const model::Pool& pool = cluster_.topology.pools[run.pool];
        pool.availability == model::Availability::active && !pool.down)
      open += run.count;
  for (const application::Group& group : part.members.groups)
    if (const std::optional<application::FreeCapacity>& free_capacity = group.free_capacity)
      open = std::min(
          open, static_cast<int>(std::max(std::ssize(application_.sets[free_capacity->open]) - free_capacity->full,
                                          std::ssize(application_.sets[free_capacity->safe]))));
  return eligible.undecided.empty() && eligible.unseen.empty() && !service.placement_unknown &&
         has_spare_slot_on(service, open);
}

/// Only the stack of a plan gets swarmplan's defaults. Two tasks of a store must not have its files open at once.
void MoveFinder::add_update_policy(const model::Service& service, const Part& part, ServiceMoves& moves) const {
  const bool planned = cluster_.plans(service);
  moves.checked = stackfile::has_health_check(service);
  moves.delay_s = stackfile::delay_of(planned ? stackfile::update_policy(service) : service.update);
  const bool one_at_a_time = part.service.data.exclusive_volume ||
                             (part.service.store && part.service.data.reach != stackfile::DataReach::none);
  moves.starts_first =
      moves.updatable && moves.replicas == 1 && service.update_order() == "start-first" && !one_at_a_time;
}

ServiceMoves MoveFinder::moves_of(const model::Service& service, std::size_t part_index) {
  const Part& part = application_.parts[part_index];
  const model::DataQuorum* quorum = known_quorum(part);
  const bool votes = quorum != nullptr && quorum->counts_members();
  ServiceMoves moves{.name = service.name,
                     .part = part_index,
                     .replicas = service.is_global() ? 0 : service.count(),
                     .global = service.is_global(),
                     .sealed = sealed_.contains(part.id)};
  moves.is_surely_sealed = moves.sealed && sealed_.at(part.id) == model::Sealed::yes;
  if (part.optional == model::Optional::job)
    moves.requirement = ServiceRequirement::job;
  else if ((quorum != nullptr && !part.required) || service.per_place)
    moves.requirement = ServiceRequirement::member;
  else if (part.optional >= model::Optional::declared)
    moves.requirement = ServiceRequirement::optional;
  moves.has_data = !service.listed && application::may_leave_data(part);
  const bool keeps_vote =
      moves.replicas == 1 && part.service.data.reach != stackfile::DataReach::none && !service.listed;
  moves.moves_freely = !moves.has_data && (!votes || keeps_vote);
  if (!moves.moves_freely) moves.pin = pin_of(service);
  moves.interchangeable = moves.moves_freely && !votes && !moves.global &&
                          moves.requirement != ServiceRequirement::job && !suspected_.contains(part.id) &&
                          !suspected_.contains(service.name) && !moves.sealed;
  moves.updatable = moves.interchangeable && finds_other_node(service, part);
  if (moves.global || moves.requirement == ServiceRequirement::job) return moves;
  add_update_policy(service, part, moves);
  moves.no_restarts = service.restart_condition() == "none";
  moves.few_restarts = moves.no_restarts || (service.restart && service.restart->max_attempts.value_or(0) > 0);
  return moves;
}

}  // namespace

std::vector<ServiceMoves> find_service_moves(const model::Cluster& cluster, const stackfile::Stack& stack,
                                             const application::Application& application) {
  std::map<std::string, std::size_t> parts;
  for (std::size_t i = 0; i < application.parts.size(); ++i)
    if (application.parts[i].kind == application::PartKind::service) parts.emplace(application.parts[i].id, i);
  MoveFinder finder(cluster, application);
  std::vector<ServiceMoves> all;
  for (const model::Service& service : stack.services) {
    const auto part = parts.find(service.declared_name());
    if (part != parts.end() && (service.is_global() || service.count() > 0))
      all.push_back(finder.moves_of(service, part->second));
  }
  return all;
}

}  // namespace planner::failure
