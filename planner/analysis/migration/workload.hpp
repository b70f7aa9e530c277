#pragma once
// Asks the judge what each step of a migration does to the application. Swarm stops a task at once if its node is
// drained or no longer meets its constraints.
//
// A task that Swarm can replace is judged in the Swarm as it is at that step, with the new nodes. One that it cannot
// replace, because of its data, its vote or its seal, is judged in the Swarm of the start: a new node has nothing of
// that. Each node on which such a task has stopped stays lost.
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/application/verdict.hpp"
#include "planner/analysis/failure/approved_state.hpp"
#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/migration/swarm_between.hpp"

namespace planner::migration {

/// What a change of one node does to the application. Services have their deployed names.
struct Effect {
  std::vector<std::string> stopped = {};   // services whose tasks on this node stop
  std::vector<std::string> single = {};    // of those: they have one replica and no data
  std::vector<std::string> data = {};      // of those: a task that stops here leaves its data behind
  std::vector<std::string> stranded = {};  // of those: they are needed, and no other node may run them
  std::vector<std::string> stops = {};     // other needed parts that stop or may stop, each as a clause
  std::vector<std::string> cautions = {};  // optional parts that stop, and parts of which it is not known; the same
  std::vector<std::string> sealed = {};    // of `stopped`: their last task may stop, and a new one may stay sealed
  std::vector<std::string> unpinned = {};  // pinned services that could then start on this node, without their data
  std::vector<std::string> quorums = {};   // declared quorums that have a member on this machine, which leaves
  bool may_be_spared = false;              // a part stops only with some placements

  /// The step is held back.
  bool harms_a_part() const { return !stranded.empty() || !stops.empty() || !unpinned.empty() || !quorums.empty(); }
};

class Workload {
 public:
  /// The services are those of the start; if it has none, those of the target.
  Workload(const Side& from, const Side& to, const Hosts& hosts);

  bool known() const { return !services_.empty(); }
  const NodeState& state(std::size_t host) const { return nodes_[host]; }
  Effect effect(std::size_t host, const NodeState& next) const;
  void apply(std::size_t host, NodeState next);

  /// Of the services of the start. Call it after the last step: new nodes may be where a task lacks its data.
  failure::ApprovedState approved() const;

 private:
  struct Running {
    std::string name;
    const model::Service* service = nullptr;
    std::size_t part = 0;  // both applications have the same parts in the same order
    std::optional<std::size_t> quorum = {};
    std::vector<docker::Constraint> constraints = {};
    std::optional<std::set<std::size_t>> seen = {};  // the hosts of its tasks; nullopt: any that may run it
    std::string data_in_target = {};  // of a service that is only listed: what the target says of its data, a clause
  };

  void add_services();
  void learn_data_of_target();
  void add_tasks(const Hosts& hosts);
  bool stops(const Running& running, std::size_t host, const NodeState& next) const;
  const application::Application& now() const;
  application::HostRuns runs_of(std::size_t host) const;
  application::PartOutcome hit_on(std::size_t part, std::size_t host) const;
  void add_service(const Running& running, std::size_t host, Effect& effect) const;
  void add_new_place(const Running& running, Effect& effect) const;
  void add_quorums_of_host(std::size_t host, Effect& effect) const;
  void add_entry(std::size_t host, Effect& effect) const;
  void add_waiting_data(std::size_t host, Effect& effect) const;
  void add_storage_users(std::size_t host, Effect& effect) const;

  const Side &from_, &to_;
  const Side& base_;  // the one whose services are judged
  const std::vector<Host>& hosts_;
  std::vector<NodeState> nodes_;  // by host; those that are down or have not joined count as drained
  std::vector<Running> services_;
  std::set<std::string> keeping_data_;

  mutable SwarmBetween swarm_;
  application::Application start_;
  std::map<std::size_t, application::HostRuns> lost_;  // by each part that is judged at the start
  /// After the last change other than a drain; `drained_` has the nodes that were drained since.
  mutable std::optional<application::Application> now_;
  application::HostRuns drained_;
};

}  // namespace planner::migration
