// Update settings of a job, which Swarm never updates.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::update_of_job {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services) {
    if (!service.is_job() || !service.compose_keys) continue;
    const bool has_update = service.compose_keys->written.contains("deploy.update_config");
    const bool has_rollback = service.compose_keys->written.contains("deploy.rollback_config");
    if (!has_update && !has_rollback) continue;
    findings.push_back({.severity = text::Severity::warning,
                        .message = {fmt::format("{} is a job and has {}", service.name,
                                                !has_rollback ? "`update`"
                                                : !has_update ? "`rollback`"
                                                              : "`update` and `rollback`"),
                                    "no engine updates a job, so swarmplan leaves that out of the stack"},
                        .where = service.where,
                        .place = service.name,
                        .help = "remove it: Swarm runs a new version of a job from the start"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // update_of_job.md

extern const Rule rule{
    .name = "update-of-job",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::update_of_job
