// A service that Compose starts only after a job has finished. Swarm starts both at once.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/facts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::job_not_awaited {
namespace {

std::vector<text::Finding> check(const Facts& facts) {
  if (facts.cluster.control != model::Control::centralized) return {};  // Its hosts run Compose.
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services)
    for (const model::Text& job : service.awaited)
      findings.push_back(
          {.severity = text::Severity::info,
           .message = {fmt::format("{} does not wait for {} to finish", service.key(), text::shortened(*job)),
                       "with docker stack deploy, its new version runs even if the job fails"},
           .file = job.where.file > 0 ? facts.cluster.compose_source.files[static_cast<std::size_t>(job.where.file)]
                                      : facts.file,
           .where = job.where,
           .place = service.name,
           .help = "use swarmplan deploy, which waits for the job, and stops if it fails"});
  return findings;
}

}  // namespace

extern const RulePage page;  // job_not_awaited.md

extern const Rule rule{
    .name = "job-not-awaited",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .on_all_stacks = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::job_not_awaited
