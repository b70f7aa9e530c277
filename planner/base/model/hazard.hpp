#pragma once
// Defines hazards: problems found by the lint rules that can keep a service from working. The failure analysis reads
// them, so that a report does not guarantee that a misconfigured service survives the loss of a node or a zone.
#include <string>
#include <vector>

#include "planner/base/model/rule_id.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::model {

/// Says what the problem that a lint rule finds can do to a service.
enum class Harm {
  unstated,  // A lint rule has this value until its author sets one, which every rule must.
  none,      // The problem does not affect availability.
  start,     // The service does not start, or cannot do its work.
  reach,     // Clients cannot reach the service.
  comeback,  // The service does not fully recover after a failure.
};

/// States something that the input does not show, and that must be true for the report's guarantees to hold. Conditions
/// with the same clause are printed as one. `report --against` compares the kind, the subject and the amount with those
/// in an earlier report, so they must not change between releases.
struct Condition {
  /// This identifier is the name of the lint rule that finds the condition, or another fixed name such as "heartbeat".
  std::string kind = {};
  /// The user sees this wording: "every node has {}".
  std::string clause = {};
  /// These names, such as "./kiosk.conf", are printed in place of the last {} of `clause`.
  std::vector<std::string> things = {};
  /// These names identify the condition when two reports are compared, and are not inserted into `clause`. For "at
  /// least 3 nodes have the label db=true", the subject is the label. If the list is empty, `things` is used.
  std::vector<std::string> subject = {};
  /// The condition demands this number, such as 3 nodes or a heartbeat of 20 seconds. A larger one is stricter.
  double amount = 0;
  /// A condition on the files of one of several stacks has its name.
  std::string stack = {};
};

/// These kinds of Condition come from no rule. They require that the dispatcher heartbeat is long enough, that shared
/// storage outlives the failure, and that required variables are set at deployment.
inline constexpr const char* kHeartbeatCondition = "heartbeat";
inline constexpr const char* kStorageCondition = "shared-storage";
inline constexpr const char* kVariablesCondition = "required-variables";
/// These require that a folder without a mount holds no data, and that a global service without a node is not needed.
inline constexpr const char* kFolderCondition = "folder-without-data";
inline constexpr const char* kWaitingCondition = "global-without-node";
/// These require that an image that Compose builds is in a registry, and that a stack needs no way in from outside.
inline constexpr const char* kBuiltCondition = "built-image";
inline constexpr const char* kClosedCondition = "no-way-in";
/// This one requires that files which Docker refuses are deployed as swarmplan converts them.
inline constexpr const char* kConversionCondition = "conversion";

struct Hazard {
  /// This lint rule found the hazard. The name is empty if the analysis found it without a rule.
  std::string rule = {};
  /// This service is affected. The name is empty if the hazard affects the whole application.
  std::string service;
  Harm harm = Harm::none;
  /// `kind` says how sure the `harm` is, and is unrelated to Condition::kind. The value is `condition` if the harm
  /// depends on something outside the input, `doubt` if it depends on what Swarm happens to do, and `certain` if it
  /// always occurs.
  text::Bearing::Kind kind = text::Bearing::Kind::condition;
  /// If `kind` is `condition`, the service is unharmed as long as this holds.
  Condition condition = {};
  /// If `kind` is `doubt` or `certain`, this clause gives the user the reason.
  std::string why = {};
  /// This advice says how to remove the hazard. It is empty if the finding is only a hint.
  std::string fix = {};
  RuleId rule_id = RuleId::other;
  /// The hazard is on the way of clients from outside the Swarm: at a load balancer, or in a route of a reverse proxy.
  bool at_balancer = false, on_route = false;
};

}  // namespace planner::model
