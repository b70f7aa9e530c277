// stack.yml: the tree that was judged, below a comment that says how to deploy it.
#include <fmt/format.h>

#include "planner/base/docker/variables.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/report/yaml_head.hpp"

namespace planner::deployment {
namespace {

std::vector<std::string> names_of(const std::vector<model::ComposeFile>& files) {
  std::vector<std::string> names;
  for (const model::ComposeFile& file : files) names.push_back(file.name);
  return names;
}

bool names_external(const stackfile::Stack& stack) {
  return !expected_objects(stack.secrets, stack.definitions.secrets).empty() ||
         !expected_objects(stack.configs, stack.definitions.configs).empty();
}

std::vector<std::string> head(const rules::Facts& facts, const std::string& document) {
  std::vector<std::string> lines = report::head_lines(facts);
  if (reads_files(facts.stack)) {
    lines.push_back(
        fmt::format("Run labels.sh, then, in the folder of the spec, to which paths in this file are relative:"));
    lines.push_back(fmt::format("  docker stack deploy{} -c - {} < stack.yml, with the path of this file",
                                login_option(facts.stack), facts.stack.name));
  } else {
    lines.push_back(fmt::format("On a manager, once labels.sh has run: docker stack deploy{} -c stack.yml {}",
                                login_option(facts.stack), facts.stack.name));
  }
  if (!facts.cluster.compose.empty())
    lines.push_back(fmt::format("Taken from {}: {}; swarmplan stack {} --explain lists each.",
                                fmt::join(names_of(facts.cluster.compose), ", "),
                                changes_in_short(facts.cluster, facts.stack), spec_name(facts)));
  lines.emplace_back(
      "By default an update replaces one task at a time, 10s apart, and stops the old task first. Swarm");
  lines.emplace_back("watches each new task for 30s and rolls back if one fails.");
  if (names_external(facts.stack))
    lines.emplace_back("The secrets and configs named at the end must exist before it is deployed.");
  if (const std::vector<std::string> names = docker::variables_without_default(document); !names.empty())
    lines.push_back(fmt::format("Set these variables before the deploy, because they have no default: {}.",
                                text::join(names, ", ")));
  return lines;
}

}  // namespace

Yaml emit_stack_yaml(const report::Report& report) {
  const Yaml text = yaml_document(report.facts.stack.tree);
  return comment_block(head(report.facts, text)) + text;
}

}  // namespace planner::deployment
