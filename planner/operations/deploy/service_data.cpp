#include "planner/operations/deploy/service_data.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/input/systems/recognise_quorums.hpp"

namespace planner::deploy {
namespace {

model::Service with_declared_data(model::Service service, const model::Service& requested) {
  const std::string declared(requested.label(model::kDataLabel));
  if (declared.empty()) return service;
  std::erase_if(service.labels, [](const model::Pair& label) { return label.name == model::kDataLabel; });
  service.labels.push_back({std::string(model::kDataLabel), declared});
  return service;
}

}  // namespace

ServiceData::ServiceData(const ServiceSpec& spec, const model::Service& requested, const Request& request) {
  model::Service service = with_declared_data(spec, requested);
  const stackfile::DataPlaces places(spec.volume_definitions, request.shared);
  kept = places.of(service);
  // Swarm itself keeps a task where it can reach its cluster volume.
  std::erase_if(service.volumes, [](const model::Mount& mount) { return mount.type == "cluster"; });
  stored = left_data::stored_data_of(service, places);
  for (left_data::StoredMount& mount : stored.mounts) {
    mount.source.of_stack = false;  // The client has put the name of the stack in front already.
    if (mount.reach == "unknown") mount.reach = "node";
    if (mount.is_local() && level_ != "node" && (level_ != "zone" || mount.reach == "node")) level_ = mount.reach;
  }
  has_one_place_ = request.spec && ((level_ == "zone" && request.spec->has_one_zone) ||
                                    (level_ == "region" && request.spec->has_one_region));
}

std::string ServiceData::place_of(const Node& node) const {
  if (has_one_place_) return "the only " + level_;
  const std::string_view label = level_ == "node" ? "" : live::label_of(node, level_);
  return label.empty() ? node.hostname : std::string(label);
}

std::set<std::string> ServiceData::places_of(const Nodes& nodes) const {
  std::set<std::string> places;
  for (const Node* node : nodes) places.insert(place_of(*node));
  return places;
}

Nodes ServiceData::without_data(Nodes nodes, const Nodes& homes) const {
  const std::set<std::string> places = places_of(homes);
  std::erase_if(nodes, [&](const Node* node) { return places.contains(place_of(*node)); });
  return nodes;
}

left_data::StoredData ServiceData::on(const Nodes& nodes) const {
  left_data::StoredData data = stored;
  for (const Node* node : nodes) data.nodes.insert(node->hostname);
  if (level_ != "node") data.places = places_of(nodes);
  return data;
}

ServiceData data_of_running(const RunningService& running, const model::Service& requested, const Request& request) {
  ServiceSpec spec = running;
  if (std::ranges::none_of(running.tasks, &Task::has_run))
    std::erase_if(spec.volumes, [&](const model::Mount& mount) {
      return std::ranges::any_of(
          running.tasks, [&](const Task& task) { return task.error.ends_with("does not exist: " + *mount.source); });
    });
  return {spec, requested, request};
}

Nodes homes_of(const RunningService& running, const Swarm& swarm) {
  Nodes present, last;
  for (const Task& task : running.tasks) {
    const Node* node = task.has_run() ? swarm.find_node(task.node) : nullptr;
    if (node == nullptr) continue;
    if (task.is_live() && std::ranges::count(present, node) == 0) present.push_back(node);
    if (last.empty()) last = {node};
  }
  std::ranges::sort(present);
  return present.empty() ? last : present;
}

std::string pin_lines(const RequestedStack& stack, const RequestedService& service, const Node& node) {
  if (!stack.is_converted())
    return fmt::format("Add this under services.{}.deploy.placement.constraints in {}:\n  - node.hostname == {}",
                       service.key(), stack.file, node.hostname);
  const auto is_own_name = [&](const model::Attachment& network) {
    return std::ranges::any_of(network.aliases, [&](const model::Text& alias) {
      return *alias != service.key() && service.key().starts_with(*alias + "-");
    });
  };
  if (std::ranges::any_of(service.networks, is_own_name))  // It is split into zones.
    return fmt::format(
        "Give one node in each zone a label under [cluster.labels], here {}.\n"
        "Add that label to the service's `where`, and run swarmplan plan and labels.sh again.",
        node.hostname);
  return fmt::format("Write this under [{}.{}] in the spec:\n  where = \"node.hostname == {}\"", stack.services_table,
                     service.key(), node.hostname);
}

bool is_quorum_member(const Check& check, const RequestedStack& stack, const RequestedService& service) {
  if (check.request.spec && check.request.spec->members.contains(service.name)) return true;
  std::vector<systems::NamedService> services;
  for (const RequestedService& each : stack.services)
    services.push_back(systems::with_hostname(each, each.other_keys, stack.name));
  return std::ranges::any_of(systems::recognise_quorums(services), [&](const model::DataQuorum& quorum) {
    return std::ranges::count(quorum.services, service.name) > 0;
  });
}

}  // namespace planner::deploy
