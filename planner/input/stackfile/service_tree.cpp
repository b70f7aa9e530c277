#include "planner/input/stackfile/service_tree.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/entry_lists.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "planner/input/stackfile/swarm_terms.hpp"

namespace planner::stackfile {
namespace {

/// `fixed` makes the tree of a value that is known and has no variable.
template <class T, class Fixed>
void add_typed(yaml::YamlValue& map, std::string_view key, const model::Value<T>& value, Fixed fixed) {
  if (value.how() == model::Given::fixed)
    yaml::add(map, key, fixed(*value)).open = value.open;
  else if (value.is_given())
    yaml::add(map, key, yaml::new_plain(value.written)).open = value.open;
}

/// An item of a list keeps the position of the one that it was read from.
yaml::YamlValue& append_item(yaml::YamlValue& list, yaml::YamlValue item, const text::SourceRange& where) {
  item.where = where;
  return list.items.emplace_back(std::move(item));
}

/// Docker splits one string like a shell and takes a list literally.
void add_words(yaml::YamlValue& map, std::string_view key, const std::vector<model::Text>& words, bool is_shell) {
  if (words.empty()) return;
  yaml::add(map, key, is_shell && words.size() == 1 ? text_value(words.front()) : texts(words));
}

/// Written as a list, because docker replaces variables in list items but not in the keys of a map. The second part of
/// it, `late`, starts at the first name without a value.
yaml::YamlValue environment(const model::Service& service, bool late) {
  yaml::YamlValue list = yaml::new_sequence();
  bool second_part = false;
  for (const auto& [name, value] : service.env) {
    second_part = second_part || is_bare(value);
    if (second_part != late) continue;
    const std::string start = docker::written_text(name);
    list.items.push_back(yaml::new_text(value.is_given() ? start + "=" + docker::written_text(value) : start));
    list.items.back().open = docker::open_item(start, value.open);
  }
  return list;
}

yaml::YamlValue healthcheck(const model::Healthcheck& health) {
  yaml::YamlValue map = yaml::new_mapping();
  yaml::add_if_any(map, "test", texts(health.test));
  add_value(map, "interval", health.interval);
  add_value(map, "timeout", health.timeout);
  add_value(map, "start_period", health.start_period);
  add_value(map, "retries", health.retries);
  return map;
}

/// How many ports from `first` on a range of the short form can hold. That form knows only the ingress mode.
std::size_t run_of_ports(const std::vector<model::PortMapping>& ports, std::size_t first) {
  const model::PortMapping& begin = ports[first];
  std::size_t count = 1;
  if (!begin.published || !begin.target || begin.mode != "ingress" || begin.is_open()) return count;
  for (int next = 1; first + count < ports.size(); ++next, ++count) {
    const model::PortMapping& port = ports[first + count];
    if (port.published != *begin.published + next || port.target != *begin.target + next || port.mode != *begin.mode ||
        port.protocol != *begin.protocol || port.is_open())
      break;
  }
  return count;
}

yaml::YamlValue port_list(const std::vector<model::PortMapping>& ports, bool late) {
  constexpr std::size_t worth_a_range = 4;
  yaml::YamlValue list = yaml::new_sequence();
  for (std::size_t i = 0; i < ports.size(); ++i) {
    const model::PortMapping& port = ports[i];
    if (port.is_open() != late) continue;
    if (const std::size_t count = run_of_ports(ports, i); count >= worth_a_range) {
      i += count - 1;
      append_item(list,
                  yaml::new_text(fmt::format("{}-{}:{}-{}/{}", *port.published, *ports[i].published, *port.target,
                                             *ports[i].target, *port.protocol)),
                  port.where);
      continue;
    }
    yaml::YamlValue& item = append_item(list, yaml::new_mapping_for(4), port.where);
    add_value(item, "target", port.target);
    add_value(item, "published", port.published);
    if (!late || port.protocol.is_given()) yaml::add(item, "protocol", text_value(port.protocol));
    if (!late || port.mode.is_given()) yaml::add(item, "mode", text_value(port.mode));
  }
  return list;
}

yaml::YamlValue mount_list(const std::vector<model::Mount>& mounts, bool late) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::Mount& mount : mounts) {
    if ((!mount.short_form.empty() || mount.open || mount.read_only.is_open()) != late) continue;
    if (!mount.short_form.empty()) {
      append_item(list, yaml::new_text(mount.short_form), mount.where).open = mount.open;
      continue;
    }
    yaml::YamlValue& item = append_item(list, yaml::new_mapping(), mount.where);
    item.open = mount.open;
    yaml::add(item, "type", text_value(mount.type));
    add_value(item, "source", mount.source);
    yaml::add(item, "target", text_value(mount.target));
    if (mount.read_only.is_open() || *mount.read_only) add_typed(item, "read_only", mount.read_only, yaml::new_flag);
    for (const yaml::YamlField& other : mount.other_keys) yaml::add(item, other.key, as_docker_reads(other.value));
  }
  return list;
}

/// Writes the mode in decimal, because readers disagree on whether 0440 is octal.
yaml::YamlValue grant_list(const std::vector<model::FileGrant>& grants, bool late) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::FileGrant& grant : grants) {
    if (grant.mode.is_open() != late) continue;
    yaml::YamlValue& item = append_item(list, yaml::new_mapping(), grant.where);
    yaml::add(item, "source", text_value(grant.source));
    add_value(item, "target", grant.target);
    add_value(item, "uid", grant.uid);
    add_value(item, "gid", grant.gid);
    add_value(item, "mode", grant.mode);
    if (grant.mode.how() == model::Given::fixed)
      item.entries.back().comment = {fmt::format("0{:o} in octal", static_cast<unsigned>(*grant.mode))};
  }
  return list;
}

}  // namespace

bool is_bare(const model::Text& value) { return !value.is_given() || (value.open && value.open->is_bare); }

yaml::YamlValue text_value(const model::Text& text) {
  yaml::YamlValue value = yaml::new_text(docker::written_text(text));
  value.open = text.open;
  return value;
}

yaml::YamlValue texts(const std::vector<model::Text>& texts) {
  yaml::YamlValue list = yaml::new_sequence();
  for (const model::Text& text : texts) list.items.push_back(text_value(text));
  return list;
}

void add_value(yaml::YamlValue& map, std::string_view key, const model::Text& text) {
  if (!model::is_blank(text) || text.open) yaml::add(map, key, text_value(text));
}

void add_value(yaml::YamlValue& map, std::string_view key, const model::Value<int>& number) {
  add_typed(map, key, number, yaml::new_integer);
}

void add_value(yaml::YamlValue& map, std::string_view key, const model::Count& number) {
  add_typed(map, key, number, yaml::new_integer);
}

void add_size(yaml::YamlValue& map, std::string_view key, const model::Count& bytes) {
  add_typed(map, key, bytes, [](std::int64_t size) { return yaml::new_text(size_text(size)); });
}

void add_cpus(yaml::YamlValue& map, std::string_view key, const model::Value<double>& cpus) {
  if (cpus.is_given())
    yaml::add(map, key, yaml::new_text(cpus.how() == model::Given::fixed ? cpus_text(*cpus) : cpus.written)).open =
        cpus.open;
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
  if (service.other_keys.is_mapping()) join(map, as_docker_reads(service.other_keys));
  yaml::YamlValue late = yaml::new_mapping();
  yaml::add_if_any(late, "environment", environment(service, true));
  yaml::add_if_any(late, "ports", port_list(service.ports, true));
  yaml::add_if_any(late, "volumes", mount_list(service.volumes, true));
  yaml::add_if_any(late, "secrets", grant_list(service.secrets, true));
  yaml::add_if_any(late, "configs", grant_list(service.configs, true));
  join(map, std::move(late));
  std::erase_if(map.entries,
                [](const yaml::YamlField& entry) { return yaml::is_empty(entry.value) && entry.key != "healthcheck"; });
}

void list_variable_names(yaml::YamlValue& map) {
  for (const std::string_view key : {"labels", "sysctls"}) {
    yaml::YamlValue* pairs = yaml::value_in(map, key);
    const auto has_dollar = [](const yaml::YamlField& entry) { return entry.key.find('$') != std::string::npos; };
    if (pairs != nullptr && std::ranges::any_of(pairs->entries, has_dollar))
      docker::make_list_of_entries(*pairs, docker::BareEntry::empty);  // A variable may hold the name and the value.
  }
}

yaml::YamlValue label_map(const std::vector<model::Pair>& labels) {
  yaml::YamlValue map = yaml::new_mapping();
  for (const auto& [key, value] : labels) yaml::add(map, docker::written_text(key), text_value(value));
  return map;
}

void add_process(yaml::YamlValue& map, const model::Service& service) {
  yaml::add(map, "image", text_value(service.image));
  add_words(map, "entrypoint", service.entrypoint, service.entrypoint_is_shell);
  add_words(map, "command", service.command, service.command_is_shell);
  yaml::add_if_any(map, "environment", environment(service, false));
  if (service.healthcheck) yaml::add_if_any(map, "healthcheck", healthcheck(*service.healthcheck));
  add_value(map, "stop_grace_period", service.stop_grace_period);
}

void add_ports(yaml::YamlValue& map, const model::Service& service) {
  yaml::add_if_any(map, "ports", port_list(service.ports, false));
}

void add_mounts(yaml::YamlValue& map, const model::Service& service) {
  yaml::add_if_any(map, "volumes", mount_list(service.volumes, false));
}

void add_grants(yaml::YamlValue& map, std::string_view key, const std::vector<model::FileGrant>& grants) {
  yaml::add_if_any(map, key, grant_list(grants, false));
}

void add_networks(yaml::YamlValue& map, const model::Service& service) {
  const std::vector<model::Attachment> networks = attachments_of(service);
  const bool only_names = service.other_keys.find("networks") == nullptr &&
                          std::ranges::all_of(networks, [](const auto& each) { return each.aliases.empty(); });
  yaml::YamlValue joined = only_names ? yaml::new_sequence() : yaml::new_mapping();
  for (const auto& [name, aliases] : networks)
    if (only_names)
      joined.items.push_back(text_value(name));
    else
      yaml::add_if_any(yaml::add(joined, docker::written_text(name), yaml::new_mapping()), "aliases", texts(aliases));
  yaml::add_if_any(map, "networks", std::move(joined));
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

std::vector<std::string> placeholder_lines(const model::Service& service) {
  if (!service.placeholder) return {};
  if (service.image.has_variable())
    return {"Placeholder for your application, because the spec has no [services]. It must answer HTTP on port 80."};
  return {"Placeholder proxy: forwards all requests to app:80.",
          "On port 443 it uses a self-signed certificate until you give it a real one."};
}

}  // namespace planner::stackfile
