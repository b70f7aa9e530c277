#pragma once
// Turns the tasks of a service into a group of members: where they are, or where Swarm may put them.
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "planner/analysis/application/crowding.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/input/stackfile/eligible_nodes.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::application {

struct Tasks {
  Group group;     // `restarts_on` and `servers` are not set
  int wanted = 0;  // including those that are down or have no node
  SetIndex eligible{};
  std::string unknown;    // a constraint because of which nothing is known about their nodes
  bool may_grow = false;  // an autoscaled pool may run them once it has a machine
  std::set<std::string> unseen_labels =
      {};                // as Eligible::unseen: any nodes may have these, as many as there are tasks
  bool used_up = false;  // none of those that run has a restart attempt left
  bool seen = false;     // the input shows where they are
};

class TaskGroups {
 public:
  /// Keeps the references. With `as_seen` the tasks of a dump that has any are where they are.
  TaskGroups(const model::Cluster& cluster, const stackfile::Stack& stack, bool as_seen, Application& application);

  /// `service` is one of the stack, by its number. With `votes` only hard limits keep its tasks apart.
  Tasks of(std::size_t service, bool votes);

  /// Null without a Swarm or services.
  stackfile::EligibleNodes* nodes() { return nodes_ ? &*nodes_ : nullptr; }

 private:
  struct Usable {
    SetIndex hosts{};  // up, active and large enough
    int away = 0;      // further nodes of a running Swarm that are meant for the service: down, drained or paused
    bool may_grow = false;
    std::optional<SetIndex> with_paused;  // of a dump without tasks: a paused node keeps those that it has
  };
  /// The usable hosts by the value of the outermost label of a spread that has several.
  struct Spread {
    std::vector<SetIndex> branches;
    int values = 1;       // in the whole Swarm, with those of branches that have no usable host
    bool nested = false;  // a further label divides the branches
  };

  /// What the placement of a service starts from.
  struct Placeable {
    const model::Service& service;
    const stackfile::Eligible& eligible;
    const Usable& usable;
    Needs needs;
    int limit = 0;                      // of its tasks on one node
    std::optional<Demand> demand = {};  // nullopt if it needs nothing, or has no task
  };
  using ByRoom = std::map<int, SetIndex>;  // hosts by the number of tasks that each can hold

  Placeable placeable(const model::Service& service);
  std::size_t class_of(const Needs& needs, int limit);
  const Usable& usable_for(const stackfile::Eligible& eligible, const Needs& needs);
  const ByRoom& by_room(const Placeable& placed, SetIndex hosts);
  const Spread& spread_of(const model::Service& service, SetIndex hosts);
  bool is_seen(std::size_t service) const;
  Demand demand_of(const Placeable& placed);
  Tasks on_hosts();
  void place_anywhere(const Placeable& placed, Tasks& tasks);
  void place_evenly(const Placeable& placed, Tasks& tasks);
  void place_crowded(const Placeable& placed, Tasks& tasks);
  void place_on_each(Tasks& tasks) const;
  const model::Pool& pool_of(HostIndex host) const { return cluster_.topology.pools[*application_.hosts[host].pool]; }
  int size_of(SetIndex hosts) const { return static_cast<int>(application_.sets[hosts].size()); }

  const model::Cluster& cluster_;
  const stackfile::Stack& stack_;
  Application& application_;
  std::optional<stackfile::EligibleNodes> nodes_;        // nullopt without a Swarm or services
  std::map<model::PoolIndex, HostIndex> first_of_pool_;  // of autoscaled pools
  std::map<std::pair<const stackfile::Eligible*, std::size_t>, Usable> usable_;
  std::map<std::vector<HostIndex>, SetIndex> sets_;  // those of `usable_`
  std::map<std::pair<SetIndex, std::vector<std::string>>, Spread> spreads_;
  std::map<std::pair<SetIndex, std::size_t>, ByRoom> by_room_;
  std::vector<const model::Pool*> sizes_;                  // a pool of each size; empty if there are many sizes
  std::map<std::pair<Needs, int>, std::size_t> class_of_;  // by the needs, and the limit on one node
  std::map<std::vector<int>, std::size_t> classes_;        // by the tasks that fit on each of `sizes_`
  std::vector<Placeable> services_;
  std::map<std::string, int> values_;  // of each spread label, in the whole Swarm
  std::optional<Crowding> crowding_;
  std::vector<std::vector<HostIndex>> seen_;  // by service: the nodes of its tasks that are up
  std::map<std::size_t, int> restarts_;       // by service: the fewest restarts that one of those tasks has used
  std::set<std::string_view> unpinned_;       // services that may move among the nodes with their unseen labels
  std::optional<SetIndex> service_hosts_;     // of a decentralized plan
};

}  // namespace planner::application
