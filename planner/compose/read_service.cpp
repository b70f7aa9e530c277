// Converts a service from deploy's form to Service. Keys without a field, and variables instead of numbers, stay in
// Service::rest and are printed unchanged.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/compose/read_deploy.hpp"
#include "planner/compose/steps.hpp"
#include "planner/docker/docker_values.hpp"
#include "planner/docker/names.hpp"
#include "planner/docker/template.hpp"
#include "planner/yaml/yaml_edit.hpp"
#include "planner/yaml/yaml_scalar.hpp"

namespace planner::compose {
namespace {

struct Words {
  std::vector<std::string> words;
  bool is_shell = false;
};

Words take_words(yaml::YamlValue& tree, std::string_view key) {
  const std::optional<yaml::YamlValue> value = yaml::take(tree, key);
  Words result;
  if (!value) return result;
  result.is_shell = value->is_scalar();
  if (result.is_shell) result.words = {value->text};
  for (const yaml::YamlValue& item : value->items) result.words.push_back(item.text);
  return result;
}

/// Names without a value get it from the shell at deploy time.
void take_environment(yaml::YamlValue& tree, model::Service& service) {
  const std::optional<yaml::YamlValue> environment = yaml::take(tree, "environment");
  if (!environment) return;
  for (const yaml::YamlField& entry : environment->entries) {
    if (entry.value.is_scalar()) {
      service.env.emplace_back(entry.key, docker::docker_text(entry.value));
      continue;
    }
    yaml::YamlValue* list = yaml::value_in(tree, "environment");
    if (list == nullptr) list = &yaml::set(tree, "environment", yaml::new_sequence(entry.value));
    list->items.push_back(yaml::new_text(entry.key, entry.value));
  }
}

bool take_port(yaml::YamlValue item, model::Service& service) {
  model::PortMapping port;
  const yaml::YamlField* target = item.find("target");
  const yaml::YamlField* published = item.find("published");
  if (target == nullptr) return false;
  const std::optional<int> number = docker::docker_integer(target->value);
  if (!number) return false;
  port.target = *number;
  if (published != nullptr) {
    port.published = docker::docker_integer(published->value);
    if (!port.published) return false;
    if (*port.published == 0) port.published.reset();
  }
  if (const yaml::YamlField* protocol = item.find("protocol")) port.protocol = protocol->value.text;
  if (const yaml::YamlField* mode = item.find("mode")) port.mode = mode->value.text;
  if (docker::holds_variable(port.protocol) || docker::holds_variable(port.mode)) return false;
  service.ports.push_back(std::move(port));
  return true;
}

/// Returns false for a mount with a variable in read_only, which stays as written.
bool take_mount(yaml::YamlValue item, model::Service& service) {
  if (!item.is_mapping()) return false;
  model::Mount mount;
  const auto text = [&](std::string_view key) {
    const std::optional<yaml::YamlValue> value = yaml::take(item, key);
    return value ? value->text : std::string();
  };
  if (const yaml::YamlField* read_only = item.find("read_only");
      read_only != nullptr && docker::holds_variable(read_only->value.text))
    return false;
  mount.type = text("type");
  mount.source = text("source");
  mount.target = text("target");
  mount.read_only = docker::docker_boolean(text("read_only")) == true;
  if (!item.entries.empty()) mount.rest = std::move(item);
  service.volumes.push_back(std::move(mount));
  return true;
}

bool take_grant(Conversion& conversion, yaml::YamlValue item, const std::string& path,
                std::vector<model::FileGrant>& grants) {
  if (!item.is_mapping()) return false;
  if (const yaml::YamlField* source = item.find("source"); source == nullptr || source->value.text.empty()) {
    conversion.error(item, path, "an entry without source");
    return true;
  }
  model::FileGrant grant;
  const auto text = [&](std::string_view key) {
    const yaml::YamlField* field = item.find(key);
    return field == nullptr ? std::string() : field->value.text;
  };
  grant.source = text("source");
  grant.target = text("target");
  grant.uid = text("uid");
  grant.gid = text("gid");
  if (const yaml::YamlField* mode = item.find("mode")) {
    grant.mode = docker::docker_integer(mode->value);
    if (!grant.mode) return false;
  }
  grants.push_back(std::move(grant));
  return true;
}

/// Moves the items that `take` accepts out of the list. The others stay.
template <class Take>
void take_items(yaml::YamlValue& tree, std::string_view key, Take take_item) {
  std::optional<yaml::YamlValue> list = yaml::take(tree, key);
  if (!list) return;
  std::erase_if(list->items, [&](const yaml::YamlValue& item) { return take_item(item); });
  if (!list->items.empty()) yaml::set(tree, key, std::move(*list));
}

void take_networks(yaml::YamlValue& tree, model::Service& service) {
  yaml::YamlValue* networks = yaml::value_in(tree, "networks");
  if (networks == nullptr) return;
  for (const yaml::YamlField& entry : networks->entries) service.networks.push_back(entry.key);
  std::erase_if(networks->entries, [](const yaml::YamlField& entry) {
    return std::ranges::all_of(entry.value.entries, yaml::is_empty, &yaml::YamlField::value);
  });
  if (networks->entries.empty()) yaml::take(tree, "networks");
}

/// The first item of a list says how to run the others. Only Compose ignores a check without it.
void check_test(Conversion& conversion, const yaml::YamlValue& test, const std::string& path) {
  if (test.items.empty() || docker::holds_variable(test.items.front().text)) return;
  const std::string& kind = test.items.front().text;
  if (kind != "CMD" && kind != "CMD-SHELL" && kind != "NONE")
    return conversion.error(
        test.items.front(), path,
        fmt::format("a list must start with CMD, CMD-SHELL or NONE, not with {}: otherwise no engine "
                    "runs the check, and Swarm waits forever for its result",
                    kind),
        "write CMD as the first item, or write the command as one text, which a shell runs");
  if (kind == "CMD" && test.items.size() == 1)
    conversion.error(test.items.front(), path, "CMD without a command: it crashes the engines that run it",
                     "add the command and its arguments as further items");
}

void take_healthcheck(Conversion& conversion, yaml::YamlValue& tree, model::Service& service, const std::string& path) {
  yaml::YamlValue* given = yaml::value_in(tree, "healthcheck");
  if (given == nullptr || !given->is_mapping()) return;
  model::Healthcheck health;
  std::optional<yaml::YamlValue> test = yaml::take(*given, "test");
  const yaml::YamlField* disable = given->find("disable");
  if (test && disable != nullptr && !docker::holds_variable(disable->value.text) &&
      docker::docker_boolean(disable->value.text) == true) {
    conversion.left_out(*test, path + ".test", "disable: true is also set and takes precedence");
    test.reset();
  }
  if (test) {
    check_test(conversion, *test, path + ".test");
    if (test->is_scalar()) health.test = {"CMD-SHELL", test->text};
    for (const yaml::YamlValue& item : test->items) health.test.push_back(item.text);
  }
  health.interval = take_duration(conversion, *given, "interval", path);
  health.timeout = take_duration(conversion, *given, "timeout", path);
  health.start_period = take_duration(conversion, *given, "start_period", path);
  health.retries = take_integer(*given, "retries");
  if (given->entries.empty()) yaml::take(tree, "healthcheck");
  service.healthcheck = std::move(health);
}

void check_name(Conversion& conversion, std::string_view name, const yaml::YamlValue& tree) {
  const std::string full = conversion.stack + "_" + std::string(name);
  if (!docker::is_service_name(full))
    conversion.error(
        tree, fmt::format("services.{}", name),
        fmt::format("Swarm refuses the service name {}: it allows letters, digits, - and _, no dots, and at most {} "
                    "characters together with the stack's name",
                    full, docker::kLongestServiceName),
        "give the service another name");
}

}  // namespace

model::Service read_service(Conversion& conversion, std::string_view name, yaml::YamlValue tree) {
  const std::string path = fmt::format("services.{}", name);
  check_name(conversion, name, tree);
  model::Service service;
  service.name = name;
  service.interpolate = true;
  service.scale_written = false;
  if (const std::optional<yaml::YamlValue> image = yaml::take(tree, "image")) service.image = image->text;
  Words command = take_words(tree, "command"), entrypoint = take_words(tree, "entrypoint");
  service.command = std::move(command.words);
  service.command_is_shell = command.is_shell;
  service.entrypoint = std::move(entrypoint.words);
  service.entrypoint_is_shell = entrypoint.is_shell;
  take_environment(tree, service);
  take_items(tree, "ports", [&](const yaml::YamlValue& item) { return take_port(item, service); });
  take_items(tree, "volumes", [&](const yaml::YamlValue& item) { return take_mount(item, service); });
  take_items(tree, "secrets", [&](const yaml::YamlValue& item) {
    return take_grant(conversion, item, path + ".secrets", service.secrets);
  });
  take_items(tree, "configs", [&](const yaml::YamlValue& item) {
    return take_grant(conversion, item, path + ".configs", service.configs);
  });
  take_networks(tree, service);
  take_healthcheck(conversion, tree, service, path + ".healthcheck");
  service.stop_grace_period = take_duration(conversion, tree, "stop_grace_period", path);
  read_deploy(conversion, tree, service);
  if (!tree.entries.empty()) service.rest = std::move(tree);
  return service;
}

}  // namespace planner::compose
