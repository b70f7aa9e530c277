// A ${NAME} in a service of the spec, where a dollar sign is text unless the spec says otherwise.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/facts.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::variable_in_spec {
namespace {

/// Passwords often contain a dollar sign. So without braces, only a whole value such as $DB_PASSWORD counts.
bool looks_like_variable(std::string_view text, const docker::VariableUse& use) {
  const auto is_lower_case = [](char letter) { return letter >= 'a' && letter <= 'z'; };
  return use.braced || (use.size == text.size() && std::ranges::none_of(use.name, is_lower_case) &&
                        docker::may_name_password(use.name));
}

/// Returns what looks like variables, if the text stands in the spec or in one of its bases.
std::vector<docker::VariableUse> variables_in(const model::Text& text) {
  if (text.where.file > 0 || text.has_variable()) return {};
  std::vector<docker::VariableUse> uses = docker::variables_of(*text).found;
  std::erase_if(uses, [&](const docker::VariableUse& use) { return !looks_like_variable(*text, use); });
  return uses;
}

std::string first_variable_in(const model::Text& text) {
  const docker::VariableUse use = variables_in(text).front();
  const std::string name = text::shortened(use.name);
  return use.braced ? "${" + name + "}" : "$" + name;
}

std::vector<model::Text> texts_in(const yaml::YamlValue& value) {
  std::vector<model::Text> texts{docker::read_text(value.text, value.where)};
  for (const yaml::YamlValue& item : value.items) std::ranges::move(texts_in(item), std::back_inserter(texts));
  for (const yaml::YamlField& entry : value.entries)
    std::ranges::move(texts_in(entry.value), std::back_inserter(texts));
  return texts;
}

bool is_password(const model::Pair& pair, const docker::VariableUse& use) {
  return docker::may_name_password(*pair.name) || docker::may_name_password(use.name);
}

bool is_surely_meant(const model::StackSource& stack, const model::Pair& pair, const docker::VariableUse& use) {
  const bool is_required = use.braced && pair.value->substr(use.at + 2 + use.name.size()).starts_with(":?");
  const bool is_in_env_file =
      stack.input && !stack.env_files.empty() && stack.input->variables && stack.input->variables->contains(use.name);
  return is_required || is_in_env_file || is_password(pair, use);
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  if (!cluster.is_planned() || cluster.stacks.empty() || cluster.stacks.front().variables_at_deploy) return {};
  const char* help = cluster.control == model::Control::centralized
                         ? "write variables = \"deploy\" under [stack], so that deploy.sh fills in the variable"
                         : "move the service to a compose file, whose variables the service hosts fill in";
  std::vector<text::Finding> findings;
  for (const model::Service& service : cluster.services) {
    if (service.placeholder) continue;
    const auto add = [&](text::Severity severity, const std::string& key, const model::Text& text) {
      findings.push_back({.severity = severity,
                          .message = {fmt::format("services.{}.{} has {}, and a dollar sign in this spec is text",
                                                  service.name, key, first_variable_in(text)),
                                      "Docker gets it letter for letter"},
                          .where = text.where.line > 0 ? text.where : service.where,
                          .place = service.name,
                          .help = help});
    };
    if (!variables_in(service.image).empty()) add(text::Severity::error, "image", service.image);
    const auto hint = [&](const std::string& key, const model::Text& text) {
      if (!variables_in(text).empty()) add(text::Severity::info, key, text);
    };
    for (const model::Pair& label : service.labels) hint("labels", label.value);
    for (const model::Mount& mount : service.volumes) hint("volumes", mount.source);
    for (const model::FileGrant& secret : service.secrets) hint("secrets", secret.source);
    for (const model::FileGrant& config : service.configs) hint("configs", config.source);
    for (const yaml::YamlField& other : service.other_keys.entries)
      for (const model::Text& text : texts_in(other.value)) hint(other.key, text);
    const bool has_environment = service.compose_keys && service.compose_keys->written.contains("env");
    for (const model::Pair& pair : service.env) {
      const std::vector<docker::VariableUse> uses = variables_in(pair.value);
      const auto is_meant = [&](const docker::VariableUse& use) {
        return is_surely_meant(cluster.stacks.front(), pair, use);
      };
      if (uses.empty()) continue;
      add(std::ranges::any_of(uses, is_meant) ? text::Severity::warning : text::Severity::info,
          (has_environment ? "environment." : "env.") + text::shortened(*pair.name), pair.value);
      if (std::ranges::any_of(uses, [&](const docker::VariableUse& use) { return is_password(pair, use); }))
        findings.back().help +=
            ". A database that was created with this text keeps it as its password, so change it there first";
    }
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // variable_in_spec.md

extern const Rule rule{
    .name = "variable-in-spec",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::variable_in_spec
