#pragma once
// Properties of the readers of all other files that swarmplan is given. Each returns the violated one; empty if all
// hold.
#include <string>
#include <string_view>

namespace planner::test {

/// A table of `--places`, for a Swarm with the nodes a, b, c and d.
std::string broken_by_places(std::string_view text);

/// A file of `--env-file`, which is also the env_file of a service.
std::string broken_by_env_file(std::string_view text);

/// The same text as a baseline, as .gitignore and as the settings of lint.
std::string broken_by_lint_files(std::string_view text);

/// A script, a makefile and a manual in which `init` looks for deploy commands.
std::string broken_by_deploy_script(std::string_view text);

/// The deploy.json of an earlier plan.
std::string broken_by_record(std::string_view text);

/// The certificate of a Swarm's authority.
std::string broken_by_certificate(std::string_view text);

/// A stack file that `lint --fix --unsafe` changes.
std::string broken_by_fixes(std::string_view text);

}  // namespace planner::test
