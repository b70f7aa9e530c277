// Passwords of env files, which conversion writes into the stack.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::password_in_plan {
namespace {

constexpr std::string_view spec = R"([fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }

[stack]
compose = "docker-compose.yml"
)";

constexpr text::SourceFile bad[] = {{"cluster.toml", spec},
                                    {"docker-compose.yml", R"(services:
  shop:
    image: registry.example/shop:1
    env_file: shop.env
)"},
                                    {"shop.env", "SMTP_PASSWORD=4lPha-romeo\n"}};

constexpr text::SourceFile good[] = {{"cluster.toml", spec},
                                     {"docker-compose.yml", R"(services:
  shop:
    image: registry.example/shop:1
    env_file: shop.env
    environment:
      SMTP_PASSWORD: ${SMTP_PASSWORD}
)"},
                                     {"shop.env", "SMTP_HOST=mail.example\n"}};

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

extern const Rule rule{
    .name = "password-in-plan",
    .severity = text::Severity::warning,
    .summary = "a password of an env file that the plan's stack contains",
    .why =
        "An env_file becomes environment, because nodes do not have the file. So stack.yml has its values: 1 commit of "
        "the plan publishes them. swarmplan gives such a file mode 600. Swarm keeps variables in the Raft log of every "
        "manager, and docker service inspect prints them; secrets are never printed.\n"
        "Source: https://docs.docker.com/engine/swarm/secrets/",
    .fix = "Give passwords to the shell that deploys, or create secrets. Do not commit a plan that has them.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::password_in_plan
