// A job mode on a Swarm whose leader can change.
#include <fmt/format.h>

#include "planner/base/docker/engine_facts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::job_may_run_twice {
namespace {

constexpr const docker::EngineFact& kFault = docker::engine_fact("jobs-run-twice");

std::vector<text::Finding> check(const ServiceInFile& in) {
  if (!in.service.is_job() || !in.layout.has_layout()) return {};
  const std::size_t managers = model::managers_of(in.layout.topology).size();
  if (managers < 2 || docker::holds_on_manager(kFault, in.layout.engines) == docker::Holds::no) return {};
  return {{.severity = text::Severity::warning,
           .message = {fmt::format("services.{} is a {}, and the Swarm has {} managers", in.service.name,
                                   *in.service.mode, managers),
                       kFault.what},
           .where = in.service.mode.where,
           .help = fmt::format("write mode: {}, with the label swarmplan.once=true and the restart condition none",
                               model::mode_of(in.service.is_global(), false))}};
}

}  // namespace

extern const RulePage page;  // job_may_run_twice.md

extern const Rule rule{
    .name = "job-may-run-twice",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .wider = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::job_may_run_twice
