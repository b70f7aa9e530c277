// Variables that Compose reads from .env, and `docker stack deploy` does not.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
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
                   "spec, and deploy with swarmplan deploy"}};
}

text::Finding finding_of(const model::Cluster& cluster, const model::StackSource& stack, const model::DotEnv& env) {
  const model::ComposeFile& first = cluster.compose[stack.files.front()];
  const std::string path = text::path_from(text::folder_of(first.name), ".env");
  return {
      .message = {fmt::format("{} sets {}, and the spec names no env file", env.file, text::enumerate(env.names)),
                  "Compose reads that file, but the stack would be deployed without its values"},
      .where = first.where,
      .help = fmt::format("under [{}], write `env_file = {}` to use its values, or `env_file = []` if the file is "
                          "not meant for this cluster",
                          stack.of_cluster ? "stack" : "stacks." + stack.name, toml_text::TomlLanguage::quote(path)),
      .settings = env.settings};
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  std::vector<text::Finding> findings;
  for (const model::StackSource& stack : cluster.stacks) {
    if (stack.as_written || stack.files.empty()) continue;
    const model::DotEnv& env = stack.content ? stack.content->dot_env : cluster.dot_env;
    if (!env.names.empty()) findings.push_back(finding_of(cluster, stack, env));
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // dot_env_unread.md

extern const Rule rule{
    .name = "dot-env-unread",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .stops_stack = true,
    .page = page,
    .check = check,
    .also = check_file,
};

}  // namespace planner::rules::dot_env_unread
