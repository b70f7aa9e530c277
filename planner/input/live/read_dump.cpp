#include "planner/input/live/read_dump.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/docker/node_match.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/input/live/docker_output.hpp"
#include "planner/input/live/dump_parts.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/live/moment.hpp"
#include "planner/input/live/pasted.hpp"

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

DumpedNode read_node(const JsonValue& value, const text::TextIndex& index) {
  const JsonValue &spec = value["Spec"], &description = value["Description"], &status = value["Status"];
  const JsonValue &platform = description["Platform"], &resources = description["Resources"];
  const JsonValue& manager = value["ManagerStatus"];
  DumpedNode node;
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

enum class Kind { node, service, task, network, secret, config, volume, cluster, moment, file, listed, row, other };

Kind kind_of(const JsonValue& value) {
  const JsonValue& spec = value["Spec"];
  if (!value.is_object()) return Kind::other;
  if (value.has(kFileKey)) return Kind::file;
  if (is_listed(value)) return Kind::listed;
  if (spec.has("TaskTemplate") && !value.has("ServiceID")) return Kind::service;
  if (value.has("ServiceID") || value.has("DesiredState")) return Kind::task;
  if (value.has("Mountpoint")) return Kind::volume;
  if (value.has("IPAM")) return Kind::network;
  if (value.has("RootRotationInProgress") || spec.has("Orchestration")) return Kind::cluster;
  if (value.has("SystemTime")) return Kind::moment;
  if (value.has("HostConfig") || value.has("RootFS")) return Kind::other;
  if (spec.has("Data")) return Kind::config;
  if (value.has("Name") && value.has("UpdatedAt")) return Kind::row;  // of docker config ls or secret ls
  if (spec.has("Name") && !spec.has("Role") && !value.has("Description")) return Kind::secret;
  return value.has("ID") || spec.is_object() || value.has("Description") ? Kind::node : Kind::other;
}

/// Names a value that does not belong into a dump of a Swarm.
std::string_view name_of_other(const JsonValue& value) {
  if (value.has("HostConfig")) return "containers";
  if (value.has("RootFS")) return "images";
  return value.is_object() ? "objects of another kind" : "no objects";
}

void add_service(const JsonValue& value, const text::TextIndex& index, Dump& dump) {
  const JsonValue &spec = value["Spec"], &task = spec["TaskTemplate"];
  DumpedService& service = dump.services.emplace_back();
  service.where = range_of(index, spec["Name"].span.bytes > 0 ? spec["Name"].span : value.span);
  read_settings(spec, service);
  service.id = value["ID"].text;
  service.stack = spec["Labels"]["com.docker.stack.namespace"].text;
  for (const JsonValue& platform : task["Placement"]["Platforms"].items)
    service.platforms.push_back({platform["OS"].text, platform["Architecture"].text});
  service.update_state = value["UpdateStatus"]["State"].text;
  service.update_message = value["UpdateStatus"]["Message"].text;
  service.update_started = moment_of(value["UpdateStatus"]["StartedAt"].text);
  service.limits_swap = number_of(task["Resources"]["SwapBytes"]) || number_of(task["Resources"]["MemorySwappiness"]);
  service.version = value["Version"]["Index"].number;
  service.changed = moment_of(value["UpdatedAt"].text);
  service.created = moment_of(value["CreatedAt"].text);
  add_volumes(spec, dump.volumes);
}

DumpedTask read_task(const JsonValue& value) {
  const JsonValue& status = value["Status"];
  return {value["ID"].text,
          value["ServiceID"].text,
          value["NodeID"].text,
          count_in(value["Slot"]),
          status["State"].text,
          value["DesiredState"].text,
          status["Err"].text.empty() ? status["Message"].text : docker::masked_value("", status["Err"].text),
          value["Spec"]["ContainerSpec"]["Image"].text,
          moment_of(value["CreatedAt"].text),
          -1,
          value["Version"]["Index"].number,
          moment_of(value["UpdatedAt"].text),
          moment_of(status["Timestamp"].text),
          value["Spec"]["ForceUpdate"].number};
}

DumpedNetwork read_network(const JsonValue& value, const text::TextIndex& index) {
  const std::string& id = value["Id"].text.empty() ? value["ID"].text : value["Id"].text;
  return {.id = id,
          .name = value["Name"].text,
          .ingress = value["Ingress"].number != 0,
          .subnets = texts_in(value["IPAM"]["Config"], "Subnet"),
          .encrypted = value["Options"].has("encrypted"),
          .overlay = value["Driver"].text.empty() || value["Driver"].text == "overlay",
          .has_mtu = value["Options"].has("com.docker.network.driver.mtu"),
          .where = range_of(index, value.has("Name") ? value["Name"].span : value.span),
          .peers = texts_in(value["Peers"], "IP")};
}

void read_value(const JsonValue& value, const text::TextIndex& index, Dump& dump, Pasted& pasted) {
  dump.latest = std::max(dump.latest, moment_of(value["UpdatedAt"].text));
  switch (kind_of(value)) {
    case Kind::node:
      dump.nodes.push_back(read_node(value, index));
      if (dump.authority_until == 0)
        dump.authority_until = certificate_end(value["Description"]["TLSInfo"]["TrustRoot"].text);
      return;
    case Kind::service: add_service(value, index, dump); return;
    case Kind::task: dump.tasks.push_back(read_task(value)); return;
    case Kind::network: dump.networks.push_back(read_network(value, index)); return;
    case Kind::secret: dump.secrets.push_back({value["ID"].text, value["Spec"]["Name"].text}); return;
    case Kind::config: dump.configs.push_back({value["ID"].text, value["Spec"]["Name"].text}); return;
    case Kind::volume: add_cluster_volume(value, dump.volumes); return;
    case Kind::cluster:
      if (const std::int64_t period = value["Spec"]["Dispatcher"]["HeartbeatPeriod"].number; period > 0)
        dump.heartbeat = static_cast<double>(period) / 1e9;
      dump.swarm_id = value["ID"].text;
      dump.address_pools = texts_in(value["DefaultAddrPool"]);
      dump.mask = number_between(value["SubnetSize"], 1, 29);
      dump.data_path_port = number_between(value["DataPathPort"], 1024, 49151);
      dump.certificates = value["Spec"]["CAConfig"]["NodeCertExpiry"].number / 1'000'000'000;
      dump.autolock = value["Spec"]["EncryptionConfig"]["AutoLockManagers"].number != 0;
      dump.authority_until = certificate_end(value["TLSInfo"]["TrustRoot"].text);
      return;
    case Kind::moment:
      dump.latest = std::max(dump.latest, moment_of(value["SystemTime"].text));
      dump.files[file_at(dump.files, range_of(index, value.span).line)].moment = moment_of(value["SystemTime"].text);
      return;
    case Kind::listed:
      add_listed(value, range_of(index, value.span), pasted);
      dump.latest = std::max(dump.latest, moment_of(value["SystemTime"].text));
      if (const JsonValue& cluster = value["Swarm"]["Cluster"]; !cluster["ID"].text.empty())
        read_value(cluster, index, dump, pasted);
      return;
    case Kind::file:
    case Kind::row:
    case Kind::other: return;
  }
}

/// Objects that were inspected twice are one.
template <class Object>
void keep_once(std::vector<Object>& objects) {
  std::set<std::string> ids;
  std::erase_if(objects, [&](const Object& object) { return !object.id.empty() && !ids.insert(object.id).second; });
}

/// The same, where the newer description counts, and else the later one. Returns whether any differ in their age.
template <class Object>
bool keep_newest(std::vector<Object>& objects) {
  std::map<std::string_view, Object*> first;
  bool differ = false;
  for (Object& object : objects) {
    const auto [known, fresh] = first.emplace(object.id, &object);
    if (fresh || object.id.empty()) continue;
    Object& kept = *known->second;
    differ = differ || newer_by(object, kept) != 0;
    if (newer_by(object, kept) < 0) continue;
    first.erase(known);  // its key is in the object that is replaced
    kept = object;
    first.emplace(kept.id, &kept);
  }
  first.clear();
  keep_once(objects);
  return differ;
}

/// A snapshot lacks most tasks that have ended, so of two snapshots only the older may have the earlier task of a slot.
void drop_replaced_tasks(std::vector<DumpedTask>& tasks) {
  const auto slot_of = [](const DumpedTask& task) {
    return fmt::format("{} {}", task.service, task.slot > 0 ? std::to_string(task.slot) : task.node);
  };
  std::map<std::string, std::int64_t> newest;
  for (const DumpedTask& task : tasks) newest[slot_of(task)] = std::max(newest[slot_of(task)], task.created);
  std::erase_if(
      tasks, [&](const DumpedTask& task) { return task.desired == "running" && task.created < newest[slot_of(task)]; });
}

void merge_moments_of_services(Dump& dump) {
  const bool services_differ = keep_newest(dump.services), tasks_differ = keep_newest(dump.tasks);
  const auto snapshots = std::ranges::count_if(dump.files, [](const DumpFile& file) { return file.moment > 0; });
  if (dump.services.empty() || (!services_differ && !tasks_differ && snapshots < 2)) return;
  drop_replaced_tasks(dump.tasks);
  dump.remarks.emplace_back(
      "The input has services and tasks of several moments. The newest description of each counts, also if only an "
      "older snapshot has it.");
}

/// If the dump does not show the members of the Raft group, every manager is one.
void complete_managers(std::vector<DumpedNode>& nodes) {
  if (std::ranges::any_of(nodes, [](const DumpedNode& node) { return node.manager.has_value(); })) return;
  for (DumpedNode& node : nodes)
    if (node.role == "manager") node.manager.emplace();
}

constexpr std::string_view kSmallerDump =
    "use swarmplan snapshot, which leaves out most tasks that have ended; or leave out the tasks, or some of the "
    "services";

DumpReading refused(
    std::string rule, std::string_view file, text::SourceRange where, std::string message,
    std::string help = "this prints a snapshot of the nodes: docker node inspect $(docker node ls -q)") {
  return {std::nullopt,
          {{.rule = std::move(rule),
            .message = std::move(message),
            .file = std::string(file),
            .where = where,
            .help = std::move(help)}}};
}

}  // namespace

std::string_view label_of(const DumpedNode& node, std::string_view key) {
  constexpr std::string_view of_engine = "engine.labels.";
  if (key.starts_with(of_engine)) return docker::label_of(node.engine_labels, key.substr(of_engine.size()));
  const auto found = std::ranges::find(node.labels, key, &DumpedLabel::key);
  return found == node.labels.end() ? std::string_view() : std::string_view(found->value);
}

std::vector<std::string> limits_of(const Dump& dump) {
  std::vector<std::string> limits = dump.remarks;
  limits.insert(limits.end(), dump.not_shown.begin(), dump.not_shown.end());
  return limits;
}

bool is_part_without_nodes(std::string_view json) {
  Pasted pasted;
  const bool has_text = holds_docker_output(json);
  const std::string rest = has_text ? read_pasted(text::index_text(json), pasted) : "";
  bool nodes = !pasted.nodes.empty() || !pasted.described.empty(), parts = has_text;
  if (has_text && rest.empty()) return !nodes;
  const std::optional<JsonError> error = read_json(has_text ? rest : json, [&](const JsonValue& value) {
    const Kind kind = kind_of(value);
    nodes = nodes || kind == Kind::node || kind == Kind::other || value.has("Availability");
    parts = parts || kind != Kind::node;
  });
  return !error && parts && !nodes;
}

DumpReading read_dump(std::string_view json, std::string_view file) {
  if (json.size() > text::kLargestDump)
    return refused("too-large", file, {},
                   fmt::format("{} bytes of JSON, at most {} MiB are read", json.size(), text::kLargestDump >> 20),
                   std::string(kSmallerDump));
  json = text::without_byte_order_mark(json);
  if (json.find_first_not_of(" \t\r\n") == std::string_view::npos)
    return refused("invalid-syntax", file, {}, "the file is empty, so the command that wrote it may have failed");
  const text::TextIndex index = text::index_text(json);
  Dump dump;
  dump.file = file;
  dump.files = files_in(json, file);
  std::string_view other;
  DumpSize size;
  std::string too_large;
  Pasted pasted;
  const bool has_text = holds_docker_output(json);
  const std::string rest = has_text ? read_pasted(index, pasted) : "";
  if (const std::optional<text::Finding>& why = pasted.unread)
    return refused(why->rule, file, why->where, why->message, why->help);
  if (has_text) json = rest.empty() ? std::string_view("[]") : rest;
  const std::optional<JsonError> error = read_json(json, [&](JsonValue&& value) {
    if (other.empty() && kind_of(value) == Kind::other) other = name_of_other(value);
    if (!other.empty() || !too_large.empty()) return;
    const Kind kind = kind_of(value);
    size.add({.objects = 1,
              .nodes = kind == Kind::node ? 1U : 0U,
              .services = kind == Kind::service ? 1U : 0U,
              .entries = kind == Kind::task ? 0 : entries_in(value)});
    too_large = why_too_large(size);
    if (too_large.empty()) read_value(value, index, dump, pasted);
  });
  if (error && error->too_large) return refused("too-large", file, text::range_at(index, error->at, 1), error->message);
  if (!too_large.empty()) return refused("too-large", file, {}, too_large, std::string(kSmallerDump));
  if (error)
    return refused("invalid-syntax", file, text::range_at(index, error->at, 1),
                   fmt::format("invalid JSON: {}", error->message));
  if (!other.empty())
    return refused("unknown-file", file, {}, fmt::format("this JSON is not a snapshot of a Swarm: it has {}", other));
  merge_moments_of_services(dump);
  complete_managers(dump.nodes);
  const bool has_parts = !(dump.services.empty() && dump.tasks.empty() && dump.networks.empty());
  if (std::optional<text::Finding> why = merge_pasted(std::move(pasted), dump))
    return refused(std::move(why->rule), file, why->where, std::move(why->message), std::move(why->help));
  if (lacks_leader(dump)) return {std::move(dump), {}};
  if (dump.nodes.empty() && !dump.counts.empty()) {
    DumpReading reading = refused("unknown-file", file, {}, "this is a list of services, without the nodes",
                                  "add the output of docker node ls, in the same text or in another file");
    if (!has_parts) reading.without_nodes = std::move(dump);
    return reading;
  }
  if (dump.nodes.empty() && has_parts)
    return refused("unknown-file", file, {}, "this is a part of a snapshot, without the nodes",
                   "name the file with the nodes too: nodes.json services.json");
  if (dump.nodes.empty())
    return refused("unknown-file", file, {}, has_text ? "this text has no Swarm node" : "this JSON has no Swarm node",
                   "docker node ls lists the nodes; docker node inspect $(docker node ls -q) also shows their labels");
  keep_once(dump.networks);
  std::set<std::string> volumes;
  std::erase_if(dump.volumes, [&](const yaml::YamlField& volume) { return !volumes.insert(volume.key).second; });
  mark_replaced_managers(dump);
  return {std::move(dump), {}};
}

}  // namespace planner::live
