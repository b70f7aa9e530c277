// Says what a plan was made from. The next plan and `plan --check` read it from deploy.json.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_value.hpp"

namespace planner::deployment {

inline constexpr std::string_view kRecordFile = "deploy.json";
inline constexpr int kRecordFormat = 1;

/// A file that the plan was made from. Its path begins at the spec.
struct RecordedSource {
  std::string path;
  std::string checksum;  // of checksum_of_source
};

/// Maps the name of a setting to its value, or to a text that changes with it.
using Settings = std::map<std::string, std::string>;

/// The name of a setting begins with this text if it stands under `environment`.
inline constexpr const char* kVariableSetting = "the variable ";

struct RecordedService {
  std::string key;
  Settings settings;
};

struct RecordedStack {
  std::string name;
  /// If true, `files` begin in the folder of the spec. Otherwise there is one, in the folder of the plan.
  bool as_written = false;
  std::vector<std::string> files = {};
  std::vector<RecordedSource> sources = {};
  /// Maps the path of each config to a digest of its content, and that of each secret to an empty text.
  std::map<std::string, std::string> contents = {};
  std::set<std::string> env_files = {};  // all that were there for the verdict, also those of services
  /// The plan has no file of a stack that is deployed as written, so the next plan compares these members.
  std::string checksum = {};  // of `files`, without their images
  std::vector<RecordedService> services = {};
};

struct DeployRecord {
  std::vector<RecordedSource> specs = {};       // the spec and its bases
  std::vector<RecordedStack> stacks = {};       // in the order of their deploys
  std::vector<std::string> private_files = {};  // These files of the plan may have passwords.
};

/// Returns a checksum of a YAML or TOML file in which neither its comments nor its passwords count.
std::string checksum_of_source(std::string_view bytes, text::ImageLines images = text::ImageLines::count);

/// Returns the settings of a service or a stack file by the names that a second plan prints.
Settings settings_in(const yaml::YamlValue& mapping);

}  // namespace planner::deployment
