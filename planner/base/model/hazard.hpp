#pragma once
// What a finding of `lint` does to a service. The rules find it, and the judge of the application reads it.
#include <string>
#include <vector>

#include "planner/base/text/finding.hpp"

namespace planner::model {

enum class Harm {
  unstated,  // no rule may leave it at this
  none,
  start,     // the service does not start, or cannot do its work
  reach,     // its clients do not reach it
  comeback,  // it does not come back whole after a loss
};

/// A promise holds only if this is so. Conditions with the same clause are told as one.
/// `report --against` compares the kind, the subject and the amount, so these must not change between releases.
struct Condition {
  std::string kind = {};                  // the name of the rule that finds it, or a name of the same form
  std::string clause = {};                // "every node has {}"
  std::vector<std::string> things = {};   // for its last {}
  std::vector<std::string> subject = {};  // of what it is demanded, if that is not `things`
  double amount = 0;                      // a larger one demands more, such as more nodes with a label
};

inline constexpr const char* kHeartbeatCondition = "heartbeat";
inline constexpr const char* kStorageCondition = "shared-storage";
inline constexpr const char* kVariablesCondition = "required-variables";

struct Hazard {
  std::string rule = {};  // empty if the judge finds it by itself
  std::string service;    // as in Cluster::services; empty: the whole application
  Harm harm = Harm::none;
  text::Bearing::Kind kind = text::Bearing::Kind::condition;  // or doubt, or certain
  Condition condition = {};                                   // of a condition
  std::string why = {};                                       // of the other kinds, a clause
  std::string fix = {};                                       // empty for a hint
};

}  // namespace planner::model
