#pragma once
// Provides an index from hosts to the parts that their failure can affect. A part is one thing that the application
// needs, such as a service or the managers. Callers that evaluate many failures use the index to skip unaffected parts.
// `application` lists all parts and the hosts on which they may run. A HostLoss lists hosts that fail together.
#include <cstddef>
#include <vector>

#include "planner/analysis/application/links_after.hpp"

namespace planner::application {

class TouchedParts {
 public:
  /// Parts are numbered from 0, in the order in which they are added.
  void add(const Application& application, const Part& part);

  /// Returns the sorted numbers of the parts that the loss may affect. Every other part has the same state as without
  /// the loss.
  std::vector<std::size_t> by(const HostLoss& loss) const;

 private:
  std::size_t parts_ = 0;
  /// These parts count as affected by every loss, mostly because they depend on too many hosts to list.
  std::vector<std::size_t> always_;
  /// Lists for each host the parts that depend on it, except those in `always_`.
  IndexedVector<HostIndex, std::vector<std::size_t>> on_host_;
};

}  // namespace planner::application
