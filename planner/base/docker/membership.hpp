#pragma once
// How `docker info` shows whether an engine works as a manager.
#include <string_view>

namespace planner::docker {

/// For `docker info --format`. It has no blank, so ssh passes it on as one word.
inline constexpr std::string_view kMembershipFormat = "{{.Swarm.LocalNodeState}}/{{.Swarm.ControlAvailable}}";

inline constexpr std::string_view kWorkingManager = "active/true";

/// The Swarm counts the manager, but its engine keeps the error of a failed attempt to join. A restart cures it.
inline constexpr std::string_view kCountedManager = "error/true";

inline constexpr std::string_view kWorker = "active/false";

/// A worker whose engine keeps the error of an attempt to become a manager. A restart cures it.
inline constexpr std::string_view kConfusedWorker = "error/false";

/// An engine that waits for the unlock key.
inline constexpr std::string_view kLocked = "locked/false";

}  // namespace planner::docker
