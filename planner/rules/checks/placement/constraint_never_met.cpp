// Constraints that no node of any Swarm can satisfy.
#include <fmt/format.h>

#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/services/service_constraints.hpp"

namespace planner::rules::constraint_never_met {
namespace {

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const model::Service& service = in.service;
  for (UnsatisfiableConstraint& never : unsatisfiable_constraints(service))
    findings.push_back(unless_set(
        never.assumed,
        {.message = text::in_service(service.name, {fmt::format("no node meets {}", **never.entry),
                                                    never.why + (service.is_global() ? ". It has no task"
                                                                                     : ". Its tasks stay pending forever")}),
         .where = never.entry->where,
         .help = std::move(never.help)}));
  return findings;
}

}  // namespace

extern const RulePage page;  // constraint_never_met.md

extern const Rule rule{
    .name = "constraint-never-met",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .running = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::constraint_never_met
