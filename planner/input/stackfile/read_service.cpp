// Reads a service of a stack file or a compose file. Source: github.com/docker/cli cli/compose/loader/loader.go.
#include "planner/input/stackfile/read_service.hpp"

#include <algorithm>
#include <initializer_list>

#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/short_syntax.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"

namespace planner::stackfile {
namespace {

using docker::read_text;
using model::Given;
using model::Text;

constexpr int kMostPort = 65535;

std::span<const yaml::YamlValue> items_of(const yaml::YamlValue* list) {
  return list == nullptr ? std::span<const yaml::YamlValue>() : list->items;
}

std::vector<Text> read_texts(const yaml::YamlValue* list) {
  std::vector<Text> texts;
  texts.reserve(items_of(list).size());
  for (const yaml::YamlValue& item : items_of(list))
    if (item.is_scalar()) texts.push_back(read_text(&item));
  return texts;
}

/// Reads a word whose case the client ignores. Keeps `word` if the key is missing.
void read_word(const yaml::YamlValue* value, Text& word) {
  const Text read = read_text(value);
  if (!read.is_given()) return;
  word = Text(text::lower_case(*read), read.where, read.how());
  word.written = value->text;
  word.open = value->open;
}

model::Count read_count_at_key(const yaml::YamlField* field) {
  if (field == nullptr) return {};
  model::Count count = docker::read_count(&field->value);
  count.where = field->where;
  return count;
}

/// Builds the value of one field of a short form. `value` is the field as the Docker CLI parses it, and `written` is
/// its text before defaults replace variables.
template <class T>
model::Value<T> short_part(T value, const std::string& written, const Text& whole) {
  if (!docker::holds_variable(written)) return {std::move(value), whole.where};
  model::Value<T> part(std::move(value), whole.where, Given::by_default);
  part.written = written;
  return part;
}

/// Reads "8080:${PORT}", in which some variable has no default.
void read_open_port(const docker::ShortPort& written, model::PortMapping& port) {
  const auto number = [&](const docker::PortRange& range) -> model::Value<int> {
    if (range.variable.empty()) return {range.first, port.where};
    const yaml::YamlValue scalar{.kind = yaml::YamlValue::Kind::scalar, .text = range.variable, .where = port.where};
    return docker::read_int(&scalar, kMostPort);
  };
  port.target = number(written.target);
  if (written.published) port.published = number(*written.published);
  if (written.published) port.count = written.published->count();
  const yaml::YamlValue protocol{.kind = yaml::YamlValue::Kind::scalar, .text = written.protocol, .where = port.where};
  read_word(&protocol, port.protocol);
}

/// Returns false if the client refuses the text.
bool read_short_port(const Text& whole, model::PortMapping& port) {
  const std::optional<docker::ShortPort> read = docker::parse_port(*whole);
  if (!read) return false;
  port.may_be_public = !read->address.empty() && docker::is_every_address(read->address);
  if (!whole) {
    read_open_port(*read, port);
    return true;
  }
  // One variable may hold several parts: "${PORTS:-8080:80}".
  const std::optional<docker::ShortPort> written = whole.has_variable() ? docker::parse_port(whole.written) : read;
  const bool same_parts = written && written->published.has_value() == read->published.has_value();
  port.target = short_part(read->target.first, same_parts ? written->target.variable : whole.written, whole);
  port.protocol = short_part(read->protocol, same_parts ? written->protocol : whole.written, whole);
  if (!read->published) return true;
  port.published = short_part(read->published->first, same_parts ? written->published->variable : whole.written, whole);
  port.count = read->published->count();
  return true;
}

void read_ports(const yaml::YamlValue* list, std::vector<model::PortMapping>& ports) {
  ports.reserve(items_of(list).size());
  for (const yaml::YamlValue& item : items_of(list)) {
    model::PortMapping port{.where = item.where};
    if (item.is_mapping()) {
      port.target = docker::read_int(item.get("target"), kMostPort);
      port.published = docker::read_int(item.get("published"), kMostPort);
      read_word(item.get("protocol"), port.protocol);
      read_word(item.get("mode"), port.mode);
    } else if (!item.is_scalar() || !read_short_port(read_text(&item), port)) {
      continue;
    }
    if (port.published && *port.published == 0) {  // Swarm chooses the port.
      const std::string written = port.published.has_variable() ? port.published.written : "";
      port.published = {0, item.where, written.empty() ? Given::no : Given::at_deploy};
      port.published.written = written;
      port.count = 1;
    }
    ports.push_back(std::move(port));
  }
}

/// "${DATA}/web" and "./${DATA}" are paths, whatever the value is.
bool is_path(const std::string& source) {
  const std::vector<docker::VariableUse> uses = docker::variables_of(source).found;
  const std::size_t begin = !uses.empty() && uses[0].at == 0 ? uses[0].size : 0;
  return begin < source.size() && (source[begin] == '/' || (begin == 0 && (source[0] == '.' || source[0] == '~')));
}

/// Reads "${DATA}:/data", in which some variable has no default, or whose defaults the client refuses.
void read_open_mount(model::Mount& mount) {
  const std::vector<std::string> parts = docker::split_template(mount.short_form, ':');
  mount.type = Text("", mount.where, Given::at_deploy);
  mount.target = Text(mount.short_form, mount.where, Given::at_deploy);
  if (parts.size() < 2) return;
  mount.source = read_text(parts[0], mount.where);
  mount.target = read_text(parts[1], mount.where);
  if (is_path(mount.source ? docker::escape_dollars(*mount.source) : parts[0]))
    mount.type = Text("bind", mount.where, mount.source.is_assumed() ? Given::by_default : Given::fixed);
  else if (mount.source && mount.source->size() > 1)  // A single letter is a Windows drive.
    mount.type = Text("volume", mount.where, mount.source.how());
  if (const Text options = parts.size() > 2 ? read_text(parts[2]) : Text())
    mount.options = docker::split_options(*options);
}

/// Returns false if the client refuses the text for every value of its variables.
bool read_short_mount(model::Mount& mount) {
  const Text whole = read_text(mount.short_form, mount.where);
  if (std::optional<docker::ShortVolume> read = whole ? docker::parse_volume(*whole) : std::nullopt) {
    std::vector<std::string> parts;
    if (whole.has_variable()) parts = docker::split_template(whole.written, ':');
    const bool same_parts = parts.size() > 1 && read_text(parts[0]) == read->source;
    const std::string& source = same_parts ? parts[0] : whole.written;
    mount.type = short_part(std::move(read->type), source, whole);
    mount.source = short_part(std::move(read->source), source, whole);
    mount.target = short_part(std::move(read->target), same_parts ? parts[1] : whole.written, whole);
    mount.options = std::move(read->options);
  } else if (whole.has_variable()) {
    read_open_mount(mount);
  } else {
    return false;
  }
  mount.read_only = std::ranges::find(mount.options, "ro") != mount.options.end();
  return true;
}

void read_long_mount(const yaml::YamlValue& item, model::Mount& mount) {
  mount.type = read_text(item.get("type"));
  mount.source = read_text(item.get("source"));
  mount.target = read_text(item.get("target"));
  mount.read_only = docker::read_flag(item.get("read_only"));
  for (const yaml::YamlField& entry : item.entries) {
    if (entry.key == "type" || entry.key == "source" || entry.key == "target" || entry.key == "read_only") continue;
    mount.other_keys.push_back(entry);
  }
}

void read_mounts(const yaml::YamlValue* list, std::vector<model::Mount>& mounts) {
  mounts.reserve(items_of(list).size());
  for (const yaml::YamlValue& item : items_of(list)) {
    model::Mount& mount = mounts.emplace_back();
    mount.where = item.where;
    mount.short_form = item.text;
    mount.open = item.open;
    if (item.is_mapping())
      read_long_mount(item, mount);
    else if (!read_short_mount(mount))
      mounts.pop_back();
  }
}

void read_grants(const yaml::YamlValue* list, std::vector<model::FileGrant>& grants) {
  for (const yaml::YamlValue& item : items_of(list))
    grants.push_back({.source = read_text(item.is_scalar() ? &item : item.get("source")),
                      .target = read_text(item.get("target")),
                      .uid = read_text(item.get("uid")),
                      .gid = read_text(item.get("gid")),
                      .mode = docker::read_int(item.get("mode")),
                      .where = item.where});
}

void read_networks(const yaml::YamlValue* networks, std::vector<model::Attachment>& joined) {
  if (networks == nullptr) return;
  for (Text& name : read_texts(networks)) joined.push_back({std::move(name)});
  for (const yaml::YamlField& entry : networks->entries)
    joined.push_back({read_text(entry.key, entry.where), read_texts(entry.value.get("aliases"))});
}

/// Returns true if the words are one string, which the client splits like a shell.
bool read_words(const yaml::YamlValue* value, std::vector<Text>& words) {
  words = read_texts(value);
  if (value == nullptr || !value->is_scalar()) return false;
  words.push_back(read_text(value));
  return true;
}

model::Healthcheck read_healthcheck(const yaml::YamlValue& given) {
  model::Healthcheck health{.interval = read_text(given.get("interval")),
                            .timeout = read_text(given.get("timeout")),
                            .start_period = read_text(given.get("start_period")),
                            .retries = docker::read_int(given.get("retries"))};
  if (read_words(given.get("test"), health.test)) health.test.insert(health.test.begin(), "CMD-SHELL");
  return health;
}

void read_resources(const yaml::YamlValue* given, std::optional<model::Resources>& resources) {
  if (given == nullptr || !given->is_mapping()) return;
  resources = {docker::read_processors(given->get("cpus")), docker::read_size(given->get("memory")),
               docker::read_count(given->get("pids"))};
  for (const yaml::YamlValue& item : items_of(given->get("generic_resources")))
    if (const yaml::YamlValue* spec = item.get("discrete_resource_spec"))
      resources->generic.push_back({read_text(spec->get("kind")), docker::read_count(spec->get("value"))});
}

void read_update(const yaml::YamlField* field, std::optional<model::UpdatePolicy>& policy) {
  if (field == nullptr) return;
  const yaml::YamlValue& given = field->value;
  policy = {.parallelism = docker::read_count(given.get("parallelism")),
            .delay = read_text(given.get("delay")),
            .failure_action = read_text(given.get("failure_action")),
            .monitor = read_text(given.get("monitor")),
            .order = read_text(given.get("order")),
            .max_failure_ratio = docker::read_real(given.get("max_failure_ratio")),
            .where = field->where};
}

void read_deploy(const yaml::YamlValue& deploy, model::Service& service) {
  if (Text mode = read_text(deploy.get("mode")); mode.is_given()) service.mode = std::move(mode);
  if (const yaml::YamlField* replicas = deploy.find("replicas")) service.replicas = read_count_at_key(replicas);
  read_word(deploy.get("endpoint_mode"), service.endpoint_mode);
  service.labels = read_pairs(deploy.get("labels"));
  if (const yaml::YamlValue* placement = deploy.get("placement")) {
    service.constraints = read_texts(placement->get("constraints"));
    for (const yaml::YamlValue& item : items_of(placement->get("preferences")))
      if (Text spread = read_text(item.get("spread")); spread.is_given())
        service.preferences.push_back(std::move(spread));
    service.spread_written = placement->get("preferences") != nullptr;
    service.max_per_node = docker::read_count(placement->get("max_replicas_per_node"));
  }
  if (const yaml::YamlValue* resources = deploy.get("resources")) {
    read_resources(resources->get("limits"), service.limit);
    read_resources(resources->get("reservations"), service.reserve);
  }
  read_update(deploy.find("update_config"), service.update);
  read_update(deploy.find("rollback_config"), service.rollback);
  if (const yaml::YamlField* restart = deploy.find("restart_policy"))
    service.restart = {.condition = read_text(restart->value.get("condition")),
                       .delay = read_text(restart->value.get("delay")),
                       .window = read_text(restart->value.get("window")),
                       .max_attempts = read_count_at_key(restart->value.find("max_attempts")),
                       .where = restart->where};
}

/// Reads `restart: on-failure[:TIMES]`, which the client obeys if there is no deploy.restart_policy.
void read_restart(const yaml::YamlField& field, model::Service& service) {
  const Text restart = read_text(&field.value);
  constexpr std::string_view limited = "on-failure:";
  if (restart != "on-failure" && !restart->starts_with(limited)) return;
  service.restart = {.condition = {"on-failure", restart.where, restart.how()}, .where = field.where};
  if (restart == "on-failure") return;
  const yaml::YamlField times{field.key, field.where, yaml::new_plain(restart->substr(limited.size()))};
  service.restart->max_attempts = read_count_at_key(&times);
}

void remove_keys(yaml::YamlValue& map, std::initializer_list<std::string_view> keys) {
  std::erase_if(map.entries,
                [&](const yaml::YamlField& entry) { return std::ranges::find(keys, entry.key) != keys.end(); });
}

}  // namespace

std::vector<model::Pair> read_pairs(const yaml::YamlValue* pairs) {
  std::vector<model::Pair> result;
  if (pairs == nullptr) return result;
  result.reserve(pairs->entries.size() + pairs->items.size());
  for (const auto& [key, where, value, comment] : pairs->entries) {
    result.push_back(
        {read_text(key, where), value.is_scalar() ? read_text(docker::docker_text(value), value.where) : Text()});
    result.back().value.open = value.open;
  }
  for (const yaml::YamlValue& item : pairs->items) {
    if (!item.is_scalar()) continue;
    std::size_t equals = std::min(item.text.find('='), item.text.size());
    if (item.text.rfind("${", equals) != std::string::npos) equals = docker::split_template(item.text, '=')[0].size();
    result.push_back({read_text(item.text.substr(0, equals), item.where),
                      equals < item.text.size() ? read_text(item.text.substr(equals + 1), item.where) : Text()});
  }
  return result;
}

std::vector<std::string> read_depends_on(const yaml::YamlValue& service) {
  std::vector<std::string> names;
  for (const std::string_view key : {"depends_on", "links"}) {
    const yaml::YamlValue* list = service.get(key);
    if (list == nullptr) continue;
    for (const yaml::YamlValue& item : list->items) names.push_back(item.text.substr(0, item.text.find(':')));
    for (const yaml::YamlField& entry : list->entries) names.push_back(entry.key);
  }
  return names;
}

std::vector<Text> read_awaited(const yaml::YamlValue& service) {
  std::vector<Text> names;
  if (const yaml::YamlValue* needs = service.get("depends_on"))
    for (const yaml::YamlField& entry : needs->entries)
      if (read_text(entry.value.get("condition")) == "service_completed_successfully")
        names.emplace_back(entry.key, entry.where);
  return names;
}

model::Service read_service(const yaml::YamlField& entry) {
  model::Service service;
  // Many messages contain the name, and `docker stack deploy` refuses a longer one.
  service.name = text::shortened(entry.key);
  service.where = service.mode.where = service.replicas.where = entry.where;
  const yaml::YamlValue& value = entry.value;
  if (!value.is_mapping()) {
    service.image = Text("", entry.where);  // This avoids a second report, for a missing image.
    return service;
  }
  service.image = read_text(value.get("image"));
  service.command_is_shell = read_words(value.get("command"), service.command);
  service.entrypoint_is_shell = read_words(value.get("entrypoint"), service.entrypoint);
  service.env = read_pairs(value.get("environment"));
  service.working_dir = read_text(value.get("working_dir"));
  if (const yaml::YamlValue* health = value.get("healthcheck")) service.healthcheck = read_healthcheck(*health);
  service.stop_grace_period = read_text(value.get("stop_grace_period"));
  read_ports(value.get("ports"), service.ports);
  read_networks(value.get("networks"), service.networks);
  read_mounts(value.get("volumes"), service.volumes);
  read_grants(value.get("secrets"), service.secrets);
  read_grants(value.get("configs"), service.configs);
  service.depends_on = read_depends_on(value);
  service.awaited = read_awaited(value);
  if (const yaml::YamlValue* deploy = value.get("deploy")) read_deploy(*deploy, service);
  if (const yaml::YamlField* restart = value.find("restart"); restart != nullptr && !service.restart)
    read_restart(*restart, service);
  return service;
}

yaml::YamlValue other_keys_of(yaml::YamlValue service) {
  remove_keys(service, {"image", "command", "entrypoint", "environment", "stop_grace_period", "ports", "volumes",
                        "secrets", "configs", "deploy", "restart"});
  if (yaml::YamlValue* health = yaml::value_in(service, "healthcheck")) {
    remove_keys(*health, {"test", "interval", "timeout", "start_period", "retries"});
    if (health->entries.empty()) yaml::take(service, "healthcheck");
  }
  if (yaml::YamlValue* networks = yaml::value_in(service, "networks")) {
    for (yaml::YamlField& network : networks->entries) remove_keys(network.value, {"aliases"});
    std::erase_if(networks->entries, [](const yaml::YamlField& network) {
      return std::ranges::all_of(network.value.entries, yaml::is_empty, &yaml::YamlField::value);
    });
    if (networks->entries.empty()) yaml::take(service, "networks");
  }
  return service.entries.empty() ? yaml::YamlValue() : std::move(service);
}

bool is_external_object(const yaml::YamlValue& definition) {
  const yaml::YamlValue* external = definition.get("external");
  return external != nullptr && docker::docker_boolean(external->text) != false;
}

StackObject read_object(const yaml::YamlField& entry) {
  const yaml::YamlValue& value = entry.value;
  StackObject object{.key = entry.key,
                     .where = entry.where,
                     .name = read_text(value.get("name")),
                     .driver = read_text(value.get("driver")),
                     .driver_opts = read_pairs(value.get("driver_opts")),
                     .file = read_text(value.get("file"))};
  if (const yaml::YamlValue* external = value.get("external")) {
    const model::Value<bool> flag = docker::read_flag(external);
    object.external = external->is_mapping() || flag.value_or(flag.has_variable());
    object.assumed_own = flag.is_assumed() && !object.external;
    if (!object.name.is_given()) object.name = read_text(external->get("name"));
  }
  const yaml::YamlValue* file = value.get("file");
  object.from_file = file != nullptr && !(file->is_scalar() && file->text.empty());
  return object;
}

}  // namespace planner::stackfile
