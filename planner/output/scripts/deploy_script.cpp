#include "planner/output/scripts/deploy_script.hpp"

#include <vector>

#include "embedded/deploy.sh.hpp"
#include "planner/output/deployment/service_files.hpp"

namespace planner::scripts {
namespace {

Shell path_from_spec(const std::string& path) {
  return path.starts_with('/') ? Shell::of(path) : Shell("\"$spec_folder\"/{}", path);
}

}  // namespace

Shell spec_arguments(const rules::Facts& facts, std::span<const std::string> env_files) {
  Shell words = path_from_spec(facts.file);
  for (const std::string& file : env_files) words += " --env-file " + path_from_spec(file);
  return words;
}

Shell emit_deploy_script(const report::Report& report, std::span<const model::GivenEnvFile> env_files) {
  std::vector<std::string> paths;
  for (const model::GivenEnvFile& file : env_files)
    if (!file.from_spec.empty()) paths.push_back(file.from_spec);
  Shell script = "#!/bin/sh\n# Deploys the stacks of the Swarm " + shell_comment(report.facts.cluster.name) + ".\n";
  script += embedded::deploy_sh::head;
  if (deployment::spec_name(report.facts) == "SPEC") return script + embedded::deploy_sh::without_spec;
  script += embedded::deploy_sh::start;
  script += Shell("spec={} way={}\n", report.facts.file, report.facts.spec_from_plan);
  script += embedded::deploy_sh::folder;
  const Shell login = deployment::login_option(report.facts.stack).empty() ? Shell() : Shell(" --with-registry-auth");
  return script + "exec swarmplan deploy " + spec_arguments(report.facts, paths) + login + " \"$@\"\n";
}

}  // namespace planner::scripts
