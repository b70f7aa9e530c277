#pragma once
// What an upgrade of Docker Engine changes, from the table of engine facts.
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
  bool certain = true;  // false: it depends on what a version leaves open
};

struct Upgrade {
  std::string target;                          // "29.1.3", or less of it
  std::vector<EngineRisk> mixed = {};          // while old and new engines run side by side
  std::vector<EngineRisk> after = {};          // true of the target, and not of every engine now
  std::optional<docker::Release> better = {};  // the first later release without the faults that lint warns of
  std::vector<std::string> notes = {};         // whole sentences
  // What the rules find in the user's services then, and not now. Whoever can run the rules fills these in.
  std::vector<text::Finding> found_mixed = {}, found_after = {};
};

/// `target` must be a version.
Upgrade judge_upgrade(std::span<const model::EngineGroup> engines, const std::string& target);

/// Whether an engine of this version is certain to be one that `target` means.
bool runs_release(std::string_view version, std::string_view target);

}  // namespace planner::migration
