#include "planner/commands/pipeline/record_services.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/substitute.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/output/scripts/label_groups.hpp"

namespace planner::pipeline {
namespace {

using deployment::RecordedStack;

/// Puts each variable in braces, which is how the script reads defaults.
std::string template_of(const model::Text& value) {
  const std::string written = docker::written_text(value);
  const std::optional<docker::Substituted> braced = docker::substitute(written, {}, docker::EmptyVariable::open);
  return braced ? braced->text : written;
}

/// A device such as //user:password@host stays out of the script.
bool is_plain_device(const model::Pair& option) {
  return option.name == "device" && option.value->find('@', option.value->find(':')) == std::string::npos;
}

std::string name_in_swarm(const RecordedStack& stack, const stackfile::StackObject& object) {
  if (object.name.is_given()) return template_of(object.name);
  return object.external ? object.key : stackfile::deployed_name(stack.name, object.key);
}

/// Docker neither asks for an external object that no service uses, nor creates such a network.
void record_objects(const stackfile::StackFile& written, RecordedStack& stack) {
  const auto add = [&](const std::string& kind, const stackfile::StackObject& object, bool used) {
    const std::string name = name_in_swarm(stack, object);
    if (object.from_file && !object.external)
      stack.objects.push_back({true, kind, name, template_of(object.file)});
    else if (used && !(kind == "network" && text::is_listed(name, " host bridge none ")))
      stack.objects.push_back({!object.external, kind, name});
  };
  std::set<std::string> networks, secrets, configs;
  for (const model::Service& service : written.services) {
    if (service.networks.empty()) networks.insert("default");
    for (const model::Attachment& each : service.networks) networks.insert(*each.name);
    for (const model::FileGrant& each : service.secrets) secrets.insert(*each.source);
    for (const model::FileGrant& each : service.configs) configs.insert(*each.source);
  }
  for (const stackfile::StackObject& each : written.networks) add("network", each, networks.erase(each.key) > 0);
  if (networks.contains("default")) add("network", {.key = "default"}, true);
  for (const stackfile::StackObject& each : written.secrets) add("secret", each, secrets.contains(each.key));
  for (const stackfile::StackObject& each : written.configs) add("config", each, configs.contains(each.key));
}

void record_files_and_volumes(const stackfile::StackFile& written, RecordedStack& stack) {
  std::set<std::string> files;
  for (const yaml::YamlField& service : stackfile::written_services(written))
    if (const yaml::YamlValue* named = service.value.get("env_file"))
      for (const yaml::YamlValue& file : named->is_scalar() ? std::span(named, 1) : std::span(named->items))
        files.insert(file.get("path") == nullptr ? file.text : file.get("path")->text);
  for (const std::string& file : files) stack.objects.push_back({false, "file", file});
  for (const stackfile::StackObject& volume : written.volumes) {
    const auto device = std::ranges::find_if(volume.driver_opts, is_plain_device);
    stack.volumes.emplace_back(
        volume.key, device == volume.driver_opts.end() ? name_in_swarm(stack, volume) : template_of(device->value));
  }
}

/// Returns the mount of the judged service that `written` has become, or null.
const model::Mount* judged_mount(const model::Service& judged, const model::Mount& written,
                                 const model::Variables& values) {
  const bool is_short = !written.short_form.empty();
  const std::optional<docker::Substituted> filled = docker::substitute(
      is_short ? written.short_form : docker::written_text(written.target), values, docker::EmptyVariable::open);
  if (!filled) return nullptr;
  const std::string text = ":" + *docker::read_text(filled->text) + ":";
  const std::size_t after_source = std::ranges::count(text, ':') > 2 ? 1 : 0;
  const auto found = std::ranges::find_if(judged.volumes, [&](const model::Mount& mount) {
    return text.find(":" + *mount.target + ":", after_source) != std::string::npos;
  });
  return found == judged.volumes.end() ? nullptr : &*found;
}

/// A mount that the verdict does not know counts as local.
std::string reach_word(const stackfile::DataPlaces& places, const model::Service& judged, const model::Mount* found) {
  using stackfile::DataReach;
  if (found == nullptr) return "local";
  model::Mount mount = *found;
  mount.read_only = false;  // Its files may have been written before.
  const DataReach of_mount = places.of(judged, mount).reach;
  const DataReach reach = of_mount == DataReach::none ? of_mount : stackfile::stated_reach(judged).value_or(of_mount);
  return reach == DataReach::none ? "no-data" : reach == DataReach::all ? "shared" : "local";
}

deployment::RecordedMount record_mount(const model::Mount& mount, std::string reach, std::string subpath) {
  if (docker::holds_variable(mount.short_form))
    return {.reach = std::move(reach), .short_form = template_of(docker::read_text(mount.short_form))};
  std::string source = template_of(mount.source);
  if (mount.type == "bind" && source.find_first_of("/.~$") != 0) source.insert(0, "./");
  return {std::move(reach), template_of(mount.target), std::move(source), std::move(subpath)};
}

}  // namespace

ServiceRecorder::ServiceRecorder(const rules::Facts& facts) : places_(facts.stack) {
  for (const scripts::LabelGroup& group : scripts::group_by_labels(facts.cluster.topology))
    for (const auto& [key, value] : group.labels) planned_labels_[key].insert(value);
  for (const model::Service& service : facts.stack.services)
    judged_[stackfile::deployed_name(facts.stack.name, service.name)] = &service;
  for (const application::Part& part : facts.application.parts)
    if (part.kind == application::PartKind::service && part.service.pinned) pinned_.insert(part.id);
  for (std::size_t i = 0; i < facts.cluster.roles.size(); ++i)
    if (const model::ServiceRole& role = facts.cluster.roles[i];
        role.store || role.server || role.proxy || role.published || role.routed)
      servers_.insert(facts.cluster.services[i].declared_name());
}

void ServiceRecorder::add(const stackfile::StackFile& written, const model::Variables& values, RecordedStack& stack) {
  record_objects(written, stack);
  record_files_and_volumes(written, stack);
  add_labels(written, stack);
  for (const model::Service& service : written.services) {
    const auto found = judged_.find(stackfile::deployed_name(stack.name, service.name));
    const model::Service& judged = found == judged_.end() ? service : *found->second;
    deployment::RecordedService recorded{service.name, template_of(service.image), role_of(judged)};
    for (const model::Text& constraint : service.constraints) recorded.constraints.push_back(template_of(constraint));
    for (const model::Mount& mount : service.volumes)
      if (!model::is_blank(mount.source) || docker::holds_variable(mount.short_form))
        recorded.mounts.push_back(record_mount(mount, reach_word(places_, judged, judged_mount(judged, mount, values)),
                                               places_.identity_of(mount).subpath));
    stack.services.push_back(std::move(recorded));
  }
}

std::vector<std::string> ServiceRecorder::labels_in_use() const {
  std::vector<std::string> labels;
  for (const auto& [key, values] : planned_labels_)
    for (const std::string& value : values)
      if (asked_labels_.contains(key)) labels.push_back(fmt::format("{}={}", key, value));
  return labels;
}

void ServiceRecorder::add_labels(const stackfile::StackFile& written, RecordedStack& stack) {
  constexpr std::string_view kLabel = "node.labels.";
  std::set<std::string> spread;
  for (const model::Service& service : written.services) {
    for (const std::string& key : service.spread())
      if (planned_labels_.contains(key)) spread.insert(key);
    for (const model::Text& constraint : service.constraints)
      if (constraint->starts_with(kLabel))
        asked_labels_.insert(constraint->substr(kLabel.size(), constraint->find_first_of(" =!") - kLabel.size()));
  }
  for (const std::string& key : spread) stack.objects.push_back({false, "label", key});
  asked_labels_.merge(spread);
}

std::vector<std::string> ServiceRecorder::role_of(const model::Service& judged) const {
  std::vector<std::string> words;
  if (judged.runs_once) words.emplace_back("once");
  if (!judged.runs_once && servers_.contains(judged.declared_name())) words.emplace_back("server");
  if (pinned_.contains(judged.declared_name())) words.emplace_back("pinned");
  if (!judged.is_global() && judged.count() == 0) words.emplace_back("off");
  return words;
}

}  // namespace planner::pipeline
