#pragma once
// Finds the parts to which a loss can make a difference, so that the judge need not be asked about the others.
#include <cstddef>
#include <vector>

#include "planner/analysis/application/links_after.hpp"

namespace planner::application {

class TouchedParts {
 public:
  /// Parts are numbered from 0, in the order in which they are added.
  void add(const Application& application, const Part& part);

  /// Sorted. Every other part has the outcome that it has without any loss.
  std::vector<std::size_t> by(const HostLoss& loss) const;

 private:
  std::size_t parts_ = 0;
  std::vector<std::size_t> always_;                             // those that depend on too many hosts to list
  IndexedVector<HostIndex, std::vector<std::size_t>> on_host_;  // the others
};

}  // namespace planner::application
