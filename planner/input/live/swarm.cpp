#include "planner/input/live/swarm.hpp"

#include <algorithm>

#include "planner/base/docker/content_name.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::live {

std::string Object::shown() const { return kind + " " + (kind == "secret" ? docker::masked_secret_name(name) : name); }

const RunningService* Swarm::find_service(std::string_view name) const {
  const auto found = std::ranges::find(services, name, &RunningService::name);
  return found == services.end() ? nullptr : &*found;
}

const Node* Swarm::find_node(std::string_view node_id) const {
  const auto found = std::ranges::find(nodes, node_id, &Node::id);
  return found == nodes.end() ? nullptr : &*found;
}

const Object* Swarm::find_object(const ObjectKey& key) const {
  if (key.first != "network") {
    const auto found = objects.find(key);
    return found == objects.end() ? nullptr : &found->second;
  }
  const auto is_meant = [&](const Network& network) { return network.name == key.second && !network.is_local; };
  const auto found = std::ranges::find_if(networks, is_meant);
  return found == networks.end() ? nullptr : &*found;
}

std::vector<const Task*> all_tasks(const Swarm& swarm) {
  std::vector<const Task*> tasks;
  for (const RunningService& service : swarm.services)
    for (const Task& task : service.tasks) tasks.push_back(&task);
  for (const Task& task : swarm.other_tasks) tasks.push_back(&task);
  return tasks;
}

std::set<std::string> unlisted_networks(const Swarm& swarm) {
  std::set<std::string> ids;
  for (const RunningService& service : swarm.services)
    for (const model::Attachment& network : service.networks)
      if (!swarm.network_names.contains(*network.name)) ids.insert(*network.name);
  return ids;
}

std::string names_of(const Nodes& nodes) {
  constexpr std::size_t kMostNames = 8;
  std::vector<std::string> names;
  for (const Node* node : nodes) names.push_back(name_of(*node));
  return names.size() > kMostNames ? text::folded(names, kMostNames - 1) : text::join(names, " or ");
}

bool is_seen_running(const Task& task, const Swarm& swarm) {
  const Node* node = task.is_running() ? swarm.find_node(task.node) : nullptr;
  return node != nullptr && takes_tasks(*node);
}

docker::NodeAttributes attributes_of(const Node& node) {
  docker::NodeAttributes attributes;
  attributes.id = node.id;
  attributes.host_name = node.hostname;
  attributes.address = node.address;
  attributes.os = node.os;
  attributes.arch = node.arch;
  attributes.role = node.manager ? "manager" : "worker";
  for (const Label& label : node.labels) attributes.labels.emplace_back(label.key, label.value);
  std::ranges::sort(attributes.labels);
  attributes.engine_labels = node.engine_labels;
  return attributes;
}

std::string_view label_of(const Node& node, std::string_view key) {
  constexpr std::string_view kOfEngine = "engine.labels.";
  if (key.starts_with(kOfEngine)) return docker::label_of(node.engine_labels, key.substr(kOfEngine.size()));
  const auto found = std::ranges::find(node.labels, key, &Label::key);
  return found == node.labels.end() ? std::string_view() : std::string_view(found->value);
}

std::vector<std::string> limits_of(const Swarm& dump) {
  std::vector<std::string> limits = dump.remarks;
  limits.insert(limits.end(), dump.not_shown.begin(), dump.not_shown.end());
  return limits;
}

}  // namespace planner::live
