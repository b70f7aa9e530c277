// Prints deploy.sh, which calls `swarmplan deploy`, and deploy.json for the next plan.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/input_files.hpp"
#include "planner/output/deployment/deploy_record.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::scripts {

inline constexpr std::string_view kDeployScript = "deploy.sh";

/// A script that only calls a command of swarmplan with the spec of its plan.
struct ProgramCall {
  std::string command, purpose;
  std::vector<std::string> env_files = {};  // as `spec_arguments` takes them
  Shell options = {};                       // Each begins with a space.
};

Shell program_call(const rules::Facts& facts, const ProgramCall& call);

/// Returns the paths of the files of --env-file that the stack has read.
std::vector<std::string> env_files_of_options(const model::Cluster& cluster);

/// `env_files` are those of --env-file.
Shell emit_deploy_script(const report::Report& report, std::span<const model::GivenEnvFile> env_files);

/// Returns the words that name the spec and these env files. Their paths begin at the variable `spec_folder`.
Shell spec_arguments(const rules::Facts& facts, std::span<const std::string> env_files);

/// The file also has the labels of the nodes. It has nothing that is derived from a password or a secret.
std::string emit_record_json(const model::Cluster& cluster, const deployment::DeployRecord& record);

}  // namespace planner::scripts
