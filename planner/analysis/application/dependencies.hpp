#pragma once
// Who needs whom among the parts: which ones are required, what the entry includes, and what fails with a part.
#include <span>
#include <vector>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/base/graph/reachable.hpp"
#include "planner/base/model/cluster.hpp"

namespace planner::application {

/// Fills in Part::dependencies and Part::optional, and corrects Part::required.
void link_parts(const model::Cluster& cluster, Application& application);

/// The parts that cannot work without a part.
class Users {
 public:
  /// Keeps the reference.
  explicit Users(const Application& application);

  /// Those that use it themselves, and those that use it through others; each in their order. A quorum stands for its
  /// members, and the entry is left out.
  struct Of {
    std::vector<const Part*> direct, further;
  };
  Of of(const Part& part) const;

  /// For each part, the others that it cannot work without and that stop or may stop. `outcomes` are those of all
  /// parts.
  std::vector<std::vector<const Part*>> blocked_by(std::span<const Outcome> outcomes) const;

 private:
  const Application& application_;
  graph::DirectedGraph used_by_;
};

/// By part: how many others use it themselves.
std::vector<int> count_users(const Application& application);

}  // namespace planner::application
