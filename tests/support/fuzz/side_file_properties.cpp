#include "tests/support/fuzz/side_file_properties.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "planner/base/text/gitignore.hpp"
#include "planner/base/yaml/yaml_tree.hpp"
#include "planner/commands/lint/baseline.hpp"
#include "planner/commands/lint/find_stacks.hpp"
#include "planner/commands/lint/lint.hpp"
#include "planner/commands/lint/lint_settings.hpp"
#include "planner/commands/lint/mend_file.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"
#include "planner/commands/replan/plan_difference.hpp"
#include "planner/commands/replan/saved_record.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/intake/encoding.hpp"
#include "planner/input/intake/take_in.hpp"
#include "planner/input/layout/place_names.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/input/live/moment.hpp"
#include "tests/support/compose_case.hpp"
#include "tests/support/dumps.hpp"

namespace planner::test {
namespace {

model::InputFiles every_file_holds(std::string_view text) {
  return {[text](const std::string&) { return model::FileReading{std::string(text), {}}; }, std::nullopt};
}

lint::Linted lint_stack(std::string_view text, const model::InputFiles& inputs = {}) {
  return lint::lint({{"stack.yml", std::string(text)}}, std::vector<std::string>{"stack.yml"}, inputs);
}

std::string broken_by_baseline(std::string_view text) {
  static const text::Sources kSources{
      {"stack.yml", "services:\n  web:\n    image: a\n    restart: always\n    cpus: 1\n"}};
  static const std::vector<text::Finding> kFindings = lint_stack(kSources.begin()->second).findings;
  if (lint::wrong_line(text) != 0) return "";
  const lint::Compared compared = lint::compare_with_baseline(kFindings, kSources, text);
  return std::ssize(compared.fresh) + compared.known == std::ssize(kFindings) ? "" : "a baseline loses a finding";
}

std::string broken_by_gitignore(std::string_view text) {
  const std::vector<text::IgnorePattern> patterns = text::read_gitignore(text);
  for (const std::string& path :
       {std::string("deploy/prod/stack.yml"), std::string(40, 'a') + "/a/a/a/a/a/a/a/a/a/a/b"}) {
    const text::IgnorePattern* match = text::match_gitignore(patterns, path, false);
    if (match != nullptr && match->folders_only) return "a pattern for folders matches a file";
  }
  return "";
}

}  // namespace

std::string broken_by_places(std::string_view text) {
  static const std::string kDump = dump_of({{"a", true}, {"b", true}, {"c", true}, {"d"}});
  if (intake::refuse_encoding(text, "places.csv")) return "";
  model::InputFiles inputs;
  inputs.places = {{}, "", "places.csv", intake::take_in(std::string(text)).text};
  const pipeline::Imported imported = pipeline::import_swarm(kDump, "dump.json", inputs);
  if (imported.spec.empty() == imported.findings.empty()) return "neither a spec nor a finding, or both";
  if (imported.spec.empty()) return "";
  const layout::Reading again = layout::read_cluster(imported.spec, "spec.toml");
  if (!again.cluster) return "import prints a spec that is refused: " + again.findings.front().message;
  return again.cluster->topology.nodes.size() == 4 ? "" : "the spec has other nodes than the Swarm";
}

std::string broken_by_env_file(std::string_view text) {
  constexpr std::string_view kCompose =
      "services:\n  web:\n    image: web:${TAG:-1}\n    command: [\"${A:-}\"]\n    env_file: web.env\n";
  lint_stack(kCompose, every_file_holds(text));
  text::VariableScope variables;
  if (!compose::add_variables(text, variables).empty()) variables.known.clear();
  const ComposeResult result =
      run({std::string(kCompose), "", {{"web.env", std::string(text)}}, std::move(variables.known)});
  if (result.stack.empty()) return result.findings.empty() ? "neither a stack nor a finding" : "";
  const yaml::YamlReading reading = yaml::read_yaml(result.stack, "stack.yml");
  if (!reading.root) return "a stack that is no YAML";
  return reading.root->find("services")->value.entries.size() == 1 ? "" : "a variable added a service";
}

std::string broken_by_lint_files(std::string_view text) {
  const lint::SettingsReading settings = lint::read_lint_settings(text, "swarmplan.toml");
  if (!lint::applies(settings.choices, "invalid-syntax", "deploy/stack.yml")) return "settings hide errors of form";
  lint::applies(settings.choices, "port-clash", "deploy/stack.yml");
  return broken_by_baseline(text) + broken_by_gitignore(text);
}

std::string broken_by_deploy_script(std::string_view text) {
  const std::string script(text);
  const text::Sources files{{"stack.yml", "services: {web: {image: a}}"}, {"ops/db.yml", "services: {db: {image: b}}"}};
  const text::Sources scripts{{"ops/up.sh", script}, {"Makefile", script}, {"README.md", script}};
  std::set<std::string> names;
  for (const lint::StackFiles& stack :
       lint::find_stacks({"top", files, scripts, {}, every_file_holds(text).read}).stacks) {
    if (!layout::is_cluster_name(stack.stack)) return "a stack has a name that a spec refuses";
    if (!names.insert(stack.stack).second) return "two stacks have one name";
    if (stack.files.empty() ||
        !std::ranges::all_of(stack.files, [&](const auto& file) { return files.contains(file); }))
      return "a stack has no file of the repository";
  }
  return "";
}

std::string broken_by_record(std::string_view text) {
  const replan::PlanFiles plan{{"deploy.json", std::string(text)}};
  replan::plan_difference(plan, {{"deploy.json", "{}"}}, {"cluster.toml", 80, true});
  const bool may_be_record = text.find("swarmplan_record") != text.npos || text.find("\\u") != text.npos;
  return !replan::record_in(plan) || may_be_record ? "" : "a file without the format's version is taken for a record";
}

std::string broken_by_certificate(std::string_view text) {
  const bool has_one = text.find("-----BEGIN CERTIFICATE-----") != std::string_view::npos;
  return live::certificate_end(text) == 0 || has_one ? "" : "the end of a certificate that is not there";
}

std::string broken_by_fixes(std::string_view text) {
  const lint::Linted before = lint_stack(text);
  if (before.invalid) return "";
  const lint::Mended mended = lint::mend_file(text, "stack.yml", before.findings, {.unsafe = true});
  if (mended.text == text) return "";
  const lint::Linted after = lint_stack(mended.text);
  if (after.invalid) return "a fix made the file unreadable";
  const auto errors = [](const lint::Linted& linted) {
    return std::ranges::count(linted.findings, text::Severity::error, &text::Finding::severity);
  };
  return errors(after) <= errors(before) ? "" : "a fix brought an error";
}

}  // namespace planner::test
