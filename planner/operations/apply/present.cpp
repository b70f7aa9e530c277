#include "planner/operations/apply/present.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>
#include <utility>

#include "planner/input/live/read_dump.hpp"
#include "planner/operations/deploy/task_tally.hpp"
#include "planner/output/report/json/snapshot_json.hpp"

namespace planner::apply {
namespace {

std::map<std::string, std::size_t> index_of(const std::vector<live::DumpedNode>& nodes) {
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

const live::DumpedNode* Present::find_node(const std::string& name) const {
  const auto found = node_index.find(name);
  return found == node_index.end() ? nullptr : &nodes.nodes[found->second];
}

bool Present::is_ready(const std::string& node_id) const {
  const live::DumpedNode* node = node_id.empty() ? nullptr : find_node(node_id);
  return node != nullptr && apply::is_ready(*node);
}

std::optional<Present> read_present(deploy::SwarmAnswers answers) {
  std::optional<deploy::Swarm> swarm = deploy::read_swarm(answers);
  std::optional<live::Dump> nodes = live::read_dump(answers.nodes, "--live").dump;  // Advice names the file.
  if (!swarm || !nodes) return std::nullopt;
  std::map<std::string, std::size_t> index = index_of(nodes->nodes);
  return Present{std::move(answers), std::move(*swarm), std::move(*nodes), std::move(index)};
}

std::string snapshot_of(const Present& present) {
  const deploy::SwarmAnswers& answers = present.answers;
  const deploy::Spec info = deploy::parse_spec(answers.info);
  const std::vector<std::string> parts{deploy::text_of_spec(deploy::at(info, "Swarm/Cluster")),
                                       deploy::text_of_spec({{"SystemTime", deploy::text_at(info, "SystemTime")}}),
                                       answers.nodes,
                                       answers.services,
                                       answers.tasks,
                                       answers.networks};
  return report::make_snapshot(parts, false, false, true).text.text();
}

bool is_up(const Present& present, const deploy::Task& task) {
  return task.state == "running" && task.is_live() && present.is_ready(task.node);
}

bool occupies_node(const Present& present, const deploy::Task& task) {
  if (task.node.empty() || task.state == "pending") return false;
  return task.is_live() || ((task.state == "starting" || task.state == "running") && present.is_ready(task.node));
}

TaskCount count_tasks(const Present& present, const deploy::RunningService& service) {
  const deploy::Tally tally = deploy::tally_of(service, model::is_run_once(service.service));
  TaskCount count{.wanted = deploy::wanted_tasks(service, tally),
                  .up = tally.finished,
                  .outdated = static_cast<int>(tally.outdated.size())};
  int live = tally.finished;
  for (const deploy::Task& task : service.tasks) {
    live += task.is_live() ? 1 : 0;
    count.up += is_up(present, task) ? 1 : 0;
    count.pending += task.is_live() && task.state == "pending" ? 1 : 0;
  }
  count.lost = std::max(count.wanted - live, 0);
  return count;
}

std::optional<EngineState> read_engine_state(const std::string& output) {
  const deploy::Spec info = deploy::parse_spec(output.substr(std::min(output.find('{'), output.size())));
  EngineState state{deploy::text_at(info, "Swarm/LocalNodeState"), deploy::at(info, "Swarm/ControlAvailable") == true,
                    deploy::text_at(info, "Swarm/NodeID"), deploy::text_at(info, "Name"),
                    deploy::text_at(info, "ServerVersion")};
  return state.membership.empty() ? std::nullopt : std::optional(std::move(state));
}

}  // namespace planner::apply
