#pragma once
// Works out the risks of upgrading a Swarm's nodes to another release of Docker Engine. It uses the table of engine
// facts, each of which describes a bug or a behaviour that only certain releases have.
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/base/model/engine_group.hpp"
#include "planner/base/text/finding.hpp"

namespace planner::migration {

struct EngineRisk {
  const docker::EngineFact* fact = nullptr;
  bool certain = true;  // The flag is false if a version is too imprecise to tell whether the fact applies.
};

struct Upgrade {
  /// The version to install may be complete, as "29.1.3" is, or partial, as "29" is.
  std::string target;
  /// These risks exist only while old and new engines run side by side. None of them is also in `after`.
  std::vector<EngineRisk> mixed = {};
  /// These risks are new after the upgrade: the target release may have them, and at least one present engine is not
  /// known to have them.
  std::vector<EngineRisk> after = {};
  /// If the target has bugs that `swarmplan lint` warns of, this is the first later release without them.
  std::optional<docker::Release> better = {};
  /// The notes are whole sentences for the user.
  std::vector<std::string> notes = {};
  /// The lint rules report these new findings in the user's services while old and new engines run side by side
  /// (`found_mixed`), and after the upgrade (`found_after`). The caller fills them in, because this module cannot run
  /// the rules.
  std::vector<text::Finding> found_mixed = {}, found_after = {};
};

/// Compares the present `engines` (nodes grouped by version) with `target`, which must be a valid version.
Upgrade evaluate_upgrade(std::span<const model::EngineGroup> engines, const std::string& target);

/// Returns whether every release that `version` may mean is one that `target` may mean. The version "29.1.3" matches
/// the target "29", but the version "29" does not match the target "29.1.3".
bool runs_release(std::string_view version, std::string_view target);

}  // namespace planner::migration
