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
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format("{}{}{} {} readable in the stack that swarmplan writes, and in "
                                "docker service inspect",
                                key.second.empty() ? "" : key.second + ": ", text::enumerate(names),
                                key.first.empty() ? "" : " of services." + key.first, names.size() == 1 ? "is" : "are"),
         .file = passwords.front()->file,
         .where = passwords.front()->where,
         .place = key.first,
         .help = key.second.empty()
                     ? "give the values to the shell that deploys, not to swarmplan; or make it a secret"
                     : fmt::format("take it out of the file, and write {0}: ${{{0}}} below environment: then the "
                                   "shell that deploys gives the value; or make it a secret",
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
