// A password in the text of a stack file.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/model/split_defaults.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::password_in_environment {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const auto look = [&](std::string_view name, std::string_view value, const text::SourceRange& where) {
    if (docker::holds_password(name, value))
      findings.push_back(
          {.severity = text::Severity::info,
           .message = {"services." + in.service.name,
                       fmt::format("the value of {} is in this file, and docker service inspect prints it",
                                   text::shortened(name))},
           .where = where,
           .help = fmt::format("a secret, with {}_FILE: /run/secrets/NAME where the image reads that; or "
                               "a variable of the deploy",
                               text::shortened(name))});
  };
  for (const auto& [name, value] : model::split_defaults(in.service.env))
    if (value) look(*name, docker::escape_dollars(*value), name.where);
  return findings;
}

}  // namespace

extern const RulePage page;  // password_in_environment.md

extern const Rule rule{
    .name = "password-in-environment",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::password_in_environment
