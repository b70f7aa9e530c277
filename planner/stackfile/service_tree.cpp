#include "planner/stackfile/service_tree.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/docker/docker_values.hpp"
#include "planner/docker/template.hpp"
#include "planner/yaml/yaml_edit.hpp"
#include "planner/yaml/yaml_scalar.hpp"

namespace planner::stackfile {
namespace {

/// In keys too: see list_variable_names.
void double_dollars(yaml::YamlValue& value) {
  const auto escape = [](std::string& text) {
    if (text.find('$') != std::string::npos) text = docker::escape_dollars(text);
  };
  escape(value.text);
  for (yaml::YamlValue& item : value.items) double_dollars(item);
  for (yaml::YamlField& entry : value.entries) {
    escape(entry.key);
    double_dollars(entry.value);
  }
}

/// Docker splits one string like a shell and takes a list literally.
void add_words(yaml::YamlValue& map, std::string_view key, const std::vector<std::string>& words, bool is_shell) {
  if (words.empty()) return;
  yaml::add(map, key, is_shell && words.size() == 1 ? yaml::new_text(words.front()) : texts(words));
}

/// Written as a list, because docker replaces variables in list items but not in the keys of a map.
yaml::YamlValue environment(const model::Service& service) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const auto& [name, value] : service.env) list.items.push_back(yaml::new_text(name + "=" + value));
  return list;
}

yaml::YamlValue healthcheck(const model::Healthcheck& health) {
  yaml::YamlValue map = yaml::new_mapping();
  yaml::add_if_any(map, "test", texts(health.test));
  yaml::add_if_any(map, "interval", health.interval);
  yaml::add_if_any(map, "timeout", health.timeout);
  yaml::add_if_any(map, "start_period", health.start_period);
  yaml::add_if_any(map, "retries", health.retries);
  return map;
}

}  // namespace

yaml::YamlValue texts(const std::vector<std::string>& texts) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const std::string& text : texts) list.items.push_back(yaml::new_text(text));
  return list;
}

yaml::YamlValue as_docker_reads(yaml::YamlValue value) {
  const yaml::ScalarType type = value.is_scalar() ? yaml::type_of(value) : yaml::ScalarType::text;
  if (type == yaml::ScalarType::integer || type == yaml::ScalarType::real || type == yaml::ScalarType::boolean)
    value.text = docker::docker_text(value);
  for (yaml::YamlValue& item : value.items) item = as_docker_reads(std::move(item));
  for (yaml::YamlField& entry : value.entries) entry.value = as_docker_reads(std::move(entry.value));
  return value;
}

void join(yaml::YamlValue& base, yaml::YamlValue over) {
  if (yaml::is_empty(over) && !base.is_scalar()) return;
  if (base.kind != over.kind || base.is_scalar()) {
    base = std::move(over);
    return;
  }
  base.items.insert(base.items.end(), std::make_move_iterator(over.items.begin()),
                    std::make_move_iterator(over.items.end()));
  for (yaml::YamlField& entry : over.entries) {
    if (yaml::YamlValue* same = yaml::value_in(base, entry.key))
      join(*same, std::move(entry.value));
    else
      base.entries.push_back(std::move(entry));
  }
}

void finish_service(yaml::YamlValue& map, const model::Service& service) {
  if (service.rest.is_mapping()) join(map, as_docker_reads(service.rest));
  std::erase_if(map.entries,
                [](const yaml::YamlField& entry) { return yaml::is_empty(entry.value) && entry.key != "healthcheck"; });
  if (!service.interpolate) double_dollars(map);
}

void list_variable_names(yaml::YamlValue& map) {
  for (const std::string_view key : {"labels", "sysctls"}) {
    yaml::YamlValue* pairs = yaml::value_in(map, key);
    const auto has_dollar = [](const yaml::YamlField& entry) { return entry.key.find('$') != std::string::npos; };
    if (pairs == nullptr || std::ranges::none_of(pairs->entries, has_dollar)) continue;
    yaml::YamlValue list = yaml::new_sequence(*pairs);
    for (const yaml::YamlField& entry : pairs->entries)
      list.items.push_back(yaml::new_text(entry.value.text.empty() ? entry.key : entry.key + "=" + entry.value.text,
                                          entry.value));  // a variable may hold both
    *pairs = std::move(list);
  }
}

yaml::YamlValue label_map(const model::Labels& labels) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const auto& [key, value] : labels) yaml::add(map, key, yaml::new_text(value));
  return map;
}

void add_process(yaml::YamlValue& map, const model::Service& service) {
  yaml::add(map, "image", yaml::new_text(service.image));
  add_words(map, "entrypoint", service.entrypoint, service.entrypoint_is_shell);
  add_words(map, "command", service.command, service.command_is_shell);
  yaml::add_if_any(map, "environment", environment(service));
  if (service.healthcheck) yaml::add_if_any(map, "healthcheck", healthcheck(*service.healthcheck));
  yaml::add_if_any(map, "stop_grace_period", service.stop_grace_period);
}

yaml::YamlValue with_deploy_env(yaml::YamlValue map, const StackService& service) {
  if (service.deploy_env.empty()) return map;
  auto found = std::ranges::find(map.entries, "environment", &yaml::YamlField::key);
  if (found == map.entries.end()) {
    yaml::add(map, "environment", yaml::new_sequence());
    found = map.entries.end() - 1;
  }
  for (const auto& [name, value] : service.deploy_env) found->value.items.push_back(yaml::new_text(name + "=" + value));
  return map;
}

void add_mounts(yaml::YamlValue& map, const model::Service& service) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::Mount& mount : service.volumes) {
    yaml::YamlValue item = yaml::new_mapping();
    yaml::add(item, "type", yaml::new_text(mount.type));
    yaml::add_if_any(item, "source", mount.source);
    yaml::add(item, "target", yaml::new_text(mount.target));
    if (mount.read_only) yaml::add(item, "read_only", yaml::new_flag(true));
    if (mount.rest.is_mapping()) join(item, as_docker_reads(mount.rest));
    list.items.push_back(std::move(item));
  }
  yaml::add_if_any(map, "volumes", std::move(list));
}

std::string size_text(std::int64_t bytes) {
  constexpr std::int64_t kKilo = 1024;
  if (bytes % (kKilo * kKilo) == 0) return fmt::format("{}M", bytes / (kKilo * kKilo));
  return bytes % kKilo == 0 ? fmt::format("{}K", bytes / kKilo) : fmt::format("{}B", bytes);
}

std::string cpus_text(double cpus) {
  std::string text = fmt::format("{:.9f}", cpus);
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text;
}

std::vector<std::string> placeholder_lines(const StackService& service) {
  if (!service.service.placeholder) return {};
  std::vector<std::string> lines = {"A stand-in: the spec has no [services]."};
  if (service.service.interpolate) {
    lines.emplace_back("Your application: it is expected to answer HTTP on port 80 of its container.");
    return lines;
  }
  lines.emplace_back(
      "It needs no Docker socket, of which only a manager's would know a Swarm's services: ROUTES leads everything");
  lines.emplace_back("to port 80 of app. On 443 it shows a self-signed certificate until you give it a real one.");
  return lines;
}

}  // namespace planner::stackfile
