#pragma once
// Converts lint findings into hazards. A hazard records that a mistake may keep a service from starting, from being
// reached, or from coming back after a failure; each rule declares which of these applies in Rule::harm. The evaluator,
// which works out the failures that an application survives, reads the hazards so that it agrees with `lint`.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/hazard.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// Returns true if the rule must run before the evaluator, because its findings become hazards. Facts, the struct in
/// which rules get the input and the analysis results, has no results at that time. So such a rule may read only
/// Facts::cluster and Facts::stack, which hold the nodes and services of the input.
bool informs_evaluator(const Rule& rule);

/// Returns true if the rule checks the YAML keys of a file, or finds what Docker refuses to deploy. Such a rule must
/// see the user's files as they are written, because the stack that swarmplan builds from them no longer shows the
/// mistake. This is independent of informs_evaluator.
bool needs_written_file(const Rule& rule);

/// Returns the hazards that follow from `findings`, whose rules must satisfy informs_evaluator. `services` belong to
/// the stack that was checked. Comments of the form `# swarmplan: allow RULE` have no effect here: they silence a
/// finding, but do not change what happens to the service.
std::vector<model::Hazard> hazards_of(std::span<const text::Finding> findings,
                                      std::span<const model::Service> services);

/// Returns the names of the services that use the network or volume `key`. `section` is "networks" or "volumes".
std::vector<std::string> services_with(const stackfile::StackFile& stack, std::string_view section,
                                       std::string_view key);

}  // namespace planner::rules
