// Numbers with a variable that planning needs.
#include <fmt/format.h>

#include "planner/input/stackfile/swarm_terms.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::value_known_at_deploy {
namespace {

std::string taken_for(const stackfile::DeployTimeValue& value) {
  if (!value.assumed.empty()) return fmt::format("swarmplan assumes its default, {}", value.assumed);
  if (value.key == "deploy.replicas") return "swarmplan assumes 1";
  return "swarmplan ignores it";
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services)
    for (const stackfile::DeployTimeValue& value : stackfile::deploy_time_values(service))
      findings.push_back(
          {.severity = value.assumed.empty() ? text::Severity::warning : text::Severity::info,
           .message = {fmt::format("{}: {} is {} ({}:{}), which is known only when you deploy", service.name, value.key,
                                   value.written,
                                   facts.cluster.compose_source.files.at(static_cast<std::size_t>(value.where.file)),
                                   value.where.line),
                       taken_for(value)},
           .where = service.where,
           .place = service.name,
           .help = "give swarmplan the value with --env-file FILE or --interpolate, or write the number in this file "
                   "or in the spec"});
  return findings;
}

}  // namespace

extern const RulePage page;  // value_known_at_deploy.md

extern const Rule rule{
    .name = "value-known-at-deploy",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .minor_hints = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::value_known_at_deploy
