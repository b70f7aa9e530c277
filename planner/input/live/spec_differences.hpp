// Names the settings in which two specs of a service differ, and changes only those.
#pragma once

#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/input/live/spec_json.hpp"

namespace planner::live {

struct Difference {
  /// The name is the key in a stack file, such as "image" or "environment.DB_HOST", or else the path in the spec.
  std::string setting;
  /// The spec has the setting in or below this member.
  SpecPath path;
  /// The values of the setting, as comparable_spec has them. The JSON is null where a spec lacks the setting.
  SharedSpec before = {}, after = {};

  bool is_in_placement() const { return path.size() > 1 && path[0] == "TaskTemplate" && path[1] == "Placement"; }
  bool is_in_task() const { return path[0] == "TaskTemplate" && !is_in_placement(); }
  bool is_in_endpoint() const { return path[0] == "EndpointSpec"; }
};

/// Returns the keys under which two objects differ.
std::set<std::string> differing_keys(const Spec& first, const Spec& second);

/// Both specs come from comparable_spec. The count of forced updates is no difference.
std::vector<Difference> differences_of(const Spec& running, const Spec& requested);

/// Returns the stored spec with only the differing settings of the requested one, so that nothing else restarts a task.
Spec with_differences(Spec stored, const Spec& requested, std::span<const Difference> differences);

/// Returns true if a Difference can have this name, or that of a setting above or below it.
bool is_known_setting(std::string_view name);

/// Returns true if the names are equal, or if one setting is a part of the other.
bool settings_overlap(std::string_view first, std::string_view second);

}  // namespace planner::live
