#pragma once
// The output of `simulate --format json`.
#include <string>

#include "planner/emit/languages.hpp"
#include "planner/report/simulation_report.hpp"

namespace planner::emit {

JsonText emit_simulation_json(const report::Simulated& simulated);

}  // namespace planner::emit
