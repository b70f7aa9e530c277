// Values of a spec that its services contradict or lack.
#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "planner/base/model/service_origin.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/contradicting_values.hpp"
#include "planner/rules/facts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::env_variable_unset {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  std::set<std::pair<std::string, int>> reported;
  for (const model::StackSource& stack : facts.cluster.stacks) {
    if (!stack.input) continue;
    for (const auto& [name, at] : stack.input->unresolved)
      if (reported.emplace(at.file, at.line).second)  // The other name may be a piece of a password.
        findings.push_back(
            {.severity = text::Severity::info,
             .message = {fmt::format("line {} of {} uses a variable that is not set", at.line, at.file),
                         fmt::format("the value of {} is unknown before the deploy", text::shortened(name))},
             .where = stack.env_files.empty() ? stack.where : stack.env_files.front().where,
             .help = "set that variable in the shell that deploys; if the dollar sign is part of the "
                     "value, put the value in single quotes. A database that was created without the quotes keeps "
                     "the shorter password, so change it there first"});
  }
  return findings;
}

}  // namespace planner::rules::env_variable_unset

namespace planner::rules::value_contradicts_spec {
namespace {

using stackfile::ContradictingValue;

const model::StackSource& stack_of(const model::Cluster& cluster, const ContradictingValue& value) {
  const model::StackSource* stack = model::find_stack(cluster, value.service->stack);
  return stack == nullptr ? cluster.stacks.front() : *stack;
}

/// Returns the files in which the user finds the value.
std::vector<std::string> sources_of(const Facts& facts, const ContradictingValue& value) {
  const model::StackSource& stack = stack_of(facts.cluster, value);
  const bool is_passed_on = stack.input && stack.input->scope->known.contains(value.name) &&
                            value.own == stack.input->scope->known.at(value.name);
  if (!is_passed_on) {
    const int file = value.own.where.file;
    return {file > 0 ? facts.cluster.compose_source.files[at(file)] : "the spec"};
  }
  std::vector<std::string> files;
  for (const model::ComposeFile& file : stack.env_files) files.push_back(file.name);
  if (files.empty()) files.emplace_back("--env-file or the shell");
  return files;
}

void add_once(std::vector<std::string>& texts, const std::string& text) {
  if (std::ranges::find(texts, text) == texts.end()) texts.push_back(text);
}

/// It stands at the table of the spec and quotes no value, because one of them may hold a password.
text::Finding finding_of(const Facts& facts, const std::vector<ContradictingValue>& values) {
  std::vector<std::string> names, services, sources, lines;
  std::vector<text::HarmfulSetting> settings;
  for (const ContradictingValue& value : values) {
    add_once(names, value.name);
    add_once(services, value.service->name);
    for (const std::string& source : sources_of(facts, value)) add_once(sources, source);
    add_once(lines, fmt::format("`{}={}`", value.name, value.right));
    settings.push_back({stack_of(facts.cluster, value).name, value.service->key(), "environment." + value.name});
  }
  const bool of_database = values.front().is_of_database();
  const std::string table = of_database ? "[database]" : "[storage]";
  return {.message = {fmt::format("{} from {} {} {} in {}", text::enumerate(names), text::enumerate(sources),
                                  names.size() == 1 ? "contradicts" : "contradict", table, text::folded(services, 3)),
                      "a running Appwrite may use either, and would lose its data with the other"},
          .where = of_database ? facts.cluster.database->where : facts.cluster.storage->where,
          .help = fmt::format("if the variables are right, correct or remove {0}. If {0} is right, copy any data "
                              "that Appwrite has stored elsewhere, and then set {1}",
                              table, text::join(lines, " and ")),
          .bearing = {.kind = text::Bearing::Kind::doubt,
                      .clause = fmt::format("its variables contradict {}", table),
                      .services = services},
          .services = services,
          .settings = std::move(settings)};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<ContradictingValue> of_storage, of_database;
  for (ContradictingValue& value : stackfile::contradicting_values(facts.cluster))
    (value.is_of_database() ? of_database : of_storage).push_back(std::move(value));
  std::vector<text::Finding> findings;
  if (!of_storage.empty()) findings.push_back(finding_of(facts, of_storage));
  if (!of_database.empty()) findings.push_back(finding_of(facts, of_database));
  return findings;
}

}  // namespace planner::rules::value_contradicts_spec
