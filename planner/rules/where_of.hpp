#pragma once
// The position of a stack's service in the spec. The parts of a split service share one header.
#include <string_view>

#include "planner/input/stackfile/stack.hpp"

namespace planner::rules {

text::SourceRange where_of(const stackfile::Stack& stack, std::string_view service);

}  // namespace planner::rules
