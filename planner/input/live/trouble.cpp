// Swarm makes the next task of a slot in the step in which it gives up the old one. So a service that keeps failing has
// a task that is meant to run and does not, and no count of its replicas is needed.
#include "planner/input/live/trouble.hpp"

#include <set>

#include "planner/input/live/engine_objects.hpp"

namespace planner::live {

Trouble trouble_in(std::span<const std::string> answers) {
  std::set<std::string> nodes, services;
  const auto look_at = [&](JsonValue&& object) {
    const std::string& state = object["Status"]["State"].text;
    if (object.has("ServiceID")) {
      if (const Task task = read_task(object); !task.is_running()) services.insert(task.service);
    } else if (state == "down" || state == "disconnected") {
      nodes.insert(object["ID"].text);
    }
  };
  for (const std::string& answer : answers)
    if (read_json(answer, look_at)) return {};  // No snapshot can be made of invalid JSON.
  return {{nodes.begin(), nodes.end()}, {services.begin(), services.end()}};
}

}  // namespace planner::live
