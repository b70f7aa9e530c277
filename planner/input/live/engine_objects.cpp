// Source: github.com/moby/moby api/types/swarm.
#include "planner/input/live/engine_objects.hpp"

#include <algorithm>
#include <charconv>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "planner/base/docker/passwords.hpp"
#include "planner/input/live/dump_parts.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/live/moment.hpp"

namespace planner::live {
namespace {

text::SourceRange range_of(const text::TextIndex& index, const Span& span) {
  return text::range_at(index, span.at, span.bytes);
}

std::optional<std::int64_t> number_of(const JsonValue& value) {
  return value.kind == JsonValue::Kind::number ? std::optional(value.number) : std::nullopt;
}

std::optional<int> number_between(const JsonValue& value, int least, int most) {
  return value.number >= least && value.number <= most ? std::optional(count_in(value)) : std::nullopt;
}

/// A manager may report itself at no address; others connect to the one of its Raft member, "10.0.0.1:2377".
std::string read_address(const JsonValue& value) {
  const std::string& seen = value["Status"]["Addr"].text;
  if (!seen.empty() && seen != "0.0.0.0" && seen != "127.0.0.1") return seen;
  const std::string member = host_of_endpoint(value["ManagerStatus"]["Addr"].text);
  return member.empty() ? seen : member;
}

/// Go leaves out the zeros at the end of the fraction of a second.
int nanosecond_of(const std::string& timestamp) {
  constexpr std::size_t kDigits = 9;
  const std::size_t dot = timestamp.find('.');
  if (dot == std::string::npos) return 0;
  std::string digits = timestamp.substr(dot + 1, timestamp.find_first_not_of("0123456789", dot + 1) - dot - 1);
  digits.resize(kDigits, '0');
  int nanosecond = 0;
  std::from_chars(digits.data(), digits.data() + kDigits, nanosecond);
  return nanosecond;
}

/// Before Docker 17.12, the scheduler has its reason in the message. Other messages only repeat the state.
std::string error_in(const JsonValue& status) {
  const std::string& message = status["Message"].text;
  if (status["Err"].text.empty()) return message.starts_with("no suitable node") ? message : "";
  return docker::masked_value("", status["Err"].text);
}

void read_spec(const JsonValue& value, ServiceSpec& spec) {
  read_settings(value, spec);
  spec.stack = value["Labels"][model::kStackLabel].text;
  for (const JsonValue& platform : value["TaskTemplate"]["Placement"]["Platforms"].items)
    spec.platforms.push_back({platform["OS"].text, platform["Architecture"].text});
}

void set_json(ServiceSpec& spec, Spec json, const NetworkNames& networks) {
  spec.comparable = share(comparable_spec(json, networks));
  spec.json = share(std::move(json));
}

}  // namespace

Node read_node(const JsonValue& value, const text::TextIndex& index) {
  const JsonValue &spec = value["Spec"], &description = value["Description"], &status = value["Status"];
  const JsonValue &platform = description["Platform"], &resources = description["Resources"];
  const JsonValue& manager = value["ManagerStatus"];
  Node node;
  node.id = value["ID"].text;
  node.hostname = description["Hostname"].text;
  node.role = spec["Role"].text;
  node.availability = spec["Availability"].text;
  node.state = status["State"].text;
  node.address = read_address(value);
  node.changed = moment_of(value["UpdatedAt"].text);
  node.version = value["Version"]["Index"].number;
  node.created = moment_of(value["CreatedAt"].text);
  node.awaits_new_leader = node.state == "unknown" && status["Message"].text.find("leadership") != std::string::npos;
  node.engine = description["Engine"]["EngineVersion"].text;
  node.os = platform["OS"].text;
  node.arch = platform["Architecture"].text;
  if (manager.is_object())
    node.manager = {manager["Leader"].number != 0, manager["Reachability"].text, manager["Addr"].text};
  node.nano_cpus = number_of(resources["NanoCPUs"]);
  node.memory = number_of(resources["MemoryBytes"]);
  node.generic = read_generic(resources["GenericResources"]);
  node.engine_labels = pairs_in(description["Engine"]["Labels"]);
  for (const JsonMember& label : spec["Labels"].members)
    node.labels.push_back({label.key, label.value.text, range_of(index, label.span)});
  const JsonValue& named = node.hostname.empty() ? value["ID"] : description["Hostname"];
  node.where = range_of(index, named.span.bytes > 0 ? named.span : value.span);
  return node;
}

Task read_task(const JsonValue& value) {
  const JsonValue& status = value["Status"];
  return {.id = value["ID"].text,
          .service = value["ServiceID"].text,
          .node = value["NodeID"].text,
          .slot = count_in(value["Slot"]),
          .state = status["State"].text,
          .desired = value["DesiredState"].text,
          .error = error_in(status),
          .image = value["Spec"]["ContainerSpec"]["Image"].text,
          .created = moment_of(value["CreatedAt"].text),
          .created_nanosecond = nanosecond_of(value["CreatedAt"].text),
          .version = value["Version"]["Index"].number,
          .changed = moment_of(value["UpdatedAt"].text),
          .started = moment_of(status["Timestamp"].text),
          .forced = value["Spec"]["ForceUpdate"].number,
          .iteration = value["JobIteration"]["Index"].number};
}

RunningService& add_service(const JsonValue& value, const text::TextIndex& index, Swarm& swarm) {
  const JsonValue& spec = value["Spec"];
  RunningService& service = swarm.services.emplace_back();
  read_spec(spec, service);
  service.where = range_of(index, spec["Name"].span.bytes > 0 ? spec["Name"].span : value.span);
  service.id = value["ID"].text;
  service.spec_text = spec.source;
  service.update_state = value["UpdateStatus"]["State"].text;
  service.update_message = value["UpdateStatus"]["Message"].text;
  service.update_started = moment_of(value["UpdateStatus"]["StartedAt"].text);
  service.version = value["Version"]["Index"].number;
  service.changed = moment_of(value["UpdatedAt"].text);
  service.created = moment_of(value["CreatedAt"].text);
  service.iteration = value["JobStatus"]["JobIteration"]["Index"].number;
  add_volumes(spec, swarm.volumes);
  return service;
}

void add_network(const JsonValue& value, const text::TextIndex& index, Swarm& swarm) {
  Network& network = swarm.networks.emplace_back();
  network.kind = "network";
  network.name = value["Name"].text;
  network.json = share(parse_spec(value.source));
  network.id = value["Id"].text.empty() ? value["ID"].text : value["Id"].text;
  network.ingress = value["Ingress"].number != 0;
  network.subnets = texts_in(value["IPAM"]["Config"], "Subnet");
  network.encrypted = value["Options"].has("encrypted");
  network.overlay = value["Driver"].text.empty() || value["Driver"].text == "overlay";
  network.is_local = value["Scope"].text == "local";
  network.has_mtu = value["Options"].has("com.docker.network.driver.mtu");
  network.where = range_of(index, value.has("Name") ? value["Name"].span : value.span);
  network.peers = texts_in(value["Peers"], "IP");
  swarm.network_names[network.id] = network.name;
}

void add_object(const std::string& kind, const JsonValue& value, Swarm& swarm) {
  const std::string& name = value["Spec"]["Name"].text;
  swarm.objects[{kind, name}] = {kind, name, share(parse_spec(value["Spec"].source)), value["ID"].text,
                                 value["Version"]["Index"].number};
}

void read_cluster_settings(const JsonValue& value, Swarm& swarm) {
  const JsonValue& spec = value["Spec"];
  if (const std::int64_t period = spec["Dispatcher"]["HeartbeatPeriod"].number; period > 0)
    swarm.heartbeat = static_cast<double>(period) / 1e9;
  swarm.swarm_id = value["ID"].text;
  swarm.address_pools = texts_in(value["DefaultAddrPool"]);
  swarm.mask = number_between(value["SubnetSize"], 1, 29);
  swarm.data_path_port = number_between(value["DataPathPort"], 1024, 49151);
  swarm.certificates = spec["CAConfig"]["NodeCertExpiry"].number / 1'000'000'000;
  swarm.autolock = spec["EncryptionConfig"]["AutoLockManagers"].number != 0;
  swarm.authority_until = certificate_end(value["TLSInfo"]["TrustRoot"].text);
}

void assign_tasks(Swarm& swarm) {
  std::map<std::string_view, RunningService*> owners;
  for (RunningService& service : swarm.services) owners.emplace(service.id, &service);
  // Each task leaves the list at once, so that a large snapshot is never in memory twice.
  for (std::deque<Task> rest = std::exchange(swarm.other_tasks, {}); !rest.empty(); rest.pop_front()) {
    if (const auto owner = owners.find(rest.front().service); owner != owners.end())
      owner->second->tasks.push_back(std::move(rest.front()));
    else
      swarm.other_tasks.push_back(std::move(rest.front()));
  }
  for (RunningService& service : swarm.services) std::ranges::stable_sort(service.tasks, is_newer);
}

void keep_each_volume_once(Swarm& swarm) {
  std::set<std::string> names;
  std::erase_if(swarm.volumes, [&](const yaml::YamlField& volume) { return !names.insert(volume.key).second; });
}

void parse_specs(Swarm& swarm) {
  for (RunningService& service : swarm.services) {
    read_json(service.spec_text, [&](const JsonValue& value) { add_volumes(value, service.volume_definitions); });
    set_json(service, parse_spec(service.spec_text), swarm.network_names);
  }
}

ServiceSpec service_spec_of(Spec json, const NetworkNames& networks) {
  ServiceSpec spec;
  read_json(text_of_spec(json), [&](const JsonValue& value) {
    read_spec(value, spec);
    add_volumes(value, spec.volume_definitions);
  });
  set_json(spec, std::move(json), networks);
  return spec;
}

}  // namespace planner::live
