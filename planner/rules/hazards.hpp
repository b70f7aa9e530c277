#pragma once
// Turns the findings of the rules that state a harm into hazards, so that the verdict knows what `lint` knows.
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "planner/base/model/hazard.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules {

/// True if the judge learns the harm of the rule from its findings. If such a rule takes Facts, it may read only their
/// cluster and their stack.
bool informs_judge(const Rule& rule);

/// True if only the files as they are written show its findings, and not the stack that is made of them.
bool needs_written_file(const Rule& rule);

/// `findings` are of such rules, and `services` those of the stack that they are about. Allow comments play no part:
/// they silence a finding, and do not change what happens.
std::vector<model::Hazard> hazards_of(std::span<const text::Finding> findings,
                                      std::span<const model::Service> services);

/// The services that use a top-level object: `section` is "networks" or "volumes".
std::vector<std::string> services_with(const stackfile::StackFile& stack, std::string_view section,
                                       std::string_view key);

}  // namespace planner::rules
