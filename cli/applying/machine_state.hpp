// Asks a machine itself what it is, which the Swarm may not know yet.
#pragma once

#include <optional>
#include <string>

#include "cli/applying/operation.hpp"

namespace cli {
inline namespace applying {

/// A question to a machine gets so many seconds.
inline constexpr double kQuestionSeconds = 60;

struct EngineAnswer {
  std::optional<planner::apply::EngineState> state;
  /// This clause says why there is no state, or else what it is.
  std::string words;

  bool is(const char* membership) const { return state && state->membership == membership; }
};

EngineAnswer ask_engine(const Operation& operation, const std::string& machine);

/// Returns an empty string if the machine of the node answers as that node, and otherwise why it does not. Stops if
/// another node answers.
std::string doubt_about(const Operation& operation, const std::string& node_id);

/// Stops if there is such a doubt.
void require_machine_of(const Operation& operation, const std::string& node_id);

/// Returns an empty string if the machine is an active member, and as a manager can answer for the Swarm. Swarm calls a
/// manager reachable before that.
std::string trouble_as_member(const Operation& operation, const std::string& machine, bool is_manager);

}  // namespace applying
}  // namespace cli
