#include "planner/commands/pipeline/record_services.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/catalogue/served_product.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/substitute.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/input/stackfile/data_folder.hpp"
#include "planner/output/scripts/label_groups.hpp"
#include "planner/rules/services/passed_files.hpp"

namespace planner::pipeline {
namespace {

using deployment::RecordedStack;

/// Puts each variable in braces, which is how the script reads defaults.
std::string template_of(const model::Text& value) {
  const std::string written = docker::written_text(value);
  const std::optional<docker::Substituted> braced = docker::substitute(written, {}, docker::EmptyVariable::open);
  return braced ? braced->text : written;
}

template <class Number>
std::string template_of_number(const model::Value<Number>& number) {
  return number.has_variable() ? template_of(docker::read_text(number.written)) : std::to_string(*number);
}

/// A device such as //user:password@host stays out of the script.
bool is_plain_device(const model::Pair& option) {
  return option.name == "device" && option.value->find('@', option.value->find(':')) == std::string::npos;
}

std::string name_in_swarm(const RecordedStack& stack, const stackfile::StackObject& object) {
  if (object.name.is_given()) return template_of(object.name);
  return object.external ? object.key : stackfile::deployed_name(stack.name, object.key);
}

/// Returns what the file asks of a network, in the words in which the script reads a running one.
std::vector<std::string> settings_of_network(const stackfile::StackFile& written,
                                             const stackfile::StackObject& network) {
  std::vector<std::string> settings{"driver=" + (network.driver.is_given() ? template_of(network.driver) : "overlay")};
  for (const auto& [name, value] : network.driver_opts)  // Docker encrypts whatever the value is.
    settings.push_back(name == "encrypted" ? *name : template_of(name) + "=" + template_of(value));
  const yaml::YamlValue* all = written.root.get("networks");
  const yaml::YamlValue* own = all == nullptr ? nullptr : all->get(network.key);
  if (own == nullptr) return settings;
  for (const char* key : {"internal", "attachable"}) {
    const model::Value<bool> flag = docker::read_flag(own->get(key));
    if (flag.has_variable())
      settings.push_back(fmt::format("{}={}", key, template_of(docker::read_text(flag.written))));
    if (!flag.has_variable() && *flag) settings.push_back(fmt::format("{}=true", key));
  }
  const yaml::YamlValue* ipam = own->get("ipam");
  if (const yaml::YamlValue* ranges = ipam == nullptr ? nullptr : ipam->get("config"))
    for (const yaml::YamlValue& range : ranges->items)
      if (const yaml::YamlValue* subnet = range.get("subnet"))
        settings.push_back("subnet=" + template_of(docker::read_text(subnet)));
  return settings;
}

/// Docker neither asks for an external object that no service uses, nor creates such a network.
void record_objects(const stackfile::StackFile& written, RecordedStack& stack) {
  const auto add = [&](const std::string& kind, const stackfile::StackObject& object, bool used) {
    const std::string name = name_in_swarm(stack, object);
    if (object.from_file && !object.external)
      stack.objects.push_back({true, kind, name, template_of(object.file)});
    else if (!used || (kind == "network" && text::is_listed(name, " host bridge none ")))
      return;
    else if (kind == "network" && !object.external)
      stack.objects.push_back({true, kind, name, "", settings_of_network(written, object)});
    else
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

std::string word_of(stackfile::DataReach reach) {
  switch (reach) {
    case stackfile::DataReach::none: return "no-data";
    case stackfile::DataReach::all: return "shared";
    case stackfile::DataReach::region: return "region";
    case stackfile::DataReach::zone: return "zone";
    case stackfile::DataReach::unknown:
    case stackfile::DataReach::node: break;
  }
  return "local";
}

/// A mount that the verdict does not know counts as local.
deployment::RecordedMount reach_of(const stackfile::DataPlaces& places, const model::Service& judged,
                                   const model::Mount* found) {
  using stackfile::DataReach;
  if (found == nullptr) return {"local"};
  model::Mount mount = *found;
  mount.read_only = false;  // Its files may have been written before.
  const stackfile::MountData data = places.of(judged, mount);
  if (data.reach == DataReach::none) return {word_of(data.reach)};
  if (const std::optional<DataReach> stated = stackfile::stated_reach(judged)) return {word_of(*stated)};
  const std::string reach = word_of(data.reach);
  return {.reach = reach, .is_by_driver = reach != "local" && data.path.empty()};
}

std::string needed_path_of(const stackfile::DataPlaces& places, const model::Service& judged,
                           const model::Mount& mount) {
  using stackfile::DataReach;
  const stackfile::MountData source = places.source_of(judged, mount);
  if (source.path.empty() || catalogue::is_on_every_host(source.path)) return "";
  const bool is_written = places.of(judged, mount).reach != DataReach::none;
  const DataReach reach = is_written ? stackfile::stated_reach(judged).value_or(source.reach) : DataReach::none;
  if (source.reach == DataReach::all || reach == DataReach::all) return "shared";
  return reach == DataReach::node ? "data" : "files";
}

void record_texts(const model::Mount& mount, const stackfile::DataPlaces& places, deployment::RecordedMount& recorded) {
  if (docker::holds_variable(mount.short_form)) {
    recorded.short_form = template_of(docker::read_text(mount.short_form));
    return;
  }
  recorded.target = template_of(mount.target);
  recorded.source = template_of(mount.source);
  if (mount.type == "bind" && recorded.source.find_first_of("/.~$") != 0) recorded.source.insert(0, "./");
  recorded.subpath = places.identity_of(mount).subpath;
}

/// Returns nullopt if an env file, which Docker reads at the deploy, may set the variable.
std::optional<std::string> pgdata_of(const model::Service& service, const yaml::YamlValue& written) {
  for (const auto& [name, value] : service.env)
    if (name == "PGDATA") return value.is_given() ? template_of(value) : "${PGDATA-}";
  return written.get("env_file") == nullptr ? std::optional<std::string>("") : std::nullopt;
}

void record_scale_and_ports(const model::Service& service, deployment::RecordedService& recorded) {
  recorded.mode = template_of(service.mode);
  recorded.replicas = template_of_number(service.replicas);
  recorded.max_per_node = template_of_number(service.max_per_node);
  for (const model::PortMapping& port : service.ports)
    if (port.published.is_given())
      recorded.ports.push_back(
          {template_of_number(port.published), port.count, template_of(port.protocol), template_of(port.mode)});
}

/// A variable may choose 0 replicas or a driver. `judged` and `not_local` have the result of its value.
void record_passed_files(const stackfile::StackFile& written, std::span<const model::Service* const> judged,
                         const std::set<const model::Mount*>& not_local,
                         std::span<deployment::RecordedService> services) {
  const yaml::YamlValue* volumes = written.root.get("volumes");
  if (volumes == nullptr) return;
  const auto is_off = [&](std::size_t each) { return !judged[each]->is_global() && judged[each]->count() == 0; };
  for (rules::PassedFiles& files : rules::find_passed_files(written, {volumes->entries, {}})) {
    std::erase_if(files.suppliers, is_off);
    if (files.may_be_shared || is_off(files.user) || files.suppliers.empty() || not_local.contains(files.mount))
      continue;
    deployment::RecordedFiles recorded{*files.mount->source, {}, files.depends};
    for (const std::size_t supplier : files.suppliers) recorded.suppliers.push_back(services[supplier].key);
    services[files.user].needed_files.push_back(std::move(recorded));
  }
}

}  // namespace

ServiceRecorder::ServiceRecorder(const rules::Facts& facts) : places_(facts.stack) {
  for (const scripts::LabelGroup& group : scripts::group_by_labels(facts.cluster.topology))
    for (const auto& [key, value] : group.labels) planned_labels_[key].insert(value);
  for (const model::Service& service : facts.stack.services)
    judged_[stackfile::deployed_name(facts.stack.name, service.name)] = &service;
  for (const application::Part& part : facts.application.parts) {
    if (part.kind == application::PartKind::service && part.service.pinned) pinned_.insert(part.id);
    if (part.is_member()) members_.insert(part.id);
  }
  for (std::size_t i = 0; i < facts.cluster.roles.size(); ++i) {
    const model::ServiceRole& role = facts.cluster.roles[i];
    const std::string& name = facts.cluster.services[i].declared_name();
    if (role.store || role.server || role.proxy || role.published || role.routed) servers_.insert(name);
    if (role.store || role.server) stores_.insert(name);
  }
}

void ServiceRecorder::add(const stackfile::StackFile& written, const model::Variables& values, RecordedStack& stack) {
  record_objects(written, stack);
  record_files_and_volumes(written, stack);
  add_labels(written, stack);
  std::vector<const model::Service*> all_judged;
  std::set<const model::Mount*> not_local;
  for (std::size_t i = 0; i < written.services.size(); ++i) {
    const model::Service& service = written.services[i];
    const auto found = judged_.find(stackfile::deployed_name(stack.name, service.name));
    const model::Service& judged = found == judged_.end() ? service : *found->second;
    all_judged.push_back(&judged);
    deployment::RecordedService recorded{service.name, template_of(service.image), role_of(judged)};
    for (const model::Text& constraint : service.constraints) recorded.constraints.push_back(template_of(constraint));
    record_scale_and_ports(service, recorded);
    recorded.data_folders = data_folders_of(judged);
    if (catalogue::database_served(judged) == "PostgreSQL")
      recorded.pgdata = pgdata_of(service, stackfile::written_services(written)[i].value);
    for (const model::Mount& mount : service.volumes) {
      if (model::is_blank(mount.source) && !docker::holds_variable(mount.short_form)) continue;
      recorded.mounts.push_back(reach_of(places_, judged, judged_mount(judged, mount, values)));
      record_texts(mount, places_, recorded.mounts.back());
      const model::Mount* known = judged_mount(judged, mount, values);
      const model::Mount& resolved = known == nullptr ? mount : *known;
      recorded.mounts.back().needed_path = needed_path_of(places_, judged, resolved);
      recorded.mounts.back().may_be_file = catalogue::may_mount_file(*resolved.source, *resolved.target);
      if (places_.source_of(judged, resolved).reach != stackfile::DataReach::node) not_local.insert(&mount);
    }
    stack.services.push_back(std::move(recorded));
  }
  record_passed_files(written, all_judged, not_local, std::span(stack.services).last(written.services.size()));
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
  if (model::is_run_once(judged)) words.emplace_back("once");
  if (!model::is_run_once(judged) && servers_.contains(judged.declared_name())) words.emplace_back("server");
  if (stores_.contains(judged.declared_name())) words.emplace_back("store");
  if (stackfile::needs_same_postgres_major(judged)) words.emplace_back("postgres");
  if (pinned_.contains(judged.declared_name())) words.emplace_back("pinned");
  if (!judged.part_of.empty()) words.emplace_back("part");
  return words;
}

/// The other members of a quorum keep the data of one that is replaced.
std::vector<deployment::RecordedFolder> ServiceRecorder::data_folders_of(const model::Service& judged) const {
  const bool is_disposable = stackfile::stated_reach(judged) == stackfile::DataReach::none;
  if (is_disposable || members_.contains(judged.declared_name()) || !places_.shown_by(judged).must_last) return {};
  const stackfile::DataFolder folder = stackfile::data_folder_of(judged);
  std::vector<deployment::RecordedFolder> folders;
  for (const auto& [path, volume] : folder.needed) {
    const bool is_in_volume = !volume.empty() && catalogue::lies_under(path, volume);
    folders.push_back({path, is_in_volume ? std::string(volume) : "", folder.depends_on_release});
  }
  if (folders.empty()) folders.emplace_back();
  return folders;
}

}  // namespace planner::pipeline
