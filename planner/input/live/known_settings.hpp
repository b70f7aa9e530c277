#pragma once
// The settings of a service: where the Engine API has each, and how a stack file writes it. The comparison of `deploy`
// and `drift` takes its names from this table, and `stack --from-live` and `import` write their files from it.
#include <cstdint>
#include <span>
#include <string_view>

namespace planner::live {

/// Says how a stack file writes a value.
enum class Form : std::uint8_t {
  text,
  flag,
  number,
  count,  // a number that is left out if it is 0
  duration,
  cpus,
  size,
  texts,
  pairs,    // a list of NAME=VALUE
  options,  // a mapping of texts
  parts,    // a mapping with the keys in `parts`, or a list of such mappings
  hosts,
  ulimits,
  generic_resources,
  mode,
  /// It is no key of the service: the client derives it, or the top level of the file has it.
  elsewhere,
};

/// A key below a setting. Both of its paths begin at that setting.
struct SettingPart {
  std::string_view name, keys;
  Form form = Form::text;
};

struct KnownSetting {
  std::string_view name;  // the path in a stack file, such as "deploy.replicas"
  std::string_view keys;  // the path in the spec
  Form form = Form::text;
  std::span<const SettingPart> parts = {};
  bool names_members = false;  // Each of its members that differs is named. Those of labels may hold variables.
};

std::span<const KnownSetting> known_settings();

}  // namespace planner::live
