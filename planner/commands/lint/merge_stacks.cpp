// The stack files of one deployment, as `docker stack deploy -c A -c B` merges them.
#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/commands/lint/lint_stacks.hpp"
#include "planner/input/compose/steps.hpp"

namespace planner::lint {
namespace {

/// No file has this name. It means all of them, in the folder of the first, where docker begins their paths.
std::string merged_name(const std::vector<std::string>& names) {
  return names.front().substr(0, names.front().rfind('/') + 1) + "(merged)";
}

/// Docker merges these by name, whether they are written as a list or as a mapping.
void list_by_name(yaml::YamlValue& map, std::string_view key) {
  yaml::YamlValue* value = yaml::value_in(map, key);
  if (value == nullptr || !value->is_sequence()) return;
  if (!std::ranges::all_of(value->items, &yaml::YamlValue::is_scalar)) return;
  yaml::YamlValue named = yaml::new_mapping(*value);
  for (const yaml::YamlValue& item : value->items) {
    const std::size_t equals = std::min(item.text.find('='), item.text.size());
    yaml::YamlValue entry = yaml::new_text(item.text.substr(std::min(equals + 1, item.text.size())), item);
    if (equals == item.text.size()) entry.kind = yaml::YamlValue::Kind::null;
    yaml::set(named, item.text.substr(0, equals), std::move(entry));
  }
  *value = std::move(named);
}

void settle_lists(yaml::YamlValue& root) {
  yaml::YamlValue* services = yaml::value_in(root, "services");
  if (services == nullptr) return;
  for (yaml::YamlField& service : services->entries) {
    for (const std::string_view key : {"environment", "labels", "networks", "sysctls"})
      list_by_name(service.value, key);
    if (yaml::YamlValue* deploy = yaml::value_in(service.value, "deploy")) list_by_name(*deploy, "labels");
  }
}

}  // namespace

stackfile::StackReading merge_stacks(const text::Sources& sources, const std::vector<std::string>& names) {
  std::vector<text::Finding> findings, refused;
  std::vector<text::Allowance> allowances;
  std::optional<yaml::YamlValue> whole;
  int index = 0;
  for (const std::string& name : names) {
    ++index;
    stackfile::StackReading reading = stackfile::read_stack_file(sources.find(name)->second, name);
    std::ranges::move(reading.findings, std::back_inserter(findings));
    if (!reading.stack) continue;
    for (text::Finding& finding : reading.stack->refused) finding.where.file = index;
    for (text::Allowance& allowance : reading.stack->allowances) allowance.where.file = index;
    std::ranges::move(reading.stack->refused, std::back_inserter(refused));
    std::ranges::move(reading.stack->allowances, std::back_inserter(allowances));
    yaml::mark_file(reading.stack->root, index);
    settle_lists(reading.stack->root);
    if (whole)
      compose::merge_compose(*whole, std::move(reading.stack->root));
    else
      whole = std::move(reading.stack->root);
  }
  if (!findings.empty() || !whole) return {std::nullopt, std::move(findings)};
  stackfile::StackFile stack = stackfile::read_stack(std::move(*whole), merged_name(names));
  if (!refused.empty()) stack.refused = std::move(refused);
  stack.allowances = std::move(allowances);
  return {std::move(stack), {}};
}

void name_origins(std::vector<text::Finding>& findings, const std::vector<std::string>& names) {
  if (names.empty()) return;
  const std::string merged = merged_name(names);
  for (text::Finding& finding : findings)
    if (finding.file == merged) finding.file = names[static_cast<std::size_t>(std::max(finding.where.file, 1) - 1)];
}

}  // namespace planner::lint
