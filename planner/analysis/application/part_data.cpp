#include "planner/analysis/application/part_data.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "planner/analysis/application/member_hosts.hpp"
#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/input/stackfile/placement_constraints.hpp"

namespace planner::application {

void add_data(const model::Cluster& cluster, const Application& application, const model::Service& service,
              stackfile::KeptData data, const Tasks& tasks, Part& part) {
  const bool has_other_node = application.sets[tasks.eligible].size() > 1 || tasks.may_grow;
  const bool replaced =
      !service.is_global() && cluster.control == model::Control::centralized && service.restart_condition() != "none";
  // The number of nodes with the service's labels may be a guess.
  const bool guessed = !cluster.has_layout() || !tasks.unseen_labels.empty();
  part.service.pinned = !service.is_global() && (!has_other_node || !tasks.unseen_labels.empty()) &&
                        !(guessed && stackfile::asks_only_for_places(service));
  part.service.leaves_data = part.service.leaves_data ||
                             ((part.service.restart_blocker == RestartBlocker::data || !data.uncertainty.empty()) &&
                              !service.is_global() && has_other_node);
  // With one task on each of its nodes, a lost one has nowhere to go.
  const bool all_nodes_taken =
      service.max_per_node == 1 && !tasks.may_grow && std::ssize(application.sets[tasks.eligible]) <= service.count();
  const bool moves = replaced && !part.service.pinned && !all_nodes_taken && data.reach == stackfile::DataReach::node;
  part.service.restarts_empty = part.service.restarts_empty || moves || (replaced && data.unmounted);
  if (!catalogue::database_served(service).empty()) part.importance = Importance::database;
  part.service.data = std::move(data);
}

bool may_leave_data(const Part& part) {
  return part.service.restart_blocker == RestartBlocker::data || !part.service.data.uncertainty.empty() ||
         (part.service.restart_blocker == RestartBlocker::global && part.service.data.may_stay_behind());
}

void need_separate_data(const model::Cluster& cluster, const Application& application, Part& part) {
  if (!part.uncertainties.suspected || !cluster.quorums[*part.uncertainties.suspected].separate || !part.required ||
      !part.checked() || cluster.control != model::Control::centralized)
    return;
  part.uncertainties.suspected.reset();
  part.uncertainties.if_lost.reset();
  if (part.service.data.reach != stackfile::DataReach::node) {
    part.uncertainties.if_lost = {
        Cause::settings, "its tasks are copies of one database and not a cluster, so they damage each other's files"};
    return;
  }
  part.service.separate_data = most_on_hosts(application, part).size() > 1;
  part.members.needs = part.members.up;
  part.service.restart_blocker = RestartBlocker::data;
}

bool may_start_empty(const Part& part) { return part.service.restarts_empty || part.keeps_data_in_memory(); }

void flag_empty_primaries(const model::Cluster& cluster, Application& application) {
  std::set<std::string_view> empty;
  for (const Part& part : application.parts)
    if (part.is_member() && may_start_empty(part)) empty.insert(part.id);
  for (Part& part : application.parts) {
    if (part.importance == Importance::cache && !part.dependencies.replicas.empty() && may_start_empty(part))
      part.basis.conditions.push_back(
          {"empty-primary",
           "you can lose all data of {}, which may come back empty and then wipes its replicas",
           {part.id}});
    if (part.kind != PartKind::quorum || part.uncertainties.if_lost) continue;
    const model::DataQuorum& quorum = cluster.quorums[*part.quorum];
    const auto primary =
        std::ranges::find_if(quorum.first_primaries, [&](const std::string& name) { return empty.contains(name); });
    if (primary == quorum.first_primaries.end()) continue;
    if (quorum.failover_wait_shown)
      part.uncertainties.if_lost = {
          Cause::empty_primary,
          fmt::format("Swarm may restart the primary {} without its data before Sentinel promotes a "
                      "replica. The replicas then copy the empty server, and all data is gone",
                      *primary)};
    else
      part.basis.conditions.push_back({"sentinel-wait",
                                       "down-after-milliseconds of Sentinel is at most 5000, because otherwise {} may "
                                       "come back empty and wipe its replicas",
                                       {*primary}});
  }
}

void wait_for_node(Part& part) {
  part.required = false;
  part.basis.conditions = {
      {model::kWaitingCondition, "the application works without {}, which no node may run", {part.id}}};
}

void add_exclusive_volume(const std::optional<stackfile::ExclusiveVolume>& volume, Tasks& tasks) {
  if (!volume) return;
  Group& group = tasks.group;
  group.holds_volume = true;
  if (volume->of_all_tasks && !group.branches.empty()) group.branches = {{tasks.eligible, group.count, 0, group.count}};
}

}  // namespace planner::application
