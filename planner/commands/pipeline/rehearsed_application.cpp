#include "planner/commands/pipeline/rehearsed_application.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/model/service_origin.hpp"
#include "planner/base/model/stack_order.hpp"
#include "planner/base/text/path.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/print_yaml.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/commands/drills/application_services.hpp"
#include "planner/commands/drills/probe.hpp"
#include "planner/commands/drills/saved_images.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/deployed_stacks.hpp"
#include "planner/input/compose/conversion.hpp"
#include "planner/input/stackfile/kept_data.hpp"
#include "planner/input/stackfile/read_service.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "planner/input/stackfile/rehearsable.hpp"
#include "planner/output/deployment/listed_stacks.hpp"
#include "planner/output/deployment/service_files.hpp"

namespace planner::pipeline {
namespace {

constexpr int kNewestOfOldClients = 9;  // Old Docker clients read file versions up to 3.9.
constexpr std::array kNetworksOfEngine{"host", "bridge", "none", "ingress"};

drills::DeployedFile deployed_file(const std::string& text) {
  std::optional<stackfile::StackFile> file = stackfile::read_stack_file(text, "").stack;
  if (!file || (file->version_where && file->version <= kNewestOfOldClients)) return {text};
  yaml::set(file->root, "version", yaml::new_text("3.9"));
  return {text, yaml::print_yaml(file->root)};
}

/// Returns the deployment of each stack, with the user's own files or with the stack file of the plan.
std::vector<drills::Deployment> deployments_of(const report::Report& report, const model::InputFiles& inputs,
                                               const std::string& unnamed_stack) {
  const model::Cluster& cluster = report.facts.cluster;
  std::vector<drills::Deployment> deployments;
  for (const model::StackSource& source : deployment::stacks_in_order(cluster)) {
    const model::StackSource* stack = &source;
    drills::Deployment& own = deployments.emplace_back();
    own.stack = stack->name == model::kUnknownStack ? unnamed_stack : stack->name;
    own.folder = text::folder_of(stack->as_written ? model::files_of(cluster, *stack).front() : report.facts.file);
    for (const auto& [name, value] : stack->input ? stack->input->scope->known : *inputs.variables)
      own.environment.push_back(name + "=" + value);
    if (stack->as_written)
      std::ranges::transform(stack->input->texts, std::back_inserter(own.files), deployed_file);
    else if (stack->content)
      own.files.push_back(deployed_file(deployment::emit_judged_stack(deployment::report_on_stack(report, *stack))));
    else
      own.files.push_back(deployed_file(deployment::emit_judged_stack(report)));
  }
  return deployments;
}

struct Describer {
  PlannedRehearsal& planned;
  const rules::Facts& facts;
  const model::InputFiles& inputs;
  drills::RehearsedApplication& application = *planned.plan.application;

  void refuse(std::string why) const { planned.errors.push_back({{}, "", std::move(why)}); }
  void note(std::string sentence) const;
  void add_images() const;
  void add_copied() const;
  std::string content_of(const char* kind, const std::string& name,
                         const std::vector<yaml::YamlField>& definitions) const;
  void add_externals(const char* kind, const std::vector<std::string>& used,
                     const std::vector<yaml::YamlField>& definitions) const;
  void add_values(model::Asking option, const char* kind, const std::vector<std::string>& values) const;
  void check_files_of_objects() const;
  void add_clients(const ApplicationQuestion& question) const;
  void note_assumptions() const;
};

void Describer::note(std::string sentence) const {
  if (!sentence.empty()) planned.plan.notes.push_back(std::move(sentence));
}

void Describer::add_images() const {
  std::set<std::string> images;
  for (const model::Service& service : facts.stack.services) {
    const std::string image = stackfile::image_of(service, *inputs.variables);
    if (!docker::parse_image_name(image))
      refuse(
          fmt::format("the image of {} is \"{}\", which is not the name of an image; if it has variables, give "
                      "their values with --env-file or --interpolate",
                      service.name, image));
    else if (service.is_global() || service.count() > 0)
      images.insert(image);
  }
  std::vector<std::string> with_digest;
  for (const std::string& image : images) {
    application.images.push_back(drills::wanted_image(image));
    if (image.find('@') != std::string::npos) with_digest.push_back(application.images.back().tagged);
  }
  if (!with_digest.empty())
    note(fmt::format("docker save keeps no digests, so these images were found by their tags alone: {}.",
                     text::enumerate(with_digest)));
}

void Describer::add_copied() const {
  std::set<std::string> paths;
  for (const drills::ApplicationService& service : application.services)
    for (const drills::PlannedMount& mount : service.mounts)
      if (!mount.copy_of.empty())
        paths.insert(text::path_from(inputs.stacks.empty() ? compose::folder_of(facts.file) : "", mount.copy_of));
  for (const std::string& path : paths)
    if (const std::string barred = inputs.size ? inputs.size(path).barred : ""; !barred.empty())
      refuse(fmt::format("{}: is not copied to the nodes, because {}", path, barred));
  application.copied.assign(paths.begin(), paths.end());
}

/// Returns the value of an object with `content` or `environment`. It is empty for any other object.
std::string Describer::content_of(const char* kind, const std::string& name,
                                  const std::vector<yaml::YamlField>& definitions) const {
  for (const model::StackSource& stack : facts.cluster.stacks)
    if (stack.input)
      for (const model::InlineObject& object : stack.input->outside.inline_objects)
        for (const yaml::YamlField& definition : definitions)
          if (object.kind == kind && definition.value.where == object.definition.where &&
              stackfile::read_object(definition).name == name)
            return docker::evaluate(object.content->parts, object.content->scope->known).text;
  return "";
}

/// A secret or config that a service uses and no file defines counts as external too.
void Describer::add_externals(const char* kind, const std::vector<std::string>& used,
                              const std::vector<yaml::YamlField>& definitions) const {
  const bool is_network = kind == std::string_view("network");
  std::set<std::string> names;  // Two keys may have the same name.
  for (const std::string& key : used) {
    const auto definition = std::ranges::find(definitions, key, &yaml::YamlField::key);
    const bool is_defined = definition != definitions.end();
    const stackfile::StackObject object = is_defined ? stackfile::read_object(*definition) : stackfile::StackObject();
    const std::string name = object.name.is_given() ? *object.name : key;
    if (is_network && std::ranges::find(kNetworksOfEngine, name) != kNetworksOfEngine.end()) continue;
    if (is_defined ? object.external : !is_network) names.insert(name);
  }
  for (const std::string& name : names)
    application.externals.push_back({kind, name, "", content_of(kind, name, definitions)});
}

void Describer::add_values(model::Asking option, const char* kind, const std::vector<std::string>& values) const {
  std::vector<std::string> names;
  for (const drills::ExternalObject& object : application.externals)
    if (object.kind == kind) names.push_back(object.name);
  for (const std::string& value : values) {
    const std::size_t equals = value.find('=');
    const std::string name = value.substr(0, equals);
    const auto object = std::ranges::find_if(application.externals, [&](const drills::ExternalObject& each) {
      return each.kind == kind && each.name == name;
    });
    if (equals == std::string::npos || equals + 1 == value.size())
      planned.errors.push_back({option, name, "write NAME=FILE"});
    else if (object != application.externals.end())
      object->file = value.substr(equals + 1);
    else
      planned.errors.push_back({option, name,
                                fmt::format("the stack has no external {} of this name; it has {}", kind,
                                            names.empty() ? "none" : text::enumerate(names))});
  }
  std::vector<std::string> random;
  for (const drills::ExternalObject& object : application.externals)
    if (object.kind == kind && object.file.empty() && object.content.empty()) random.push_back(object.name);
  if (!random.empty())
    note(fmt::format("These external {0}s got a random value: {1}. --{0} NAME=FILE gives one its own.", kind,
                     text::enumerate(random)));
}

/// Checks that the files of secrets and configs exist. The Docker client would fail only after all engines have booted.
void Describer::check_files_of_objects() const {
  if (!inputs.size) return;
  for (const drills::Deployment& deployment : application.deployments) {
    if (deployment.files.size() > 1) continue;  // A later file may name another path.
    const std::optional<stackfile::StackFile> file = stackfile::read_stack_file(deployment.files[0].text, "").stack;
    if (!file) continue;
    for (const auto& [kind, objects] : {std::pair{"secret", &file->secrets}, std::pair{"config", &file->configs}})
      for (const stackfile::StackObject& object : *objects) {
        if (!object.from_file || object.file.has_variable()) continue;
        const std::string path = text::path_from(deployment.folder, *object.file);
        if (const model::FileFound found = inputs.size(path); !found.bytes)
          refuse(fmt::format("the {} {} needs the file {}, and {}", kind, object.key, path,
                             found.barred.empty() ? "there is no such file" : found.barred));
      }
  }
}

void Describer::add_clients(const ApplicationQuestion& question) const {
  application.write = question.write;
  application.read = question.read;
  application.wait_s = question.wait_s;
  if (question.probe.empty()) return;
  drills::ProbeReading reading = drills::read_probe(question.probe, facts.stack);
  if (!reading.probe) planned.errors.push_back({model::Asking::probe, question.probe, std::move(reading.error)});
  application.probe = std::move(reading.probe);
  note(std::move(reading.note));
}

void Describer::note_assumptions() const {
  if (!facts.cluster.has_layout())
    note(fmt::format("No nodes were given, so these were made up: {}.", names_of_engines(planned.plan)));
  note(drills::assume_labels(facts.cluster, facts.stack, planned.plan.engines));
  if (const std::vector<std::string>& empty = facts.cluster.compose_source.empty_variables; !empty.empty())
    note(fmt::format("These variables were empty: {}. --env-file or --interpolate gives them values.",
                     text::enumerate(empty)));
}

}  // namespace

std::string names_of_engines(const drills::RehearsalPlan& plan) {
  std::vector<std::string> names;
  for (const drills::RehearsedEngine& engine : plan.engines) names.push_back(engine.name);
  return text::enumerate(names);
}

// The services are read once more, with another spelling of the same folder.
std::set<std::string> paths_from_working_folder(std::string_view text, std::string_view file,
                                                model::InputFiles inputs) {
  const std::string mark = "/./.";
  inputs.variables->at("PWD").insert(0, mark);
  const Opened opened = open_layout(text, file, inputs);
  std::set<std::string> paths;
  if (!opened.cluster) return paths;
  const stackfile::Stack stack = stackfile::make_stack(*opened.cluster);
  const stackfile::DataPlaces places(stack);
  for (const model::Service& service : stack.services)
    for (const model::Mount& mount : service.volumes)
      if (const std::string path = places.source_of(service, mount).path; path.starts_with(mark))
        paths.insert(path.substr(mark.size()));
  return paths;
}

void describe_application(PlannedRehearsal& planned, const report::Report& report,
                          const application::Application& application, const ApplicationQuestion& question,
                          const model::InputFiles& inputs, const std::set<std::string>& also_copied) {
  const stackfile::Stack& stack = report.facts.stack;
  const bool is_named = !stack.name.empty() && stack.name != model::kUnknownStack;
  const std::string unnamed_stack = is_named ? stack.name : report.facts.cluster.name;
  drills::RehearsedApplication& rehearsed = planned.plan.application.emplace();
  rehearsed.deployments = deployments_of(report, inputs, unnamed_stack);
  rehearsed.services = drills::application_services(stack, application, unnamed_stack, also_copied);
  rehearsed.memory = drills::memory_of_tasks(stack, planned.plan.engines.size());

  const Describer describer{planned, report.facts, inputs};
  for (const model::StackSource& source : report.facts.cluster.stacks)
    if (source.needs_conversion)
      describer.refuse(fmt::format("Docker refuses {} as written. Run `swarmplan init`, and rehearse the spec",
                                   text::enumerate(model::files_of(report.facts.cluster, source))));
  describer.note_assumptions();
  describer.add_images();
  describer.add_copied();
  describer.add_externals("network", stack.networks, stack.definitions.networks);
  describer.add_externals("secret", stack.secrets, stack.definitions.secrets);
  describer.add_externals("config", stack.configs, stack.definitions.configs);
  describer.add_values(model::Asking::secret, "secret", question.secrets);
  describer.add_values(model::Asking::config, "config", question.configs);
  describer.check_files_of_objects();
  describer.add_clients(question);
}

std::vector<std::string> services_to_update(PlannedRehearsal& planned, const std::vector<std::string>& names) {
  std::vector<std::string> found_names, known;
  const std::vector<drills::ApplicationService>& services = planned.plan.application->services;
  for (const drills::ApplicationService& service : services) known.push_back(service.name);
  for (const std::string& name : names) {
    const auto found = std::ranges::find_if(
        services, [&](const drills::ApplicationService& each) { return each.name == name || each.deployed == name; });
    if (found != services.end())
      found_names.push_back(found->name);
    else
      planned.errors.push_back({model::Asking::update, name,
                                fmt::format("the stack has no such service; it has {}", text::enumerate(known))});
  }
  return found_names;
}

}  // namespace planner::pipeline
