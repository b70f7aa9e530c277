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
  /// Of those, only the files have the settings in `added`, and only the Swarm has those in `removed`.
  std::vector<std::string> added = {}, removed = {};
  bool restarts = false;
  ImageChoice image = {};
  /// If this is not empty, it is stored with the service, which is then sent even without an action.
  std::string login = {};
  /// The list has these clauses after the settings.
  std::vector<std::string> remarks = {};
  /// Swarm must replace the tasks with these IDs, although they do not show that.
  std::set<std::string> replaced = {};
  /// It has too few nodes, and is not sent or the user has accepted that. So the deploy does not wait for all tasks.
  bool is_left_down = false;
  bool may_lose_data = false;  // The user has accepted that.

  const std::string& name() const { return requested != nullptr ? requested->name : running->name; }
  bool is_sent() const { return action != Action::none || !login.empty(); }
  bool runs_once() const;
  /// Returns true if the service is scaled to 0, and so needs no node.
  bool is_off() const { return !target.is_global() && target.count() == 0; }
  bool changes(std::string_view setting) const;
  /// A task on a paused node keeps running, and a finished one needs no node.
  bool needs_new_task() const;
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
  /// The files no longer have these services, which stay because --prune is absent.
  std::vector<std::string> kept = {};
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

/// Returns the settings in which the service differs from its file, if no registry is asked.
std::vector<Difference> differences_from_file(const RequestedService& requested, const RunningService& running,
                                              const Swarm& swarm);

ObjectChange compare_object(const Object& requested, const RequestedStack& stack, const Swarm& swarm);

/// Returns the running stacks that the request does not have.
std::vector<std::string> other_stacks(const Request& request, const Swarm& swarm);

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
