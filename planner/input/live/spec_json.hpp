// Reads the JSON of the Engine API, and brings the spec of a service into a form in which equal means the same.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace planner::live {

using Spec = nlohmann::json;
using SharedSpec = std::shared_ptr<const Spec>;

/// Maps the ID of a network to its name.
using NetworkNames = std::map<std::string, std::string>;

/// The keys that lead to a value.
using SpecPath = std::vector<std::string>;

inline constexpr std::string_view kImagePath = "TaskTemplate/ContainerSpec/Image";
inline constexpr std::string_view kMountsPath = "TaskTemplate/ContainerSpec/Mounts";
inline constexpr std::string_view kPlatformsPath = "TaskTemplate/Placement/Platforms";

/// Returns null if the text is not JSON, or is nested deeper than any answer of an engine.
Spec parse_spec(std::string_view text);
std::string text_of_spec(const Spec& spec);
SharedSpec share(Spec spec);

/// Splits "TaskTemplate/Placement" at its slashes.
SpecPath path_of(std::string_view keys);

/// These functions return null, an empty text, 0 or an empty list for a value that is absent or has another type.
const Spec& at(const Spec& spec, const SpecPath& path);
const Spec& at(const Spec& spec, std::string_view keys);
std::string text_at(const Spec& spec, std::string_view keys);
std::int64_t number_at(const Spec& spec, std::string_view keys);
const Spec& list_at(const Spec& spec, std::string_view keys);

/// Creates the objects on the way. A null value removes the member.
void set_at(Spec& spec, const SpecPath& path, Spec value);
void set_at(Spec& spec, std::string_view keys, Spec value);

/// Removes the members that are empty, false or 0, unless that has a meaning of its own.
Spec without_empty_values(Spec spec);

/// Returns the spec of a service with the engine's defaults, with names for IDs, and without empty values. Lists whose
/// order has no meaning are sorted. Variables, secrets and configs become objects by name, and `Kind` has the mode.
Spec comparable_spec(Spec spec, const NetworkNames& networks);

/// Returns what Swarm compares to decide whether a task is outdated, apart from the placement.
Spec comparable_task(const Spec& task_template, const NetworkNames& networks);

}  // namespace planner::live
