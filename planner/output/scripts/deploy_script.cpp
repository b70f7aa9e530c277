#include "planner/output/scripts/deploy_script.hpp"

#include <vector>

#include "embedded/call_program.sh.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/stack_settings.hpp"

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

std::vector<std::string> env_files_of_options(const model::Cluster& cluster) {
  std::vector<std::string> paths;
  for (const model::EnvSource& file : deployment::input_of(cluster).env_files)
    if (file.is_option) paths.push_back(file.path);
  return paths;
}

Shell program_call(const rules::Facts& facts, const ProgramCall& call) {
  Shell script = "#!/bin/sh\n# " + shell_comment(call.purpose + " of the Swarm " + facts.cluster.name) + ".\n#\n";
  script += Shell("# It calls `swarmplan {}` with the spec of this plan, and passes on all arguments.\n", call.command);
  script += embedded::call_program_sh::head;
  script += Shell("self={}.sh\n", call.command);
  if (deployment::spec_name(facts) == "SPEC")
    return script + Shell("call={}\n", "swarmplan " + call.command + " FILE" + call.options.text()) +
           embedded::call_program_sh::without_spec;
  script += embedded::call_program_sh::start;
  script += Shell("spec={} way={}\n", facts.file, facts.spec_from_plan);
  script += embedded::call_program_sh::folder;
  return script +
         Shell("exec swarmplan {} {}{} \"$@\"\n", call.command, spec_arguments(facts, call.env_files), call.options);
}

Shell emit_deploy_script(const report::Report& report, std::span<const model::GivenEnvFile> env_files) {
  ProgramCall call{"deploy", "Deploys the stacks"};
  for (const model::GivenEnvFile& file : env_files)
    if (!file.from_spec.empty()) call.env_files.push_back(file.from_spec);
  if (!deployment::login_option(report.facts.stack).empty()) call.options = " --with-registry-auth";
  return program_call(report.facts, call);
}

}  // namespace planner::scripts
