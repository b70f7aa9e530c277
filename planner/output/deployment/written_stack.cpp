#include "planner/output/deployment/written_stack.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/output/deployment/stack_settings.hpp"

namespace planner::deployment {
namespace {

bool is_stand_in(std::string_view name) { return name.starts_with(model::kGeneratedPrefix); }

/// Returns true if the deploy may have a value that Docker alone would lack.
bool may_be_in_env_file(const text::VariableScope& scope, const std::string& name) {
  return !scope.absent_file.empty() || scope.known.contains(name) || scope.unresolved.contains(name);
}

void forget_open_texts(yaml::YamlValue& value) {
  value.open.reset();
  for (yaml::YamlValue& item : value.items) forget_open_texts(item);
  for (yaml::YamlField& entry : value.entries) forget_open_texts(entry.value);
}

/// Rewrites the texts of an open stack for a reader that has only the variables of its environment.
class StackWriter {
 public:
  StackWriter(const model::Cluster& cluster, bool for_compose) : cluster_(cluster), for_compose_(for_compose) {}

  WrittenStack write(yaml::YamlValue tree) {
    for (const StackSetting& setting : open_settings(tree))
      rewrite(setting, setting.scope(input_of(cluster_, setting.service)));
    yaml::YamlValue others = yaml::new_sequence();
    model::VariableNames required;
    for (const auto& [name, operation] : required_) {
      required.insert(name);
      if (!asked_.contains(name + operation) && !asked_.contains(name + ":?"))
        others.items.push_back(yaml::new_text(fmt::format("${{{}{}}}", name, operation)));
    }
    if (!others.items.empty())
      yaml::add(tree, "x-required", std::move(others),
                {"Docker would not insist on these variables where they are used."});
    const bool has_stand_ins = std::erase_if(required, is_stand_in) > 0;
    return {std::move(tree), std::move(required), has_stand_ins, has_variables_};
  }

 private:
  void rewrite(const StackSetting& setting, const text::VariableScope& scope) {
    std::string& text = setting.value->text;
    if (const auto& open = setting.value->open; open && !open->stand_in.empty())
      text = docker::print_template(open->stand_in);
    const bool is_bare = setting.is_in_environment() && docker::is_variable_name(text);
    has_variables_ = has_variables_ || is_bare;
    if (is_bare && may_be_in_env_file(scope, text)) text = fmt::format("{0}=${{{0}}}", text);
    if (!for_compose_ && needs_whole_stand_in(setting, scope)) {
      const std::string start = setting.is_in_environment() ? name_of_entry(text) + "=" : "";
      text = start + docker::print_template({stand_in_for(text)});
    }
    if (text.find('$') == std::string::npos) return;
    docker::Template parts = docker::parts_in(text);
    if (!docker::holds_variable(parts)) return;
    has_variables_ = true;
    const docker::TemplatePart* last = nullptr;
    for (const docker::TemplatePart& part : parts)
      if (!part.name.empty()) last = &part;
    for (docker::TemplatePart& part : parts) {
      if (part.name.empty()) continue;
      if (has_other_value_elsewhere(part, scope) || (!for_compose_ && !docker::for_deploy({part}).why.empty()))
        part = stand_in_for(docker::print_template({part}));
      require(part, scope);
      // The Docker client forgets a missing variable if another one follows in the same text.
      if (for_compose_ || &part == last)
        asked_.insert(part.name + part.operation);
      else if (part.operation.ends_with('?') && part.word.empty())
        part.operation.clear();
    }
    text = for_compose_ ? docker::print_template(parts) : docker::for_deploy(parts).text;
  }

  /// Included projects may have different values for one name, and the reader has only one environment.
  bool has_other_value_elsewhere(const docker::TemplatePart& part, const text::VariableScope& scope) {
    return std::ranges::any_of(docker::names_in({part}), [&](const std::string& name) {
      const auto known = scope.known.find(name);
      const std::optional<std::string> value = known == scope.known.end() ? std::nullopt : std::optional(known->second);
      return first_values_.emplace(name, value).first->second != value;
    });
  }

  /// Docker does not escape a value, and it fills an empty entry of `environment` with the variable of that name.
  static bool needs_whole_stand_in(const StackSetting& setting, const text::VariableScope& scope) {
    if (!setting.is_in_environment() && !setting.is_command_line) return false;
    const docker::Template parts = docker::parts_in(setting.value->text);
    const docker::Evaluated filled = docker::evaluate(parts, scope.known);
    if (docker::holds_variable(parts) && escaped_for_swarm(setting, filled.text) != filled.text) return true;
    const auto namesake = scope.known.find(name_of_entry(filled.text));
    return setting.is_in_environment() && filled.is_complete() && namesake != scope.known.end() &&
           !namesake->second.empty() && filled.text == namesake->first + "=";
  }

  /// Equal texts share a stand-in. Its name has the capitals of their first variable.
  docker::TemplatePart stand_in_for(const std::string& text) {
    const model::VariableNames names = docker::names_in(docker::parts_in(text));
    std::string stem = names.empty() ? "EMPTY" : *names.begin();
    std::erase_if(stem, [](char letter) { return letter >= 'a'; });
    std::string& name = stand_ins_[text];
    if (name.empty()) name = fmt::format("{}{}_{}", model::kGeneratedPrefix, stand_ins_.size(), stem);
    return {{}, name, {}, {}};
  }

  /// A default must not take the place of a value from an env file.
  void require(docker::TemplatePart& part, const text::VariableScope& scope) {
    if (is_stand_in(part.name) && !part.operation.empty()) return;
    const auto value = scope.known.find(part.name);
    const bool takes_default = part.operation == ":-" && value != scope.known.end() && value->second.empty();
    if (part.operation.empty())
      part.operation = "?";
    else if (part.operation.ends_with('-') && may_be_in_env_file(scope, part.name) && !takes_default)
      part = {{}, part.name, part.operation == "-" ? "?" : ":?", {}};
    if (part.operation.ends_with('?') && required_[part.name] != ":?") required_[part.name] = part.operation;
    for (const std::string& name : docker::names_in({part}))
      if (may_be_in_env_file(scope, name)) required_.emplace(name, "?");
  }

  const model::Cluster& cluster_;
  bool for_compose_;
  bool has_variables_ = false;
  model::Variables required_;   // Each name has the operation ? or :?.
  model::VariableNames asked_;  // The reader insists on these names, each with its operation.
  std::map<std::string, std::string> stand_ins_;
  std::map<std::string, std::optional<std::string>> first_values_;
};

}  // namespace

WrittenStack written_stack(const rules::Facts& facts) {
  return StackWriter(facts.cluster, false).write(facts.stack.tree);
}

WrittenStack judged_stack(const rules::Facts& facts) {
  yaml::YamlValue tree = facts.stack.tree;
  forget_open_texts(tree);
  return StackWriter(facts.cluster, false).write(std::move(tree));
}

WrittenStack written_for_hosts(const model::Cluster& cluster, yaml::YamlValue open) {
  return StackWriter(cluster, true).write(std::move(open));
}

std::vector<std::string> variables_note(const rules::Facts& facts, const WrittenStack& written) {
  model::VariableNames fixed;
  for (const model::FixedVariable& variable : input_of(facts.cluster).outside.fixed) fixed.insert(variable.name);
  fixed.erase("COMPOSE_PROJECT_NAME");
  std::vector<std::string> lines;
  if (written.has_stand_ins)
    lines.push_back(fmt::format("Docker alone refuses this stack, because it cannot compute the variables {}*.",
                                model::kGeneratedPrefix));
  else if (!written.required.empty())
    lines.push_back(fmt::format("Docker alone reads no env file, and refuses this stack unless you export {}.",
                                fmt::join(written.required, ", ")));
  if (!fixed.empty())
    lines.push_back(fmt::format("The conversion depends on {}, so Docker alone ignores {}.", fmt::join(fixed, ", "),
                                fixed.size() == 1 ? "another value for it" : "other values for them"));
  if (!lines.empty()) lines.emplace_back("swarmplan deploy fills in all values, and so does swarmplan stack --values.");
  return lines;
}

}  // namespace planner::deployment
