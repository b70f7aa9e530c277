#include "planner/output/deployment/written_stack.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/model/derived_cluster.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::deployment {
namespace {

docker::Template parts_in(std::string_view text) {
  return docker::parse_template(text, docker::WordEnd::matching_brace).value_or(docker::Template());
}

bool is_generated(std::string_view name) { return name.starts_with(model::kGeneratedPrefix); }

/// Calls `visit` with each text, and with the key that it or its list has.
template <class Value, class Visit>
void for_each_text(Value& value, std::string_view key, const Visit& visit) {
  if (value.is_scalar()) visit(value.text, key);
  for (auto& item : value.items) for_each_text(item, key, visit);
  for (auto& entry : value.entries) for_each_text(entry.value, entry.key, visit);
}

/// Returns true if the text may be empty although the variable `name` is not.
bool may_be_empty_beside(const std::string& name, const docker::Template& parts) {
  return std::ranges::all_of(parts, [&](const docker::TemplatePart& part) {
    if (part.name.empty() || is_generated(part.name)) return false;  // deploy.sh knows of the generated names.
    if (part.operation.ends_with('+')) return true;
    return part.name != name && part.operation != ":?" &&
           (part.operation != ":-" || may_be_empty_beside(name, part.word));
  });
}

auto entries_that_may_be_empty(const yaml::YamlValue& tree) {
  std::set<std::pair<std::string, std::string>> entries;
  for_each_text(tree, "", [&](const std::string& text, std::string_view key) {
    const std::size_t equals = key == "environment" ? text.find('=') : std::string::npos;
    if (equals == std::string::npos) return;
    const std::string name = text.substr(0, equals), value = text.substr(equals + 1);
    if (docker::is_variable_name(name) && may_be_empty_beside(name, parts_in(value))) entries.emplace(name, value);
  });
  return entries;
}

/// Translates texts from the grammar of Compose to that of `docker stack deploy`.
struct ForDocker {
  const model::Variables& values;
  /// Docker must not get variables of these names.
  model::VariableNames hidden = {};
  model::Variables computed = {};
  model::VariableNames outside_environment = {};
  std::map<std::pair<std::string, bool>, std::string> names = {};

  docker::TemplatePart compute(const docker::Template& parts, bool is_environment) {
    const std::string text = docker::print_template(parts);
    std::string stem = *docker::names_in(parts).begin();
    std::erase_if(stem, [](char letter) { return letter >= 'a'; });
    std::string& name = names[{text, is_environment}];
    if (name.empty()) name = fmt::format("{}{}_{}", model::kGeneratedPrefix, names.size(), stem);
    computed[name] = text;
    return {{}, name, {}, {}};
  }

  bool is_misread(const docker::TemplatePart& part) const {
    return hidden.contains(part.name) || docker::print_template(part.word).find_first_of("${\n") != std::string::npos ||
           !docker::for_deploy({part}).why.empty();
  }

  void translate(std::string& text, bool is_environment) {
    docker::Template parts = parts_in(text);
    if (!docker::holds_variable(parts)) return;
    if (is_environment && (text + docker::evaluate(parts, values).text).find("{{") != std::string::npos)
      parts = {compute(parts, true)};
    for (docker::TemplatePart& part : parts) {
      if (part.name.empty()) continue;
      if (is_misread(part)) part = compute({part}, is_environment);
      if (!is_environment) outside_environment.insert(part.name);
    }
    text = docker::for_deploy(parts).text;
  }
};

void add_variables_of_command(const std::string& line, DeployVariables& variables) {
  const std::vector<std::size_t> starts = docker::word_starts(line);
  for (const docker::VariableUse& use : docker::variables_of(line).found)
    if (std::ranges::binary_search(starts, use.at)) variables.in_commands.emplace(use.name);
}

void add_variables_of(const yaml::YamlValue& value, DeployVariables& variables) {
  for (const docker::VariableUse& use : docker::variables_of(value.text).found) variables.read.emplace(use.name);
  for (const std::string& name : docker::variables_without_default(value.text))
    variables.empty.insert(*variables.required.insert(name).first);
  for (const yaml::YamlValue& item : value.items) add_variables_of(item, variables);
  for (const yaml::YamlField& entry : value.entries) {
    if (!entry.key.starts_with("x-")) add_variables_of(entry.value, variables);
    if (entry.key == "command" || entry.key == "entrypoint") add_variables_of_command(entry.value.text, variables);
    if (entry.key != "environment") continue;
    for (const model::Pair& pair : stackfile::read_pairs(&entry.value))
      if (!pair.value.is_given() && !pair.name.has_variable())
        variables.empty.insert(*variables.read.insert(*pair.name).first);
  }
}

/// The plan adds to a service what it has decided on the values.
void take_decisions(const model::Service& judged, model::Service& open) {
  open.preferences = judged.preferences;
  std::string image = docker::written_text(open.image);
  open.image = judged.image;
  open.image.written = std::move(image);
}

}  // namespace

const model::StackInput& input_of(const rules::Facts& facts) {
  static const model::StackInput none;
  const std::vector<model::StackSource>& stacks = facts.cluster.stacks;
  return stacks.empty() || !stacks.front().input ? none : *stacks.front().input;
}

stackfile::Stack stack_with_variables(const rules::Facts& facts) {
  const std::optional<model::StackContent>& open = input_of(facts).open;
  if (!open) return facts.stack;
  model::Cluster cluster = facts.cluster;
  model::set_content(*open, cluster);
  std::map<std::string_view, const model::Service*> judged;
  for (const model::Service& service : facts.cluster.services) judged.emplace(service.name, &service);
  for (model::Service& service : cluster.services) take_decisions(*judged.at(service.name), service);
  return stackfile::make_stack(cluster);
}

DeployVariables variables_in_stack(const yaml::YamlValue& root) {
  DeployVariables variables;
  add_variables_of(root, variables);
  return variables;
}

bool needs_deploy_script(const rules::Facts& facts, const DeployVariables& variables) {
  const model::StackInput& input = input_of(facts);
  const bool reads_env_files = !input.env_files.empty() && !variables.read.empty();
  return std::ranges::any_of(variables.read, is_generated) ||
         (input.open && (reads_env_files || !input.fixed.env_files.empty()));
}

std::vector<std::string> variables_note(const rules::Facts& facts, const DeployVariables& variables) {
  const bool needs_script = needs_deploy_script(facts, variables);
  if (!needs_script && variables.empty.empty()) return {};
  std::vector<std::string> empty, bare, defaults;
  for (const std::string& name : variables.empty)
    (variables.required.contains(name) || is_generated(name) ? empty : bare).push_back(name);
  if (needs_script) std::ranges::set_difference(variables.read, variables.empty, std::back_inserter(defaults));
  std::vector<std::string> lines{"docker stack deploy takes variables only from your shell, and reads no env file."};
  const auto add = [&](std::string_view outcome, const std::vector<std::string>& names) {
    if (!names.empty()) lines.push_back(fmt::format("If not exported, these {}: {}.", outcome, fmt::join(names, ", ")));
  };
  add("would be empty", empty);
  add("names under environment would get no value", bare);
  add("would take their defaults", defaults);
  lines.emplace_back(needs_script ? "Deploy with deploy.sh, which gives them their values. swarmplan plan writes it."
                                  : "Export those that need a value, also if you use deploy.sh of swarmplan plan.");
  return lines;
}

WrittenStack written_stack(const rules::Facts& facts) {
  const model::StackInput& input = input_of(facts);
  if (!input.open || !input.variables) {
    WrittenStack written{facts.stack.tree, variables_in_stack(facts.stack.tree)};
    std::erase_if(written.variables.required, is_generated);
    if (!facts.cluster.compose.empty() ||
        std::ranges::any_of(facts.cluster.services, &model::Service::has_compose_keys))
      written.variables.may_be_empty = entries_that_may_be_empty(written.tree);
    return written;
  }
  yaml::YamlValue tree = stack_with_variables(facts).tree;
  auto may_be_empty = entries_that_may_be_empty(tree);
  ForDocker translator{*input.variables};
  for (const auto& [name, text] : may_be_empty) translator.hidden.insert(name);
  for_each_text(tree, "",
                [&](std::string& text, std::string_view key) { translator.translate(text, key == "environment"); });

  DeployVariables variables = variables_in_stack(tree);
  std::erase_if(variables.required, is_generated);
  std::erase_if(variables.read,
                [&](const std::string& name) { return is_generated(name) && !translator.computed.contains(name); });
  for (const std::string& name : variables.read)
    if (!translator.outside_environment.contains(name)) variables.escaped.insert(name);
  variables.computed = std::move(translator.computed);
  variables.may_be_empty = std::move(may_be_empty);
  return {std::move(tree), std::move(variables)};
}

}  // namespace planner::deployment
