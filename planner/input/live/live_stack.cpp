// The way back of what docker/cli does in cli/compose/convert: each setting of a service becomes the key that it came
// from. Texts may hold dollar signs, which the format doubles.
#include "planner/input/live/live_stack.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/text/visible_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/live/stack_values.hpp"

namespace planner::live {
namespace {

constexpr const char* kNamespaceLabel = "com.docker.stack.namespace";
constexpr const char* kImageLabel = "com.docker.stack.image";  // the image as it was written

class StackWriter {
 public:
  StackWriter(const DumpJson& dump, const std::string& stack) : dump_(dump), stack_(stack) {}

  LiveStack write();

 private:
  bool is_ours(const DumpJson& labels) const { return text_at(labels, {kNamespaceLabel}) == stack_; }

  /// "shop_data" → "data" for what the stack made.
  std::string short_name(const std::string& name) const {
    return name.starts_with(stack_ + "_") ? name.substr(stack_.size() + 1) : name;
  }
  void miss(std::string sentence) {
    if (std::ranges::find(result_.missing, sentence) == result_.missing.end())
      result_.missing.push_back(std::move(sentence));
  }
  static yaml::YamlValue external(const std::string& name) {
    yaml::YamlValue value = yaml::new_mapping();
    yaml::add(value, "external", yaml::new_flag(true));
    yaml::add(value, "name", literal(name));
    return value;
  }

  void collect_networks();
  yaml::YamlValue service(const DumpJson& service, const std::string& name);
  void add_process(yaml::YamlValue& map, const DumpJson& container, const std::string& name);
  yaml::YamlValue environment(const DumpJson& list, const std::string& name);
  std::string required_variable(const std::string& words);
  void ask_for_passwords(yaml::YamlValue& value, const std::string& path);
  yaml::YamlValue mounts(const DumpJson& list, const std::string& name);
  yaml::YamlValue grants(const DumpJson& list, const char* name_key, std::map<std::string, yaml::YamlValue>& objects);
  yaml::YamlValue networks(const DumpJson& list, const std::string& name);
  yaml::YamlValue deploy(const DumpJson& spec);
  void add_volume(const DumpJson& mount, const std::string& key);

  const DumpJson& dump_;
  const std::string& stack_;
  std::map<std::string, const DumpJson*> network_ids_;
  std::map<std::string, yaml::YamlValue> networks_, volumes_, secrets_, configs_;  // by key
  std::map<std::string, int> masks_;                                               // their number by path
  LiveStack result_;
};

void StackWriter::collect_networks() {
  for (const DumpJson& object : dump_)
    if (object.contains("IPAM")) network_ids_[text_at(object, {"Id"}) + text_at(object, {"ID"})] = &object;
}

/// A variable without a value is one that the snapshot left out.
yaml::YamlValue StackWriter::environment(const DumpJson& list, const std::string& name) {
  yaml::YamlValue result = yaml::new_sequence();
  if (!list.is_array()) return result;
  for (const DumpJson& item : list) {
    const std::string text = item.is_string() ? item.get<std::string>() : "";
    if (text.find('=') != std::string::npos) {
      result.items.push_back(literal(text));
      continue;
    }
    result.items.push_back(yaml::new_text(docker::escape_dollars(text) + "=" + required_variable(name + "_" + text)));
  }
  return result;
}

std::string StackWriter::required_variable(const std::string& words) {
  std::string variable = text::upper(words);
  for (char& c : variable)
    if (!text::is_ascii_alnum(c)) c = '_';
  if (text::is_digit(variable.front())) variable.insert(0, "_");
  result_.variables.push_back(variable);
  return "${" + variable + ":?}";
}

/// Puts a variable in place of each password that the snapshot has masked. `path` leads to the value.
void StackWriter::ask_for_passwords(yaml::YamlValue& value, const std::string& path) {
  for (yaml::YamlField& entry : value.entries) ask_for_passwords(entry.value, path + "_" + entry.key);
  for (yaml::YamlValue& item : value.items) ask_for_passwords(item, path);
  const std::size_t at = value.text.find(docker::kMask), end = at + docker::kMask.size();
  if (at == std::string::npos) return;
  const std::string variable = required_variable(fmt::format("{}_{}", path, ++masks_[path]));
  // Docker asks only for the last variable of a text, so one variable stands for all from the first mask on.
  const bool is_last =
      value.text.find(docker::kMask, end) == std::string::npos && value.text.find('$', end) == std::string::npos;
  if (!is_last)
    miss(fmt::format("{} stands for this text with its passwords: {}", result_.variables.back(),
                     text::visible_text(docker::literal_of(value.text.substr(at)))));
  value.text.replace(at, is_last ? docker::kMask.size() : std::string::npos, variable);
}

void StackWriter::add_volume(const DumpJson& mount, const std::string& key) {
  const std::string name = text_at(mount, {"Source"});
  const DumpJson& options = value_at(mount, {"VolumeOptions"});
  if (!is_ours(value_at(options, {"Labels"}))) {
    volumes_.emplace(key, external(name));
    return;
  }
  yaml::YamlValue value = yaml::new_mapping();
  if (name != stack_ + "_" + key) yaml::add(value, "name", literal(name));
  add_text(value, "driver", text_at(options, {"DriverConfig", "Name"}));
  yaml::YamlValue driver = yaml::new_mapping();
  if (const DumpJson& given = value_at(options, {"DriverConfig", "Options"}); given.is_object())
    for (const auto& [option, setting] : given.items()) {
      yaml::add(driver, option, literal(setting.is_string() ? setting.get<std::string>() : ""));
      if (setting == "" || (setting.is_string() && setting.get<std::string>().ends_with(",omitted=")))
        miss(fmt::format("Options of the driver of volume {}: a snapshot has their names alone.", key));
    }
  yaml::add_if_any(value, "driver_opts", std::move(driver));
  yaml::add_if_any(value, "labels", labels_in(value_at(options, {"Labels"})));
  volumes_.emplace(key, std::move(value));
}

yaml::YamlValue StackWriter::mounts(const DumpJson& list, const std::string& name) {
  yaml::YamlValue result = yaml::new_sequence();
  if (!list.is_array()) return result;
  for (const DumpJson& mount : list) {
    const std::string type = text_at(mount, {"Type"}), source = text_at(mount, {"Source"});
    yaml::YamlValue item = yaml::new_mapping();
    add_text(item, "type", type);
    const std::string key = type == "volume" ? short_name(source) : source;
    add_text(item, "source", key);
    add_text(item, "target", text_at(mount, {"Target"}));
    if (flag_at(mount, {"ReadOnly"})) yaml::add(item, "read_only", yaml::new_flag(true));
    yaml::YamlValue bind = yaml::new_mapping(), volume = yaml::new_mapping(), memory = yaml::new_mapping();
    add_text(bind, "propagation", text_at(mount, {"BindOptions", "Propagation"}));
    if (flag_at(mount, {"VolumeOptions", "NoCopy"})) yaml::add(volume, "nocopy", yaml::new_flag(true));
    add_integer(memory, "size", value_at(mount, {"TmpfsOptions", "SizeBytes"}));
    yaml::add_if_any(item, "bind", std::move(bind));
    yaml::add_if_any(item, "volume", std::move(volume));
    yaml::add_if_any(item, "tmpfs", std::move(memory));
    if (type == "volume" && !source.empty()) add_volume(mount, key);
    if (type == "volume") miss("What is in the volumes: it stays on the nodes where it is.");
    if (type != "volume" && type != "bind" && type != "tmpfs")
      miss(fmt::format("{}: a mount of type {}, for which see its documentation.", name, type));
    result.items.push_back(std::move(item));
  }
  return result;
}

/// Secrets and configs. `name_key`: SecretName or ConfigName.
yaml::YamlValue StackWriter::grants(const DumpJson& list, const char* name_key,
                                    std::map<std::string, yaml::YamlValue>& objects) {
  yaml::YamlValue result = yaml::new_sequence();
  if (!list.is_array()) return result;
  for (const DumpJson& grant : list) {
    const std::string name = text_at(grant, {name_key});
    if (!value_at(grant, {"File"}).is_object()) continue;
    yaml::YamlValue item = yaml::new_mapping();
    const std::size_t mask = name.find(docker::kMask);  // It stands for the digest after a dash.
    const std::string key = mask == std::string::npos ? name : name.substr(0, mask - 1);
    yaml::add(item, "source", literal(key));
    add_text(item, "target", text_at(grant, {"File", "Name"}));
    add_text(item, "uid", text_at(grant, {"File", "UID"}));
    add_text(item, "gid", text_at(grant, {"File", "GID"}));
    add_integer(item, "mode", value_at(grant, {"File", "Mode"}));
    result.items.push_back(std::move(item));
    objects.emplace(key, external(name));
  }
  return result;
}

yaml::YamlValue StackWriter::networks(const DumpJson& list, const std::string& name) {
  yaml::YamlValue result = yaml::new_mapping();
  if (!list.is_array()) return result;
  for (const DumpJson& attachment : list) {
    const auto found = network_ids_.find(text_at(attachment, {"Target"}));
    if (found == network_ids_.end()) {
      miss(fmt::format("{}: a network that the snapshot does not have.", name));
      continue;
    }
    const DumpJson& network = *found->second;
    const std::string full = text_at(network, {"Name"});
    const bool ours = is_ours(value_at(network, {"Labels"}));
    const std::string key = ours ? short_name(full) : full;
    yaml::YamlValue entry = yaml::new_mapping(), aliases = yaml::new_sequence();
    for (const yaml::YamlValue& alias : literals(value_at(attachment, {"Aliases"})).items)
      if (alias.text != name) aliases.items.push_back(alias);  // the client adds the service's own name
    yaml::add_if_any(entry, "aliases", std::move(aliases));
    yaml::add(result, key, std::move(entry));
    if (networks_.contains(key)) continue;
    if (!ours) {
      networks_.emplace(key, external(full));
      continue;
    }
    yaml::YamlValue value = yaml::new_mapping(), options = yaml::new_mapping();
    if (full != stack_ + "_" + key) yaml::add(value, "name", literal(full));
    add_text(value, "driver", text_at(network, {"Driver"}));
    if (flag_at(network, {"Attachable"})) yaml::add(value, "attachable", yaml::new_flag(true));
    if (flag_at(network, {"Internal"})) yaml::add(value, "internal", yaml::new_flag(true));
    if (const DumpJson& given = value_at(network, {"Options"}); given.is_object())
      for (const auto& [option, setting] : given.items())
        if (option != "com.docker.network.driver.overlay.vxlanid_list" && setting.is_string())
          yaml::add(options, option, literal(setting.get<std::string>()));
    yaml::add_if_any(value, "driver_opts", std::move(options));
    yaml::add_if_any(value, "labels", labels_in(value_at(network, {"Labels"})));
    networks_.emplace(key, std::move(value));
    miss("Whether the subnets of networks were chosen by Swarm: elsewhere they may be others.");
  }
  return result;
}

void StackWriter::add_process(yaml::YamlValue& map, const DumpJson& container, const std::string& name) {
  yaml::add_if_any(map, "entrypoint", literals(value_at(container, {"Command"})));
  yaml::add_if_any(map, "command", literals(value_at(container, {"Args"})));
  add_text(map, "hostname", text_at(container, {"Hostname"}));
  yaml::add_if_any(map, "environment", environment(value_at(container, {"Env"}), name));
  add_text(map, "working_dir", text_at(container, {"Dir"}));
  add_text(map, "user", text_at(container, {"User"}));
  if (flag_at(container, {"TTY"})) yaml::add(map, "tty", yaml::new_flag(true));
  if (flag_at(container, {"OpenStdin"})) yaml::add(map, "stdin_open", yaml::new_flag(true));
  if (flag_at(container, {"ReadOnly"})) yaml::add(map, "read_only", yaml::new_flag(true));
  add_flag(map, "init", value_at(container, {"Init"}));
  add_text(map, "stop_signal", text_at(container, {"StopSignal"}));
  add_duration(map, "stop_grace_period", value_at(container, {"StopGracePeriod"}));
  if (const DumpJson& health = value_at(container, {"Healthcheck"}); health.is_object()) {
    yaml::YamlValue check = yaml::new_mapping();
    yaml::add_if_any(check, "test", literals(value_at(health, {"Test"})));
    add_duration(check, "interval", value_at(health, {"Interval"}));
    add_duration(check, "timeout", value_at(health, {"Timeout"}));
    add_duration(check, "start_period", value_at(health, {"StartPeriod"}));
    add_integer(check, "retries", value_at(health, {"Retries"}));
    yaml::add_if_any(map, "healthcheck", std::move(check));
  }
  yaml::YamlValue hosts = yaml::new_sequence();  // "10.0.0.1 db" → "db:10.0.0.1"
  if (const DumpJson& list = value_at(container, {"Hosts"}); list.is_array())
    for (const DumpJson& entry : list)
      if (const std::string host = entry.is_string() ? entry.get<std::string>() : "";
          host.find(' ') != std::string::npos)
        hosts.items.push_back(literal(host.substr(host.find(' ') + 1) + ":" + host.substr(0, host.find(' '))));
  yaml::add_if_any(map, "extra_hosts", std::move(hosts));
  yaml::add_if_any(map, "dns", literals(value_at(container, {"DNSConfig", "Nameservers"})));
  yaml::add_if_any(map, "dns_search", literals(value_at(container, {"DNSConfig", "Search"})));
  if (says_something(value_at(container, {"DNSConfig", "Options"})))
    miss(fmt::format("{}: options of DNS, which a stack file cannot say.", name));
  yaml::add_if_any(map, "cap_add", literals(value_at(container, {"CapabilityAdd"})));
  yaml::add_if_any(map, "cap_drop", literals(value_at(container, {"CapabilityDrop"})));
  yaml::add_if_any(map, "sysctls", labels_in(value_at(container, {"Sysctls"})));
  yaml::YamlValue limits = yaml::new_mapping();
  if (const DumpJson& list = value_at(container, {"Ulimits"}); list.is_array())
    for (const DumpJson& limit : list) {
      yaml::YamlValue range = yaml::new_mapping();
      add_integer(range, "soft", value_at(limit, {"Soft"}));
      add_integer(range, "hard", value_at(limit, {"Hard"}));
      yaml::add(limits, text_at(limit, {"Name"}), std::move(range));
    }
  yaml::add_if_any(map, "ulimits", std::move(limits));
  yaml::add_if_any(map, "labels", labels_in(value_at(container, {"Labels"})));
  for (const char* key : {"Privileges", "Groups", "OomScoreAdj"})
    if (says_something(value_at(container, {key})))
      miss(fmt::format("{}: {}, which a stack file cannot say.", name, key));
}

yaml::YamlValue policy_in(const DumpJson& policy) {
  yaml::YamlValue map = yaml::new_mapping();
  if (!policy.is_object()) return map;
  add_integer(map, "parallelism", value_at(policy, {"Parallelism"}));
  add_duration(map, "delay", value_at(policy, {"Delay"}));
  add_text(map, "failure_action", text_at(policy, {"FailureAction"}));
  add_duration(map, "monitor", value_at(policy, {"Monitor"}));
  if (const DumpJson& ratio = value_at(policy, {"MaxFailureRatio"}); ratio.is_number() && ratio != 0)
    yaml::add(map, "max_failure_ratio", yaml::new_real(ratio.get<double>()));
  add_text(map, "order", text_at(policy, {"Order"}));
  return map;
}

yaml::YamlValue resources_in(const DumpJson& resources) {
  yaml::YamlValue map = yaml::new_mapping();
  if (const std::int64_t nano = number_at(resources, {"NanoCPUs"}); nano > 0)
    yaml::add(map, "cpus", yaml::new_text(cpus_of(nano)));
  if (const std::int64_t bytes = number_at(resources, {"MemoryBytes"}); bytes > 0)
    yaml::add(map, "memory", yaml::new_text(fmt::format("{}B", bytes)));
  if (const std::int64_t pids = number_at(resources, {"Pids"}); pids > 0)
    yaml::add(map, "pids", yaml::new_integer(pids));
  yaml::YamlValue generic = yaml::new_sequence();
  if (const DumpJson& list = value_at(resources, {"GenericResources"}); list.is_array())
    for (const DumpJson& each : list) {
      yaml::YamlValue spec = yaml::new_mapping(), entry = yaml::new_mapping();
      add_text(spec, "kind", text_at(each, {"DiscreteResourceSpec", "Kind"}));
      add_integer(spec, "value", value_at(each, {"DiscreteResourceSpec", "Value"}));
      yaml::add(entry, "discrete_resource_spec", std::move(spec));
      generic.items.push_back(std::move(entry));
    }
  yaml::add_if_any(map, "generic_resources", std::move(generic));
  return map;
}

yaml::YamlValue StackWriter::deploy(const DumpJson& spec) {
  yaml::YamlValue map = yaml::new_mapping();
  const DumpJson& mode = value_at(spec, {"Mode"});
  const bool job = mode.contains("ReplicatedJob"), global_job = mode.contains("GlobalJob");
  yaml::add(map, "mode",
            yaml::new_text(job                       ? "replicated-job"
                           : global_job              ? "global-job"
                           : mode.contains("Global") ? "global"
                                                     : "replicated"));
  add_integer(map, "replicas", value_at(mode, {"Replicated", "Replicas"}));
  add_integer(map, "replicas", value_at(mode, {"ReplicatedJob", "MaxConcurrent"}));
  if (text_at(spec, {"EndpointSpec", "Mode"}) == "dnsrr") yaml::add(map, "endpoint_mode", yaml::new_text("dnsrr"));
  yaml::add_if_any(map, "labels", labels_in(value_at(spec, {"Labels"})));
  const DumpJson& task = value_at(spec, {"TaskTemplate"});
  yaml::YamlValue placement = yaml::new_mapping(), preferences = yaml::new_sequence();
  yaml::add_if_any(placement, "constraints", literals(value_at(task, {"Placement", "Constraints"})));
  if (const DumpJson& list = value_at(task, {"Placement", "Preferences"}); list.is_array())
    for (const DumpJson& each : list) {
      yaml::YamlValue entry = yaml::new_mapping();
      add_text(entry, "spread", text_at(each, {"Spread", "SpreadDescriptor"}));
      preferences.items.push_back(std::move(entry));
    }
  yaml::add_if_any(placement, "preferences", std::move(preferences));
  if (const std::int64_t most = number_at(task, {"Placement", "MaxReplicas"}); most > 0)
    yaml::add(placement, "max_replicas_per_node", yaml::new_integer(most));
  yaml::add_if_any(map, "placement", std::move(placement));
  yaml::YamlValue resources = yaml::new_mapping();
  yaml::add_if_any(resources, "limits", resources_in(value_at(task, {"Resources", "Limits"})));
  yaml::add_if_any(resources, "reservations", resources_in(value_at(task, {"Resources", "Reservations"})));
  yaml::add_if_any(map, "resources", std::move(resources));
  if (const DumpJson& restart = value_at(task, {"RestartPolicy"}); restart.is_object()) {
    yaml::YamlValue policy = yaml::new_mapping();
    add_text(policy, "condition", text_at(restart, {"Condition"}));
    add_duration(policy, "delay", value_at(restart, {"Delay"}));
    add_integer(policy, "max_attempts", value_at(restart, {"MaxAttempts"}));
    add_duration(policy, "window", value_at(restart, {"Window"}));
    yaml::add_if_any(map, "restart_policy", std::move(policy));
  }
  yaml::add_if_any(map, "update_config", policy_in(value_at(spec, {"UpdateConfig"})));
  yaml::add_if_any(map, "rollback_config", policy_in(value_at(spec, {"RollbackConfig"})));
  return map;
}

yaml::YamlValue StackWriter::service(const DumpJson& service, const std::string& name) {
  const DumpJson &spec = value_at(service, {"Spec"}), &task = value_at(spec, {"TaskTemplate"});
  const DumpJson& container = value_at(task, {"ContainerSpec"});
  yaml::YamlValue map = yaml::new_mapping();
  const std::string written = text_at(spec, {"Labels", kImageLabel});
  add_text(map, "image", written.empty() ? text_at(container, {"Image"}) : written);
  add_process(map, container, name);
  yaml::add_if_any(map, "volumes", mounts(value_at(container, {"Mounts"}), name));
  yaml::add_if_any(map, "secrets", grants(value_at(container, {"Secrets"}), "SecretName", secrets_));
  yaml::add_if_any(map, "configs", grants(value_at(container, {"Configs"}), "ConfigName", configs_));
  yaml::add_if_any(map, "networks", networks(value_at(task, {"Networks"}), name));
  yaml::YamlValue ports = yaml::new_sequence();
  if (const DumpJson& list = value_at(spec, {"EndpointSpec", "Ports"}); list.is_array())
    for (const DumpJson& port : list) {
      yaml::YamlValue item = yaml::new_mapping();
      add_integer(item, "target", value_at(port, {"TargetPort"}));
      add_integer(item, "published", value_at(port, {"PublishedPort"}));
      add_text(item, "protocol", text_at(port, {"Protocol"}));
      add_text(item, "mode", text_at(port, {"PublishMode"}));
      ports.items.push_back(std::move(item));
    }
  yaml::add_if_any(map, "ports", std::move(ports));
  for (const char* key : {"SwapBytes", "MemorySwappiness"})
    if (value_at(task, {"Resources", key}).is_number())
      miss(fmt::format("{}: its {}, which a deploy of this file removes.", name, key));
  if (const DumpJson& driver = value_at(task, {"LogDriver"}); driver.is_object()) {
    yaml::YamlValue logging = yaml::new_mapping(), options = yaml::new_mapping();
    add_text(logging, "driver", text_at(driver, {"Name"}));
    if (const DumpJson& given = value_at(driver, {"Options"}); given.is_object())
      for (const auto& [option, setting] : given.items()) {
        yaml::add(options, option, literal(setting.is_string() ? setting.get<std::string>() : ""));
        if (setting == "") miss(fmt::format("{}: options of its log driver: a snapshot has their names alone.", name));
      }
    yaml::add_if_any(logging, "options", std::move(options));
    yaml::add_if_any(map, "logging", std::move(logging));
  }
  yaml::add(map, "deploy", deploy(spec));
  return map;
}

LiveStack StackWriter::write() {
  collect_networks();
  std::set<std::string> stacks;
  std::map<std::string, yaml::YamlValue> services;
  for (const DumpJson& object : dump_) {
    if (!value_at(object, {"Spec", "TaskTemplate"}).is_object()) continue;
    const DumpJson& labels = value_at(object, {"Spec", "Labels"});
    if (const std::string stack = text_at(labels, {kNamespaceLabel}); !stack.empty()) stacks.insert(stack);
    if (!is_ours(labels)) continue;
    const std::string name = short_name(text_at(object, {"Spec", "Name"}));
    services.emplace(name, service(object, name));
  }
  result_.stacks.assign(stacks.begin(), stacks.end());
  if (services.empty()) return std::move(result_);
  result_.tree = yaml::new_mapping();
  yaml::add(result_.tree, "version", yaml::new_text("3.9"));
  const auto add_all = [&](std::string_view key, std::map<std::string, yaml::YamlValue>& entries) {
    yaml::YamlValue map = yaml::new_mapping();
    for (auto& [name, value] : entries) {
      ask_for_passwords(value, name);
      yaml::add(map, docker::escape_dollars(name), std::move(value));
    }
    yaml::add_if_any(result_.tree, key, std::move(map));
  };
  add_all("services", services);
  add_all("networks", networks_);
  add_all("volumes", volumes_);
  add_all("secrets", secrets_);
  add_all("configs", configs_);
  if (!secrets_.empty() || !configs_.empty())
    miss("The contents of secrets and configs: on another Swarm create them first, with these names.");
  return std::move(result_);
}

}  // namespace

LiveStack read_live_stack(std::string_view dump, const std::string& name) {
  DumpJson objects = DumpJson::array();
  std::optional<std::size_t> begin;  // of the last object, unless it is a task: those are many, and not needed
  const auto take_until = [&](std::size_t end) {
    if (begin) objects.push_back(DumpJson::parse(dump.substr(*begin, dump.rfind('}', end - 1) + 1 - *begin)));
  };
  read_json(dump, [&](JsonValue&& value) {
    take_until(value.span.at);
    begin = value.has("ServiceID") ? std::nullopt : std::optional(value.span.at);
  });
  take_until(dump.size());
  return StackWriter(objects, name).write();
}

}  // namespace planner::live
