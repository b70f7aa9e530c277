// Update settings of a job, which Swarm never updates.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"

namespace planner::rules::update_of_job {
namespace {

constexpr std::string_view compose = R"(services:
  migrate:
    image: registry.example/migrate:1
    deploy:
      mode: replicated-job
)";

constexpr text::SourceFile bad[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }

[stack]
compose = "docker-compose.yml"

[services.migrate]
update = { order = "start-first" }
)"},
                                    {"docker-compose.yml", compose}};

constexpr text::SourceFile good[] = {{"cluster.toml", R"([fra]
a = { managers = 1, workers = 2 }
b = { managers = 1, workers = 2 }
c = { managers = 1, workers = 2 }

[stack]
compose = "docker-compose.yml"

[services.migrate]
restart = { condition = "on-failure" }
)"},
                                     {"docker-compose.yml", compose}};

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services) {
    if (!service.job || (!service.update && !service.rollback)) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format(
             "{} is a job and has {}: no engine updates a job, so swarmplan leaves that out of the stack", service.name,
             !service.rollback ? "`update`"
             : !service.update ? "`rollback`"
                               : "`update` and `rollback`"),
         .where = service.where,
         .place = service.name,
         .help = "remove it: Swarm runs a new version of a job from the start"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "update-of-job",
    .severity = text::Severity::warning,
    .summary = "update or rollback of a service that is a job",
    .why =
        "A job ends, and Swarm never updates it: deploying it again runs all of it again, at most as many tasks at 1 "
        "time as it has replicas. Engines refuse an update_config on a job (Jobs may not have an update config), so "
        "swarmplan leaves that of the spec out of the stack.\n"
        "Source: https://github.com/moby/swarmkit/blob/master/manager/controlapi/service.go; seen on engines 26.1 and "
        "28",
    .fix = "Remove `update` and `rollback` from the service, or the job's mode from the compose file.",
    .automatic = by_hand::kDecision,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::update_of_job
