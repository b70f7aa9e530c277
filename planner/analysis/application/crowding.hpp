#pragma once
// How much of the room that a service needs the tasks of other services may take.
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/analysis/application/application.hpp"
#include "planner/base/model/service.hpp"

namespace planner::application {

/// What a task takes from its node, by name: "cpus", "memory", generic resources, and 1 of each host port.
using Needs = std::map<std::string, std::int64_t>;

Needs needs_of(const model::Service& service);

/// "2379/tcp": a port of the node that the service takes, so that no other task with it runs there. Empty if none.
std::string host_port_of(const Needs& needs);
inline std::string host_port_of(const model::Service& service) { return host_port_of(needs_of(service)); }

/// How many tasks with these needs fit on an empty node of the pool; at most `most`.
int room_for(const Needs& needs, const model::Pool& pool, int most);

/// The tasks of a service that needs something.
struct Demand {
  SetIndex hosts{};  // that may run it
  Needs needs;
  bool global = false;
  int tasks = 0;
  int limit = 0;  // on one node, by its own settings
  int even = 0;   // on one node, as long as every task finds room where Swarm wants it

  friend auto operator<=>(const Demand&, const Demand&) = default;
};

class Crowding {
 public:
  /// Keeps both references, and adds sets to `application`.
  Crowding(const model::Topology& topology, Application& application, const std::vector<Demand>& demands);

  /// `demand` is one of those. Nullopt if all tasks that may come to its nodes fit on each of them at once.
  std::optional<Room> room_of(const Demand& demand);

 private:
  /// The services with one demand, and how much each of their tasks takes of a resource.
  struct Taker {
    const Demand* demand = nullptr;
    int services = 0;
    std::size_t number = 0;  // of the demand
    std::int64_t need = 0;
  };
  /// Hosts of one size that the same services may use.
  struct Alike {
    const model::Pool* pool = nullptr;
    std::vector<HostIndex> hosts = {};
    std::map<std::string_view, std::vector<Taker>> takers = {};  // by resource
    bool fits_all = false;                                       // wherever Swarm puts the tasks
  };
  class Shares;
  struct Pressure;

  static bool fits(const Alike& alike, int Demand::*tasks);
  static Pressure pressure_on(const Alike& alike, const Demand& own, Shares& shares);
  Demand rounded_up(const Demand& demand);
  std::optional<Room> find_room(const Demand& demand);
  SetIndex set_of(const std::vector<std::size_t>& kinds);

  Application& application_;
  std::map<Demand, int> demands_;  // with the number of services that have it
  std::vector<Alike> alike_;
  std::map<SetIndex, std::vector<std::size_t>> alike_in_;
  std::set<SetIndex> rounded_;  // hosts with so many different demands that these are rounded
  std::map<std::pair<SetIndex, std::string>, std::int64_t> smallest_;  // of those hosts, by resource
  std::map<Demand, std::optional<Room>> known_;
  std::map<std::vector<std::size_t>, SetIndex> sets_;  // by their kinds
  bool all_even_ = true;                               // no task is ever turned away at a deploy
};

}  // namespace planner::application
