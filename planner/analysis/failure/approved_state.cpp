// Turns what the evaluator knows of each part into facts that a script can see in a Swarm: mounts, constraints, the
// number of nodes with a label, and the nodes on which members run.
#include "planner/analysis/failure/approved_state.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "planner/analysis/application/crowding.hpp"
#include "planner/analysis/application/part_data.hpp"
#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/index.hpp"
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

std::string setting_of(const docker::Constraint& constraint) {
  return constraint.key + (constraint.equal ? "==" : "!=") + constraint.value;
}

/// Returns 0 if there is no limit.
int tasks_per_node(const model::Service& service) {
  return application::host_port_of(service).empty() ? model::bounded(service.max_per_node.value_or(0)) : 1;
}

bool has_spare_slot_on(const model::Service& service, int nodes) {
  const int limit = tasks_per_node(service);
  return nodes > 1 && (limit == 0 || std::int64_t{limit} * nodes > service.count());
}

std::vector<std::string> writable_mounts(const model::Service& service) {
  std::vector<std::string> mounts;
  for (const model::Mount& mount : service.volumes) {
    if (*mount.read_only) continue;
    mounts.push_back(*mount.type + ":" + *mount.target);
    if (!mount.source && mount.source->find('/') != std::string::npos) mounts.push_back("bind:" + *mount.target);
  }
  return mounts;
}

class StateFinder {
 public:
  StateFinder(const model::Cluster& cluster, const stackfile::Stack& stack, const application::Application& application)
      : cluster_(cluster), stack_(stack), application_(application), nodes_(cluster.topology) {
    for (const Part& part : application.parts)
      if (part.kind == application::PartKind::service) parts_.emplace(part.id, &part);
    for (const model::DataQuorum& quorum : cluster.quorums)
      if (quorum.suspected) suspected_.insert(quorum.services.begin(), quorum.services.end());
    for (std::size_t i = 0; i < cluster.roles.size(); ++i)
      if (cluster.roles[i].sealed != model::Sealed::no) sealed_.insert(cluster.services[i].declared_name());
  }

  ApprovedState find();

 private:
  const model::DataQuorum* known_quorum(const Part& part) const {
    return part.quorum && !cluster_.quorums[*part.quorum].suspected ? &cluster_.quorums[*part.quorum] : nullptr;
  }
  std::optional<PinnedPlacement> pinning_by(const model::Service& service,
                                            const std::vector<docker::Constraint>& constraints);
  std::optional<PinnedPlacement> pinning_of(const model::Service& service);
  bool finds_other_node(const model::Service& service, const Part& part);
  void add_update_policy(const model::Service& service, const Part& part, ApprovedService& approved) const;
  ApprovedService approve(const model::Service& service, const Part& part);
  void add_members(const ApprovedService& service, const Part& part, bool split);
  ApprovedQuorum approve(const Part& quorum);

  const model::Cluster& cluster_;
  const stackfile::Stack& stack_;
  const application::Application& application_;
  stackfile::EligibleNodes nodes_;
  // The keys of these containers are the declared names of services, as the spec has them.
  std::map<std::string, const Part*> parts_;
  std::map<std::string, std::vector<ApprovedMember>> members_;
  std::set<std::string> suspected_, sealed_;
};

/// Labels that the input does not show are taken to be on as many nodes as there are replicas. The script counts them.
std::optional<PinnedPlacement> StateFinder::pinning_by(const model::Service& service,
                                                       const std::vector<docker::Constraint>& constraints) {
  PinnedPlacement pinning{0, {}};
  model::Service asking;
  for (const docker::Constraint& constraint : constraints) {
    pinning.settings.push_back(setting_of(constraint));
    asking.constraints.emplace_back(pinning.settings.back());
    const std::string key = text::lower_case(constraint.key);
    if (constraint.equal && (key == "node.id" || key == "node.hostname"))
      return PinnedPlacement{1, {pinning.settings.back()}};
  }
  const stackfile::Eligible& eligible = nodes_.of(asking);
  for (const stackfile::NodeRange& run : eligible.runs) {
    const model::Pool& pool = cluster_.topology.pools[run.pool];
    if (pool.scaling) return std::nullopt;
    if (pool.availability != model::Availability::drain) pinning.nodes += run.count;
  }
  if (!eligible.unseen.empty()) pinning.nodes = std::min(pinning.nodes, service.count());
  if (has_spare_slot_on(service, pinning.nodes)) return std::nullopt;
  if (pinning.nodes > 1) pinning.settings.push_back(fmt::format("replicas={}", service.count()));
  if (pinning.nodes > 1 && application::host_port_of(service).empty())
    pinning.settings.push_back(fmt::format("max={}", tasks_per_node(service)));
  pinning.nodes = std::max(pinning.nodes, 1);
  return pinning;
}

/// One constraint is better than all: the running service may lack those that a plan adds.
std::optional<PinnedPlacement> StateFinder::pinning_of(const model::Service& service) {
  if (service.listed || service.is_global()) return std::nullopt;
  std::vector<docker::Constraint> constraints = docker::read_placement(service.constraints).constraints;
  std::erase_if(constraints, [](const docker::Constraint& each) { return !is_visible(each); });
  for (const docker::Constraint& constraint : constraints)
    if (std::optional<PinnedPlacement> pinning = pinning_by(service, {constraint});
        pinning && !cluster_.topology.labels_unknown)
      return pinning;
  return pinning_by(service, constraints);
}

bool StateFinder::finds_other_node(const model::Service& service, const Part& part) {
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
void StateFinder::add_update_policy(const model::Service& service, const Part& part, ApprovedService& approved) const {
  const bool planned = cluster_.plans(service);
  approved.checked = stackfile::has_health_check(service);
  approved.delay_s = stackfile::delay_of(planned ? stackfile::update_policy(service) : service.update);
  const bool one_at_a_time = part.service.data.exclusive_volume ||
                             (part.service.store && part.service.data.reach != stackfile::DataReach::none);
  approved.starts_first =
      approved.updatable && approved.replicas == 1 && service.update_order() == "start-first" && !one_at_a_time;
}

ApprovedService StateFinder::approve(const model::Service& service, const Part& part) {
  const model::DataQuorum* quorum = known_quorum(part);
  const bool votes = quorum != nullptr && quorum->counts_members();
  ApprovedService approved{
      .name = service.name, .replicas = service.is_global() ? 0 : service.count(), .global = service.is_global()};
  if (part.optional == model::Optional::job)
    approved.requirement = ServiceRequirement::job;
  else if ((quorum != nullptr && !part.required) || service.per_place)
    approved.requirement = ServiceRequirement::member;
  else if (part.optional >= model::Optional::declared)
    approved.requirement = ServiceRequirement::optional;
  approved.has_data = !service.listed && application::may_leave_data(part);
  const bool keeps_vote =
      approved.replicas == 1 && part.service.data.reach != stackfile::DataReach::none && !service.listed;
  if (!approved.has_data && (!votes || keeps_vote))
    approved.mounts = writable_mounts(service);
  else
    approved.pinning = pinning_of(service);
  approved.interchangeable = approved.mounts && !votes && !approved.global &&
                             approved.requirement != ServiceRequirement::job && !suspected_.contains(part.id) &&
                             !suspected_.contains(service.name) && !sealed_.contains(part.id);
  approved.updatable = approved.interchangeable && finds_other_node(service, part);
  if (approved.global || approved.requirement == ServiceRequirement::job) return approved;
  add_update_policy(service, part, approved);
  approved.no_restarts = service.restart_condition() == "none";
  approved.few_restarts = approved.no_restarts || (service.restart && service.restart->max_attempts.value_or(0) > 0);
  return approved;
}

/// A member counts only where its data is. Where that is not known, it counts if it cannot have moved.
void StateFinder::add_members(const ApprovedService& service, const Part& part, bool split) {
  std::vector<ApprovedMember>& members = members_[part.id];
  const ApprovedMember unplaced{service.name, {}, !service.may_be_misplaced()};
  if (split || service.mounts || !part.checked() || !application::is_determined(application_, part)) {
    members.insert(members.end(), at(service.global ? std::max(part.members.total, 1) : service.replicas), unplaced);
    return;
  }
  for (const application::HostIndex host : application::member_hosts(application_, part))
    members.push_back(application_.hosts[host].node ? ApprovedMember{service.name, application_.hosts[host].node}
                                                    : unplaced);
}

/// If the quorum's settings make the number of needed members uncertain, no member may stop.
ApprovedQuorum StateFinder::approve(const Part& quorum) {
  const model::DataQuorum& declared = cluster_.quorums[*quorum.quorum];
  ApprovedQuorum approved{
      quorum.id, (declared.uncertainty.empty() ? quorum.members.needs : quorum.members.total) - quorum.members.unseen};
  for (const std::string& name : declared.services) {
    std::ranges::copy(members_[name], std::back_inserter(approved.members));
    approved.unwatched = approved.unwatched || sealed_.contains(name);
  }
  for (const model::OutsideMember& member : declared.members) {
    const model::Topology& topology = cluster_.topology;
    if (member.node && topology.pools[topology.nodes[*member.node].pool].in_swarm) {
      approved.members.push_back({"", member.node});
      approved.unwatched = true;
    } else {
      --approved.must_stay_up;
    }
  }
  return approved;
}

ApprovedState StateFinder::find() {
  ApprovedState state;
  std::set<std::string> split;
  for (const model::Service& service : stack_.services) {
    const auto part = parts_.find(service.declared_name());
    if (part == parts_.end() || (!service.is_global() && service.count() == 0)) continue;
    state.services.push_back(approve(service, *part->second));
    if (known_quorum(*part->second) != nullptr || service.per_place)
      add_members(state.services.back(), *part->second, !service.part_of.empty());
    if (service.per_place && known_quorum(*part->second) == nullptr) split.insert(part->first);
  }
  for (const Part& part : application_.parts)
    if (part.kind == application::PartKind::quorum && known_quorum(part) != nullptr)
      if (ApprovedQuorum quorum = approve(part); !quorum.members.empty()) state.quorums.push_back(std::move(quorum));
  for (const std::string& name : split) state.quorums.push_back({name, 1, members_[name]});
  return state;
}

}  // namespace

ApprovedState approved_state(const model::Cluster& cluster, const stackfile::Stack& stack,
                             const application::Application& application) {
  return StateFinder(cluster, stack, application).find();
}

}  // namespace planner::failure
