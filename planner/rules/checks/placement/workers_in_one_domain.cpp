// Reports a failure domain, one of several, that holds every node that runs tasks.
#include <fmt/format.h>

#include <algorithm>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/goal_results.hpp"
#include "planner/rules/wording/worker_words.hpp"

namespace planner::rules::workers_in_one_domain {
namespace {

bool misses_a_goal(const Facts& facts, const model::FailureDomain& domain) {
  return std::ranges::any_of(facts.cluster.goals.application, [&](const auto& goal) {
    return goal.losses.front().first == domain.level && loss_of_all_workers(facts, goal);
  });
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::FailureDomain* domain = domain_of_all_workers(facts);
  if (domain == nullptr || leaves_service_without_node(facts, *domain)) return {};
  const bool may_grow = may_grow_without(facts, {domain->id});
  if (!may_grow && misses_a_goal(facts, *domain)) return {};
  const bool certain = domain->level == "zone" && !may_grow;
  return {{.severity = certain ? text::Severity::warning : text::Severity::info,
           .message = {all_workers_words(facts, *domain),
                       fmt::format("when it fails, Swarm has no worker on which to restart a task{}",
                                   may_grow ? ", until an autoscaled pool grows" : "")},
           .where = domain->where,
           .place = domain->id,
           .help = workers_fix(facts, *domain)}};
}

}  // namespace

extern const RulePage page;  // workers_in_one_domain.md

extern const Rule rule{
    .name = "workers-in-one-domain",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .in_story = true,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::workers_in_one_domain
