#include "planner/operations/deploy/setting_drift.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/stack_form.hpp"
#include "planner/operations/deploy/service_drift.hpp"

namespace planner::deploy {
namespace {

enum class Shown : std::uint8_t { nothing, members, values };

struct SettingWords {
  std::string_view setting, words;
  Shown shown = Shown::nothing;
};

/// Any other setting has the name that `deploy` gives it, and shows nothing.
constexpr SettingWords kSettingWords[] = {{"image", "image", Shown::values},
                                          {"deploy.mode", "mode", Shown::values},
                                          {"deploy.replicas", "replicas", Shown::values},
                                          {"ports", "ports", Shown::values},
                                          {"deploy.endpoint_mode", "endpoint_mode", Shown::values},
                                          {"deploy.resources.limits", "limits", Shown::values},
                                          {"deploy.resources.reservations", "reservations", Shown::values},
                                          {"deploy.restart_policy", "restart policy", Shown::values},
                                          {"deploy.placement.constraints", "constraints", Shown::values},
                                          {"deploy.placement.preferences", "spread", Shown::values},
                                          {"deploy.placement.max_replicas_per_node", "max_per_node", Shown::values},
                                          {"deploy.update_config", "update policy", Shown::values},
                                          {"deploy.rollback_config", "rollback policy", Shown::values},
                                          {"healthcheck", "health check"},
                                          {"environment", "environment"},
                                          {"secrets", "secret"},
                                          {"configs", "config"},
                                          {"volumes", "mount", Shown::members},
                                          {"networks", "network", Shown::members},
                                          {"labels", "container label", Shown::members},
                                          {"deploy.labels", "label", Shown::members}};

enum class Part : std::uint8_t { variable, option, other };

/// A snapshot has only the name of a variable, little of an option of a driver, and a mask for a password.
bool may_stand_for(const std::string& shown, const std::string& whole, Part part) {
  if (part == Part::variable && shown.find('=') == std::string::npos) return true;
  if (part == Part::option && (shown.empty() || shown.ends_with(",omitted="))) return true;
  return docker::matches_masked(shown, whole);
}

bool differs_only_in_masks(const Spec& shown, const Spec& whole, Part part) {
  if (shown.is_string() && whole.is_string()) return may_stand_for(text_at(shown, ""), text_at(whole, ""), part);
  if (!shown.is_structured() || shown.type() != whole.type() || shown.size() != whole.size()) return shown == whole;
  for (auto own = shown.begin(), other = whole.begin(); own != shown.end(); ++own, ++other) {
    if (shown.is_object() && own.key() != other.key()) return false;
    if (!differs_only_in_masks(*own, *other, shown.is_object() && own.key() == "Options" ? Part::option : part))
      return false;
  }
  return true;
}

/// Returns the entries of a list of mounts or networks as an object, by their targets.
Spec members_of(const Spec& value) {
  if (!value.is_array()) return value;
  Spec members = Spec::object();
  for (const Spec& item : value) members[text_at(item, "Target")] = item;
  return members;
}

/// Returns a text such as "parallelism 2, order start-first".
std::string words_of_value(const yaml::YamlValue& value) {
  std::vector<std::string> parts;
  for (const yaml::YamlValue& item : value.items) parts.push_back(words_of_value(item));
  for (const yaml::YamlField& entry : value.entries)
    parts.push_back((entry.key == "spread" ? "" : entry.key + " ") + words_of_value(entry.value));
  return value.is_scalar() ? value.text : fmt::format("{}", fmt::join(parts, ", "));
}

std::string words_of_ports(const model::Service& service) {
  std::vector<std::string> ports;
  for (const model::PortMapping& port : service.ports)
    ports.push_back(fmt::format("{}{}{}{}", port.published ? fmt::format("{}:", *port.published) : "", *port.target,
                                port.protocol == "tcp" ? "" : "/" + *port.protocol,
                                port.is_host() ? " in mode host" : ""));
  return ports.empty() ? "none" : fmt::format("{}", fmt::join(ports, ", "));
}

/// Of a mapping, it shows only the keys in which `other` differs.
std::string shown_value(const ServiceSpec& spec, const Difference& difference, Spec own, const Spec& other) {
  if (difference.setting == "image") return *spec.image;
  if (difference.setting == "deploy.mode") return size_words(spec) + (spec.is_job() ? " as a job" : "");
  if (difference.setting == "deploy.replicas") return std::to_string(spec.count());
  if (difference.setting == "ports") return words_of_ports(spec);
  const char* absent = own.is_object() && other.is_object() ? "the default" : "none";
  if (other.is_object())
    for (const auto& member : other.items())
      if (at(own, SpecPath{member.key()}) == member.value()) own.erase(member.key());
  Spec alone;
  set_at(alone, difference.path, std::move(own));
  const yaml::YamlValue keys = live::stack_form_of(std::move(alone)).keys;
  const yaml::YamlValue* value = live::value_below(keys, difference.setting);
  return value == nullptr ? absent : words_of_value(*value);
}

/// Returns true if `after` lacks a value that `before` has, at any depth.
bool lacks_part_of(const Spec& before, const Spec& after) {
  if (!before.is_object() || after.is_null()) return after.is_null() && !before.is_null();
  for (const auto& member : before.items())
    if (lacks_part_of(member.value(), at(after, SpecPath{member.key()}))) return true;
  return false;
}

class SettingDescriber {
 public:
  SettingDescriber(const RequestedStack& stack, const RequestedService& requested, const RunningService& running,
                   const Swarm& swarm)
      : stack_(stack), requested_(requested), running_(running), is_snapshot_(swarm.api_version.empty()) {}

  void add(const Difference& difference) {
    const auto is_it = [&](const SettingWords& each) {
      return live::settings_overlap(each.setting, difference.setting);
    };
    const SettingWords* known = std::ranges::find_if(kSettingWords, is_it);
    if (known == std::end(kSettingWords))
      return add_value(difference, difference.setting, *difference.before, *difference.after, Shown::nothing);
    std::string what(known->words);
    if (difference.setting != known->setting) what += " " + difference.setting.substr(known->setting.size() + 1);
    if (known->shown != Shown::members)
      return add_value(difference, what, *difference.before, *difference.after, known->shown);
    const Spec before = members_of(*difference.before), after = members_of(*difference.after);
    for (const std::string& key : live::differing_keys(before, after))
      add_value(difference, what + " " + key, at(before, SpecPath{key}), at(after, SpecPath{key}), Shown::nothing);
  }

  SettingDrift found;

 private:
  bool has_unset_variable(const Difference& difference, const Spec& after) const {
    const std::string text = difference.setting == "image" ? *requested_.image : text_of_spec(after);
    const auto names = [&](const ObjectKey& object) {
      return at(after, object.first == "secret" ? "SecretName" : "ConfigName") == object.second;
    };
    const auto is_lacking = [&](const auto& each) { return names(each.first); };
    const auto has_open_content = [&](const auto& each) {
      return names(each.first) && each.second.find(kUnsetValue) != std::string::npos;
    };
    const auto has_default = [&](const DefaultedSetting& each) {
      return each.key == requested_.key() && live::settings_overlap(each.setting, difference.setting);
    };
    return text.find(kUnsetValue) != std::string::npos || std::ranges::any_of(stack_.lacking_variables, is_lacking) ||
           std::ranges::any_of(stack_.contents, has_open_content) ||
           std::ranges::any_of(stack_.defaulted, has_default) || is_name_without_value(difference.setting);
  }

  /// Such a name takes its value from the shell.
  bool is_name_without_value(const std::string& setting) const {
    if (!setting.starts_with("environment.")) return false;
    const std::string name = setting.substr(setting.find('.') + 1);
    const auto in_files = stack_.unset_names.find(requested_.key());
    const Spec& entries = list_at(*requested_.json, "TaskTemplate/ContainerSpec/Env");
    return std::count(entries.begin(), entries.end(), name) > 0 ||
           (in_files != stack_.unset_names.end() && in_files->second.contains(name));
  }

  void add_value(const Difference& difference, const std::string& what, const Spec& before, const Spec& after,
                 Shown shown) {
    if (!seen_.insert(what).second) return;  // An image has two fields.
    if (!before.is_null() && has_unset_variable(difference, after)) return found.unset.push_back(what);
    const Part part = difference.setting.starts_with("environment.") ? Part::variable : Part::other;
    if (is_snapshot_ && differs_only_in_masks(before, after, part)) return found.masked.push_back(what);
    drift::Difference& own =
        found.differences.emplace_back(drift::Difference{drift::Kind::service, "", running_.name, what});
    found.omits_a_value = found.omits_a_value || lacks_part_of(before, after);
    own.setting = difference.setting;
    own.shows_values = shown == Shown::values;
    if (own.shows_values || !after.is_null())
      own.planned = own.shows_values ? shown_value(requested_, difference, after, before) : "set";
    if (own.shows_values || !before.is_null())
      own.live = own.shows_values  ? shown_value(running_, difference, before, after)
                 : after.is_null() ? "set"
                                   : "set otherwise";
  }

  const RequestedStack& stack_;
  const RequestedService& requested_;
  const RunningService& running_;
  bool is_snapshot_;
  std::set<std::string> seen_;
};

}  // namespace

SettingDrift find_setting_drift(const RequestedStack& stack, const RequestedService& requested,
                                const RunningService& running, const Swarm& swarm) {
  const auto is_unlisted = [&](const model::Attachment& network) {
    return !swarm.network_names.contains(*network.name);
  };
  SettingDescriber describer(stack, requested, running, swarm);
  for (const Difference& difference : differences_from_file(requested, running, swarm))
    if (difference.setting == "networks" && std::ranges::any_of(running.networks, is_unlisted))
      describer.found.masked.emplace_back("networks");
    else
      describer.add(difference);
  return std::move(describer.found);
}

std::string size_words(const model::Service& service) {
  return service.is_global() ? "one on every node" : text::counted(service.count(), "replica");
}

}  // namespace planner::deploy
