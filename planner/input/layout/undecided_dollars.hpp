#pragma once
// Finds the dollar signs in the spec's own services whose meaning depends on the key `variables`.
#include <deque>
#include <vector>

#include "planner/base/model/stack_source.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

/// Returns an entry for each of the `tables` that has such a dollar sign.
std::vector<model::UndecidedDollars> find_undecided_dollars(const std::deque<ServiceSpec>& tables,
                                                            const yaml::YamlValue& objects);

/// Doubles each dollar sign in the values, so that it starts no variable.
void make_dollars_text(yaml::YamlValue& value);

}  // namespace planner::layout
