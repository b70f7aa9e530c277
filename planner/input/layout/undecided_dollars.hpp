#pragma once
// Finds the dollar signs in the spec's own services whose meaning depends on the key `variables`.
#include <deque>
#include <vector>

#include "planner/base/model/stack_source.hpp"
#include "planner/input/layout/spec.hpp"

namespace planner::layout {

/// Returns an entry for each of the `tables` that has such a dollar sign.
std::vector<model::UndecidedDollars> find_undecided_dollars(const std::deque<ServiceSpec>& tables);

}  // namespace planner::layout
