#include "planner/commands/pipeline/starter.hpp"

#include "planner/output/reference/reference_texts.hpp"

namespace planner::pipeline {

std::string_view starter() { return reference::starter_spec(); }

}  // namespace planner::pipeline
