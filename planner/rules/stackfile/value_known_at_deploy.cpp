// Numbers with a variable that planning needs.
#include <fmt/format.h>

#include "planner/input/stackfile/swarm_terms.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::value_known_at_deploy {
namespace {

std::string taken_for(const stackfile::DeployTimeValue& value) {
  if (!value.assumed.empty()) return fmt::format("all is judged for its default, {}", value.assumed);
  if (value.key == "deploy.replicas") return "all is judged for 1";
  return "all is judged as if it were not there";
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services)
    for (const stackfile::DeployTimeValue& value : stackfile::deploy_time_values(service))
      findings.push_back(
          {.severity = value.assumed.empty() ? text::Severity::warning : text::Severity::info,
           .message = fmt::format("{}: {} is {} ({}:{}), known at deploy time only: {}", service.name, value.key,
                                  value.written,
                                  facts.cluster.compose_source.files.at(static_cast<std::size_t>(value.where.file)),
                                  value.where.line, taken_for(value)),
           .where = service.where,
           .place = service.name,
           .help = "--env-file FILE or --interpolate gives the value now; or write the number, here or in the spec"});
  return findings;
}

}  // namespace

extern const RulePage page;  // value_known_at_deploy.md

extern const Rule rule{
    .name = "value-known-at-deploy",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::value_known_at_deploy
