#pragma once
// What to change so that a part survives a loss that stops it. No fix puts more members on one node.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

enum class Change {
  none,           // the Swarm, which has its own advice, and parts that the loss does not stop
  restore,        // members are down or have no node: start them first
  add_members,    // it tolerates the loss of no member: have `count` in all
  add_copies,     // the same, because of its settings: more members would not help
  one_per_node,   // max_replicas_per_node: 1 for `services`
  spread,         // put the members into other domains; the room distribution finds which
  pin,            // constrain each member of `services` to one of the nodes `to`
  move,           // move `count` members from the node `from`, one to each of the nodes `to`
  add_nodes,      // there are too few nodes: `count` of them are needed
  add_link,       // the loss cuts the members off from each other
  allow_more,     // of a service: let it run outside `from` too
  restart,        // of a service: its restart condition is none
  name_all,       // of a member of a quorum: its clients know no other
  unseal,         // of a service: let it unseal itself
  replicate,      // of a service, the database or the storage: keep a copy of the data outside `from`
  keep_managers,  // of a service: it would be restarted if the managers kept their quorum
  keep_near,      // of a service: hold it to the zone or region of its data
  move_storage,   // the server of its network storage is in `from`
  add_room,       // the nodes outside `from` may be full
  more_attempts,  // of a service: max_attempts may be used up
  add_hosts,      // add a service host outside `from`
  add_entry,      // add a load balancer outside `from`
};

struct Fix {
  Change change = Change::none;
  std::string level;                       // of the loss: "zone", "node"
  std::string from;                        // id of the domain or node that is lost
  std::vector<std::string> to = {};        // ids of nodes
  std::vector<std::string> services = {};  // whose placement changes
  int count = 0;
};

Fix fix_for(const model::Cluster& cluster, const Application& application, const Part& part, const Losable& lost);

/// A clause that starts in lower case and has no full stop: "move one member of etcd from eu.fsn1 to eu.hel1".
std::string words_of(const Fix& fix, const Part& part);

/// What the input must say so that the state of the part is known, as such a clause.
std::string words_to_settle(const model::Cluster& cluster, const Part& part, Cause cause);

/// The lines that settle it, with the most likely values: for a spec, or the commands for a running Swarm. May be
/// empty.
std::vector<std::string> lines_to_settle(const model::Cluster& cluster, const Part& part, Cause cause);

}  // namespace planner::application
