#include "planner/commands/pipeline/print_schema.hpp"

#include "embedded/drift.schema.json.hpp"
#include "embedded/lint.schema.json.hpp"
#include "embedded/rehearse.schema.json.hpp"
#include "embedded/report.schema.json.hpp"
#include "embedded/simulate.schema.json.hpp"
#include "planner/output/reference/reference_texts.hpp"

namespace planner::pipeline {

std::string schema(std::string_view what) {
  if (what == "report") return embedded::report_schema_json;
  if (what == "simulate") return embedded::simulate_schema_json;
  if (what == "rehearse") return embedded::rehearse_schema_json;
  if (what == "lint") return embedded::lint_schema_json;
  if (what == "drift") return embedded::drift_schema_json;
  if (what == "reference") return reference::emit_spec_reference();
  if (what == "compose") return reference::emit_compose_reference();
  return reference::emit_spec_schema();
}

}  // namespace planner::pipeline
