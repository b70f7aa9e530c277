// Source of the names and defaults: github.com/docker/cli cli/compose/convert (service.go, volume.go, compose.go).
#include "planner/drift/planned_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <tuple>

#include "planner/docker/docker_values.hpp"
#include "planner/docker/shell_words.hpp"
#include "planner/docker/template.hpp"
#include "planner/docker/variables.hpp"
#include "planner/stackfile/read_stack_service.hpp"
#include "planner/stackfile/update_policy.hpp"
#include "planner/text/wording.hpp"

namespace planner::drift {
namespace {

constexpr int kUsualMode = 0444;

/// Of the keys of a mount besides its type, source, target and read_only.
std::optional<std::vector<std::pair<std::string, std::string>>> mount_options(const yaml::YamlValue& rest) {
  constexpr std::tuple<std::string_view, std::string_view, const char*> known[] = {
      {"bind", "propagation", "bind-propagation"},
      {"volume", "nocopy", "volume-nocopy"},
      {"tmpfs", "size", "tmpfs-size"}};
  std::vector<std::pair<std::string, std::string>> options;
  for (const yaml::YamlField& part : rest.entries)
    for (const yaml::YamlField& setting : part.value.entries) {
      const auto found = std::ranges::find_if(
          known, [&](const auto& each) { return std::get<0>(each) == part.key && std::get<1>(each) == setting.key; });
      if (found == std::end(known) || docker::holds_variable(setting.value.text)) return std::nullopt;
      options.emplace_back(std::get<2>(*found), docker::docker_text(setting.value));
    }
  return options;
}

class SettingsReader {
 public:
  SettingsReader(const stackfile::Stack& stack, const stackfile::StackService& planned, bool from_compose)
      : stack_(stack), planned_(planned), service_(planned.service), from_compose_(from_compose) {}

  PlannedSettings read();

 private:
  /// As the deploy reads it; nullopt if it has a variable.
  std::optional<std::string> known(const std::string& text) {
    std::optional<std::string> plain = service_.interpolate ? docker::without_escapes(text) : std::optional(text);
    settings_.has_variables = settings_.has_variables || !plain;
    return plain;
  }

  /// A key of the compose file that has no field in a service, such as a port with a variable.
  const yaml::YamlValue* unread(std::initializer_list<std::string_view> path) const {
    const yaml::YamlValue* here = &service_.rest;
    for (const std::string_view key : path) {
      const yaml::YamlField* field = here->find(key);
      if (field == nullptr) return nullptr;
      here = &field->value;
    }
    return here;
  }

  Stated stated(bool anything) const { return from_compose_ ? Stated::all : anything ? Stated::some : Stated::nothing; }

  Part<Texts> words(const Texts& written, bool is_shell);
  void add(Part<Values>& part, const std::string& key, const std::string* value);
  void read_environment();
  void read_labels();
  std::optional<std::string> name_of(const std::vector<yaml::YamlField>& definitions, const std::string& key,
                                     bool made_by_stack);
  void name_volume(PlannedMount& planned, const std::string& key);
  void read_mounts();
  void read_networks();
  Part<std::vector<live::DumpedGrant>> grants(const std::vector<model::FileGrant>& written,
                                              const std::vector<yaml::YamlField>& definitions);

  PlannedPolicy policy(const PolicyParts& written, std::initializer_list<std::string_view> unread_in,
                       PolicyParts deployed = {});
  void read_check();
  void read_logging();
  void read_others();

  const stackfile::Stack& stack_;
  const stackfile::StackService& planned_;
  const model::Service& service_;
  bool from_compose_;
  PlannedSettings settings_;
};

Part<Texts> SettingsReader::words(const Texts& written, bool is_shell) {
  Part<Texts> part{stated(!written.empty())};
  for (const std::string& word : written) {
    const std::optional<std::string> plain = known(word);
    if (!plain) return {};
    part.value.push_back(*plain);
  }
  if (is_shell && part.value.size() == 1) part.value = docker::split_words(part.value.front()).value_or(part.value);
  return part;
}

/// A key that has a variable may be any.
void SettingsReader::add(Part<Values>& part, const std::string& key, const std::string* value) {
  if (part.stated == Stated::nothing) part.stated = Stated::some;
  if (const std::optional<std::string> name = known(key))
    part.value[*name] = value == nullptr ? std::nullopt : known(*value);
  else
    part.stated = Stated::some;
}

void SettingsReader::read_environment() {
  settings_.environment.stated = stated(false);
  for (const auto& [name, value] : service_.env) add(settings_.environment, name, &value);
  if (const yaml::YamlValue* names = unread({"environment"}))  // whose values the shell has
    for (const yaml::YamlValue& name : names->items) add(settings_.environment, name.text, nullptr);
  for (const auto& [name, value] : planned_.deploy_env)
    add(settings_.environment, name, docker::holds_variable(value) ? nullptr : &value);
  if (unread({"env_file"}) != nullptr && settings_.environment.stated == Stated::all)
    settings_.environment.stated = Stated::some;
}

void SettingsReader::read_labels() {
  settings_.labels.stated = settings_.container_labels.stated = stated(false);
  for (const auto& [key, value] : service_.labels) add(settings_.labels, key, &value);
  if (const yaml::YamlValue* labels = unread({"labels"}))
    for (const yaml::YamlField& label : labels->entries) {
      const std::string value = docker::docker_text(label.value);
      add(settings_.container_labels, label.key, &value);
    }
}

/// `made_by_stack`: without a definition the stack makes the object; otherwise it must exist.
std::optional<std::string> SettingsReader::name_of(const std::vector<yaml::YamlField>& definitions,
                                                   const std::string& key, bool made_by_stack) {
  const auto found = std::ranges::find(definitions, key, &yaml::YamlField::key);
  const std::string scoped = stackfile::deployed_name(stack_.name, key);
  if (found == definitions.end()) return made_by_stack ? scoped : key;
  const stackfile::StackObject object = stackfile::read_object(*found);
  if (object.name) return known(object.name->text);
  return object.external ? key : scoped;
}

/// A stack's own volume has its label. `docker service update` gives a volume no other driver or labels.
void SettingsReader::name_volume(PlannedMount& planned, const std::string& key) {
  const std::vector<yaml::YamlField>& volumes = stack_.definitions.volumes;
  const std::optional<std::string> name = name_of(volumes, key, true);
  planned.mount.source = name.value_or("");
  planned.source_known = name.has_value();
  const auto definition = std::ranges::find(volumes, key, &yaml::YamlField::key);
  if (definition != volumes.end() && stackfile::read_object(*definition).external) return;
  if (planned.options) planned.options->emplace_back("volume-label", "com.docker.stack.namespace=" + stack_.name);
  if (definition == volumes.end()) return;
  for (const char* setting : {"driver", "driver_opts", "labels"})
    if (definition->value.find(setting) != nullptr) planned.options.reset();
}

void SettingsReader::read_mounts() {
  Part<std::vector<PlannedMount>>& part = settings_.mounts;
  part.stated = unread({"volumes"}) != nullptr ? Stated::some : stated(!service_.volumes.empty());
  for (const model::Mount& written : service_.volumes) {
    const std::optional<std::string> target = known(written.target), source = known(written.source);
    if (!target) {
      part.stated = Stated::some;
      continue;
    }
    PlannedMount planned{{written.type, source.value_or(""), *target, written.read_only}};
    planned.options = mount_options(written.rest);
    planned.source_known = source && !source->starts_with('.') && !source->starts_with('~');
    if (written.type == "volume" && source && !source->empty()) name_volume(planned, *source);
    part.value.push_back(std::move(planned));
  }
}

void SettingsReader::read_networks() {
  settings_.networks.stated = stated(!service_.networks.empty());
  Texts keys = service_.networks;
  if (keys.empty() && from_compose_) keys.emplace_back("default");
  for (const std::string& key : keys) {
    const std::optional<std::string> name = name_of(stack_.definitions.networks, key, true);
    if (!name) settings_.networks.stated = Stated::some;
    if (!name) continue;
    Texts& aliases = settings_.networks.value[*name];
    aliases = planned_.aliases;
    if (const yaml::YamlValue* more = unread({"networks", key, "aliases"}))
      for (const yaml::YamlValue& alias : more->items)
        if (const std::optional<std::string> plain = known(alias.text)) aliases.push_back(*plain);
  }
}

Part<std::vector<live::DumpedGrant>> SettingsReader::grants(const std::vector<model::FileGrant>& written,
                                                            const std::vector<yaml::YamlField>& definitions) {
  Part<std::vector<live::DumpedGrant>> part{stated(!written.empty())};
  for (const model::FileGrant& grant : written) {
    const std::optional<std::string> source = known(grant.source),
                                     target = known(grant.target.empty() ? grant.source : grant.target);
    const std::optional<std::string> name = source ? name_of(definitions, *source, false) : std::nullopt;
    if (name && target)
      part.value.push_back({*name, *target, grant.uid.empty() ? "0" : grant.uid, grant.gid.empty() ? "0" : grant.gid,
                            grant.mode.value_or(kUsualMode)});
    else
      part.stated = Stated::some;
  }
  return part;
}

/// The compose file keeps the parts that have a variable, and all of a health check, elsewhere.
PlannedPolicy SettingsReader::policy(const PolicyParts& written, std::initializer_list<std::string_view> unread_in,
                                     PolicyParts deployed) {
  PlannedPolicy found{{}, std::move(deployed)};
  for (const auto& [name, value] : written) found.written[name] = known(value);
  const yaml::YamlValue* more = unread(unread_in);
  if (more == nullptr) return found;
  for (const yaml::YamlField& part : more->entries) {
    std::string name = part.key;
    std::ranges::replace(name, '_', '-');
    found.written[name] = known(docker::docker_text(part.value));
  }
  return found;
}

void SettingsReader::read_check() {
  const model::Healthcheck own = service_.healthcheck.value_or(model::Healthcheck{});
  settings_.check = policy(parts_of(own), {"healthcheck"});
  Texts test = own.test;
  if (const yaml::YamlValue* disabled = unread({"healthcheck", "disable"});
      disabled && docker::docker_boolean(disabled->text) == true)
    test = {"NONE"};
  if (const yaml::YamlValue* written = unread({"healthcheck", "test"})) {
    if (written->is_scalar()) test = {"CMD-SHELL", written->text};
    for (const yaml::YamlValue& word : written->items) test.push_back(word.text);
  }
  settings_.test = words(test, false);
}

void SettingsReader::read_logging() {
  settings_.logging.stated = stated(false);
  if (const yaml::YamlValue* driver = unread({"logging", "driver"})) {
    const std::optional<std::string> name = known(driver->text);
    if (!name) settings_.logging.stated = Stated::nothing;
    settings_.logging.value.driver = name.value_or("");
  }
  if (const yaml::YamlValue* options = unread({"logging", "options"}))
    for (const yaml::YamlField& option : options->entries)
      settings_.logging.value.options[option.key] = known(docker::docker_text(option.value));
}

/// "net_admin" → "CAP_NET_ADMIN", as the client sends it.
std::string capability(const std::string& name) {
  const std::string upper = text::upper(name);
  return upper == "ALL" || upper.starts_with("CAP_") ? upper : "CAP_" + upper;
}

/// "db:10.0.0.1" → "10.0.0.1 db"
std::string host_line(const std::string& name, const std::string& address) { return address + " " + name; }

/// A number, or a soft and a hard one: "5:5".
std::string ulimit_words(const yaml::YamlValue& limit) {
  const auto part = [&](std::string_view key) {
    const yaml::YamlField* field = limit.find(key);
    return docker::docker_text(field == nullptr ? limit : field->value);
  };
  return part("soft") + ":" + part("hard");
}

void SettingsReader::read_others() {
  settings_.others.stated = stated(!service_.stop_grace_period.empty());
  auto& others = settings_.others.value;
  const auto add = [&](const std::string& key, const Texts& texts) {
    std::optional<Texts>& plain = others[key];
    plain.emplace();
    for (const std::string& each : texts) {
      const std::optional<std::string> text = known(each);
      if (!text) return plain.reset();
      if (!text->empty()) plain->push_back(*text);
    }
    std::ranges::sort(*plain);
  };
  if (!service_.stop_grace_period.empty()) add("stop_grace_period", {service_.stop_grace_period});
  for (const char* key : {"hostname", "stop_signal", "user", "working_dir"})
    if (const yaml::YamlValue* value = unread({key})) add(key, {docker::docker_text(*value)});
  for (const char* key : {"init", "read_only", "stdin_open", "tty"})
    if (const yaml::YamlValue* value = unread({key}))
      add(key, {docker::holds_variable(value->text)           ? value->text
                : docker::docker_boolean(value->text) == true ? "true"
                                                              : ""});
  if (const yaml::YamlValue* mode = unread({"deploy", "endpoint_mode"})) add("endpoint_mode", {mode->text});
  for (const char* key : {"cap_add", "cap_drop", "dns", "dns_search", "extra_hosts", "sysctls", "ulimits"}) {
    const yaml::YamlValue* value = unread({key});
    if (value == nullptr) continue;
    const std::string_view name = key;
    Texts texts;
    if (value->is_scalar()) texts.push_back(value->text);
    for (const yaml::YamlValue& item : value->items) {
      const std::size_t middle = name == "extra_hosts" ? item.text.find_first_of(":=") : std::string::npos;
      texts.push_back(middle != std::string::npos ? host_line(item.text.substr(0, middle), item.text.substr(middle + 1))
                      : name.starts_with("cap_")  ? capability(item.text)
                                                  : item.text);
    }
    for (const yaml::YamlField& entry : value->entries)
      texts.push_back(name == "ulimits"       ? entry.key + "=" + ulimit_words(entry.value)
                      : name == "extra_hosts" ? host_line(entry.key, entry.value.text)
                                              : entry.key + "=" + docker::docker_text(entry.value));
    add(key, texts);
  }
}

PlannedSettings SettingsReader::read() {
  settings_.from_compose = from_compose_;
  settings_.entrypoint = words(service_.entrypoint, service_.entrypoint_is_shell);
  settings_.command = words(service_.command, service_.command_is_shell);
  read_environment();
  read_labels();
  settings_.ports = {unread({"ports"}) == nullptr ? Stated::all : Stated::some, service_.ports};
  read_mounts();
  read_networks();
  settings_.secrets = grants(service_.secrets, stack_.definitions.secrets);
  settings_.configs = grants(service_.configs, stack_.definitions.configs);
  if (unread({"secrets"}) != nullptr) settings_.secrets.stated = Stated::some;
  if (unread({"configs"}) != nullptr || unread({"credential_spec"}) != nullptr) settings_.configs.stated = Stated::some;
  if (unread({"deploy", "resources", "limits"}) == nullptr)
    settings_.limit = {stated(service_.limit.has_value()), service_.limit.value_or(model::Resources{})};
  if (unread({"deploy", "resources", "reservations"}) == nullptr)
    settings_.reserve = {Stated::all, service_.reserve.value_or(model::Resources{})};
  read_check();
  settings_.restart = policy(parts_of(service_.restart.value_or(model::RestartPolicy{})), {"deploy", "restart_policy"});
  settings_.update = policy(parts_of(service_.update.value_or(model::UpdatePolicy{})), {"deploy", "update_config"},
                            parts_of(stackfile::update_policy(service_)));
  settings_.rollback = policy(parts_of(service_.rollback.value_or(model::UpdatePolicy{})),
                              {"deploy", "rollback_config"}, parts_of(stackfile::rollback_policy(service_)));
  read_logging();
  read_others();
  return std::move(settings_);
}

}  // namespace

PlannedSettings planned_settings(const stackfile::Stack& stack, const stackfile::StackService& service,
                                 bool from_compose) {
  return SettingsReader(stack, service, from_compose).read();
}

}  // namespace planner::drift
