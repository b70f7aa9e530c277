#include "planner/commands/pipeline/spec_language.hpp"

#include "embedded/changes.schema.json.hpp"
#include "embedded/deploy.schema.json.hpp"
#include "embedded/drift.schema.json.hpp"
#include "embedded/lint.schema.json.hpp"
#include "embedded/maintain.schema.json.hpp"
#include "embedded/migrate.schema.json.hpp"
#include "embedded/rehearse.schema.json.hpp"
#include "embedded/report.schema.json.hpp"
#include "embedded/simulate.schema.json.hpp"
#include "embedded/suggest.schema.json.hpp"
#include "planner/base/toml_text/read_toml.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/input/layout/format_spec.hpp"
#include "planner/output/reference/reference_texts.hpp"

namespace planner::pipeline {

Formatted format(std::string_view text, std::string_view file) {
  if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::spec, "fmt")) return {{}, {std::move(*refused)}};
  toml_text::TomlReading reading = toml_text::read_toml(text, file);
  if (!reading.findings.empty()) return {{}, std::move(reading.findings)};
  return {layout::format_spec(text), {}};
}

std::string schema(std::string_view what) {
  if (what == "report") return embedded::report_schema_json;
  if (what == "changes") return embedded::changes_schema_json;
  if (what == "simulate") return embedded::simulate_schema_json;
  if (what == "rehearse") return embedded::rehearse_schema_json;
  if (what == "lint") return embedded::lint_schema_json;
  if (what == "deploy") return embedded::deploy_schema_json;
  if (what == "drift") return embedded::drift_schema_json;
  if (what == "migrate") return embedded::migrate_schema_json;
  if (what == "suggest") return embedded::suggest_schema_json;
  if (what == "maintain") return embedded::maintain_schema_json;
  if (what == "reference") return reference::emit_spec_reference();
  if (what == "compose") return reference::emit_compose_reference();
  return reference::emit_spec_schema();
}

}  // namespace planner::pipeline
