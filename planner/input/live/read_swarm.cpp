#include "planner/input/live/read_swarm.hpp"

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>
#include <utility>

#include "planner/input/live/engine_objects.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/input/live/moment.hpp"

namespace planner::live {
namespace {

using ObjectReader = void (*)(const JsonValue&, const text::TextIndex&, Swarm&);

bool read_answer(const std::string& answer, ObjectReader read, Swarm& swarm) {
  const text::TextIndex index = text::index_text(answer);
  return answer.empty() || !read_json(answer, [&](const JsonValue& value) { read(value, index, swarm); });
}

bool read_list(const std::string& answer, ObjectReader read, Swarm& swarm) {
  return answer.empty() || (answer.starts_with('[') && read_answer(answer, read, swarm));
}

void add_info(const JsonValue& info, const text::TextIndex& /*index*/, Swarm& swarm) {
  read_cluster_settings(info["Swarm"]["Cluster"], swarm);
  swarm.manager = info["Name"].text;
  swarm.latest = swarm.files.front().moment = moment_of(info["SystemTime"].text);
}

void add_whole_node(const JsonValue& value, const text::TextIndex& index, Swarm& swarm) {
  Node& node = swarm.nodes.emplace_back(read_node(value, index));
  node.json = share(parse_spec(value["Spec"].source));
  const JsonValue& engine = value["Description"]["Engine"];
  if (!engine.has("Plugins")) return;
  node.plugins.emplace();
  for (const JsonValue& plugin : engine["Plugins"].items)
    node.plugins->push_back({plugin["Type"].text, plugin["Name"].text});
}

void add_whole_service(const JsonValue& value, const text::TextIndex& index, Swarm& swarm) {
  RunningService& service = add_service(value, index, swarm);
  if (value["PreviousSpec"].is_object()) service.previous = share(parse_spec(value["PreviousSpec"].source));
  service.task_ports = share(list_at(parse_spec(value["Endpoint"]["Spec"].source), "Ports"));
  for (const JsonValue& port : value["Endpoint"]["Ports"].items)
    service.published.push_back({count_in(port["TargetPort"]), count_in(port["PublishedPort"]), port["Protocol"].text,
                                 port["PublishMode"].text});
}

void add_whole_task(const JsonValue& value, const text::TextIndex& /*index*/, Swarm& swarm) {
  Task& task = swarm.other_tasks.emplace_back(read_task(value));
  task.json = share(parse_spec(value["Spec"].source));
  task.container = value["Status"]["ContainerStatus"]["ContainerID"].text;
}

void add_secret(const JsonValue& value, const text::TextIndex& /*index*/, Swarm& swarm) {
  add_object("secret", value, swarm);
}

void add_config(const JsonValue& value, const text::TextIndex& /*index*/, Swarm& swarm) {
  add_object("config", value, swarm);
}

void mark_current_tasks(RunningService& service) {
  const Spec& wanted = at(*service.json, "TaskTemplate");
  for (Task& task : service.tasks) {
    const Spec& own = *task.json;
    task.is_current = task.iteration == service.iteration &&
                      (own == wanted || comparable_task(own, {}) == comparable_task(wanted, {}));
    task.has_current_placement = at(own, "Placement") == at(wanted, "Placement");
  }
}

}  // namespace

std::optional<Swarm> read_swarm(const SwarmAnswers& answers) {
  Swarm swarm;
  swarm.file = "--live";  // Advice names the input.
  swarm.files = {{swarm.file}};
  swarm.api_version = answers.api_version;
  const auto read_network = [&](const std::string& answer) { return read_answer(answer, add_network, swarm); };
  const bool is_valid =
      read_answer(answers.info, add_info, swarm) && read_list(answers.nodes, add_whole_node, swarm) &&
      read_list(answers.networks, add_network, swarm) && std::ranges::all_of(answers.single_networks, read_network) &&
      read_list(answers.secrets, add_secret, swarm) && read_list(answers.configs, add_config, swarm) &&
      read_list(answers.services, add_whole_service, swarm) && read_list(answers.tasks, add_whole_task, swarm);
  if (!is_valid) return std::nullopt;

  std::ranges::stable_sort(swarm.nodes, {}, name_of);
  std::ranges::stable_sort(swarm.services, {}, &RunningService::name);
  mark_replaced_managers(swarm);
  keep_each_volume_once(swarm);
  assign_tasks(swarm);
  swarm.other_tasks.clear();  // Their services were created or removed between two answers.
  parse_specs(swarm);
  for (RunningService& service : swarm.services) mark_current_tasks(service);
  return swarm;
}

}  // namespace planner::live
