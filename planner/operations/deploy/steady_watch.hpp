// Waits as a deploy does, for services whose specs have not changed. A rehearsal uses it after the first start, and
// after each failure. A task that no node can take does not hold up this wait, because that may be the expected result.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "planner/operations/deploy/watch.hpp"

namespace planner::deploy {

class SteadyWatch {
 public:
  /// The arguments mean the same as for Watch.
  SteadyWatch(int patience, int longest_watch) : patience_(patience), longest_watch_(longest_watch) {}

  /// Judges these services. A task counts only on the nodes with these host names, because Swarm needs a while to
  /// notice that a node is lost.
  Progress judge(Swarm swarm, const std::set<std::string>& services, const std::set<std::string>& hosts, double now);

 private:
  bool waits_only_for_nodes(const RunningService& service, double now);

  int patience_, longest_watch_;
  std::optional<Watch> watch_;
  std::map<std::string, double> stranded_since_;  // by the name of the service
};

}  // namespace planner::deploy
