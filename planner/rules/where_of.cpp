#include "planner/rules/where_of.hpp"

#include <algorithm>

namespace planner::rules {

text::SourceRange where_of(const stackfile::Stack& stack, std::string_view service) {
  const auto found = std::ranges::find(stack.services, service, &model::Service::name);
  return found == stack.services.end() ? text::SourceRange{} : found->where;
}

}  // namespace planner::rules
