// A password in the text of a stack file.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/password_name.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::password_in_environment {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  shop:
    image: registry.example/shop:1
    environment:
      SMTP_PASSWORD: 4lPha-romeo
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  shop:
    image: registry.example/shop:1
    environment:
      SMTP_PASSWORD_FILE: /run/secrets/smtp_password
    secrets: [smtp_password]
secrets:
  smtp_password: { external: true }
)"}};

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const yaml::YamlField* environment = in.written.value.find("environment");
  if (environment == nullptr) return findings;
  const auto look = [&](std::string_view name, std::string_view value, const text::SourceRange& where) {
    if (docker::holds_password(name, value))
      findings.push_back(
          {.severity = text::Severity::info,
           .message = fmt::format("services.{}: the value of {} is in this file, and docker service "
                                  "inspect prints it",
                                  in.service.name, text::shortened(name)),
           .where = where,
           .help = fmt::format("a secret, with {}_FILE: /run/secrets/NAME where the image reads that; or "
                               "a variable of the deploy",
                               text::shortened(name))});
  };
  for (const yaml::YamlField& entry : environment->value.entries) look(entry.key, entry.value.text, entry.where);
  for (const yaml::YamlValue& item : environment->value.items) {
    const std::size_t equals = std::min(item.text.find('='), item.text.size());
    look(std::string_view(item.text).substr(0, equals),
         std::string_view(item.text).substr(std::min(equals + 1, item.text.size())), item.where);
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "password-in-environment",
    .severity = text::Severity::info,
    .summary = "a password, token or key in the environment of a service",
    .why =
        "Variables of a service are in the Raft log of every manager, in the output of docker service "
        "inspect, and in /proc of the process, where its children read them. A secret is a file in memory, "
        "for 1 service.\nSource: https://docs.docker.com/engine/swarm/secrets/",
    .fix = "Create a secret and give the service its file. Change a password that was in a repository.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::password_in_environment
