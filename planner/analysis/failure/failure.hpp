#pragma once
// Resolves the references and cuts of a what-if question to nodes that are down and traffic that is stopped.
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "planner/analysis/links/site_map.hpp"
#include "planner/base/model/cluster.hpp"
#include "planner/base/model/question.hpp"

namespace planner::failure {

/// The question as the user asked it. A reference is a place, a host name, a declared domain, or PLACE:ROLE; of a place
/// or domain the end of its name is enough if no other has it. A comma joins several.
struct FailureQuestion {
  std::vector<std::string> fail;
  std::vector<std::string> drain;
  std::vector<std::string> cut;  // "A:B", two places or domains of places
};

struct Cut {
  model::PlaceIndex from{};
  model::PlaceIndex to{};
};

/// All parts of a failure happen at the same moment.
struct Failure {
  IndexedVector<model::NodeIndex, bool> down;           // by node
  IndexedVector<model::NodeIndex, bool> drained;        // by node; drained nodes stay up
  IndexedVector<model::PoolIndex, bool> down_pools;     // by pool; only scaling pools, which have no nodes
  IndexedVector<model::PoolIndex, bool> drained_pools;  // by pool; only scaling pools
  std::vector<model::PlaceIndex> places;                // places that are down with everything inside them; sorted
  std::vector<Cut> cuts;                                // all traffic between two places stops, declared link or not
};

struct FailureReading {
  Failure failure;
  FailureQuestion asked;                     // with full names, one each
  std::vector<model::QuestionError> errors;  // if not empty, do not use `failure`
};

FailureReading read_failure(const model::Topology& topology, const FailureQuestion& question);

/// Managers of a running Swarm that the failure leaves up, although they may be in one of its places, or in a place of
/// `level`: no label says where they are.
std::vector<model::NodeIndex> managers_in_doubt(const model::Cluster& cluster, const Failure& failure,
                                                std::string_view level = "node");

bool place_inside(const model::Topology& topology, model::PlaceIndex inner, model::PlaceIndex outer);

/// Returns whether the place is down as a whole, by itself or with a place around it.
bool is_lost(const model::Topology& topology, const Failure& failure, model::PlaceIndex place);

}  // namespace planner::failure
