// Prints deploy.sh, which calls `swarmplan deploy`, and deploy.json for the next plan.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "planner/base/model/input_files.hpp"
#include "planner/output/deployment/deploy_record.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/report/story/report.hpp"

namespace planner::scripts {

inline constexpr std::string_view kDeployScript = "deploy.sh";

/// `env_files` are those of --env-file.
Shell emit_deploy_script(const report::Report& report, std::span<const model::GivenEnvFile> env_files);

/// Returns the words that name the spec and these env files. Their paths begin at the variable `spec_folder`.
Shell spec_arguments(const rules::Facts& facts, std::span<const std::string> env_files);

/// The file also has the labels of the nodes. It has nothing that is derived from a password or a secret.
std::string emit_record_json(const model::Cluster& cluster, const deployment::DeployRecord& record);

}  // namespace planner::scripts
