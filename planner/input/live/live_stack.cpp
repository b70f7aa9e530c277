// stack_form_of gives each service its keys. This file adds what needs the rest of the Swarm: the keys and definitions
// of networks, volumes, secrets and configs, and variables for the values that a snapshot lacks.
#include "planner/input/live/live_stack.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/image_name.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/stack_form.hpp"

namespace planner::live {
namespace {

using Definitions = std::map<std::string, yaml::YamlValue>;  // by key

yaml::YamlValue external(const std::string& name) {
  yaml::YamlValue value = yaml::new_mapping();
  yaml::add(value, "external", yaml::new_flag(true));
  yaml::add(value, "name", literal(name));
  return value;
}

/// Returns the text under the key as the Swarm has it.
std::string text_under(const yaml::YamlValue& map, std::string_view key) {
  const yaml::YamlValue* value = map.get(key);
  return value == nullptr ? "" : docker::literal_of(value->text);
}

/// A snapshot has only the names of the options of drivers, and of a list only the entries that are no secret.
bool lacks_a_value(const Spec& options) {
  return std::any_of(options.begin(), options.end(),
                     [](const Spec& value) { return value == "" || text_at(value, "").ends_with(",omitted="); });
}

/// Returns the minor number of the oldest format that has all keys.
int format_needed(const yaml::YamlValue& value, const docker::KeyBranch* branch) {
  if (branch == nullptr) return 0;
  int format = branch->key == nullptr ? 0 : branch->key->since;
  for (const yaml::YamlField& entry : value.entries)
    format = std::max(format, format_needed(entry.value, branch->entry(entry.key)));
  for (const yaml::YamlValue& item : value.items) format = std::max(format, format_needed(item, branch->items()));
  return format;
}

class StackWriter {
 public:
  StackWriter(const Swarm& swarm, const std::string& stack) : swarm_(swarm), stack_(stack) {}

  LiveStack write();

 private:
  bool is_snapshot() const { return swarm_.api_version.empty(); }
  bool is_ours(const Spec& labels) const { return at(labels, SpecPath{std::string(model::kStackLabel)}) == stack_; }
  /// "shop_data" → "data" for what the stack made.
  std::string short_name(const std::string& name) const {
    return name.starts_with(stack_ + "_") ? name.substr(stack_.size() + 1) : name;
  }
  void miss(std::string sentence) {
    if (std::ranges::find(result_.missing, sentence) == result_.missing.end())
      result_.missing.push_back(std::move(sentence));
  }

  yaml::YamlValue service(const RunningService& running);
  void ask_for_variables(yaml::YamlValue& environment, const std::string& key);
  std::string required_variable(const std::string& words);
  void ask_for_passwords(yaml::YamlValue& value, const std::string& path);
  void name_mounts(yaml::YamlValue& written, const Spec& mounts, const std::string& key);
  yaml::YamlValue volume_definition(const Spec& mount, const std::string& key);
  yaml::YamlValue networks_by_key(yaml::YamlValue attachments, const std::string& key);
  yaml::YamlValue network_definition(const Network& network, const std::string& key);

  const Swarm& swarm_;
  const std::string& stack_;
  Definitions networks_, volumes_, secrets_, configs_;
  std::map<std::string, int> masks_;  // their number by path
  LiveStack result_;
};

/// A variable without a value is one that the snapshot left out.
void StackWriter::ask_for_variables(yaml::YamlValue& environment, const std::string& key) {
  for (yaml::YamlValue& entry : environment.items)
    if (entry.text.find('=') == std::string::npos)
      entry.text += "=" + required_variable(key + "_" + docker::literal_of(entry.text));
}

std::string StackWriter::required_variable(const std::string& words) {
  std::string variable = text::upper(words);
  for (char& c : variable)
    if (!text::is_ascii_alnum(c)) c = '_';
  if (text::is_digit(variable.front())) variable.insert(0, "_");
  result_.variables.push_back(variable);
  return "${" + variable + ":?}";
}

/// Puts a variable in place of each password that the snapshot has masked. `path` leads to the value.
void StackWriter::ask_for_passwords(yaml::YamlValue& value, const std::string& path) {
  for (yaml::YamlField& entry : value.entries) ask_for_passwords(entry.value, path + "_" + entry.key);
  for (yaml::YamlValue& item : value.items) ask_for_passwords(item, path);
  const std::size_t at = value.text.find(docker::kMask), end = at + docker::kMask.size();
  if (at == std::string::npos) return;
  const std::string variable = required_variable(fmt::format("{}_{}", path, ++masks_[path]));
  // Docker asks only for the last variable of a text, so one variable stands for all from the first mask on.
  const bool is_last =
      value.text.find(docker::kMask, end) == std::string::npos && value.text.find('$', end) == std::string::npos;
  if (!is_last)
    miss(fmt::format("{} stands for this text with its passwords: {}", result_.variables.back(),
                     text::visible_text(docker::literal_of(value.text.substr(at)))));
  value.text.replace(at, is_last ? docker::kMask.size() : std::string::npos, variable);
}

yaml::YamlValue StackWriter::volume_definition(const Spec& mount, const std::string& key) {
  const std::string name = text_at(mount, "Source");
  const Spec& options = at(mount, "VolumeOptions");
  if (!is_ours(at(options, "Labels"))) return external(name);
  yaml::YamlValue value = yaml::new_mapping();
  if (name != stack_ + "_" + key) yaml::add(value, "name", literal(name));
  add_text(value, "driver", text_at(options, "DriverConfig/Name"));
  yaml::add_if_any(value, "driver_opts", written_as(Form::options, at(options, "DriverConfig/Options")));
  yaml::add_if_any(value, "labels", written_as(Form::pairs, at(options, "Labels")));
  if (is_snapshot() && lacks_a_value(at(options, "DriverConfig/Options")))
    miss(fmt::format("Options of the driver of volume {}: a snapshot has their names alone.", key));
  return value;
}

void StackWriter::name_mounts(yaml::YamlValue& written, const Spec& mounts, const std::string& key) {
  for (std::size_t i = 0; i < std::min(written.items.size(), mounts.size()); ++i) {
    const std::string type = text_at(mounts[i], "Type"), source = short_name(text_at(mounts[i], "Source"));
    if (type == "volume") miss("What is in the volumes: it stays on the nodes where it is.");
    if (type != "volume" && type != "bind" && type != "tmpfs")
      miss(fmt::format("{}: a mount of type {}, for which see its documentation.", key, type));
    if (type != "volume" || source.empty()) continue;
    yaml::set(written.items[i], "source", literal(source));
    volumes_.emplace(source, volume_definition(mounts[i], source));
  }
}

/// A config without a file has the account of a Windows service, which the list of unknown fields names.
void name_grants(yaml::YamlValue& grants, Definitions& objects) {
  std::erase_if(grants.items, [](const yaml::YamlValue& grant) { return grant.get("target") == nullptr; });
  for (yaml::YamlValue& grant : grants.items) {
    const std::string name = text_under(grant, "source");
    const std::size_t mask = name.find(docker::kMask);  // It stands for the digest after a dash.
    const std::string key = mask == std::string::npos ? name : name.substr(0, mask - 1);
    yaml::set(grant, "source", literal(key));
    objects.emplace(key, external(name));
  }
}

yaml::YamlValue StackWriter::network_definition(const Network& network, const std::string& key) {
  const Spec& json = *network.json;
  if (!is_ours(at(json, "Labels"))) return external(network.name);
  yaml::YamlValue value = yaml::new_mapping();
  if (network.name != stack_ + "_" + key) yaml::add(value, "name", literal(network.name));
  add_text(value, "driver", text_at(json, "Driver"));
  if (at(json, "Attachable") == true) yaml::add(value, "attachable", yaml::new_flag(true));
  if (at(json, "Internal") == true) yaml::add(value, "internal", yaml::new_flag(true));
  Spec options = at(json, "Options");
  set_at(options, SpecPath{"com.docker.network.driver.overlay.vxlanid_list"}, nullptr);  // Swarm chooses these.
  yaml::add_if_any(value, "driver_opts", written_as(Form::options, options));
  yaml::add_if_any(value, "labels", written_as(Form::pairs, at(json, "Labels")));
  miss("Whether the subnets of networks were chosen by Swarm: elsewhere they may be others.");
  return value;
}

yaml::YamlValue StackWriter::networks_by_key(yaml::YamlValue attachments, const std::string& key) {
  yaml::YamlValue by_key = yaml::new_mapping();
  for (yaml::YamlValue& entry : attachments.items) {
    const auto network = std::ranges::find(swarm_.networks, text_under(entry, "id"), &Network::id);
    if (network == swarm_.networks.end()) {
      miss(fmt::format("{}: a network that the snapshot does not have.", key));
      continue;
    }
    yaml::take(entry, "id");
    // The client adds the service's own name.
    yaml::YamlValue aliases = yaml::take(entry, "aliases").value_or(yaml::new_sequence());
    if (std::erase_if(aliases.items, [&](const yaml::YamlValue& alias) { return alias.text == key; }) == 0) {
      miss(fmt::format("{0}: it lacks the alias {0} in the network {1}, which a deploy of this file adds.", key,
                       network->name));
      result_.has_all_settings = false;
    }
    yaml::add_if_any(entry, "aliases", std::move(aliases));
    const std::string own = is_ours(at(*network->json, "Labels")) ? short_name(network->name) : network->name;
    yaml::add(by_key, own, std::move(entry));
    networks_.emplace(own, network_definition(*network, own));
  }
  return by_key;
}

yaml::YamlValue StackWriter::service(const RunningService& running) {
  const std::string key = short_name(running.name);
  const Spec spec = parse_spec(running.spec_text);
  StackForm form = stack_form_of(spec);
  yaml::YamlValue& keys = form.keys;
  // The label has the image as the file spelled it, but `docker service update --image` leaves it as it was.
  if (const std::string written = text_at(spec, "Labels/com.docker.stack.image");
      docker::is_build_of(*running.image, written))
    yaml::set(keys, "image", literal(written));
  if (yaml::YamlValue* list = yaml::value_in(keys, "environment"); list != nullptr && is_snapshot())
    ask_for_variables(*list, key);
  if (yaml::YamlValue* list = yaml::value_in(keys, "volumes")) name_mounts(*list, list_at(spec, kMountsPath), key);
  if (yaml::YamlValue* list = yaml::value_in(keys, "secrets")) name_grants(*list, secrets_);
  if (yaml::YamlValue* list = yaml::value_in(keys, "configs")) name_grants(*list, configs_);
  if (yaml::YamlValue* list = yaml::value_in(keys, "networks")) *list = networks_by_key(std::move(*list), key);
  if (is_snapshot() && lacks_a_value(at(spec, "TaskTemplate/LogDriver/Options")))
    miss(fmt::format("{}: options of its log driver: a snapshot has their names alone.", key));
  if (!form.unknown.empty())
    miss(fmt::format("{}: {}, which a deploy of this file removes.", key, text::join(form.unknown, " and ")));
  result_.has_all_settings = result_.has_all_settings && form.unknown.empty();
  return std::move(keys);
}

LiveStack StackWriter::write() {
  std::set<std::string> stacks;
  Definitions services;
  for (const RunningService& running : swarm_.services) {
    if (!running.stack.empty()) stacks.insert(running.stack);
    if (running.stack == stack_) services.emplace(short_name(running.name), service(running));
  }
  result_.stacks.assign(stacks.begin(), stacks.end());
  if (services.empty()) return std::move(result_);

  result_.tree = yaml::new_mapping();
  yaml::add(result_.tree, "version", {});
  const auto add_all = [&](std::string_view key, Definitions& entries) {
    yaml::YamlValue map = yaml::new_mapping();
    for (auto& [name, value] : entries) {
      ask_for_passwords(value, name);
      yaml::add(map, docker::escape_dollars(name), std::move(value));
    }
    yaml::add_if_any(result_.tree, key, std::move(map));
  };
  add_all("services", services);
  add_all("networks", networks_);
  add_all("volumes", volumes_);
  add_all("secrets", secrets_);
  add_all("configs", configs_);
  constexpr int kFormatOfOldestClient = 9;
  const int format = std::max(kFormatOfOldestClient, format_needed(result_.tree, &docker::compose_key_tree()));
  yaml::set(result_.tree, "version", yaml::new_text(fmt::format("3.{}", format)));
  if (!secrets_.empty() || !configs_.empty())
    miss("The contents of secrets and configs: on another Swarm create them first, with these names.");
  return std::move(result_);
}

}  // namespace

LiveStack live_stack_of(const Swarm& swarm, const std::string& name) { return StackWriter(swarm, name).write(); }

}  // namespace planner::live
