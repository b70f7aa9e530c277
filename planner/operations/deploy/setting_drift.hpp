#pragma once
// Describes the settings in which one service differs from its file, without the values that variables may have given.
#include <string>
#include <vector>

#include "planner/analysis/drift/drift.hpp"
#include "planner/operations/deploy/changes.hpp"

namespace planner::deploy {

struct SettingDrift {
  std::vector<drift::Difference> differences;  // They have no fix yet.
  /// Both lists have the settings as Difference::what names them.
  std::vector<std::string> masked;  // The snapshot hides a value of these.
  std::vector<std::string> unset;   // These have a variable that is not set.
  bool omits_a_value = false;       // A deploy would remove something that the running service has.
};

SettingDrift find_setting_drift(const RequestedStack& stack, const RequestedService& requested,
                                const RunningService& running, const Swarm& swarm);

/// Returns "4 replicas" or "one on every node".
std::string size_words(const model::Service& service);

}  // namespace planner::deploy
