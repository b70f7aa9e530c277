#include "planner/pipeline/starter.hpp"

#include "planner/emit/reference_texts.hpp"

namespace planner::pipeline {

std::string_view starter() { return emit::starter_spec(); }

}  // namespace planner::pipeline
