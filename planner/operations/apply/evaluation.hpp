// Opens the present Swarm for the evaluator, together with what the user has said about it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/analysis/migration/hosts.hpp"
#include "planner/analysis/stops/stop_check.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/operations/apply/present.hpp"
#include "planner/operations/deploy/request.hpp"

namespace planner::apply {

using deploy::Problem;

/// What the user has said, in the spec and in the options. It holds for a whole run.
struct Terms {
  /// The spec, which is the target of a migration. It is null if there is none, and must outlive this object.
  const migration::Side* spec = nullptr;
  model::InputFiles inputs = {};
  /// It has no stacks, but the values of --allow and the facts of the spec, for the guards that a deploy has too.
  deploy::Request request = {};
  bool has_test = false;  // --ready is given

  bool allows(const std::string& what) const { return request.allowed.contains(what); }
};

Terms terms_of(const migration::Side* spec, model::InputFiles inputs, const std::vector<std::string>& allowed);

/// Removes the problems that the user has accepted, and those that are listed twice.
std::vector<Problem> not_allowed(std::vector<Problem> problems, const Terms& terms);

std::vector<Problem> problems_of(const std::vector<text::Finding>& errors);

struct Evaluation {
  pipeline::Opened opened;
  stackfile::Stack stack = {};
  std::unique_ptr<const stops::StopCheck> check = {};
  /// The services have their names in the Swarm.
  std::vector<failure::ServiceMoves> moves = {};
  std::map<std::string, model::NodeIndex> node_with_id = {};

  /// Returns false if the Swarm cannot be evaluated. `opened.errors` then says why, and the other fields are empty.
  bool is_valid() const { return opened.cluster && opened.dump; }
  const model::Cluster& cluster() const { return opened.cluster.value(); }
  const application::Application& application() const { return check->application(); }
  migration::Side side() const { return {"swarm", cluster(), stack, &opened.dump.value()}; }
  const failure::ServiceMoves* moves_of(const std::string& service) const;
};

/// `to_drain` has the IDs of nodes that are to be drained together. The result is the same whether or not they have
/// been paused for that, and a task counts as movable only if a node outside of them can take it.
std::unique_ptr<const Evaluation> evaluate(const Present& present, const Terms& terms,
                                           const std::set<std::string>& to_drain = {});

}  // namespace planner::apply
