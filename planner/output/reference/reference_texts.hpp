#pragma once
// Prints schemas and reference pages. Those of the spec come from its declaration in planner/input/layout/records.hpp.
#include <string>

namespace planner::reference {

/// JSON Schema (draft 7) with which editors complete and check a spec.
std::string emit_spec_schema();

/// The reference page, in Markdown.
std::string emit_spec_reference();

/// How each key of a compose file is converted, in Markdown.
std::string emit_compose_reference();

}  // namespace planner::reference
