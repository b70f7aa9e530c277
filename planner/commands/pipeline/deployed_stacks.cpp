#include "planner/commands/pipeline/deployed_stacks.hpp"

#include <algorithm>
#include <set>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/text/path.hpp"
#include "planner/commands/pipeline/copied_values.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/commands/pipeline/record_services.hpp"
#include "planner/commands/pipeline/record_settings.hpp"
#include "planner/output/deployment/listed_stacks.hpp"
#include "planner/output/deployment/service_files.hpp"

namespace planner::pipeline {
namespace {

using deployment::RecordedStack;

/// Returns the variables whose values the deploy needs.
model::VariableNames names_at_deploy(const RecordedStack& stack, bool variables_at_deploy) {
  model::VariableNames names = stack.variables.read;
  for (const auto& [name, text] : stack.variables.computed) {
    names.erase(name);
    names.merge(docker::names_in_text(text));
  }
  if (variables_at_deploy)
    for (const model::ServiceEnvFiles& files : stack.fixed.env_files)
      names.insert(files.used.begin(), files.used.end());
  return names;
}

void record_origins(const model::StackSource& source, RecordedStack& stack) {
  const model::VariableNames used = names_at_deploy(stack, source.variables_at_deploy);
  if (used.empty() && stack.fixed.values.empty() && stack.fixed.env_files.empty() && !stack.as_written) return;
  if (!source.input) {
    for (const model::ComposeFile& file : source.env_files) stack.env_files.push_back({file.name, false, used});
    return;
  }
  model::VariableNames relevant = used;
  for (const model::FixedValue& value : stack.fixed.values) relevant.merge(docker::names_in_text(value.variable));
  for (const model::ServiceEnvFiles& files : stack.fixed.env_files)
    relevant.insert(files.used.begin(), files.used.end());
  for (const model::EnvSource& file : source.input->env_files) relevant.insert(file.used.begin(), file.used.end());
  for (const model::EnvSource& file : source.input->env_files) {
    stack.env_files.push_back({file.path, file.is_option, file.names.value_or(used)});
    model::VariableNames& gives = stack.env_files.back().gives;
    std::erase_if(gives, [&](const std::string& name) { return !relevant.contains(name); });
    if (!file.names || !file.names->contains("COMPOSE_PROJECT_NAME")) gives.erase("COMPOSE_PROJECT_NAME");
  }
  // The script cannot read these values again, and a default must not take their place.
  for (const std::string& name : used)
    if (source.input->from_shell.contains(name)) stack.variables.required.insert(name);
}

std::set<std::string> present_env_files(const model::StackInput& input) {
  std::set<std::string> paths;
  for (const model::EnvSource& file : input.env_files)
    if (file.names) paths.insert(file.path);
  for (const model::ServiceEnvFiles& of_service : input.fixed.env_files)
    for (const model::ServiceEnvFiles::File& file : of_service.files)
      if (file.present) paths.insert(file.path);
  return paths;
}

/// Returns the bytes of a file, as deploy.sh sees them.
std::optional<std::string> bytes_of(const model::FileLookup& read, const std::string& path) {
  model::FileReading reading = read ? read(path) : model::FileReading();
  return reading.saved ? std::move(reading.saved) : std::move(reading.text);
}

class StackRecorder {
 public:
  StackRecorder(const report::Report& report, const model::FileLookup& read, std::vector<model::Artifact>& artifacts)
      : services(report.facts), report_(report), read_(read), artifacts_(artifacts) {
    copied_.add_spec(bytes_of(read, report.facts.file).value_or(""));
    for (const std::string& base : report.facts.cluster.bases) copied_.add_spec(bytes_of(read, base).value_or(""));
  }

  void add_source(const std::string& path, std::vector<deployment::RecordedSource>& sources) const {
    if (const std::optional<std::string> bytes = bytes_of(read_, path))
      sources.push_back({path, text::source_checksum(*bytes)});
  }

  RecordedStack record(const model::StackSource& source) {
    RecordedStack stack{source.name, source.as_written};
    for (const std::size_t file : source.files) add_source(report_.facts.cluster.compose[file].name, stack.sources);
    if (source.as_written)
      record_own_files(source, stack);
    else if (source.content)
      record_planned_file(deployment::report_on_stack(report_, source), source, stack);
    else
      record_planned_file(report_, source, stack);
    record_origins(source, stack);
    if (source.variables_at_deploy && !source.as_written && !source.files.empty())
      stack.compose_folder =
          text::folder_of(text::path_from("", report_.facts.cluster.compose[source.files.front()].name));
    if (!source.files.empty() && stack.env_files.empty() && !stack.variables.read.empty())
      stack.ignored_env_file = text::folder_of(report_.facts.cluster.compose[source.files.front()].name) + ".env";
    if (source.input) stack.read_env_files = present_env_files(*source.input);
    return stack;
  }

  ServiceRecorder services;

 private:
  void record_planned_file(const report::Report& report, const model::StackSource& source, RecordedStack& stack) {
    const std::string file = deployment::planned_file_of(source);
    artifacts_.push_back(file_of_services(report.facts.cluster, file, deployment::emit_stack_yaml(report)));
    deployment::WrittenStack written = deployment::written_stack(report.facts);
    stack.files = {file};
    stack.services_table = source.of_cluster ? "services" : "stacks." + source.name + ".services";
    stack.checksum = text::source_checksum(artifacts_.back().content, text::ImageLines::ignored);
    stack.whole_checksum = text::source_checksum(artifacts_.back().content);
    stack.variables = std::move(written.variables);
    stack.fixed = deployment::input_of(report.facts).fixed;
    const stackfile::StackFile read = stackfile::read_stack(std::move(written.tree), file);
    services.add(read, {}, stack);
    for (std::size_t i = 0; i < stack.services.size(); ++i)
      stack.services[i].from_spec = copied_.names_in(read.services[i]);
  }

  void record_own_files(const model::StackSource& source, RecordedStack& stack) {
    text::Sources texts;
    for (const std::size_t file : source.files) {
      const std::string &name = report_.facts.cluster.compose[file].name,
                        &text = source.input->texts[stack.files.size()];
      texts[name] = text;
      stack.files.push_back(name);
      const std::string bytes = bytes_of(read_, name).value_or(text);
      stack.checksum += text::source_checksum(bytes, text::ImageLines::ignored);
      stack.whole_checksum += text::source_checksum(bytes);
    }
    const stackfile::StackFile written = merge_stacks(texts, stack.files, std::nullopt).stack.value();
    const model::Variables none, &values = source.input->variables ? *source.input->variables : none;
    stack.variables = deployment::variables_in_stack(written.root);
    services.add(written, values, stack);
    for (std::size_t i = 0; i < stack.services.size(); ++i)
      stack.services[i].settings = settings_to_compare(stackfile::written_services(written)[i].value,
                                                       source.variables_at_deploy ? none : values);
  }

  const report::Report& report_;
  const model::FileLookup& read_;
  std::vector<model::Artifact>& artifacts_;
  CopiedValues copied_;
};

}  // namespace

model::Artifact file_of_services(const model::Cluster& cluster, std::string path, std::string content) {
  model::Artifact file{std::move(path), std::move(content)};
  const auto add_passwords = [&](const std::vector<model::Service>& services) {
    for (const model::Service& service : services)
      for (const auto& [name, value] : service.env)
        if (docker::holds_password(docker::may_name_password(*name) ? "password" : "", docker::written_text(value)))
          file.passwords.insert(*name);
  };
  if (std::ranges::none_of(cluster.stacks, &model::StackSource::variables_at_deploy)) add_passwords(cluster.services);
  for (const model::StackSource& stack : cluster.stacks)
    if (stack.input && stack.input->open) add_passwords(stack.input->open->services);
  for (const model::EnvPassword& each : cluster.env_passwords) file.passwords.insert(each.name);
  file.secret = cluster.has_env_values || !file.passwords.empty();
  return file;
}

deployment::DeployRecord record_deploy(const report::Report& report, const model::FileLookup& read,
                                       std::vector<model::Artifact>& artifacts) {
  const model::Cluster& cluster = report.facts.cluster;
  deployment::DeployRecord record{std::ranges::any_of(cluster.stacks, &model::StackSource::variables_at_deploy)};
  StackRecorder recorder(report, read, artifacts);
  recorder.add_source(report.facts.file, record.specs);
  for (const std::string& base : cluster.bases) recorder.add_source(base, record.specs);
  if (cluster.stacks.empty()) record.stacks.push_back(recorder.record({.name = cluster.name, .of_cluster = true}));
  for (const model::StackSource& source : deployment::stacks_in_order(cluster))
    record.stacks.push_back(recorder.record(source));
  record.labels = recorder.services.labels_in_use();
  for (const model::Artifact& artifact : artifacts)
    if (artifact.secret) record.private_files.push_back(artifact.path);
  return record;
}

}  // namespace planner::pipeline
