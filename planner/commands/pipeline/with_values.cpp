// This file gives the variables of a stack file their values, as `docker stack deploy` does before it checks the file.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/substitute.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"

namespace planner::pipeline {
namespace {

/// Braces and dollar signs in a given value are part of it.
bool is_given_password(std::string_view name, std::string_view given) {
  std::string value(given);
  std::erase_if(value, [](char c) { return c == '{' || c == '$'; });
  return docker::holds_password(name, value);
}

struct ValueSetter {
  const model::Variables& variables;
  docker::EmptyVariable unset;
  std::vector<text::Finding> refused{};
  std::set<text::SourceRange> reported{};  // A YAML alias would repeat the error of its anchor.
  std::size_t bytes = 0;

  /// `name` is the key of the value, or of its list. `branch` is null where the table of keys ends.
  void walk(yaml::YamlValue& value, std::string_view name, const docker::KeyBranch* branch) {
    for (yaml::YamlField& entry : value.entries)
      walk(entry.value, entry.key, branch == nullptr ? nullptr : branch->entry(entry.key));
    for (yaml::YamlValue& item : value.items) walk(item, name, branch == nullptr ? nullptr : branch->items());
    if (!value.is_scalar() || !docker::holds_variable(value.text) || bytes > text::kMostComposeBytes) return;
    std::optional<docker::Substituted> deployed = docker::substitute(value.text, variables, unset);
    if (!deployed) return;  // The rule dollar-unescaped reports the invalid syntax.
    bytes += deployed->text.size();
    if (!deployed->missing.empty())
      refuse(value, deployed->missing);
    else if (!shows_password(value, name, deployed->text))
      set_interpolated(value, std::move(deployed->text), branch == nullptr ? nullptr : branch->key);
  }

  bool shows_password(const yaml::YamlValue& value, std::string_view name, std::string_view deployed) const {
    const std::size_t equals = deployed.find('=');
    if (is_given_password(name, deployed)) return true;
    if (equals != deployed.npos && is_given_password(deployed.substr(0, equals), deployed.substr(equals + 1)))
      return true;
    return std::ranges::any_of(docker::variables_of(value.text).found, [&](const docker::VariableUse& use) {
      const auto given = variables.find(use.name);
      return given != variables.end() && is_given_password(use.name, given->second);
    });
  }

  void refuse(const yaml::YamlValue& value, const std::string& variable) {
    if (reported.insert(value.where).second)
      refused.push_back({.message = {fmt::format("the required variable {} has no value", text::shortened(variable)),
                                     "docker stack deploy refuses the file"},
                         .where = value.where,
                         .help = "set it in --env-file FILE, or in the environment with --interpolate"});
  }
};

}  // namespace

void set_interpolated(yaml::YamlValue& value, std::string text, const docker::ComposeKey* key) {
  value.text = std::move(text);
  value.is_text = key == nullptr || docker::holds_variable(value.text) || !key->value.has(docker::kCast) ||
                  !docker::can_be_cast(value.text, cast_of(*key));
  if (value.is_text) return;
  if (cast_of(*key) == docker::kBoolean) value.text = docker::docker_boolean(value.text) == true ? "true" : "false";
  if (cast_of(*key) == docker::kInteger)
    value.text.erase(0, std::min(value.text.find_first_not_of('0'), value.text.size() - 1));
}

stackfile::StackReading with_values(stackfile::StackFile file, const model::Variables& variables,
                                    bool others_stay_open) {
  if (!file.root.is_mapping()) return {std::move(file), {}};
  ValueSetter setter{variables, others_stay_open ? docker::EmptyVariable::open : docker::EmptyVariable::vanishes};
  setter.walk(file.root, "", &docker::compose_key_tree());
  if (setter.bytes > text::kMostComposeBytes)
    return {std::nullopt,
            {{.rule = "too-large",
              .message = fmt::format("the values of the variables have more than {} MB, counted wherever they are used",
                                     text::kMostComposeBytes / 1'000'000),
              .file = file.file,
              .help = "move long values into configs or secrets"}}};
  stackfile::StackFile stack = stackfile::read_stack(std::move(file.root), file.file);
  std::erase_if(stack.troubles, stackfile::is_about_dollar);
  for (stackfile::StackTrouble& trouble : file.troubles)
    if (is_about_dollar(trouble) || is_about_text(trouble)) stack.troubles.push_back(std::move(trouble));
  stack.refused = std::move(file.refused);
  std::ranges::move(setter.refused, std::back_inserter(stack.refused));
  stack.allowances = std::move(file.allowances);
  return {std::move(stack), {}};
}

}  // namespace planner::pipeline
