// Each value that is written is taken out of the spec. So what is left at the end is exactly what the file lacks.
#include "planner/input/live/stack_form.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "planner/base/docker/template.hpp"
#include "planner/base/model/service.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/spec_nodes.hpp"

namespace planner::live {
namespace {

Spec take_at(Spec& spec, std::string_view keys) {
  Spec value = at(spec, keys);
  set_at(spec, keys, nullptr);
  return value;
}

/// `name` may lead through several mappings, as "deploy.placement.constraints" does.
void add_below(yaml::YamlValue& map, std::string_view name, yaml::YamlValue value) {
  if (value.is_null() || (!value.is_scalar() && yaml::is_empty(value))) return;
  yaml::YamlValue* parent = &map;
  for (std::size_t dot = name.find('.'); dot != std::string_view::npos; dot = name.find('.')) {
    parent = &yaml::mapping_in(*parent, name.substr(0, dot));
    name.remove_prefix(dot + 1);
  }
  yaml::add(*parent, name, std::move(value));
}

yaml::YamlValue written_number(Form form, const Spec& value) {
  if (!value.is_number() || (value == 0 && form != Form::number && form != Form::duration)) return {};
  if (value.is_number_float()) return yaml::new_real(value.get<double>());
  const auto number = value.get<std::int64_t>();
  if (form == Form::duration) return yaml::new_text(duration_text(number));
  if (form == Form::cpus) return yaml::new_text(fmt::format("{}", static_cast<double>(number) / 1e9));
  return form == Form::size ? yaml::new_text(size_text(number)) : yaml::new_integer(number);
}

/// The Engine API has "10.0.0.1 db" for "db:10.0.0.1".
std::string written_host(const std::string& entry) {
  const std::size_t blank = entry.find(' ');
  return blank == std::string::npos ? entry : entry.substr(blank + 1) + ":" + entry.substr(0, blank);
}

yaml::YamlValue written_generic_resource(const Spec& resource) {
  yaml::YamlValue entry = yaml::new_mapping();
  add_below(entry, "discrete_resource_spec.kind", written_as(Form::text, at(resource, "DiscreteResourceSpec/Kind")));
  add_below(entry, "discrete_resource_spec.value",
            written_as(Form::number, at(resource, "DiscreteResourceSpec/Value")));
  return entry;
}

yaml::YamlValue written_list(Form form, const Spec& items) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const Spec& item : list_at(items, ""))
    if (form == Form::generic_resources)
      list.items.push_back(written_generic_resource(item));
    else
      list.items.push_back(literal(form == Form::hosts ? written_host(text_at(item, "")) : text_at(item, "")));
  return list;
}

/// The client adds the labels of com.docker.stack itself.
yaml::YamlValue written_pairs(Form form, const Spec& pairs) {
  yaml::YamlValue written = form == Form::pairs ? yaml::new_sequence() : yaml::new_mapping();
  if (!pairs.is_object()) return written;
  for (const auto& pair : pairs.items())
    if (form == Form::options)
      yaml::add(written, pair.key(), literal(text_at(pair.value(), "")));
    else if (!pair.key().starts_with("com.docker.stack."))
      written.items.push_back(literal(pair.key() + "=" + text_at(pair.value(), "")));
  return written;
}

yaml::YamlValue written_ulimits(const Spec& limits) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const Spec& limit : list_at(limits, "")) {
    yaml::YamlValue& range = yaml::add(map, text_at(limit, "Name"), yaml::new_mapping());
    yaml::add(range, "soft", yaml::new_integer(number_at(limit, "Soft")));
    yaml::add(range, "hard", yaml::new_integer(number_at(limit, "Hard")));
  }
  return map;
}

yaml::YamlValue take_parts(Spec& value, std::span<const SettingPart> parts) {
  yaml::YamlValue written = value.is_array() ? yaml::new_sequence() : yaml::new_mapping();
  if (value.is_array())
    for (Spec& item : value) written.items.push_back(take_parts(item, parts));
  else
    for (const SettingPart& part : parts)
      add_below(written, part.name, written_as(part.form, take_at(value, part.keys)));
  return written;
}

/// The client gives a job as many completions as it has replicas.
void take_mode(Spec& mode, yaml::YamlValue& keys) {
  const bool is_job = mode.contains("ReplicatedJob") || mode.contains("GlobalJob");
  const bool is_global = mode.contains("Global") || mode.contains("GlobalJob");
  const Spec replicas = take_at(mode, is_job ? "ReplicatedJob/MaxConcurrent" : "Replicated/Replicas");
  if (at(mode, "ReplicatedJob/TotalCompletions") == replicas) take_at(mode, "ReplicatedJob/TotalCompletions");
  add_below(keys, "deploy.mode", yaml::new_text(model::mode_of(is_global, is_job)));
  add_below(keys, "deploy.replicas", written_as(Form::number, replicas));
}

/// The engine prints these for every service, whatever its file says.
void drop_what_the_engine_adds(Spec& spec) {
  take_at(spec, "Name");
  take_at(spec, "TaskTemplate/ForceUpdate");
  const Spec usual = comparable_spec(Spec::object(), {});
  for (const char* keys : {"TaskTemplate/Runtime", "TaskTemplate/ContainerSpec/Isolation", "EndpointSpec/Mode"})
    if (at(spec, keys) == at(usual, keys)) take_at(spec, keys);
}

void add_paths(const Spec& value, const std::string& path, std::set<std::string>& paths) {
  if (!value.is_structured()) {
    if (!value.is_null()) paths.insert(path);
    return;
  }
  for (const auto& member : value.items())
    add_paths(member.value(), value.is_array() ? path : path + (path.empty() ? "" : ".") + member.key(), paths);
}

}  // namespace

StackForm stack_form_of(Spec spec) {
  yaml::YamlValue keys = yaml::new_mapping();
  drop_what_the_engine_adds(spec);
  for (const KnownSetting& setting : known_settings()) {
    Spec value = take_at(spec, setting.keys);
    if (setting.form == Form::mode)
      take_mode(value, keys);
    else if (setting.form == Form::parts)
      add_below(keys, setting.name, take_parts(value, setting.parts));
    else
      add_below(keys, setting.name, written_as(setting.form, std::exchange(value, nullptr)));
    set_at(spec, setting.keys, std::move(value));
  }
  if (std::optional<yaml::YamlValue> deploy = yaml::take(keys, "deploy")) yaml::add(keys, "deploy", std::move(*deploy));
  std::set<std::string> unknown;
  add_paths(without_empty_values(std::move(spec)), "", unknown);
  return {std::move(keys), {unknown.begin(), unknown.end()}};
}

const yaml::YamlValue* value_below(const yaml::YamlValue& keys, std::string_view name) {
  const std::size_t dot = name.find('.');
  const yaml::YamlValue* value = keys.get(name.substr(0, dot));
  return value == nullptr || dot == std::string_view::npos ? value : value_below(*value, name.substr(dot + 1));
}

yaml::YamlValue written_as(Form form, const Spec& value) {
  switch (form) {
    case Form::text: return text_at(value, "").empty() ? yaml::YamlValue() : literal(text_at(value, ""));
    case Form::flag: return value.is_boolean() ? yaml::new_flag(value.get<bool>()) : yaml::YamlValue();
    case Form::number:
    case Form::count:
    case Form::duration:
    case Form::cpus:
    case Form::size: return written_number(form, value);
    case Form::texts:
    case Form::hosts:
    case Form::generic_resources: return written_list(form, value);
    case Form::pairs:
    case Form::options: return written_pairs(form, value);
    case Form::ulimits: return written_ulimits(value);
    case Form::parts:
    case Form::mode:
    case Form::elsewhere: break;
  }
  return {};
}

yaml::YamlValue literal(const std::string& text) { return yaml::new_text(docker::escape_dollars(text)); }

void add_text(yaml::YamlValue& map, std::string_view key, const std::string& text) {
  if (!text.empty()) yaml::add(map, key, literal(text));
}

std::string duration_text(std::int64_t nanoseconds) {
  constexpr std::pair<std::int64_t, const char*> kUnits[] = {{1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}};
  for (const auto& [size, unit] : kUnits)
    if (nanoseconds % size == 0) return fmt::format("{}{}", nanoseconds / size, unit);
  return fmt::format("{}ns", nanoseconds);
}

}  // namespace planner::live
