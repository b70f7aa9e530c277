// Moves Compose keys to the place where Swarm reads them, unless the file already has a value there.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <set>
#include <utility>

#include "planner/base/docker/arch.hpp"
#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/escapes.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/checksums.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/compose/steps.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::compose {
namespace {

struct Rewriter {
  Conversion& conversion;
  yaml::YamlValue& service;
  std::string path;
  std::vector<yaml::YamlField>& new_volumes;

  std::optional<yaml::YamlValue> take_scalar(std::string_view key);
  std::optional<yaml::YamlValue> take_settled(std::string_view key, docker::Form form = docker::Form::any);
  void put(yaml::YamlValue& map, std::string_view key, yaml::YamlValue value, std::string_view from,
           std::string_view place);
  yaml::YamlValue& resources(std::string_view part) {
    return yaml::mapping_in(yaml::mapping_in(yaml::mapping_in(service, "deploy"), "resources"), part);
  }
  void move_to_resources(std::string_view from, std::string_view part, std::string_view to);
  void rewrite_restart();
  void run_once();
  void rewrite_quota();
  void rewrite_scale();
  void rewrite_platform();
  void rewrite_entrypoint();
  void keep_hashes(std::string_view key);
  void mount_for_programs(const yaml::YamlValue& item, const std::string& target, const std::string& options);
  void rewrite_tmpfs();
  void rewrite_shared_memory();
  void copy_proxy_labels();
  void keep_braces();
  void rewrite_compose_keys();
  bool is_mounted(std::string_view target) const;
  void check_mounts();
};

/// Removes the key and returns its value. Reports a value that is not a scalar.
std::optional<yaml::YamlValue> Rewriter::take_scalar(std::string_view key) {
  std::optional<yaml::YamlValue> value = yaml::take(service, key);
  if (!value || value->is_null()) return std::nullopt;
  if (value->is_scalar()) return value;
  conversion.error(*value, fmt::format("{}.{}", path, key), "it must be a text or a number");
  return std::nullopt;
}

/// The same for a value that must be known now: the default counts. Returns nullopt if that is empty.
std::optional<yaml::YamlValue> Rewriter::take_settled(std::string_view key, docker::Form form) {
  std::optional<yaml::YamlValue> value = take_scalar(key);
  if (!value) return std::nullopt;
  conversion.use_default(*value, fmt::format("{}.{}", path, key), form);
  if (value->text.empty()) return std::nullopt;
  return value;
}

/// "on-failure", "condition: on-failure, max_attempts: 3"
std::string in_words(const yaml::YamlValue& value) {
  std::string words = value.text;
  for (const yaml::YamlField& entry : value.entries)
    words += (words.empty() ? "" : ", ") + entry.key + ": " + entry.value.text;
  return words;
}

void Rewriter::put(yaml::YamlValue& map, std::string_view key, yaml::YamlValue value, std::string_view from,
                   std::string_view place) {
  const std::string here = fmt::format("{}.{}", path, from);
  if (const yaml::YamlField* there = map.find(key)) {
    const bool same = there->value.is_scalar() && there->value.text == value.text;
    return conversion.left_out(
        value, here, fmt::format("{} {}", place, same ? "already has this value" : "is also set and takes precedence"));
  }
  conversion.rewritten(value, here, fmt::format("becomes {}: {}", place, in_words(value)));
  yaml::set(map, key, std::move(value));
}

void Rewriter::move_to_resources(std::string_view from, std::string_view part, std::string_view to) {
  std::optional<yaml::YamlValue> value = to == "pids" ? take_settled(from) : take_scalar(from);
  if (!value) return;
  if (value->text == "-1" || (value->text == "0" && !value->open)) return;  // no limit
  if (to != "pids") value->is_text = true;
  put(resources(part), to, std::move(*value), from, fmt::format("deploy.resources.{}.{}", part, to));
}

/// no, always, unless-stopped, on-failure[:TIMES]
void Rewriter::rewrite_restart() {
  const std::optional<yaml::YamlValue> value = take_settled("restart", docker::Form::restart);
  if (!value) return;
  const std::string here = path + ".restart";
  const std::string& text = value->text;
  if (docker::holds_variable(text))
    return conversion.left_out(*value, here,
                               fmt::format("the value of {} is unknown now, and Swarm's own policy applies: "
                                           "condition any; --env-file FILE or --interpolate sets it",
                                           text));
  const std::size_t colon = std::min(text.find(':'), text.size());
  const std::string condition = text.substr(0, colon);
  if (condition != "no" && condition != "false" && condition != "always" && condition != "unless-stopped" &&
      condition != "on-failure")
    return conversion.error(*value, here,
                            fmt::format("\"{}\" is not one of no, always, on-failure[:N], unless-stopped", text));
  if (conversion.as_written && condition != "on-failure")
    return;  // deploy sends nothing for no, and any is the default
  yaml::YamlValue policy = yaml::new_mapping(*value);
  const std::string_view word = condition == "on-failure"                   ? "on-failure"
                                : condition == "no" || condition == "false" ? "none"
                                                                            : "any";
  yaml::set(policy, "condition", yaml::new_text(std::string(word), *value));
  if (condition == "on-failure" && colon < text.size())
    yaml::set(policy, "max_attempts", yaml::new_plain(text.substr(colon + 1), *value));
  put(yaml::mapping_in(service, "deploy"), "restart_policy", std::move(policy), "restart", "deploy.restart_policy");
}

/// Swarm ignores depends_on, so a label keeps what it says of the awaited service.
void Rewriter::run_once() {
  yaml::YamlValue& labels = yaml::mapping_in(yaml::mapping_in(service, "deploy"), "labels");
  yaml::set(labels, model::kOnceLabel, yaml::new_text("true", service));
  conversion.rewritten(
      service, path,
      fmt::format("gets the label {}=true, because a service waits for it to finish", model::kOnceLabel));
}

/// cpu_quota is the CPU time in microseconds per cpu_period, which is 100 ms by default.
void Rewriter::rewrite_quota() {
  const std::optional<yaml::YamlValue> quota = take_settled("cpu_quota");
  const std::optional<yaml::YamlValue> period = take_settled("cpu_period");
  if (!quota) return;
  const std::optional<double> part = docker::docker_number(quota->text);
  const std::optional<double> whole = period ? docker::docker_number(period->text) : 100'000;
  if (part && *part < 0) return;
  if (!part || !whole || *whole <= 0)
    return conversion.error(*quota, path + ".cpu_quota", "quota and period must be numbers of microseconds");
  put(resources("limits"), "cpus", yaml::new_text(fmt::format("{}", *part / *whole), *quota), "cpu_quota",
      "deploy.resources.limits.cpus");
}

void Rewriter::rewrite_scale() {
  std::optional<yaml::YamlValue> value = take_scalar("scale");
  if (!value) return;
  value->is_text = false;
  put(yaml::mapping_in(service, "deploy"), "replicas", std::move(*value), "scale", "deploy.replicas");
}

/// Nodes with x86_64 run images for 386 too, and a constraint cannot accept both architectures.
void Rewriter::rewrite_platform() {
  const std::optional<yaml::YamlValue> value = take_scalar("platform");
  if (!value) return;
  const std::string here = path + ".platform";
  fix_variables(conversion, *value, docker::names_in_text(value->text), here);
  const std::optional<std::string> text =
      docker::holds_variable(value->text) ? docker::default_of(value->text) : value->text;
  const std::optional<docker::Platform> platform = text ? docker::parse_platform(*text) : std::nullopt;
  if (!platform)
    return conversion.left_out(*value, here,
                               text ? fmt::format("{} names neither an operating system nor an architecture", *text)
                                    : fmt::format("the value of {} is unknown", value->text));
  std::vector<std::string> constraints;
  if (!platform->os.empty() && platform->os != "linux") constraints.push_back("node.platform.os == " + platform->os);
  if (!platform->arch.empty() && platform->arch != "i686")
    constraints.push_back("node.platform.arch == " + platform->arch);
  if (constraints.empty()) return conversion.left_out(*value, here, "every node that can run the image satisfies it");
  yaml::YamlValue& placement = yaml::mapping_in(yaml::mapping_in(service, "deploy"), "placement");
  for (const std::string& constraint : constraints)
    add_to_list(placement, "constraints", yaml::new_text(constraint, *value));
  conversion.rewritten(*value, here,
                       fmt::format("becomes deploy.placement.constraints: {}", fmt::join(constraints, ", ")));
}

/// In Compose an empty entrypoint removes the image's entrypoint and command. Deploy ignores an empty list, but a list
/// with an empty text has the same effect.
void Rewriter::rewrite_entrypoint() {
  yaml::YamlValue* value = yaml::value_in(service, "entrypoint");
  if (value == nullptr) return;
  const bool empty = value->is_sequence()
                         ? value->items.empty()
                         : value->is_scalar() && value->text.find_first_not_of(" \t\n") == std::string::npos;
  if (!empty) return;
  fix_value(conversion, *value, path + ".entrypoint");
  yaml::YamlValue list = yaml::new_sequence(*value);
  list.items.push_back(yaml::new_text("", *value));
  conversion.rewritten(*value, path + ".entrypoint",
                       "becomes [\"\"]: docker stack deploy ignores an empty one and keeps the image's");
  *value = std::move(list);
}

/// Compose keeps a word that begins with #, but deploy takes it for the start of a comment.
void Rewriter::keep_hashes(std::string_view key) {
  yaml::YamlValue* line = yaml::value_in(service, key);
  if (line == nullptr || !line->is_scalar()) return;
  std::string kept = docker::escape_hashes(line->text, {});
  if (kept == line->text || !docker::split_words(kept)) return;  // Compose refuses a quote that does not close.
  line->text = std::move(kept);
  if (const auto open = line->open)
    set_open_parts(conversion, *line,
                   docker::parts_in(docker::escape_hashes(docker::print_template(open->parts), open->scope->known)));
  conversion.rewritten(*line, fmt::format("{}.{}", path, key),
                       "a word that begins with # is escaped: docker stack deploy would cut the command there");
}

/// Swarm mounts every tmpfs with noexec, but a local volume of the type tmpfs takes any option. Its name gives each
/// task its own. Volumes stay on their nodes, so only tasks that overlap in an update get a new name each time.
void Rewriter::mount_for_programs(const yaml::YamlValue& item, const std::string& target, const std::string& options) {
  const yaml::YamlValue* order = &service;
  for (const char* key : {"deploy", "update_config", "order"}) order = order == nullptr ? nullptr : order->get(key);
  const char* task = order == nullptr || order->text == "stop-first" ? "{{.Task.Slot}}" : "{{.Task.ID}}";
  const std::string key = "tmpfs-" + text::hash_of(path + target + options).substr(0, 8);
  yaml::YamlValue volume = yaml::new_mapping(item), mount = yaml::new_mapping(item);
  yaml::set(volume, "name", yaml::new_text(fmt::format("{{{{.Service.Name}}}}-{}-{}", key, task), item));
  yaml::YamlValue& driver = yaml::mapping_in(volume, "driver_opts");
  for (const char* name : {"type", "device"}) yaml::set(driver, name, yaml::new_text("tmpfs", item));
  yaml::set(driver, "o", yaml::new_text("nosuid,nodev," + options, item));
  new_volumes.push_back({key, item.where, std::move(volume)});

  yaml::set(mount, "type", yaml::new_text("volume", item));
  yaml::set(mount, "source", yaml::new_text(key, item));
  yaml::set(mount, "target", yaml::new_text(target, item));
  yaml::set(yaml::mapping_in(mount, "volume"), "nocopy", yaml::new_plain("true", item));
  add_to_list(service, "volumes", std::move(mount));
  conversion.rewritten(item, path + ".tmpfs",
                       fmt::format("becomes the volume {} in memory, because a tmpfs of Swarm runs no programs", key));
}

void Rewriter::rewrite_tmpfs() {
  const std::optional<yaml::YamlValue> value = yaml::take(service, "tmpfs");
  if (!value) return;
  for (const yaml::YamlValue& item : value->items) {
    const std::vector<std::string> parts = docker::split_template(item.text, ':');
    if (!item.text.starts_with('/') && !docker::holds_variable(item.text)) {
      conversion.lost(item, path + ".tmpfs",
                      fmt::format("\"{}\" is not an absolute path: engines refuse the mount", item.text),
                      fmt::format("the tmpfs {} of {}", item.text, path));
      continue;
    }
    yaml::YamlValue options = yaml::new_text(parts.size() > 1 ? parts[1] : "", item);
    conversion.use_default(options, path + ".tmpfs");
    if (std::ranges::count(docker::split_options(options.text), "exec") > 0) {
      mount_for_programs(item, parts[0], options.text);
      continue;
    }
    yaml::YamlValue mount = yaml::new_mapping(item);
    yaml::set(mount, "type", yaml::new_text("tmpfs", item));
    yaml::set(mount, "target", yaml::new_text(parts[0], item));
    std::string lost;
    for (const std::string& option : docker::split_options(options.text)) {
      const std::optional<std::int64_t> size =
          option.starts_with("size=") ? docker::docker_size(option.substr(5)) : std::nullopt;
      if (size)
        yaml::set(yaml::mapping_in(mount, "tmpfs"), "size", yaml::new_plain(fmt::format("{}", *size), item));
      else if (!text::is_listed(option, " nodev noexec nosuid rw "))  // Every tmpfs of Swarm has these.
        lost += (lost.empty() ? "" : ", ") + option;
    }
    if (!lost.empty())
      conversion.lost(item, path + ".tmpfs", fmt::format("the options {}, which Swarm does not have", lost),
                      fmt::format("{} on the tmpfs {} of {}", lost, parts[0], path));
    conversion.rewritten(item, path + ".tmpfs", "becomes volumes: type: tmpfs");
    add_to_list(service, "volumes", std::move(mount));
  }
}

/// Returns the mount's path in the container as the engine compares it. Empty if it depends on a variable.
std::string place_of(const yaml::YamlValue& mount) {
  const yaml::YamlField* target = mount.find("target");
  if (target == nullptr || docker::holds_variable(target->value.text)) return {};
  return text::path_from("", docker::literal_of(target->value.text));
}

bool Rewriter::is_mounted(std::string_view target) const {
  const yaml::YamlField* volumes = service.find("volumes");
  return volumes != nullptr && std::ranges::any_of(volumes->value.items, [&](const yaml::YamlValue& mount) {
           return place_of(mount) == target;
         });
}

void Rewriter::check_mounts() {
  const yaml::YamlField* volumes = service.find("volumes");
  if (volumes == nullptr) return;
  std::set<std::string> taken;
  for (const yaml::YamlValue& mount : volumes->value.items)
    if (const std::string place = place_of(mount); !place.empty() && !taken.insert(place).second)
      conversion.error(
          mount, path + ".volumes",
          fmt::format("a second mount at {}: the engine refuses every task, \"Duplicate mount point\"", place),
          "keep one of the two");
}

void Rewriter::rewrite_shared_memory() {
  const std::optional<yaml::YamlValue> value = take_settled("shm_size");
  if (!value) return;
  const std::optional<std::int64_t> size = docker::docker_size(value->text);
  if (!size) return conversion.error(*value, path + ".shm_size", fmt::format("\"{}\" is not a size", value->text));
  if (is_mounted("/dev/shm"))
    return conversion.left_out(*value, path + ".shm_size", "a mount at /dev/shm is also set and takes precedence");
  yaml::YamlValue mount = yaml::new_mapping(*value);
  yaml::set(mount, "type", yaml::new_text("tmpfs", *value));
  yaml::set(mount, "target", yaml::new_text("/dev/shm", *value));
  yaml::set(yaml::mapping_in(mount, "tmpfs"), "size", yaml::new_plain(fmt::format("{}", *size), *value));
  add_to_list(service, "volumes", std::move(mount));
  conversion.rewritten(*value, path + ".shm_size", "becomes volumes: a tmpfs at /dev/shm");
}

/// Traefik's provider for Swarm reads the labels of services. The labels of containers stay, for its provider for
/// Docker.
void Rewriter::copy_proxy_labels() {
  const yaml::YamlField* labels = service.find("labels");
  if (labels == nullptr) return;
  std::vector<yaml::YamlField> proxy;
  for (const yaml::YamlField& label : labels->value.entries)
    if (docker::read_text(label.key)->starts_with("traefik.")) proxy.push_back(label);
  if (proxy.empty()) return;
  const yaml::YamlValue at = labels->value;
  yaml::YamlValue& of_service = yaml::mapping_in(yaml::mapping_in(service, "deploy"), "labels");
  for (yaml::YamlField& label : proxy)
    if (of_service.find(label.key) == nullptr) yaml::set(of_service, label.key, std::move(label.value));
  conversion.rewritten(at, path + ".labels",
                       "the labels of Traefik are copied to deploy.labels, where it reads them in a Swarm");
}

void Rewriter::keep_braces() {
  yaml::YamlValue* environment = yaml::value_in(service, "environment");
  if (environment == nullptr) return;
  const auto keep = [&](yaml::YamlValue& value) {
    std::string escaped = docker::escape_braces(value.text);
    if (escaped == value.text) return;
    // The deploy escapes an open text, after it has filled in the values.
    if (!value.open && docker::holds_variable(value.text)) set_open_parts(conversion, value, open_parts(value));
    value.text = std::move(escaped);
    value.is_text = true;
    conversion.rewritten(value, path + ".environment",
                         R"({{ becomes {{"{{"}}, which Swarm prints as {{: it reads templates there)");
  };
  for (yaml::YamlField& variable : environment->entries) keep(variable.value);
  for (yaml::YamlValue& variable : environment->items) keep(variable);
}

/// All that deploy ignores or refuses, and so has no meaning in a stack file.
void Rewriter::rewrite_compose_keys() {
  rewrite_quota();
  rewrite_scale();
  move_to_resources("cpus", "limits", "cpus");
  move_to_resources("mem_limit", "limits", "memory");
  move_to_resources("pids_limit", "limits", "pids");
  move_to_resources("mem_reservation", "reservations", "memory");
  rewrite_platform();
  rewrite_entrypoint();
  keep_hashes("entrypoint");
  keep_hashes("command");
  rewrite_tmpfs();
  rewrite_shared_memory();
  copy_proxy_labels();
  keep_braces();
}

}  // namespace

void rewrite_services(Conversion& conversion, yaml::YamlValue& root) {
  yaml::YamlValue* services = yaml::value_in(root, "services");
  if (services == nullptr) return;
  std::set<std::string> awaited;
  for (const yaml::YamlField& entry : services->entries)
    for (const model::Text& name : stackfile::read_awaited(entry.value)) awaited.insert(*name);
  std::vector<yaml::YamlField> new_volumes;
  for (yaml::YamlField& entry : services->entries) {
    if (!entry.value.is_mapping()) continue;
    Rewriter rewriter{conversion, entry.value, "services." + entry.key, new_volumes};
    rewriter.rewrite_restart();
    if (!conversion.as_written && awaited.contains(entry.key)) rewriter.run_once();
    if (!conversion.as_written) rewriter.rewrite_compose_keys();
    rewriter.check_mounts();
  }
  for (yaml::YamlField& volume : new_volumes) yaml::mapping_in(root, "volumes").entries.push_back(std::move(volume));
  if (!conversion.as_written) rewrite_connections(conversion, root);
}

}  // namespace planner::compose
