#include "planner/input/live/imported_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/docker/timing.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/spec_differences.hpp"
#include "planner/input/live/stack_form.hpp"

namespace planner::live {
namespace {

struct ImportedSetting {
  std::string_view name;
  std::string_view key = {};  // in the spec; empty if the caller writes the setting in the spec's own terms
};

constexpr ImportedSetting kImported[] = {{"image"},
                                         {"deploy.mode"},
                                         {"deploy.replicas"},
                                         {"deploy.placement"},
                                         {"deploy.resources.reservations"},
                                         {"ports", "ports"},
                                         {"deploy.restart_policy", "restart"},
                                         {"deploy.update_config", "update"},
                                         {"healthcheck", "healthcheck"},
                                         {"stop_grace_period", "stop_grace_period"}};

void drop_defaults(Spec& spec, const Spec& usual) {
  for (const auto& member : usual.items()) {
    const auto own = spec.find(member.key());
    if (own == spec.end()) continue;
    if (member.value().is_object())
      drop_defaults(*own, member.value());
    else if (*own == member.value())
      spec.erase(own);
  }
}

/// The test is a command, and may have a password. An interval in its place shows that there is a check.
void drop_test(Spec& spec) {
  const std::string check = "TaskTemplate/ContainerSpec/Healthcheck";
  if (!at(spec, check).is_object()) return;
  if (at(spec, check + "/Test") == Spec::array({"NONE"})) return set_at(spec, check, nullptr);
  set_at(spec, check + "/Test", nullptr);
  if (number_at(spec, check + "/Interval") == 0)
    set_at(spec, check + "/Interval", static_cast<std::int64_t>(docker::kCheckInterval * 1e9));
}

/// Returns "8080:80" where that says all.
yaml::YamlValue shortened_port(const yaml::YamlValue& port) {
  const auto part = [&](std::string_view key) { return port.get(key) == nullptr ? "" : port.get(key)->text; };
  if (part("published").empty() || part("mode") == "host") return port;
  const std::string protocol = part("protocol").empty() || part("protocol") == "tcp" ? "" : "/" + part("protocol");
  return yaml::new_text(part("published") + ":" + part("target") + protocol);
}

Toml toml_of(const yaml::YamlValue& value) {
  if (value.is_mapping()) {
    Entries entries;
    for (const yaml::YamlField& entry : value.entries) entries.emplace_back(entry.key, toml_of(entry.value));
    return inline_table(entries);
  }
  if (value.is_sequence()) {
    Toml items;
    for (const yaml::YamlValue& item : value.items) items += toml_of(item) + ", ";
    return "[" + items + "]";
  }
  if (value.is_text) return Toml::of(docker::literal_of(value.text));
  const Spec number = parse_spec(value.text);
  return number.is_number_float() ? Toml("{}", number.get<double>()) : Toml("{}", number_at(number, ""));
}

std::vector<std::string> settings_left_out(Spec spec, const Spec& usual) {
  for (const char* keys : {"Labels", "TaskTemplate/ContainerSpec/Labels"})
    if (written_as(Form::pairs, at(spec, keys)).items.empty()) set_at(spec, keys, nullptr);
  set_at(spec, "Name", nullptr);
  std::vector<std::string> names;
  for (const Difference& difference : differences_of(usual, comparable_spec(std::move(spec), {}))) {
    const auto is_it = [&](const auto& known) { return settings_overlap(known.name, difference.setting); };
    const auto whole = std::ranges::find_if(known_settings(), is_it);
    if (std::ranges::none_of(kImported, is_it))
      names.emplace_back(whole == known_settings().end() ? difference.setting : whole->name);
  }
  names.erase(std::unique(names.begin(), names.end()), names.end());
  return names;
}

}  // namespace

ImportedSettings imported_settings(const RunningService& service) {
  Spec spec = parse_spec(service.spec_text);
  if (!spec.is_object()) return {};
  const Spec usual = comparable_spec(Spec::object(), {});
  ImportedSettings settings{{}, settings_left_out(spec, usual)};
  if (!at(spec, "TaskTemplate/ContainerSpec/Healthcheck/Test").is_null())
    settings.left_out.emplace_back("healthcheck.test");

  drop_defaults(spec, usual);
  drop_test(spec);
  yaml::YamlValue keys = stack_form_of(std::move(spec)).keys;
  if (yaml::YamlValue* ports = yaml::value_in(keys, "ports"))
    std::ranges::transform(ports->items, ports->items.begin(), shortened_port);
  for (const ImportedSetting& setting : kImported)
    if (const yaml::YamlValue* value = setting.key.empty() ? nullptr : value_below(keys, setting.name))
      settings.entries.emplace_back(setting.key, toml_of(*value));
  return settings;
}

}  // namespace planner::live
