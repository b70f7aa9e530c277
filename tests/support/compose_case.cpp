#include "tests/support/compose_case.hpp"

#include <doctest/doctest.h>

#include "planner/commands/pipeline/assess.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "tests/support/reads_back.hpp"
#include "tests/support/yaml_at.hpp"

namespace planner::test {
ComposeResult run(const ComposeCase& given) {
  const std::string spec =
      "[cluster]\nname = \"shop\"\n[fra]\na = { managers = 1, loadbalancer = 1, workers = 2 }\n"
      "b = { managers = 1, loadbalancer = 1, workers = 2 }\n"
      "c = { managers = 1, loadbalancer = 1, workers = 2 }\n[stack]\ncompose = [" +
      given.stack_files + "]\n" + given.spec;
  model::InputFiles inputs;
  inputs.variables = given.variables;
  inputs.read = [&](const std::string& path) -> model::FileReading {
    if (path == "docker-compose.yml") return {given.compose, {}};
    if (path == "gone.yml") return {.text = std::nullopt, .why = "there is no such file", .absent = true};
    if (path == "folder") return {std::nullopt, "is a directory, not a file"};
    const auto found = given.files.find(path);
    return found == given.files.end() ? model::FileReading{std::nullopt, "there is no such file"}
                                      : model::FileReading{found->second, {}};
  };
  pipeline::Assessed assessed = pipeline::assess(spec, "cluster.toml", inputs);
  ComposeResult result;
  if (!assessed.report) return {{}, std::move(assessed.errors), {}, {}};
  result.findings = std::move(assessed.compose);
  result.services = assessed.report->facts.cluster.services;
  result.changes = assessed.report->facts.cluster.changes;
  if (!result.findings.empty()) return result;
  CHECK(changed_by_printing(assessed.report->facts.stack.tree) == "");
  result.stack = deployment::emit_judged_stack(*assessed.report);
  return result;
}

std::string value_at(const ComposeResult& result, const std::string& path) {
  if (result.stack.empty()) return wrong(result);
  return yaml_at(parsed(result.stack), path);
}

std::string wrong(const ComposeResult& result) {
  return result.findings.empty() ? "" : result.findings.front().message;
}

std::string reported(const ComposeResult& result, const std::string& path) {
  std::string text;
  for (const model::ComposeChange& change : result.changes)
    if (change.path == path)
      text += (text.empty() ? "" : "; ") +
              std::string(change.kind == model::ComposeChange::Kind::left_out ? "left out: " : "") + change.explanation;
  return text;
}

}  // namespace planner::test
