#pragma once
// Lists what can go wrong when nodes are drained, rebooted, relabelled or removed. StopCheck finds these harms. The
// printed steps of `migrate` and `maintain` name them, and --apply stops for them.
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "planner/analysis/application/verdict.hpp"

namespace planner::stops {

enum class HarmKind : std::uint8_t {
  outage,          // A component stops or pauses, or may do so. Harm::outcome says which.
  unseen_member,   // A data quorum then needs a member that its settings name, and that the Swarm lacks.
  last_replica,    // The service has no running replica on another node.
  job,             // A run is cut short.
  data_left,       // A task leaves its data or its vote behind.
  data_unmounted,  // A task has its data in no mount. A member of a quorum may get it back from the others.
  not_replaced,    // Swarm does not replace the task, and no update can.
  no_room,         // The other nodes cannot take all tasks.
  missed_goal,     // A goal that is met now is not met meanwhile.
  // Only a change for good does the following.
  node_lacks_data,  // The node may run a service from now on, and does not have its data.
  node_has_data,    // The node leaves, and may have the data of a task that has stopped earlier.
  data_in_target,   // The input shows no mounts of the service, but the target says that it has local data.
  member_leaves,    // The node leaves, and a member of a declared quorum runs on its machine.
  address,          // A load balancer stops serving, and clients may still get its address from DNS.
};

enum class Weight : std::uint8_t {
  remark,   // The steps name it.
  consent,  // --apply stops, unless the user allows it.
  refusal,  // The step is left out, and no option overrides that.
};

struct Harm {
  HarmKind kind = HarmKind::outage;
  Weight weight = Weight::remark;
  /// This is the name of a service in the Swarm, or of another component, a goal or a node.
  std::string name = {};
  /// The pointer keeps the whole application alive, because `outcome` may point into it. It is null for jobs, room,
  /// goals and nodes.
  std::shared_ptr<const application::Part> part = {};
  application::Outcome outcome = {};
  /// For `data_left` this is "data" or "vote". For `data_in_target` it is a clause that describes the data.
  std::string detail = {};

  application::PartOutcome hit() const { return {part.get(), outcome}; }
  bool is_outage_of(application::PartKind part_kind) const {
    return kind == HarmKind::outage && part->kind == part_kind;
  }
};

/// Says what one stop does.
struct Outlook {
  std::vector<Harm> harms = {};
  /// These services lose a task. After a stop for a while, the list has only those whose tasks the input shows.
  std::vector<std::string> stopped = {};

  /// Of two harms of one kind to one thing, it keeps the heavier, or else the first.
  void add(Harm harm);
  const Harm* find(HarmKind kind, const std::string& name) const;
  bool has(HarmKind kind) const;
  bool is_refused() const;
  std::vector<std::string> names_of(HarmKind kind) const;

  /// Returns the outages of the application's own components, which leaves out the managers.
  std::vector<application::PartOutcome> outages() const;
  /// Returns the data quorums that are lost, or may be.
  std::vector<std::string> lost_quorums() const;
  /// Returns the services with several replicas that may all stop at the same moment, by their names in reports.
  std::vector<std::string> interrupted() const;
  /// Returns the outage of the ingress, or null if there is none or it is unknown.
  const Harm* ingress() const;
};

}  // namespace planner::stops
