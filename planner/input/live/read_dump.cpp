#include "planner/input/live/read_dump.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/input/live/docker_output.hpp"
#include "planner/input/live/dump_parts.hpp"
#include "planner/input/live/engine_objects.hpp"
#include "planner/input/live/json_values.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/live/moment.hpp"
#include "planner/input/live/pasted.hpp"

namespace planner::live {
namespace {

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

void read_value(const JsonValue& value, const text::TextIndex& index, Swarm& dump, Pasted& pasted) {
  dump.latest = std::max(dump.latest, moment_of(value["UpdatedAt"].text));
  switch (kind_of(value)) {
    case Kind::node:
      dump.nodes.push_back(read_node(value, index));
      if (dump.authority_until == 0)
        dump.authority_until = certificate_end(value["Description"]["TLSInfo"]["TrustRoot"].text);
      return;
    case Kind::service: add_service(value, index, dump); return;
    case Kind::task: dump.other_tasks.push_back(read_task(value)); return;
    case Kind::network: add_network(value, index, dump); return;
    case Kind::secret: add_object("secret", value, dump); return;
    case Kind::config: add_object("config", value, dump); return;
    case Kind::volume: add_cluster_volume(value, dump.volumes); return;
    case Kind::cluster: read_cluster_settings(value, dump); return;
    case Kind::moment:
      dump.latest = std::max(dump.latest, moment_of(value["SystemTime"].text));
      dump.files[file_at(dump.files, text::range_at(index, value.span.at, value.span.bytes).line)].moment =
          moment_of(value["SystemTime"].text);
      return;
    case Kind::listed:
      add_listed(value, text::range_at(index, value.span.at, value.span.bytes), pasted);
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
template <class Objects>
void keep_once(Objects& objects) {
  std::set<std::string> ids;
  std::erase_if(objects, [&](const auto& object) { return !object.id.empty() && !ids.insert(object.id).second; });
}

/// The same, where the newer description counts, and else the later one. Returns whether any differ in their age.
template <class Objects>
bool keep_newest(Objects& objects) {
  using Object = typename Objects::value_type;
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
void drop_replaced_tasks(std::deque<Task>& tasks) {
  const auto slot_of = [](const Task& task) {
    return fmt::format("{} {}", task.service, task.slot > 0 ? std::to_string(task.slot) : task.node);
  };
  std::map<std::string, std::int64_t> newest;
  for (const Task& task : tasks) newest[slot_of(task)] = std::max(newest[slot_of(task)], task.created);
  std::erase_if(tasks, [&](const Task& task) { return task.should_run() && task.created < newest[slot_of(task)]; });
}

void merge_moments_of_services(Swarm& dump) {
  const bool services_differ = keep_newest(dump.services), tasks_differ = keep_newest(dump.other_tasks);
  const auto snapshots = std::ranges::count_if(dump.files, [](const DumpFile& file) { return file.moment > 0; });
  if (dump.services.empty() || (!services_differ && !tasks_differ && snapshots < 2)) return;
  drop_replaced_tasks(dump.other_tasks);
  dump.remarks.emplace_back(
      "The input has services and tasks of several moments. The newest description of each counts, also if only an "
      "older snapshot has it.");
}

/// If the dump does not show the members of the Raft group, every manager is one.
void complete_managers(std::vector<Node>& nodes) {
  if (std::ranges::any_of(nodes, [](const Node& node) { return node.manager.has_value(); })) return;
  for (Node& node : nodes)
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
  Swarm dump;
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
  const bool has_parts = !(dump.services.empty() && dump.other_tasks.empty() && dump.networks.empty());
  if (std::optional<text::Finding> why = merge_pasted(std::move(pasted), dump))
    return refused(std::move(why->rule), file, why->where, std::move(why->message), std::move(why->help));
  assign_tasks(dump);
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
  keep_each_volume_once(dump);
  mark_replaced_managers(dump);
  return {std::move(dump), {}};
}

}  // namespace planner::live
