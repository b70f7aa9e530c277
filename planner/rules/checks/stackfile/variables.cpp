// Variables, their defaults, and the env files that give them values.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/swarm_terms.hpp"
#include "planner/rules/assumed.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/run_rules.hpp"

namespace planner::rules::default_unusable {
namespace {

/// The errors of the rules that pass over values with a variable.
std::vector<text::Finding> errors_in(const stackfile::StackFile& stack) {
  const model::Cluster none;
  const FileAndLayout in{stack, nullptr, none, {}};
  std::vector<text::Finding> errors = run_rules({.files = {&in, 1}}, [](const Rule& each) { return each.on_defaults; });
  std::erase_if(errors, [](const text::Finding& finding) { return finding.severity != text::Severity::error; });
  return errors;
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  const std::optional<stackfile::StackFile> unset = stackfile::with_defaults(stack);
  if (!unset) return {};
  std::vector<text::Finding> findings = errors_in(*unset);
  if (findings.empty()) return {};
  std::set<text::SourceRange> reported;
  for (const text::Finding& finding : errors_in(stack)) reported.insert(finding.where);
  std::erase_if(findings, [&](const text::Finding& finding) { return reported.contains(finding.where); });
  for (text::Finding& finding : findings) finding = unless_set(true, std::move(finding));
  return findings;
}

}  // namespace planner::rules::default_unusable

namespace planner::rules::dot_env_unread {
namespace {

text::Statement message_on(const model::DotEnv& env) {
  return {fmt::format("{} {} no value when the stack is deployed", fmt::join(env.names, ", "),
                      env.names.size() == 1 ? "gets" : "get"),
          fmt::format("Compose takes {} from {}, but docker stack deploy does not read that file",
                      env.names.size() == 1 ? "it" : "them", env.file)};
}

}  // namespace

/// Whoever deploys a stack file may well export the variables first, so this is a hint.
std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  if (stack.dot_env.names.empty()) return {};
  return {{.severity = text::Severity::info,
           .message = message_on(stack.dot_env),
           .where = stack.first_of_dot_env,
           .help = "export the variables in the shell that deploys. Or name the file as env_file of the stack in a "
                   "spec, and deploy with swarmplan deploy"}};
}

text::Finding finding_of(const model::Cluster& cluster, const model::StackSource& stack, const model::DotEnv& env) {
  const model::ComposeFile& first = cluster.compose[stack.files.front()];
  const std::string path = text::path_from(text::folder_of(first.name), ".env");
  return {
      .message = {fmt::format("{} sets {}, and the spec names no env file", env.file, text::enumerate(env.names)),
                  "Compose reads that file, but the stack would be deployed without its values"},
      .where = first.where,
      .help = fmt::format("under [{}], write `env_file = {}` to use its values, or `env_file = []` if the file is "
                          "not meant for this cluster",
                          stack.of_cluster ? "stack" : "stacks." + stack.name, toml_text::TomlLanguage::quote(path)),
      .settings = env.settings};
}

std::vector<text::Finding> check(const Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  std::vector<text::Finding> findings;
  for (const model::StackSource& stack : cluster.stacks) {
    if (stack.as_written || stack.files.empty()) continue;
    const model::DotEnv& env = stack.content ? stack.content->dot_env : cluster.dot_env;
    if (!env.names.empty()) findings.push_back(finding_of(cluster, stack, env));
  }
  return findings;
}

}  // namespace planner::rules::dot_env_unread

namespace planner::rules::env_file_literal {
namespace {

std::string names_of(const stackfile::StackEnvFile& file) {
  std::vector<std::string> names;
  for (const std::string& name : file.literal) names.push_back(text::shortened(name));
  if (file.literals > names.size()) names.push_back(fmt::format("{} more", file.literals - names.size()));
  return text::enumerate(names);
}

}  // namespace

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files)
    if (file.literals > 0)
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {fmt::format("services.{} reads {} from {}", file.service, names_of(file),
                                   text::shortened(file.path)),
                       "unlike Compose, docker stack deploy keeps quotes, $NAME and # comments as part of the value"},
           .where = file.where,
           .place = file.service,
           .help = "write the values without quotes, variables and comments; or deploy the stack of "
                   "swarmplan plan, which reads the file as Compose does"});
  return findings;
}

}  // namespace planner::rules::env_file_literal

namespace planner::rules::env_file_refused {

std::vector<text::Finding> check(const stackfile::StackFile& stack) {
  std::vector<text::Finding> findings;
  for (const stackfile::StackEnvFile& file : stack.env_files)
    if (!file.conversion.empty())
      findings.push_back(
          unless_set(file.assumed, {.message = {fmt::format("services.{}.env_file: {} cannot be read: {}", file.service,
                                                            text::shortened(file.path), file.refused),
                                                "docker stack deploy refuses or misreads it"},
                                    .where = file.where,
                                    .place = file.service,
                                    .help = file.conversion,
                                    .has_lines = true}));
    else if (file.refused_line > 0)
      findings.push_back(unless_set(
          file.assumed,
          {.message = {fmt::format("services.{}.env_file: line {} of {} {}, and docker stack deploy stops there",
                                   file.service, file.refused_line, text::shortened(file.path), file.refused),
                       "nothing is deployed"},
           .where = file.where,
           .place = file.service,
           .help = "NAME=value on a line, without blanks before the = and without export"}));
  return findings;
}

}  // namespace planner::rules::env_file_refused

namespace planner::rules::value_known_at_deploy {
namespace {

std::string taken_for(const stackfile::DeployTimeValue& value) {
  if (!value.assumed.empty()) return fmt::format("swarmplan assumes its default, {}", value.assumed);
  if (value.key == "deploy.replicas") return "swarmplan assumes 1";
  return "swarmplan ignores it";
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::Service& service : facts.cluster.services)
    for (const stackfile::DeployTimeValue& value : stackfile::deploy_time_values(service))
      findings.push_back(
          {.severity = value.assumed.empty() ? text::Severity::warning : text::Severity::info,
           .message = {fmt::format("{}: {} is {} ({}:{}), which is known only when you deploy", service.name, value.key,
                                   value.written,
                                   facts.cluster.compose_source.files.at(static_cast<std::size_t>(value.where.file)),
                                   value.where.line),
                       taken_for(value)},
           .where = service.where,
           .place = service.name,
           .help = "give swarmplan the value with --env-file FILE or --interpolate, or write the number in this file "
                   "or in the spec"});
  return findings;
}

}  // namespace planner::rules::value_known_at_deploy

namespace planner::rules::variable_in_spec {
namespace {

constexpr const char* kBothLines =
    "under [stack], write `variables = \"deploy\"` for variables, with $$ for one dollar sign, or `variables = "
    "\"plan\"` "
    "for text. A service that runs already has the text, and a database may have kept it as its password";

/// It stands at the table and quotes no value, because the text may be a password.
text::Finding finding_of(const model::StackSource& stack, const model::UndecidedDollars& dollars) {
  std::vector<std::string> shown;
  std::vector<text::HarmfulSetting> settings;
  for (const std::string& path : dollars.paths) {
    shown.push_back(text::shortened(path));
    settings.push_back({stack.name, dollars.service, dollars.service.empty() ? "" : path});
  }
  const std::string owner = dollars.service.empty() ? "the spec" : "services." + dollars.service;
  return {.message = {fmt::format("{} has a $ in {}", owner, text::enumerate(shown)),
                      "the spec does not say whether that is a variable or text, and a wrong guess can deploy a wrong "
                      "password"},
          .where = dollars.where,
          .place = dollars.service.empty() ? "" : stackfile::deployed_name(stack.prefix, dollars.service),
          .help = kBothLines,
          .settings = std::move(settings)};
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  for (const model::StackSource& stack : facts.cluster.stacks)
    for (const model::UndecidedDollars& dollars : stack.undecided_dollars)
      findings.push_back(finding_of(stack, dollars));
  return findings;
}

}  // namespace planner::rules::variable_in_spec
