#pragma once
// Lists the services of a layout with what a stop must know about each: its component, how its tasks can move, and
// where they run if the layout is a running Swarm.
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planner/analysis/failure/service_moves.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/base/docker/constraint.hpp"

namespace planner::stops {

/// The task has a container on its node, or is about to get one.
struct SeenTask {
  model::NodeIndex node{};
  bool is_up = false;        // It runs, and is meant to go on.
  bool is_starting = false;  // It is meant to run, and does not yet.
};

struct ServiceTasks {
  std::string name;  // The service has this name in the Swarm.
  const model::Service* service = nullptr;
  std::vector<docker::Constraint> constraints = {};
  /// A service that has no component, such as a job, has no value.
  std::optional<failure::ServiceMoves> moves = {};
  /// For a member of a data quorum, this is the quorum's index in Application::parts.
  std::optional<std::size_t> quorum = {};
  /// Without a value, the tasks may be on any node that meets the constraints.
  std::optional<std::vector<SeenTask>> seen = {};

  bool is_job() const { return !moves || moves->requirement == failure::ServiceRequirement::job; }
};

class ServiceList {
 public:
  /// `application` must have been built from `layout`, which must outlive this object.
  ServiceList(const migration::Side& layout, const application::Application& application);

  const std::vector<ServiceTasks>& all() const { return all_; }
  /// Returns the services of a part: one, one for each zone, or the members of a quorum.
  std::vector<const ServiceTasks*> of_part(std::size_t part) const;
  /// Returns the services that are seen to have a task on one of the nodes, in their order.
  std::vector<const ServiceTasks*> seen_on(std::span<const model::NodeIndex> nodes) const;

 private:
  void add_tasks(const migration::Side& layout);

  std::vector<ServiceTasks> all_;
  std::multimap<std::size_t, std::size_t> by_part_;
  std::multimap<model::NodeIndex, std::size_t> by_node_;
};

}  // namespace planner::stops
