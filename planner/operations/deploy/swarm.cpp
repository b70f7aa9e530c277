#include "planner/operations/deploy/swarm.hpp"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/docker/content_name.hpp"
#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/word_list.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/input/live/dump_parts.hpp"
#include "planner/input/live/moment.hpp"
#include "planner/input/live/node_attributes.hpp"
#include "planner/input/live/read_dump.hpp"

namespace planner::deploy {
namespace {

/// The model has the subpath of a mount where a stack file has it.
void add_subpaths(const Spec& json, model::Service& service) {
  const Spec& mounts = list_at(json, kMountsPath);
  for (std::size_t i = 0; i < std::min(mounts.size(), service.volumes.size()); ++i) {
    const std::string subpath = text_at(mounts[i], "VolumeOptions/Subpath");
    if (subpath.empty()) continue;
    yaml::YamlValue options = yaml::new_mapping();
    yaml::add(options, "subpath", yaml::new_text(subpath));
    service.volumes[i].other_keys.push_back({"volume", {}, std::move(options)});
  }
}

class SwarmParser {
 public:
  std::optional<Swarm> read(const SwarmAnswers& answers) {
    const Spec info = parse_spec(answers.info);
    swarm_.id = text_at(info, "Swarm/Cluster/ID");
    swarm_.manager = text_at(info, "Name");
    swarm_.clock = live::moment_of(text_at(info, "SystemTime"));
    swarm_.api_version = answers.api_version;
    add_nodes(answers.nodes);
    for (const Spec& network : list_in(answers.networks)) add_network(network);
    for (const std::string& network : answers.single_networks) add_network(parse_spec(network));
    for (const Spec& secret : list_in(answers.secrets)) add_object("secret", secret);
    for (const Spec& config : list_in(answers.configs)) add_object("config", config);
    for (const Spec& service : list_in(answers.services)) add_service(service);
    for (const Spec& task : list_in(answers.tasks)) add_task(task);
    for (auto& [name, service] : swarm_.services) std::ranges::sort(service.tasks, std::greater(), &Task::created);
    return is_valid_ ? std::optional(std::move(swarm_)) : std::nullopt;
  }

 private:
  struct Owner {
    RunningService* service;
    std::int64_t iteration;  // of a job
  };

  Spec list_in(const std::string& answer) {
    Spec list = answer.empty() ? Spec::array() : parse_spec(answer);
    is_valid_ = is_valid_ && list.is_array();
    return list.is_array() ? std::move(list) : Spec::array();
  }

  void add_nodes(const std::string& answer) {
    if (answer.empty()) return;
    const live::DumpReading reading = live::read_dump(answer, "nodes");
    is_valid_ = reading.dump.has_value();
    if (!is_valid_) return;
    for (const live::DumpedNode& node : reading.dump->nodes)
      swarm_.nodes.push_back({node.id, live::name_of(node), live::attributes_of(node),
                              node.state == "ready" && node.availability == "active",
                              outage::has_public_address(node)});
    std::ranges::stable_sort(swarm_.nodes, {}, &Node::name);
  }

  void add_network(const Spec& json) {
    const std::string name = text_at(json, "Name"), id = text_at(json, "Id");
    swarm_.networks[id] = name;
    if (text_at(json, "Scope") == "swarm") swarm_.objects[{"network", name}] = {"network", name, share(json), id};
  }

  void add_object(const std::string& kind, const Spec& json) {
    const std::string name = text_at(json, "Spec/Name");
    swarm_.objects[{kind, name}] = {kind, name, share(at(json, "Spec")), text_at(json, "ID"),
                                    number_at(json, "Version/Index")};
  }

  void add_service(const Spec& json) {
    RunningService running;
    static_cast<ServiceSpec&>(running) = service_spec_of(at(json, "Spec"), swarm_.networks);
    running.id = text_at(json, "ID");
    running.version = number_at(json, "Version/Index");
    running.changed = live::moment_of(text_at(json, "UpdatedAt"));
    if (const Spec& previous = at(json, "PreviousSpec"); previous.is_object()) running.previous = share(previous);
    running.task_ports = share(list_at(json, "Endpoint/Spec/Ports"));
    running.update_state = text_at(json, "UpdateStatus/State");
    running.update_message = text_at(json, "UpdateStatus/Message");
    for (const Spec& port : list_at(json, "Endpoint/Ports"))
      running.published.push_back({model::bounded(number_at(port, "TargetPort")),
                                   model::bounded(number_at(port, "PublishedPort")), text_at(port, "Protocol"),
                                   text_at(port, "PublishMode")});
    for (const model::Attachment& network : running.service.networks)
      if (!swarm_.networks.contains(*network.name)) swarm_.unlisted_networks.insert(*network.name);
    RunningService& stored = swarm_.services[running.name()];
    stored = std::move(running);
    owners_[stored.id] = {&stored, number_at(json, "JobStatus/JobIteration/Index")};
  }

  /// The service of a task may have been created or removed between the two answers.
  void add_task(const Spec& json) {
    const auto owner = owners_.find(text_at(json, "ServiceID"));
    if (owner == owners_.end()) return;
    RunningService& service = *owner->second.service;
    const Spec &own = at(json, "Spec"), &wanted = at(*service.json, "TaskTemplate");
    Task task{text_at(json, "ID"),
              text_at(json, "NodeID"),
              number_at(json, "Slot"),
              text_at(json, "Status/State"),
              text_at(json, "DesiredState"),
              docker::masked_value("", text_at(json, "Status/Err")),
              text_at(json, "CreatedAt"),
              live::moment_of(text_at(json, "UpdatedAt")),
              share(own)};
    std::erase(task.created, 'Z');  // The fraction before it has no fixed length.
    task.is_current = number_at(json, "JobIteration/Index") == owner->second.iteration &&
                      (own == wanted || comparable_task(own, {}) == comparable_task(wanted, {}));
    task.has_current_placement = at(own, "Placement") == at(wanted, "Placement");
    service.tasks.push_back(std::move(task));
  }

  Swarm swarm_;
  std::map<std::string, Owner> owners_;  // by the ID of the service
  bool is_valid_ = true;
};

}  // namespace

ServiceSpec service_spec_of(Spec json, const NetworkNames& networks) {
  ServiceSpec spec;
  live::read_json(text_of_spec(json), [&](const live::JsonValue& value) {
    live::read_settings(value, spec.service);
    live::add_volumes(value, spec.volumes);
  });
  add_subpaths(json, spec.service);
  spec.service.stack = text_at(at(json, SpecPath{"Labels", std::string(model::kStackLabel)}), "");
  spec.comparable = share(comparable_spec(json, networks));
  spec.json = share(std::move(json));
  return spec;
}

bool Task::is_live() const {
  return !has_ended() && !text::is_listed(state, " shutdown orphaned remove ") &&
         !text::is_listed(desired, " shutdown remove ");
}

bool Task::has_run() const {
  return text::is_listed(state, " running shutdown failed complete orphaned ") ||
         error.find("no longer meets") != std::string::npos;
}

const RunningService* Swarm::find_service(const std::string& name) const {
  const auto found = services.find(name);
  return found == services.end() ? nullptr : &found->second;
}

const Node* Swarm::find_node(const std::string& node_id) const {
  const auto found = std::ranges::find(nodes, node_id, &Node::id);
  return found == nodes.end() ? nullptr : &*found;
}

std::optional<Swarm> read_swarm(const SwarmAnswers& answers) { return SwarmParser().read(answers); }

Nodes fitting_nodes(const Swarm& swarm, const model::Service& service) {
  const std::vector<docker::Constraint> constraints = docker::read_placement(service.constraints).constraints;
  Nodes fitting;
  for (const Node& node : swarm.nodes) {
    const auto is_met = [&](const docker::Constraint& each) { return docker::matches(node.attributes, each); };
    if (std::ranges::all_of(constraints, is_met)) fitting.push_back(&node);
  }
  return fitting;
}

Nodes usable_nodes(Nodes nodes) {
  std::erase_if(nodes, [](const Node* node) { return !node->takes_tasks; });
  return nodes;
}

bool is_seen_running(const Task& task, const Swarm& swarm) {
  const Node* node = task.state == "running" ? swarm.find_node(task.node) : nullptr;
  return node != nullptr && node->takes_tasks;
}

std::string names_of(const Nodes& nodes) {
  constexpr std::size_t kMostNames = 8;
  std::vector<std::string> names;
  for (const Node* node : nodes) names.push_back(node->name);
  return names.size() > kMostNames ? text::folded(names, kMostNames - 1) : text::join(names, " or ");
}

std::string Object::shown() const { return kind + " " + (kind == "secret" ? docker::masked_secret_name(name) : name); }

}  // namespace planner::deploy
