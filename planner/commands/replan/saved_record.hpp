// Reads deploy.json, the record that a plan has saved.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "planner/output/deployment/deploy_record.hpp"

namespace planner::replan {

/// Maps the path of a file in the folder of a plan to its text.
using PlanFiles = std::map<std::string, std::string>;

using deployment::Settings;
using SettingsByName = std::map<std::string, Settings>;

/// The name of a setting begins with this text if it is a node label.
inline constexpr std::string_view kLabelSetting = "label ";

struct SavedStack {
  std::string name;
  std::string file = {};  // in the plan; empty if the stack is deployed as written
  /// The remaining members are those of a stack that is deployed as written.
  std::string checksum = {};
  SettingsByName services = {};
};

struct SavedRecord {
  std::vector<SavedStack> stacks;
  SettingsByName nodes;
  std::set<std::string> private_files;
  /// These paths begin at the spec. The maps are those of deployment::RecordedStack.
  std::string spec;
  std::map<std::string, std::string> checksums, contents;
  std::set<std::string> env_files;
  std::vector<std::string> specs;  // `spec` and its bases
};

/// Returns nullopt if the plan has no record, or one that is damaged or has a later format.
std::optional<SavedRecord> record_in(const PlanFiles& plan);

}  // namespace planner::replan
