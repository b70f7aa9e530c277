// What a deploy does to each service and object, and why it may not.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "planner/operations/deploy/images.hpp"

namespace planner::deploy {

enum class Action : std::uint8_t {
  none,
  create,
  update,
  remove,
  /// A service that runs once is removed if it exists, and created.
  run,
};

/// Its pointers lead into the Request and the Swarm from which it was made.
struct ServiceChange {
  const RequestedService* requested = nullptr;  // null if the service is removed
  const RunningService* running = nullptr;      // null if it is new
  Action action = Action::none;
  /// Swarm is to hold this spec. New secrets and configs have their names as IDs.
  ServiceSpec target = {};
  std::vector<std::string> settings = {};  // those that differ, as in Difference
  bool restarts = false;
  ImageChoice image = {};
  /// If this is not empty, it is stored with the service, which is then sent even without an action.
  std::string login = {};
  /// The list has these clauses after the settings.
  std::vector<std::string> remarks = {};
  /// Swarm must replace the tasks with these IDs, although they do not show that.
  std::set<std::string> replaced = {};
  /// The user has accepted that it has too few nodes, so the deploy does not wait for all tasks.
  bool is_left_down = false;
  bool may_lose_data = false;  // The user has accepted that.

  const std::string& name() const { return requested != nullptr ? requested->name() : running->name(); }
  bool is_sent() const { return action != Action::none || !login.empty(); }
  bool runs_once() const;
  /// Returns true if the service is scaled to 0, and so needs no node.
  bool is_off() const { return !target.service.is_global() && target.service.count() == 0; }
  bool changes(std::string_view setting) const;
};

struct ObjectChange {
  const Object* requested = nullptr;  // null if the object is removed
  const Object* running = nullptr;    // null if it is new
  /// An update changes only labels.
  Action action = Action::none;
  /// This secret keeps its name. Only Swarm can say whether it has the same content.
  bool is_uncompared = false;

  const Object& object() const { return requested != nullptr ? *requested : *running; }
};

struct StackChanges {
  const RequestedStack* stack = nullptr;
  std::vector<ServiceChange> services = {};
  std::vector<ObjectChange> objects = {};
  /// The list has these sentences after the services.
  std::vector<std::string> remarks = {};
};

struct Changes {
  std::vector<StackChanges> stacks;  // in the order of their deploys
  /// If there is any, nothing may be changed.
  std::vector<Problem> refusals = {};
  /// The deploy goes on in spite of these, but does not succeed.
  std::vector<Problem> unconfirmed = {};
  std::vector<std::string> notes = {};
};

/// Decides what becomes of one service.
ServiceChange compare_service(const RequestedService& requested, const Request& request, const Swarm& swarm,
                              const Lookups& lookups);

/// Decides what becomes of all that the request names. It does not look for refusals.
Changes compare_stacks(const Request& request, const Swarm& swarm, const Lookups& lookups);

/// Returns the number of the stage in which the service is sent. A service is removed at the start of the stage after
/// the awaited jobs, so that a failed migration leaves the old release running. It goes earlier only for a service
/// that needs its port or its volume.
int stage_of_change(const StackChanges& stack, const ServiceChange& change);

/// Returns the networks, secrets and configs that the spec of a service names.
std::set<ObjectKey> objects_in(const Spec& service);

}  // namespace planner::deploy
