#pragma once
// How a running Swarm differs from its spec, and what mends each difference.
//
// The order is safe for the quorum and for services. First go constraints that labels or roles of nodes are about to
// break, since Swarm stops tasks at once whose node no longer matches; then labels, since new constraints and spreads
// need them; then nodes that may take tasks again; then managers that are lost, which count in the majority until they
// are demoted; then promotions and demotions, in the order of roles/role_order.hpp, and
// no demotion while a planned manager has no vote; then services, while the nodes that they leave still run them; then
// drains, and last nodes that are gone. One change at a time: see scripts/drift_script.cpp.
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/live/dump.hpp"
#include "planner/input/stackfile/stack.hpp"

namespace planner::drift {

enum class Kind { absent, unknown, role, availability, label, engine, address, service, task, swarm };

std::string_view name_of(Kind kind);

/// What to run on a manager, or what only a person can do.
struct Mend {
  enum class Act {
    by_hand,
    update_node,
    promote,
    demote,
    demote_lost,  // a manager that is unreachable
    remove_node,  // one that is down
    remove_lost,  // a manager that is unreachable
    update_service,
  };

  Act act = Act::by_hand;
  std::vector<std::string> options{};  // of docker node update or docker service update
  std::string words{};                 // by hand: a sentence
  bool before_nodes = false;           // removes a constraint that nodes are about to break
  bool by_deploy = false;              // by hand, and only a deploy of the stack does it
};

struct Difference {
  Kind kind{};
  std::string node{};     // as docker takes it: the host name, or the id where it is not unique; empty for a service
  std::string service{};  // as deployed: shop_api; with `node` for a task. Neither: a setting of the Swarm
  std::string what{};     // the key of a label, or the part of a service: "replicas"; may be empty
  std::optional<std::string> planned{}, live{};  // nullopt: there is none
  Mend mend{};
};

/// The command that mends a difference, quoted for a shell; for what only a person can do, a sentence.
std::string mend_text(const Difference& difference);

struct Drift {
  std::vector<Difference> differences;    // in the order in which to mend them; by hand last
  std::vector<std::string> not_compared;  // whole sentences
  std::string no_quorum;                  // why nothing can be changed now; empty if it can
  std::string safer_order = {};           // a sentence, if migrate has one for the changes of roles
  std::vector<std::string> down_managers = {}, down_workers = {};  // no differences, but the Swarm is not as planned
};

/// `stack` must be the planned cluster's own. `spec`: the name of its file, for commands in sentences.
Drift find_drift(const model::Cluster& planned, const stackfile::Stack& stack, const live::Dump& dump,
                 const std::string& spec);

/// Returns why no manager takes changes; empty if one does, or if the dump does not say it.
std::string lost_quorum(const live::Dump& dump);

}  // namespace planner::drift
