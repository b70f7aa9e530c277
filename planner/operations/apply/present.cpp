#include "planner/operations/apply/present.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>
#include <utility>

#include "planner/operations/deploy/task_tally.hpp"

namespace planner::apply {
namespace {

std::map<std::string, std::size_t> index_of(const std::vector<live::Node>& nodes) {
  const auto rank = [&](std::size_t i) {
    return std::tuple(is_ready(nodes[i]), nodes[i].manager.has_value(), nodes[i].created);
  };
  std::map<std::string, std::size_t> index;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    std::size_t& best = index.try_emplace(nodes[i].hostname, i).first->second;
    if (rank(i) > rank(best)) best = i;
  }
  for (std::size_t i = 0; i < nodes.size(); ++i) index[nodes[i].id] = i;
  return index;
}

}  // namespace

const live::Node* Present::find_node(const std::string& name) const {
  const auto found = node_index.find(name);
  return found == node_index.end() ? nullptr : &swarm.nodes[found->second];
}

bool Present::is_ready(const std::string& node_id) const {
  const live::Node* node = node_id.empty() ? nullptr : find_node(node_id);
  return node != nullptr && live::is_ready(*node);
}

std::optional<Present> read_present(const live::SwarmAnswers& answers) {
  std::optional<live::Swarm> swarm = live::read_swarm(answers);
  if (!swarm || swarm->nodes.empty()) return std::nullopt;
  std::map<std::string, std::size_t> index = index_of(swarm->nodes);
  return Present{std::move(*swarm), std::move(index)};
}

bool is_up(const Present& present, const live::Task& task) {
  const live::Node* node = task.node.empty() ? nullptr : present.find_node(task.node);
  return node != nullptr && live::is_up(task, *node);
}

bool occupies_node(const Present& present, const live::Task& task) {
  const live::Node* node = task.node.empty() ? nullptr : present.find_node(task.node);
  return node != nullptr && live::occupies(task, *node);
}

TaskCount count_tasks(const Present& present, const live::RunningService& service) {
  const deploy::Tally tally = deploy::tally_of(service, model::is_run_once(service));
  TaskCount count{.wanted = deploy::wanted_tasks(service, tally),
                  .up = tally.finished,
                  .outdated = static_cast<int>(tally.outdated.size())};
  int live = tally.finished;
  for (const live::Task& task : service.tasks) {
    live += task.is_live() ? 1 : 0;
    count.up += is_up(present, task) ? 1 : 0;
    count.pending += task.is_live() && task.is_pending() ? 1 : 0;
  }
  count.lost = std::max(count.wanted - live, 0);
  return count;
}

std::optional<EngineState> read_engine_state(const std::string& output) {
  const live::Spec info = live::parse_spec(output.substr(std::min(output.find('{'), output.size())));
  EngineState state{live::text_at(info, "Swarm/LocalNodeState"), live::at(info, "Swarm/ControlAvailable") == true,
                    live::text_at(info, "Swarm/NodeID"), live::text_at(info, "Name"),
                    live::text_at(info, "ServerVersion")};
  return state.membership.empty() ? std::nullopt : std::optional(std::move(state));
}

}  // namespace planner::apply
