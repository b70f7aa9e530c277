#include "planner/pipeline/starter.hpp"

#include "planner/reference/reference_texts.hpp"

namespace planner::pipeline {

std::string_view starter() { return reference::starter_spec(); }

}  // namespace planner::pipeline
