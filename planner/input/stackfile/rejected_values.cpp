// Each was seen on engines: tests/engines/swarm/deploy_rows/tasks.yaml.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/docker/address.hpp"
#include "planner/base/docker/constraint.hpp"
#include "planner/base/docker/container_values.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/read_value.hpp"
#include "planner/base/docker/task_template.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/stackfile/key_shapes.hpp"
#include "planner/input/stackfile/read_service.hpp"

namespace planner::stackfile {
namespace {

constexpr std::size_t kMostRejected = 10'000;

/// A name and its value, from a list of NAME=VALUE or from a mapping.
struct Pair {
  std::string name, value;
  text::SourceRange where;
};

std::vector<Pair> pairs_of(const yaml::YamlValue& value) {
  std::vector<Pair> pairs;
  for (const yaml::YamlField& entry : value.entries)
    pairs.push_back({entry.key, entry.value.is_scalar() ? entry.value.text : std::string(), entry.where});
  for (const yaml::YamlValue& item : value.items) {
    const std::size_t equals = std::min(item.text.find('='), item.text.size());
    pairs.push_back(
        {item.text.substr(0, equals), item.text.substr(std::min(equals + 1, item.text.size())), item.where});
  }
  return pairs;
}

const yaml::YamlValue* look_up(const yaml::YamlValue& map, std::initializer_list<std::string_view> path) {
  const yaml::YamlValue* value = &map;
  for (const std::string_view key : path) {
    const yaml::YamlField* field = value->find(key);
    if (field == nullptr) return nullptr;
    value = &field->value;
  }
  return value;
}

bool on_windows(const yaml::YamlValue& service) {
  const yaml::YamlValue* constraints = look_up(service, {"deploy", "placement", "constraints"});
  return constraints != nullptr &&
         std::ranges::any_of(constraints->items, docker::asks_for_windows, &yaml::YamlValue::text);
}

/// A service on the node's own network, which the file names as external.
bool on_host_network(const yaml::YamlValue& root, const yaml::YamlValue& service) {
  const yaml::YamlValue* joined = look_up(service, {"networks"});
  const yaml::YamlField* networks = root.find("networks");
  if (joined == nullptr || networks == nullptr) return false;
  const auto is_host = [&](const std::string& key) {
    const yaml::YamlField* entry = networks->value.find(key);
    if (entry == nullptr) return false;
    const StackObject network = read_object(*entry);
    return network.external && (network.name.is_given() ? docker::written_text(network.name) : key) == "host";
  };
  return std::ranges::any_of(joined->items, [&](const yaml::YamlValue& item) { return is_host(item.text); }) ||
         std::ranges::any_of(joined->entries, [&](const yaml::YamlField& entry) { return is_host(entry.key); });
}

struct RejectedValues {
  std::string name;
  const yaml::YamlValue& service;
  bool on_host;
  std::vector<StackTrouble>& troubles;

  void add_trouble(std::string_view key, const text::SourceRange& where, std::string detail, std::string_view instead) {
    if (troubles.size() < kMostRejected)
      troubles.push_back({.kind = StackTrouble::Kind::rejected,
                          .path = fmt::format("services.{}.{}", name, key),
                          .service = name,
                          .where = where,
                          .instead = instead,
                          .detail = std::move(detail)});
  }
  /// Calls `check` with each text of the key, whether it is one text or a list.
  template <class Check>
  void each_text(std::string_view key, Check check) {
    const yaml::YamlValue* value = look_up(service, {key});
    if (value == nullptr) return;
    const auto look = [&](const yaml::YamlValue& one) {
      if (one.is_scalar() && !docker::holds_variable(one.text)) check(one);
    };
    look(*value);
    for (const yaml::YamlValue& item : value->items) look(item);
  }

  void capabilities(std::string_view key);
  void process();
  void user();
  void hostname();
  void windows_paths();
  void owners(std::string_view key);
  void sysctls();
  void ulimits();
  void names();
  void limits();
  void log_options(const std::string& driver, const std::vector<Pair>& options);
  void log_value(const Pair& option);
  void entrypoint();
  void log_address(const std::string& driver, const Pair& option);
  void missing_log_options(const std::string& driver, const std::vector<Pair>& options, const text::SourceRange& where);
  void logging();
};

void RejectedValues::capabilities(std::string_view key) {
  each_text(key, [&](const yaml::YamlValue& item) {
    if (!docker::is_capability(item.text))
      add_trouble(key, item.where, fmt::format("\"{}\" is not a capability", text::shortened(item.text)),
                  "a name of capabilities(7), such as NET_ADMIN");
  });
}

void RejectedValues::process() {
  each_text("working_dir", [&](const yaml::YamlValue& folder) {
    if (!folder.text.empty() && !folder.text.starts_with('/'))
      add_trouble("working_dir", folder.where,
                  fmt::format("\"{}\" is not an absolute path", text::shortened(folder.text)),
                  "write the whole path, from /");
  });
  each_text("stop_signal", [&](const yaml::YamlValue& signal) {
    if (!signal.text.empty() && !docker::is_signal(signal.text))
      add_trouble("stop_signal", signal.where, fmt::format("\"{}\" is not a signal", text::shortened(signal.text)),
                  "a name such as SIGTERM, or its number");
  });
  each_text("isolation", [&](const yaml::YamlValue& isolation) {
    const std::string word = text::lower_case(isolation.text);
    if (word == "process" || word == "hyperv")
      add_trouble("isolation", isolation.where, fmt::format("Linux nodes do not support isolation {}", word),
                  "remove it, or add the constraint node.platform.os == windows");
  });
  if (const yaml::YamlValue* environment = look_up(service, {"environment"}))
    for (const Pair& variable : pairs_of(*environment))
      if (variable.name.empty() && !variable.value.empty())
        add_trouble("environment", variable.where, "a variable without a name", "NAME=value");
}

void RejectedValues::user() {
  each_text("user", [&](const yaml::YamlValue& user) {
    const std::string& value = user.text;
    const std::size_t colon = value.find(':');
    const auto beyond = [](std::string_view id) {
      const bool negative = id.starts_with('-');
      if (negative) id.remove_prefix(1);
      if (id.empty() || !std::ranges::all_of(id, text::is_digit)) return false;
      return negative || docker::docker_number(id).value_or(0) > static_cast<double>(docker::kLargestUserId);
    };
    const std::string_view group = colon == value.npos ? std::string_view() : std::string_view(value).substr(colon + 1);
    if (group.find(':') != group.npos)
      add_trouble("user", user.where, fmt::format("\"{}\" has more than a user and a group", text::shortened(value)),
                  "USER or USER:GROUP");
    else if (beyond(std::string_view(value).substr(0, colon)) || beyond(group))
      add_trouble("user", user.where,
                  fmt::format("\"{}\" is not between 0 and {}", text::shortened(value), docker::kLargestUserId),
                  "a number of a user in the container, such as \"1000\"");
  });
}

/// A template is not known, so that only the rest counts.
void RejectedValues::hostname() {
  each_text("hostname", [&](const yaml::YamlValue& host) {
    std::string host_name = host.text;
    for (std::size_t begin = host_name.find("{{"); begin != host_name.npos; begin = host_name.find("{{")) {
      const std::size_t end = host_name.find("}}", begin);
      host_name.erase(begin, end == host_name.npos ? end : end + 2 - begin);
    }
    if (host_name.size() > docker::kLongestHostname)
      add_trouble("hostname", host.where,
                  fmt::format("\"{}\" has {} characters, and Linux takes {}", text::shortened(host.text),
                              host_name.size(), docker::kLongestHostname),
                  "a shorter name; or leave it out, for the service's name resolves already");
  });
}

/// F:/data:/srv, which docker reads as a path of the node. With a target of Windows too, the nodes run Windows.
void RejectedValues::windows_paths() {
  const yaml::YamlValue* volumes = look_up(service, {"volumes"});
  if (volumes == nullptr) return;
  for (const yaml::YamlValue& volume : volumes->items) {
    std::string_view source = volume.text, target;
    if (volume.is_mapping()) {
      const yaml::YamlValue *from = look_up(volume, {"source"}), *to = look_up(volume, {"target"});
      source = from == nullptr ? "" : std::string_view(from->text);
      target = to == nullptr ? "" : std::string_view(to->text);
    } else if (const std::size_t colon = source.find(':', 2); colon != source.npos) {
      target = source.substr(colon + 1);
      source = source.substr(0, colon);
    }
    const bool drive = source.size() > 2 && text::is_ascii_alnum(source[0]) && !text::is_digit(source[0]) &&
                       source[1] == ':' && (source[2] == '/' || source[2] == '\\');
    if (drive && target.starts_with('/'))
      add_trouble("volumes", volume.where,
                  fmt::format("{} is a path of Windows, which Linux nodes do not have", text::shortened(source)),
                  "a path of the nodes that begins with /; or the constraint node.platform.os == windows");
  }
}

void RejectedValues::owners(std::string_view key) {
  const yaml::YamlValue* grants = look_up(service, {key});
  if (grants == nullptr) return;
  for (const yaml::YamlValue& grant : grants->items)
    for (const std::string_view owner : {"uid", "gid"}) {
      const yaml::YamlValue* id = look_up(grant, {owner});
      if (id == nullptr || docker::holds_variable(id->text) || std::ranges::all_of(id->text, text::is_digit)) continue;
      add_trouble(key, id->where, fmt::format("{} \"{}\" is not a number", owner, text::shortened(id->text)),
                  "the number of the user or group in the container");
    }
}

void RejectedValues::sysctls() {
  const yaml::YamlValue* value = look_up(service, {"sysctls"});
  if (value == nullptr) return;
  for (const Pair& setting : pairs_of(*value)) {
    if (on_host && setting.name.starts_with("net."))
      add_trouble(
          "sysctls", setting.where,
          fmt::format("{} belongs to the node's own network, on which the service runs", text::shortened(setting.name)),
          "set it on each node, in /etc/sysctl.d, and take it out here");
    if (!setting.name.empty() && !docker::holds_variable(setting.name) && !docker::is_namespaced_sysctl(setting.name))
      add_trouble(
          "sysctls", setting.where,
          fmt::format("{} belongs to the whole node, so no container can set it", text::shortened(setting.name)),
          "set it on each node, in /etc/sysctl.d, and remove it here");
  }
}

void RejectedValues::ulimits() {
  const yaml::YamlValue* limits = look_up(service, {"ulimits"});
  if (limits == nullptr) return;
  for (const yaml::YamlField& limit : limits->entries) {
    if (!docker::holds_variable(limit.key) && !docker::is_ulimit(limit.key))
      add_trouble("ulimits", limit.where, fmt::format("{} is not a limit of Linux", text::shortened(limit.key)),
                  "a name of setrlimit(2) in lower case, such as nofile, nproc or memlock");
    const yaml::YamlValue* soft = look_up(limit.value, {"soft"});
    const yaml::YamlValue* hard = look_up(limit.value, {"hard"});
    const double low = soft == nullptr ? 0 : docker::number_of(*soft),
                 high = hard == nullptr ? 0 : docker::number_of(*hard);
    if (text::lower_case(limit.key) == "nofile" && docker::number_of(hard == nullptr ? limit.value : *hard) < 0)
      add_trouble("ulimits", limit.where, "Linux has no unlimited nofile",
                  "a number up to fs.nr_open of the nodes: 1048576");
    if (soft != nullptr && hard != nullptr && high >= 0 && (low > high || low < 0))
      add_trouble("ulimits", limit.where, fmt::format("the soft limit of {} is above the hard one", limit.key),
                  "write a soft limit up to the hard one");
  }
}

void RejectedValues::names() {
  each_text("dns", [&](const yaml::YamlValue& server) {
    const std::optional<docker::Subnet> address = docker::parse_subnet(server.text);
    if (!address || server.text.find('/') != std::string::npos)
      add_trouble("dns", server.where, fmt::format("\"{}\" is not an IP address", text::shortened(server.text)),
                  "the IP address of a name server");
  });
  const auto host = [&](std::string address, const yaml::YamlValue& item) {
    if (address.starts_with('[') && address.ends_with(']')) address = address.substr(1, address.size() - 2);
    if (address != "host-gateway" && !docker::parse_subnet(address))
      add_trouble("extra_hosts", item.where, fmt::format("\"{}\" is not an IP address", text::shortened(address)),
                  "NAME:ADDRESS; for another name of a service: networks.NAME.aliases of that service");
  };
  each_text("extra_hosts", [&](const yaml::YamlValue& item) {
    if (const std::size_t end = item.text.find_first_of(":="); end != std::string::npos)
      host(item.text.substr(end + 1), item);
  });
  if (const yaml::YamlValue* hosts = look_up(service, {"extra_hosts"}))
    for (const yaml::YamlField& entry : hosts->entries)
      if (entry.value.is_scalar() && !docker::holds_variable(entry.value.text)) host(entry.value.text, entry.value);
}

void RejectedValues::limits() {
  const yaml::YamlValue* cpus = look_up(service, {"deploy", "resources", "limits", "cpus"});
  const double share =
      cpus == nullptr || docker::holds_variable(cpus->text) ? 0 : docker::docker_processors(cpus->text).value_or(0);
  constexpr double cpus_refused_below = 0.001;  // by Swarm itself: value_forms.cpp
  if (share >= cpus_refused_below && share < docker::kLeastCpuLimit)
    add_trouble("deploy.resources.limits.cpus", cpus->where,
                fmt::format("{} is too little: Linux needs 0.01", cpus->text), "0.01 or more");
  const yaml::YamlValue* limit = look_up(service, {"deploy", "resources", "limits", "memory"});
  if (limit == nullptr || docker::holds_variable(limit->text)) return;
  const std::int64_t bytes = docker::docker_size(limit->text).value_or(0);
  constexpr std::int64_t refused_below = 4 * 1024 * 1024;  // by Swarm itself: value_forms.cpp
  if (bytes >= refused_below && bytes < docker::kLeastMemoryLimit)
    add_trouble("deploy.resources.limits.memory", limit->where,
                fmt::format("{} is too little: the engine needs 6M", limit->text), "6M or more");
}

void RejectedValues::log_options(const std::string& driver, const std::vector<Pair>& options) {
  for (const Pair& option : options) {
    const auto wrong = [&](std::string detail, std::string_view instead) {
      add_trouble("logging.options", option.where, std::move(detail), instead);
    };
    if (!driver.empty() && !docker::has_log_option(driver, option.name))
      wrong(fmt::format("{} is not an option of the log driver {}", text::shortened(option.name), driver),
            "an option of that driver: https://docs.docker.com/engine/logging/configure/");
    if (docker::holds_variable(option.value)) continue;
    if (option.name == "mode" && option.value != "blocking" && option.value != "non-blocking")
      wrong(fmt::format("mode \"{}\" does not exist", text::shortened(option.value)), "blocking or non-blocking");
    log_address(driver, option);
    log_value(option);
    constexpr std::array<std::string_view, 12> flags{"0",    "1",    "F", "FALSE", "False", "T",
                                                     "TRUE", "True", "f", "false", "t",     "true"};
    if (option.name == "compress" && std::ranges::find(flags, option.value) == flags.end())
      wrong(fmt::format("compress \"{}\" is neither true nor false", text::shortened(option.value)),
            "\"true\" or \"false\"");
    if (!driver.empty() && driver != "json-file" && driver != "local") continue;
    if (option.name == "max-size" && docker::docker_size(option.value).value_or(-1) < (driver == "json-file" ? 1 : 0))
      wrong(fmt::format("max-size \"{}\" is not a size", text::shortened(option.value)), "a size such as 10m");
    if (option.name == "max-file" && docker::docker_number(option.value).value_or(0) < 1)
      wrong(fmt::format("max-file \"{}\" is not a number of files", text::shortened(option.value)), "1 or more");
  }
}

void RejectedValues::log_value(const Pair& option) {
  const auto wrong = [&](std::string_view why, std::string_view instead) {
    add_trouble("logging.options", option.where,
                fmt::format("{} \"{}\" {}", option.name, text::shortened(option.value), why), instead);
  };
  if (option.value.empty()) return;
  if (option.name == "max-buffer-size" && !docker::docker_size(option.value))
    wrong("is not a size", "a size such as 4m");
  if (option.name == "syslog-facility" && !docker::is_syslog_facility(option.value))
    wrong("does not exist", "a facility of syslog(3), such as daemon or local0");
  if (option.name == "syslog-format" && !docker::is_syslog_format(option.value))
    wrong("does not exist", "rfc3164, rfc5424 or rfc5424micro");
  if (option.name == "gelf-address" && option.value.find("://") != std::string::npos &&
      std::ranges::count(option.value, ':') == 1)
    wrong("has no port", "udp://HOST:12201");
  if (const std::string_view field = option.name == "tag" ? docker::unknown_log_field(option.value) : "";
      !field.empty())
    wrong(fmt::format("asks for {}, which a container does not have", text::shortened(field)),
          "{{.Name}}, which holds the names of the service and the task; {{.ID}} or {{.ImageName}}");
}

/// A program may have a blank in its name, but hardly an option.
void RejectedValues::entrypoint() {
  const yaml::YamlValue* words = look_up(service, {"entrypoint"});
  if (words == nullptr || words->items.empty() || words->items.front().text.find(" -") == std::string::npos) return;
  const yaml::YamlValue& program = words->items.front();
  if (!docker::holds_variable(program.text))
    add_trouble("entrypoint", program.where, fmt::format("no program is called \"{}\"", text::shortened(program.text)),
                "one item of the list for each word");
}

void RejectedValues::log_address(const std::string& driver, const Pair& option) {
  if ((driver != "gelf" && driver != "syslog") || option.name != driver + "-address" || option.value.empty()) return;
  const auto has = [&](std::string_view scheme) { return option.value.starts_with(scheme); };
  const bool network = has("udp://") || has("tcp://");
  const bool local = driver == "syslog" && (has("tcp+tls://") || has("unix://") || has("unixgram://"));
  if (!network && !local)
    add_trouble("logging.options", option.where,
                fmt::format("{} \"{}\" does not begin with a protocol", option.name, text::shortened(option.value)),
                "udp://HOST:PORT or tcp://HOST:PORT");
}

/// Options that the driver needs, by itself or because of another one.
void RejectedValues::missing_log_options(const std::string& driver, const std::vector<Pair>& options,
                                         const text::SourceRange& where) {
  const auto given = [&](std::string_view option) { return std::ranges::find(options, option, &Pair::name); };
  const auto value = [&](std::string_view option) {
    return given(option) == options.end() ? std::string() : given(option)->value;
  };
  const auto need = [&](std::string_view option, std::string_view because, const text::SourceRange& at,
                        std::string_view instead) {
    if (given(option) != options.end()) return;
    add_trouble("logging.options", at, fmt::format("{} needs the option {}", because, option), instead);
    troubles.back().may_be_default = true;
  };
  if (driver == "gelf") need("gelf-address", "the log driver gelf", where, "gelf-address: udp://HOST:PORT");
  if (driver == "awslogs") need("awslogs-group", "the log driver awslogs", where, "awslogs-group: NAME");
  if (driver == "splunk")
    for (const std::string_view option : {"splunk-token", "splunk-url"})
      need(option, "the log driver splunk", where, "splunk-url and splunk-token");
  if (const auto buffer = given("max-buffer-size"); buffer != options.end()) {
    need("mode", "max-buffer-size", buffer->where, "mode: non-blocking");
    if (value("mode") == "blocking")
      add_trouble("logging.options", buffer->where, "max-buffer-size is not for mode blocking", "mode: non-blocking");
  }
  const auto compress = given("compress");
  const bool one_file = value("max-file") == "1";
  if (driver == "local" && one_file && value("compress") != "false" && !docker::holds_variable(value("compress")))
    add_trouble("logging.options", given("max-file")->where,
                "the log driver local compresses, which needs max-file 2 or more", "2 or more, or compress: \"false\"");
  if (driver != "json-file" || value("compress") != "true") return;
  if (one_file)
    add_trouble("logging.options", compress->where, "compress needs max-file 2 or more", "max-file: \"2\" or more");
  need("max-file", "compress", compress->where, "max-file: \"2\" or more");
  need("max-size", "compress", compress->where, "max-size, such as 10m");
}

void RejectedValues::logging() {
  const yaml::YamlValue* driver = look_up(service, {"logging", "driver"});
  const yaml::YamlValue* options = look_up(service, {"logging", "options"});
  if (driver != nullptr && docker::holds_variable(driver->text)) return;
  const std::vector<Pair> given = options == nullptr ? std::vector<Pair>() : pairs_of(*options);
  if (driver != nullptr) {
    log_options(driver->text, given);
    return missing_log_options(driver->text, given, driver->where);
  }
  log_options("", given);
  constexpr std::array<std::string_view, 5> drivers{"gelf", "journald", "json-file", "local", "syslog"};
  for (const Pair& option : given)  // the driver is that of daemon.json, which may be another on each node
    if (option.name.starts_with("max-") &&
        std::ranges::none_of(drivers, [&](std::string_view each) { return docker::has_log_option(each, option.name); }))
      add_trouble("logging.options", option.where, fmt::format("{} is not an option of any log driver", option.name),
                  "max-size or max-file");
}

/// The MTU of an overlay network, which each node reads when its first task joins.
void network_options(const yaml::YamlValue& root, std::vector<StackTrouble>& troubles) {
  const yaml::YamlValue* networks = look_up(root, {"networks"});
  if (networks == nullptr) return;
  for (const yaml::YamlField& network : networks->entries) {
    const yaml::YamlValue* mtu = look_up(network.value, {"driver_opts", "com.docker.network.driver.mtu"});
    if (mtu == nullptr || docker::holds_variable(mtu->text)) continue;
    if (!mtu->text.empty() && std::ranges::all_of(mtu->text, text::is_digit)) continue;
    troubles.push_back({.kind = StackTrouble::Kind::rejected,
                        .path = fmt::format("networks.{}.driver_opts", text::shortened(network.key)),
                        .where = mtu->where,
                        .instead = "a number of bytes, such as \"1450\"",
                        .detail = fmt::format("the MTU \"{}\" is not a number", text::shortened(mtu->text))});
  }
}

/// Options of volumes of the local driver: github.com/moby/moby volume/local/local_unix.go.
void volume_options(const yaml::YamlValue& root, std::vector<StackTrouble>& troubles) {
  const yaml::YamlValue* volumes = look_up(root, {"volumes"});
  if (volumes == nullptr) return;
  for (const yaml::YamlField& volume : volumes->entries) {
    const yaml::YamlValue* driver = look_up(volume.value, {"driver"});
    const yaml::YamlValue* options = look_up(volume.value, {"driver_opts"});
    if (options == nullptr || options->entries.empty() || (driver != nullptr && driver->text != "local")) continue;
    const auto add_trouble = [&](const text::SourceRange& where, std::string detail, std::string_view instead) {
      if (troubles.size() < kMostRejected)
        troubles.push_back({.kind = StackTrouble::Kind::rejected,
                            .path = fmt::format("volumes.{}.driver_opts", text::shortened(volume.key)),
                            .where = where,
                            .instead = instead,
                            .detail = std::move(detail)});
    };
    constexpr std::array<std::string_view, 4> known{"device", "o", "size", "type"};
    const auto unknown = std::ranges::find_if(options->entries, [&](const yaml::YamlField& option) {
      return std::ranges::find(known, option.key) == known.end();
    });
    if (unknown != options->entries.end()) {
      add_trouble(unknown->where, fmt::format("{} is not an option of the driver local", text::shortened(unknown->key)),
                  "type, device, o or size");
      continue;
    }
    const bool type = options->find("type") != nullptr, device = options->find("device") != nullptr;
    if ((type && device) || (!type && !device && options->find("o") == nullptr)) continue;
    add_trouble(options->entries.front().where, fmt::format("the option {} is missing", type ? "device" : "type"),
                "type and device together, and o for the options of mount(8)");
  }
}

}  // namespace

std::vector<StackTrouble> find_rejected_values(const yaml::YamlValue& root) {
  std::vector<StackTrouble> troubles;
  volume_options(root, troubles);
  network_options(root, troubles);
  const yaml::YamlField* services = root.find("services");
  if (services == nullptr) return troubles;
  for (const yaml::YamlField& service : services->value.entries) {
    if (on_windows(service.value)) continue;
    RejectedValues search{text::shortened(service.key), service.value, on_host_network(root, service.value), troubles};
    search.capabilities("cap_add");
    search.capabilities("cap_drop");
    search.process();
    search.entrypoint();
    search.user();
    search.hostname();
    search.windows_paths();
    search.owners("secrets");
    search.owners("configs");
    search.sysctls();
    search.ulimits();
    search.names();
    search.limits();
    search.logging();
  }
  return troubles;
}

}  // namespace planner::stackfile
