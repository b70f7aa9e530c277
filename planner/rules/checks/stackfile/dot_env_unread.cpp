// Variables that Compose reads from .env, and `docker stack deploy` does not.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner/base/text/path.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::dot_env_unread {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  const model::DotEnv& env = facts.cluster.dot_env;
  if (env.names.empty() || facts.cluster.control == model::Control::decentralized) return {};  // NEXT.md copies it
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("{} {} no value when the stack is deployed", fmt::join(env.names, ", "),
                                   env.names.size() == 1 ? "gets" : "get"),
                       fmt::format("Compose takes {} from {}, but docker stack deploy does not read that file",
                                   env.names.size() == 1 ? "it" : "them", env.file)},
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
};

}  // namespace planner::rules::dot_env_unread
