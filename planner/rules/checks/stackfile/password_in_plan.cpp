// Passwords of env files, which conversion writes into the stack.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::password_in_plan {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  std::map<std::pair<std::string, std::string>, std::vector<const model::EnvPassword*>>
      found;  // by service and env file
  for (const model::EnvPassword& each : facts.cluster.env_passwords)
    found[{each.service, each.env_file}].push_back(&each);
  std::vector<text::Finding> findings;
  for (const auto& [key, passwords] : found) {
    std::vector<std::string> names;
    for (const model::EnvPassword* each : passwords)
      if (std::ranges::count(names, each->name) == 0) names.push_back(text::shortened(each->name));
    const auto& [service, env_file] = key;
    const bool asked_for = env_file.empty();  // as the value of a variable
    findings.push_back(
        {.severity = asked_for ? text::Severity::info : text::Severity::warning,
         .message = {fmt::format("{} gets {}{}", service.empty() ? "the stack" : "services." + service,
                                 text::enumerate(names), asked_for ? "" : " from " + env_file),
                     "the stack.yml of the plan and docker service inspect show passwords in plain text"},
         .file = passwords.front()->file,
         .where = passwords.front()->where,
         .place = service,
         .help = facts.cluster.control == model::Control::centralized
                     ? "write variables = \"deploy\" under [stack] to keep them out of the plan, or use Docker secrets"
                 : asked_for ? "do not commit the plan; or use a Docker secret for each password"
                             : fmt::format("use a Docker secret; or take the password out of that file, write {0}: "
                                           "${{{0}}} under environment, and set it in the shell that deploys",
                                           names.front())});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // password_in_plan.md

extern const Rule rule{
    .name = "password-in-plan",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::password_in_plan
