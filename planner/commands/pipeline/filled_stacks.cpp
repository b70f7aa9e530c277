#include "planner/commands/pipeline/filled_stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "planner/base/docker/env_file.hpp"
#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/substitute.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/commands/pipeline/fill_settings.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/commands/pipeline/unset_variables.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/intake/file_kind.hpp"
#include "planner/output/deployment/listed_stacks.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/deployment/stack_settings.hpp"
#include "planner/output/languages/yaml_file.hpp"

namespace planner::pipeline {
namespace {

yaml::YamlValue& definition_in(yaml::YamlValue& tree, const std::string& kind, const std::string& key) {
  return yaml::mapping_in(yaml::mapping_in(tree, kind + "s"), key);
}

/// Without a value for its variable, an object stays external, so that a user can also create it by hand.
std::optional<std::string> content_of(const model::InlineObject& object, UnsetVariables& unset) {
  const text::VariableScope& scope = *object.content->scope;
  const auto value = scope.known.find(object.variable);
  if (object.variable.empty() || (value != scope.known.end() && !value->second.empty()))
    return filled_content(*object.content, object.kind + "s", unset);
  if (value == scope.known.end()) unset.add_optional(scope, object.variable, {.path = object.kind + "s"});
  return std::nullopt;
}

void add_digest(const std::string& stack, const std::string& key, const std::string& digest,
                yaml::YamlValue& definition) {
  const yaml::YamlValue* name = definition.get("name");
  const std::string plain = name != nullptr ? name->text : fmt::format("{}_{}", stack, key);
  yaml::set(definition, "name", yaml::new_text(docker::name_with_digest(plain, digest)));
}

/// Call it before the variables of `tree` are filled in. It defines the objects with `content` or `environment` that
/// the reader can create, and lists all of them in the stack.
void define_inline_objects(const model::StackInput& input, Reader reader, UnsetVariables& unset, yaml::YamlValue& tree,
                           FilledStack& stack) {
  for (const model::InlineObject& object : input.outside.inline_objects) {
    FilledObject& filled = stack.inline_objects.emplace_back(FilledObject{object.kind, object.key, object.variable});
    if (reader == Reader::docker && !object.variable.empty()) continue;
    filled.content = content_of(object, unset);
    if (!filled.content) continue;
    // The client converts an empty file, and the deploy puts the content into its request. So no file has it.
    yaml::YamlValue definition = yaml::new_mapping(object.definition);
    if (reader == Reader::deploy)
      yaml::set(definition, "file", yaml::new_text("/dev/null"));
    else
      yaml::set(definition, "external", yaml::new_flag(true));
    for (const yaml::YamlField& entry : object.definition.entries)
      if (entry.key == "name" ||
          (reader == Reader::deploy && (entry.key == "labels" || entry.key == "template_driver")))
        definition.entries.push_back(entry);
    definition_in(tree, object.kind, object.key) = std::move(definition);
  }
}

/// Docker cannot change a secret or a config, so its name follows its content. Call it after the variables are filled
/// in, because a name may have some.
void name_objects(const model::StackInput& input, yaml::YamlValue& tree, FilledStack& stack) {
  for (const auto& [key, digest] : input.outside.secret_digests)
    add_digest(stack.name, key, digest, definition_in(tree, "secret", key));
  for (FilledObject& object : stack.inline_objects) {
    yaml::YamlValue& definition = definition_in(tree, object.kind, object.key);
    if (object.content) add_digest(stack.name, object.key, text::hash_of(*object.content), definition);
    const yaml::YamlValue* name = definition.get("name");
    object.name = name == nullptr ? object.key : docker::literal_of(name->text);
  }
}

/// The paths of a converted stack begin at the spec, and Docker begins them in its working folder.
void begin_paths_outside(const std::string& folder, const std::vector<deployment::StackSetting>& settings) {
  if (folder.empty()) return;
  for (const deployment::StackSetting& setting : settings) {
    std::string& path = setting.value->text;
    const bool is_source = setting.path == "volumes" && !setting.service.empty() && path.starts_with('.');
    const bool is_file = setting.key != nullptr && setting.key->path.ends_with(".*.file") && !path.starts_with('/');
    if (!is_source && !is_file) continue;
    path = text::path_from(docker::escape_dollars(folder), path);
    if (!path.starts_with('/') && !path.starts_with("../")) path.insert(0, "./");
  }
}

/// The conversion has already taken the defaults of the variables that decide it.
void note_fixed_defaults(const rules::Facts& facts, const model::StackInput& input, UnsetVariables& unset) {
  for (const model::FixedVariable& variable : input.outside.fixed) {
    const text::VariableScope& scope = *variable.scope;
    if (scope.known.contains(variable.name) && !scope.provisional.contains(variable.name)) continue;
    bool is_of_service = false;
    for (const model::Service& service : facts.stack.services) {
      const std::string start = fmt::format("services.{}.", service.declared_name());
      if (!variable.path.starts_with(start)) continue;
      const std::string below = variable.path.substr(start.size());
      const std::size_t end = below.find('.', below.starts_with("deploy.") ? below.find('.') + 1 : 0);
      unset.add_optional(scope, variable.name, {.service = service.name, .path = below.substr(0, end)});
      is_of_service = true;
    }
    if (!is_of_service) unset.add_optional(scope, variable.name, {.path = variable.path});
  }
}

/// The facts are those of one stack.
void fill_converted(const rules::Facts& facts, Reader reader, UnsetVariables& unset, FilledStack& stack) {
  const model::StackInput& input = deployment::input_of(facts.cluster);
  yaml::YamlValue tree = facts.stack.tree;
  define_inline_objects(input, reader, unset, tree, stack);
  const std::vector<deployment::StackSetting> settings = deployment::open_settings(tree);
  for (const deployment::StackSetting& setting : settings) {
    fill_for_swarm(setting, input, unset);
    if (!setting.is_in_environment()) continue;
    const std::string name = deployment::name_of_entry(setting.value->text);
    if (setting.value->text.size() <= name.size() + 1) stack.hidden.insert(docker::literal_of(name));
  }
  note_fixed_defaults(facts, input, unset);
  begin_paths_outside(text::folder_of(facts.file), settings);
  name_objects(input, tree, stack);
  stack.text = yaml_document(tree).text();
  stack.read = stackfile::read_stack(std::move(tree), facts.file);
  stack.read->services_table = stack.services_table;
}

/// An env file must not change which Swarm the Docker client reaches, or which code it runs.
bool steers_docker(std::string_view name) {
  return name.starts_with("LD_") || name.starts_with("DYLD_") ||
         text::is_listed(name,
                         " BASH_ENV DOCKER_API_VERSION DOCKER_CERT_PATH DOCKER_CONFIG DOCKER_CONTEXT DOCKER_HOST "
                         "DOCKER_TLS DOCKER_TLS_VERIFY ");
}

/// Docker itself fills in the variables of a stack that is deployed as written.
void check_variables(const deployment::StackSetting& setting, const model::StackInput& input,
                     const model::Variables& shell, UnsetVariables& unset) {
  const std::string& text = setting.value->text;
  const std::vector<std::string> required = docker::variables_without_default(text);
  std::vector<std::string> names;
  for (const docker::VariableUse& use : docker::variables_of(text).found) names.emplace_back(use.name);
  if (const std::string name = deployment::name_of_entry(text);
      setting.is_in_environment() && text.size() <= name.size() + 1)
    names.push_back(name);
  for (const std::string& name : names) {
    const bool is_set = input.scope->known.contains(name);
    if (is_set && !shell.contains(name) && steers_docker(name))
      unset.add_error(fmt::format("the variable {} is not taken from an env file, because it also configures the "
                                  "Docker client",
                                  name),
                      "rename the variable");
    else if (!is_set && std::ranges::count(required, name) > 0)
      unset.add_required(*input.scope, name);
    else if (!is_set)
      unset.add_optional(*input.scope, name, setting);
  }
}

void check_env_file(const deployment::StackSetting& setting, const model::StackInput& input, const std::string& folder,
                    const model::FileLookup& read, UnsetVariables& unset, FilledStack& stack) {
  const std::optional<docker::Substituted> filled = docker::substitute(setting.value->text, input.scope->known);
  if (!filled || !filled->unset.empty()) return;
  const std::string path = text::path_from(folder, docker::literal_of(filled->text));
  const model::FileReading file = read(path);
  if (file.absent)
    unset.add_error(fmt::format("the env file {} of the service {} does not exist", path, setting.service),
                    "create it, or remove it from env_file");
  for (const docker::EnvLine& line : docker::read_raw_env_file(file.text.value_or("")).lines)
    if (!line.value && !input.scope->known.contains(line.name)) stack.unset_names[setting.service].insert(line.name);
}

void fill_as_written(const model::StackInput& input, const model::FileLookup& read, const model::Variables& shell,
                     UnsetVariables& unset, FilledStack& stack) {
  for (const auto& [name, value] : input.scope->known)
    if ((!shell.contains(name) || shell.at(name) != value) && !steers_docker(name))
      stack.variables.emplace(name, value);
  text::Sources texts;
  for (std::size_t i = 0; i < stack.files.size(); ++i) texts[stack.files[i]] = input.texts[i];
  std::optional<stackfile::StackFile> merged = merge_stacks(texts, stack.files, std::nullopt).stack;
  if (!merged) return;
  for (const deployment::StackSetting& setting : deployment::open_settings(merged->root)) {
    check_variables(setting, input, shell, unset);
    if (setting.path == "env_file")
      check_env_file(setting, input, text::folder_of(stack.files.front()), read, unset, stack);
  }
  stack.read = with_values(std::move(*merged), input.scope->known).stack;
}

FilledStack filled_stack(const Assessed& assessed, const model::StackSource& source, const model::FileLookup& read,
                         const model::Variables& shell, Reader reader) {
  const report::Report& report = assessed.report.value();
  const model::Cluster& cluster = report.facts.cluster;
  FilledStack stack{.name = source.name, .as_written = source.as_written, .services_table = source.services_table()};
  const auto in_spec = std::ranges::find(cluster.stacks, source.name, &model::StackSource::name);
  if (in_spec != cluster.stacks.end()) stack.after = in_spec->after;
  if (source.as_written)
    for (const std::size_t file : source.files) stack.files.push_back(cluster.compose_source.files[file + 1]);
  if (source.input) stack.errors = source.input->errors;
  if (const auto refused = assessed.refused_by_stack.find(source.name);
      stack.errors.empty() && refused != assessed.refused_by_stack.end())
    stack.errors = refused->second;
  stack.is_invalid = !stack.errors.empty();
  if (stack.is_invalid) return stack;

  UnsetVariables unset(report.facts, source.where);
  if (source.as_written)
    fill_as_written(*source.input, read, shell, unset, stack);
  else if (source.content)
    fill_converted(deployment::report_on_stack(report, source).facts, reader, unset, stack);
  else
    fill_converted(report.facts, reader, unset, stack);
  unset.finish(stack);
  return stack;
}

}  // namespace

Assessed assess_for_values(std::string_view text, std::string_view file, const model::InputFiles& inputs) {
  if (std::optional<text::Finding> refused = intake::refuse_kind(text, file, intake::Wanted::spec, "deploy"))
    return {std::nullopt, {std::move(*refused)}, {}};
  return assess(text, file, inputs, {.depth = Depth::stack});
}

std::vector<FilledStack> filled_stacks(const Assessed& assessed, const model::FileLookup& read,
                                       const model::Variables& shell, Reader reader) {
  std::vector<FilledStack> stacks;
  for (const model::StackSource& source : deployment::stacks_in_order(assessed.report.value().facts.cluster))
    stacks.push_back(filled_stack(assessed, source, read, shell, reader));
  return stacks;
}

FilledStack filled_files(const std::string& name, const model::InputFiles& inputs, const model::Variables& shell) {
  FilledStack stack{.name = name, .as_written = true};
  model::StackInput input;
  text::VariableScope values{inputs.variables.value_or(shell)};
  if (inputs.lacks_values)
    for (const model::GivenEnvFile& file : inputs.env_files)
      compose::add_variables(file.text, values, shell, file.name);
  input.scope = std::make_shared<const text::VariableScope>(std::move(values));
  for (const model::GivenStack& file : inputs.stacks) {
    stack.files.push_back(file.name);
    input.texts.push_back(file.text);
    if (file.name == "-") stack.text = file.text;
  }
  rules::Facts facts;
  facts.file = stack.files.front();
  UnsetVariables unset(facts, {});
  fill_as_written(input, inputs.read, shell, unset, stack);
  unset.finish(stack);
  return stack;
}

FilledStack filled_host_file(const report::Report& report, bool of_edges) {
  const model::Cluster& cluster = report.facts.cluster;
  FilledStack stack{.name = cluster.name, .errors = errors_for_deploy(cluster, report.facts.compose_errors)};
  if (!stack.errors.empty()) return stack;
  deployment::HostFile file = of_edges ? deployment::open_edge_file(report) : deployment::open_compose_file(report);
  UnsetVariables unset(report.facts, cluster.where);
  model::VariableNames in_ports;
  for (const deployment::StackSetting& setting : deployment::open_settings(file.tree)) {
    fill_for_hosts(setting, deployment::input_of(cluster, setting.service), unset);
    if (setting.path == "ports") in_ports.merge(docker::names_in(docker::parts_in(setting.value->text)));
  }
  // services.sh stops if the .env of the hosts sets one of these, because the plan would not know the port.
  for (const std::string& name : in_ports) file.head.push_back("Unset variable of a port: " + name);
  if (!of_edges) note_fixed_defaults(report.facts, deployment::input_of(cluster), unset);
  unset.finish(stack);
  stack.text = (comment_block(file.head) + yaml_document(file.tree)).text();
  return stack;
}

}  // namespace planner::pipeline
