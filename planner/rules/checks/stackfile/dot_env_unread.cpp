// Variables that Compose reads from .env, and `docker stack deploy` does not.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner/base/text/path.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dot_env_unread {
namespace {

text::Statement message_on(const model::DotEnv& env) {
  return {fmt::format("{} {} no value when the stack is deployed", fmt::join(env.names, ", "),
                      env.names.size() == 1 ? "gets" : "get"),
          fmt::format("Compose takes {} from {}, but docker stack deploy does not read that file",
                      env.names.size() == 1 ? "it" : "them", env.file)};
}

/// Whoever deploys a stack file may well export the variables first, so this is a hint.
std::vector<text::Finding> check_file(const stackfile::StackFile& stack) {
  if (stack.dot_env.names.empty()) return {};
  return {{.severity = text::Severity::info,
           .message = message_on(stack.dot_env),
           .where = stack.first_of_dot_env,
           .help = "export the variables in the shell that deploys. Or name the file as env_file of the stack in a "
                   "spec, and deploy with deploy.sh",
           .guessed = true}};
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::DotEnv& env = facts.cluster.dot_env;
  if (env.names.empty() || facts.cluster.control == model::Control::decentralized) return {};  // NEXT.md copies it
  return {{.severity = text::Severity::warning,
           .message = message_on(env),
           .where = facts.cluster.compose.front().where,
           .help = fmt::format("write env_file = \"{}\" beside compose, and variables = \"deploy\" under [stack]",
                               text::path_from(text::folder_of(facts.cluster.compose.front().name), ".env"))}};
}

}  // namespace

extern const RulePage page;  // dot_env_unread.md

extern const Rule rule{
    .name = "dot-env-unread",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
    .also = check_file,
};

}  // namespace planner::rules::dot_env_unread
