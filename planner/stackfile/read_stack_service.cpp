#include "planner/stackfile/read_stack_service.hpp"

#include <algorithm>

#include "planner/docker/docker_values.hpp"
#include "planner/docker/duration.hpp"
#include "planner/docker/short_syntax.hpp"
#include "planner/docker/template.hpp"
#include "planner/stackfile/key_shapes.hpp"
#include "planner/stackfile/read_reservations.hpp"

namespace planner::stackfile {
namespace {

constexpr double kMostCount = 1e15;

std::optional<WrittenText> text_of(const yaml::YamlField* entry) {
  if (entry == nullptr || !entry->value.is_scalar()) return std::nullopt;
  return WrittenText{entry->value.text, entry->value.where};
}

/// A variable counts as its default.
std::optional<WrittenText> settled_text_of(const yaml::YamlField* entry) {
  std::optional<WrittenText> text = text_of(entry);
  if (text) text->text = docker::default_of(text->text).value_or(text->text);
  return text;
}

/// Returns nullopt for a variable, which is only known at deploy time, and for anything else that is not a whole number
/// ≥ 0.
std::optional<std::int64_t> count_of(const yaml::YamlField* entry) {
  if (entry == nullptr || !docker::is_whole_number(entry->value)) return std::nullopt;
  const double number = docker::number_of(entry->value);
  if (number < 0 || number >= kMostCount) return std::nullopt;
  return static_cast<std::int64_t>(number);
}

bool is_true(const yaml::YamlField* entry) {
  return entry != nullptr && docker::docker_boolean(entry->value.text) == true;
}

void read_labels(const yaml::YamlField* field, std::vector<StackLabel>& labels) {
  if (field == nullptr) return;
  for (const yaml::YamlField& entry : field->value.entries)
    if (entry.value.is_scalar()) labels.push_back({entry.key, entry.value.text, entry.value.where});
  for (const yaml::YamlValue& item : field->value.items) {
    if (!item.is_scalar()) continue;
    const std::size_t at = item.text.find('=');
    labels.push_back({item.text.substr(0, at), at == std::string::npos ? "" : item.text.substr(at + 1), item.where});
  }
}

void read_placement(const yaml::YamlField* field, StackFileService& service) {
  if (field == nullptr) return;
  if (const yaml::YamlField* constraints = field->value.find("constraints"))
    for (const yaml::YamlValue& item : constraints->value.items)
      if (item.is_scalar()) service.constraints.push_back({item.text, item.where});
  if (const yaml::YamlField* preferences = field->value.find("preferences"))
    for (const yaml::YamlValue& item : preferences->value.items)
      if (std::optional<WrittenText> spread = text_of(item.find("spread")))
        service.preferences.push_back(std::move(*spread));
  service.max_replicas_per_node = count_of(field->value.find("max_replicas_per_node"));
}

void read_deploy(const yaml::YamlField* field, StackFileService& service) {
  if (field == nullptr) return;
  const yaml::YamlValue& deploy = field->value;
  if (const std::optional<WrittenText> mode = text_of(deploy.find("mode"))) {
    service.mode = mode->text;
    service.mode_where = mode->where;
  }
  if (const yaml::YamlField* replicas = deploy.find("replicas")) {
    service.replicas = count_of(replicas);
    service.replicas_where = replicas->where;
    service.wanted = service.replicas ? *service.replicas : default_count(replicas->value).value_or(1);
  }
  service.reserve = read_reservations(deploy);
  service.endpoint_mode = text_of(deploy.find("endpoint_mode"));
  if (service.endpoint_mode) service.endpoint_mode->text = text::lower_case(service.endpoint_mode->text);
  if (const yaml::YamlField* update = deploy.find("update_config")) {
    service.update_config = update->where;
    service.update_order = text_of(update->value.find("order"));
  }
  if (const yaml::YamlField* restart = deploy.find("restart_policy")) {
    service.restart_condition = settled_text_of(restart->value.find("condition"));
    if (const yaml::YamlField* attempts = restart->value.find("max_attempts")) {
      service.max_attempts = count_of(attempts);
      service.max_attempts_where = attempts->where;
    }
    const std::optional<WrittenText> window = text_of(restart->value.find("window"));
    service.restart_window = window && docker::parse_docker_duration(window->text) != 0.0;
  }
  read_labels(deploy.find("labels"), service.labels);
  read_placement(deploy.find("placement"), service);
}

void read_port(const yaml::YamlValue& item, StackFileService& service) {
  std::optional<StackPort> port;
  if (item.is_scalar()) {
    if (const std::optional<docker::ShortPort> read = docker::parse_port(docker::default_of(item.text).value_or("")))
      port = StackPort{.target = read->target.first,
                       .published = read->published ? read->published->first : 0,
                       .published_last = read->published ? read->published->last : 0,
                       .protocol = read->protocol};
  } else if (item.is_mapping()) {
    const std::optional<std::int64_t> target = count_of(item.find("target"));
    const std::optional<std::int64_t> published = count_of(item.find("published"));
    constexpr std::int64_t most = 65535;
    if ((target && *target > most) || (published && *published > most)) return;
    port =
        StackPort{.target = static_cast<int>(target.value_or(0)), .published = static_cast<int>(published.value_or(0))};
    port->published_last = port->published;
    if (const std::optional<WrittenText> protocol = text_of(item.find("protocol")))
      port->protocol = text::lower_case(protocol->text);
    const std::optional<WrittenText> mode = text_of(item.find("mode"));
    port->host = mode && text::lower_case(mode->text) == "host";
  }
  if (!port) return;
  port->where = item.where;
  (docker::holds_variable(item.text) ? service.default_ports : service.ports).push_back(std::move(*port));
}

/// "${DATA}/web" and "./${DATA}" are paths, whatever the value is.
bool is_path(const std::string& source) {
  const std::vector<docker::VariableUse> uses = docker::variables_of(source).found;
  const std::size_t begin = !uses.empty() && uses[0].at == 0 ? uses[0].size : 0;
  return begin < source.size() && (source[begin] == '/' || (begin == 0 && (source[0] == '.' || source[0] == '~')));
}

/// Variables count as their defaults. Of an entry with a variable, returns only a mount of a path: whether a volume is
/// defined is known at deploy time.
std::optional<docker::ShortVolume> read_short_mount(const std::string& text) {
  if (!docker::holds_variable(text)) return docker::parse_volume(text);
  std::optional<docker::ShortVolume> mount;
  if (const std::optional<std::string> plain = docker::default_of(text)) {
    mount = docker::parse_volume(*plain);
  } else {
    const std::vector<std::string> parts = docker::split_template(text, ':');
    if (parts.size() < 2 || !is_path(parts[0])) return std::nullopt;
    mount = docker::ShortVolume{.type = "bind", .source = parts[0], .target = parts[1]};
    if (parts.size() > 2 && !docker::holds_variable(parts[2])) mount->options = docker::split_options(parts[2]);
  }
  return mount && mount->type == "bind" ? mount : std::nullopt;
}

void read_mount(const yaml::YamlValue& item, StackFileService& service) {
  std::optional<StackMount> mount;
  if (item.is_scalar()) {
    if (std::optional<docker::ShortVolume> read = read_short_mount(item.text))
      mount = StackMount{.type = std::move(read->type),
                         .source = std::move(read->source),
                         .target = std::move(read->target),
                         .options = std::move(read->options)};
  } else if (item.is_mapping()) {
    const auto word = [&](std::string_view key) {
      const std::optional<WrittenText> text = text_of(item.find(key));
      return text ? text->text : std::string();
    };
    mount = StackMount{.type = word("type"), .source = word("source"), .target = word("target")};
    if (is_true(item.find("read_only"))) mount->options = {"ro"};
  }
  if (!mount) return;
  mount->where = item.where;
  service.mounts.push_back(std::move(*mount));
}

/// Reads a list of keys, of mappings with `source`, or a mapping by key.
void read_references(const yaml::YamlField* field, std::vector<WrittenText>& out) {
  if (field == nullptr) return;
  for (const yaml::YamlValue& item : field->value.items) {
    if (item.is_scalar())
      out.push_back({item.text, item.where});
    else if (std::optional<WrittenText> source = text_of(item.find("source")))
      out.push_back(std::move(*source));
  }
  for (const yaml::YamlField& entry : field->value.entries) out.push_back({entry.key, entry.where});
}

/// Reads `restart`, which deploy uses if there is no deploy.restart_policy.
void read_restart(const yaml::YamlField* field, StackFileService& service) {
  const std::optional<WrittenText> restart = settled_text_of(field);
  constexpr std::string_view condition = "on-failure", limited = "on-failure:";
  if (!restart || (restart->text != condition && !restart->text.starts_with(limited))) return;
  service.restart_condition = WrittenText{std::string(condition), restart->where};
  if (restart->text == condition) return;
  yaml::YamlField count{"restart", field->where, field->value};
  count.value.text = restart->text.substr(limited.size());
  count.value.is_text = false;
  service.max_attempts = count_of(&count);
  service.max_attempts_where = field->where;
}

void read_targets(const yaml::YamlField* field, std::vector<WrittenText>& out) {
  if (field == nullptr) return;
  for (const yaml::YamlValue& item : field->value.items) {
    std::optional<WrittenText> target = text_of(item.find("target"));
    if (!target) target = item.is_scalar() ? WrittenText{item.text, item.where} : text_of(item.find("source"));
    if (target) out.push_back(std::move(*target));
  }
}

void read_aliases(const yaml::YamlField* networks, StackFileService& service) {
  if (networks == nullptr) return;
  for (const yaml::YamlField& network : networks->value.entries)
    if (const yaml::YamlField* aliases = network.value.find("aliases"))
      for (const yaml::YamlValue& alias : aliases->value.items)
        if (alias.is_scalar()) service.aliases.emplace_back(network.key, alias.text);
}

}  // namespace

StackFileService read_service(const yaml::YamlField& entry) {
  StackFileService service;
  service.name = text::shortened(entry.key);  // many messages contain the name; deploy refuses a longer one
  service.where = entry.where;
  service.mode_where = entry.where;
  const yaml::YamlValue& value = entry.value;
  if (!value.is_mapping()) {
    service.image = WrittenText{"", entry.where};  // no second report for a missing image
    return service;
  }
  service.image = text_of(value.find("image"));
  const yaml::YamlField* deploy = value.find("deploy");
  read_deploy(deploy, service);
  if (deploy == nullptr || deploy->value.find("restart_policy") == nullptr)
    read_restart(value.find("restart"), service);
  if (const yaml::YamlField* ports = value.find("ports"))
    for (const yaml::YamlValue& item : ports->value.items) read_port(item, service);
  if (const yaml::YamlField* volumes = value.find("volumes"))
    for (const yaml::YamlValue& item : volumes->value.items) read_mount(item, service);
  read_references(value.find("networks"), service.networks);
  read_aliases(value.find("networks"), service);
  read_references(value.find("secrets"), service.secrets);
  read_references(value.find("configs"), service.configs);
  if (const yaml::YamlField* account = value.find("credential_spec"))
    if (std::optional<WrittenText> config = text_of(account->value.find("config")))
      service.configs.push_back(std::move(*config));
  read_targets(value.find("secrets"), service.secret_targets);
  read_targets(value.find("configs"), service.config_targets);
  read_labels(value.find("labels"), service.container_labels);
  return service;
}

StackObject read_object(const yaml::YamlField& entry) {
  StackObject object{.key = entry.key, .where = entry.where};
  const yaml::YamlValue& value = entry.value;
  object.name = text_of(value.find("name"));
  const yaml::YamlField* external = value.find("external");
  if (external != nullptr && external->value.is_mapping()) {
    object.external = true;
    if (!object.name) object.name = text_of(external->value.find("name"));
  } else {
    object.external = is_true(external) || (external != nullptr && external->value.is_scalar() &&
                                            docker::holds_variable(external->value.text));
  }
  if (const std::optional<WrittenText> driver = text_of(value.find("driver"))) object.driver = driver->text;
  read_labels(value.find("driver_opts"), object.driver_opts);
  const yaml::YamlField* file = value.find("file");
  object.file = text_of(file);
  object.from_file = file != nullptr && !(file->value.is_scalar() && file->value.text.empty());
  return object;
}

}  // namespace planner::stackfile
