// A password in the text of a stack file.
#include <fmt/format.h>

#include <algorithm>

#include "planner/docker/password_name.hpp"
#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::password_in_environment {
namespace {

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

extern const RulePage page;  // password_in_environment.md

extern const Rule rule{
    .name = "password-in-environment",
    .severity = text::Severity::info,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::password_in_environment
