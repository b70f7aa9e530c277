#include "planner/commands/pipeline/deployed_stacks.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/text_lines.hpp"
#include "planner/commands/pipeline/merge_stacks.hpp"
#include "planner/output/deployment/listed_stacks.hpp"
#include "planner/output/deployment/service_files.hpp"

namespace planner::pipeline {
namespace {

using deployment::RecordedStack;

std::optional<std::string> bytes_of(const model::FileLookup& read, const std::string& path) {
  model::FileReading reading = read ? read(path) : model::FileReading();
  return reading.saved ? std::move(reading.saved) : std::move(reading.text);
}

void add_source(const model::FileLookup& read, const std::string& path,
                std::vector<deployment::RecordedSource>& sources) {
  if (const std::optional<std::string> bytes = bytes_of(read, path))
    sources.push_back({path, deployment::checksum_of_source(*bytes)});
}

/// Returns the image and the replicas as they are written, and a digest of each setting that can hold no password.
deployment::Settings settings_to_compare(const yaml::YamlValue& service) {
  deployment::Settings settings = deployment::settings_in(service);
  settings.emplace("replicas", "1");
  for (auto& [name, text] : settings)
    if (name.starts_with(deployment::kVariableSetting) || docker::may_hold_secret(name) || name == "build" ||
        name.starts_with("x-"))
      text.clear();
    else if (name != "image" && name != "replicas" && !text.empty())
      text = text::hash_of(text);
  return settings;
}

void record_own_files(const model::Cluster& cluster, const model::StackSource& source, RecordedStack& stack) {
  text::Sources texts;
  for (const std::size_t file : source.files) {
    const std::string& text = source.input->texts[stack.files.size()];
    stack.files.push_back(cluster.compose[file].name);
    texts[stack.files.back()] = text;
    stack.checksum += deployment::checksum_of_source(text, text::ImageLines::ignored);
  }
  const stackfile::StackFile written = merge_stacks(texts, stack.files, std::nullopt).stack.value();
  for (const yaml::YamlField& service : stackfile::written_services(written))
    stack.services.push_back({service.key, settings_to_compare(service.value)});
}

void record_other_input(const model::StackInput& input, RecordedStack& stack) {
  stack.env_files = input.outside.env_files;
  for (const model::EnvSource& file : input.env_files)
    if (!file.is_absent) stack.env_files.insert(file.path);
  stack.contents.insert(input.outside.config_digests.begin(), input.outside.config_digests.end());
  for (const std::string& path : input.outside.secret_files) stack.contents[path] = "";
}

model::Artifact planned_file(const report::Report& report, const model::StackSource& source) {
  return file_of_services(deployment::planned_file_of(source), deployment::emit_stack_yaml(report));
}

/// Returns the variable whose line has the password, or else what announces the password.
std::string_view setting_with(std::string_view stack, const docker::Password& password) {
  std::string_view start = stack.substr(0, password.at).substr(text::line_begin(stack, password.at));
  start.remove_prefix(std::min(start.find_first_not_of(" -\"'"), start.size()));
  const std::string_view name = start.substr(0, start.find('='));
  return name.size() < start.size() && docker::is_variable_name(name) && !password.name.starts_with('-')
             ? name
             : password.name;
}

/// Adds the variables whose name only often means a password, such as KEY. A private file costs little, so any value
/// counts that could be one.
void add_possible_passwords(model::Artifact& file) {
  const std::string_view stack = file.content;
  for (std::size_t at = 0; at < stack.size(); at = text::next_line(stack, at)) {
    std::string_view line = stack.substr(at, text::end_of_line(stack, at) - at);
    line.remove_prefix(std::min(line.find_first_not_of(" -\""), line.size()));
    if (line.ends_with('"')) line.remove_suffix(1);
    const std::string_view name = line.substr(0, line.find('='));
    if (name.size() < line.size() && docker::is_variable_name(name) && docker::may_name_password(name) &&
        docker::holds_password("password", line.substr(name.size() + 1)))
      file.passwords.emplace(name);
  }
}

}  // namespace

model::Artifact file_of_services(std::string path, std::string content) {
  model::Artifact file{std::move(path), std::move(content)};
  for (const docker::Password& password : docker::passwords_in_file(file.content))
    if (!password.name.empty()) file.passwords.emplace(setting_with(file.content, password));
  add_possible_passwords(file);
  file.secret = !file.passwords.empty();
  return file;
}

deployment::DeployRecord record_deploy(const report::Report& report, const model::FileLookup& read,
                                       std::vector<model::Artifact>& artifacts) {
  const model::Cluster& cluster = report.facts.cluster;
  deployment::DeployRecord record;
  add_source(read, report.facts.file, record.specs);
  for (const std::string& base : cluster.bases) add_source(read, base, record.specs);
  for (const model::StackSource& source : deployment::stacks_in_order(cluster)) {
    RecordedStack& stack = record.stacks.emplace_back(RecordedStack{source.name, source.as_written});
    for (const std::size_t file : source.all_files()) add_source(read, cluster.compose[file].name, stack.sources);
    if (source.input) record_other_input(*source.input, stack);
    if (source.as_written) {
      record_own_files(cluster, source, stack);
      continue;
    }
    artifacts.push_back(source.content ? planned_file(deployment::report_on_stack(report, source), source)
                                       : planned_file(report, source));
    stack.files = {artifacts.back().path};
  }
  for (const model::Artifact& artifact : artifacts)
    if (artifact.secret) record.private_files.push_back(artifact.path);
  return record;
}

}  // namespace planner::pipeline
