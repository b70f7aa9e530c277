#pragma once
// Does independent work on all cores. Its order is not fixed, so each part writes into a place of its own.
#include <cstddef>
#include <functional>

namespace planner::lint {

/// Calls `work` with each number below `count`. Throws what a call throws, after all threads have ended.
void on_all_cores(std::size_t count, const std::function<void(std::size_t number)>& work);

}  // namespace planner::lint
