#include "cli/applying/membership.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "cli/applying/machine_state.hpp"
#include "cli/docker/engine.hpp"

namespace cli {
inline namespace applying {
namespace {

namespace apply = planner::apply;
namespace model = planner::model;
using planner::live::Node;

void remove_node(Operation& operation, const std::string& node_id) {
  const std::string machine = operation.link.machine_of(node_id);
  operation.change("remove the node " + machine, [&]() -> std::optional<HttpRequest> {
    const Node* node = operation.present().find_node(node_id);
    if (node == nullptr) return std::nullopt;
    if (node->state != "down" && node->availability != "drain")
      throw Error(ExitCode::check_failed, machine + " is up again, and is not drained");
    return HttpRequest{"/nodes/" + url_encoded(node_id) + "?force=true", "DELETE"};
  });
}

/// Prefers a manager that stays, because older engines cannot promote a node once the manager through which it has
/// joined is demoted.
std::string manager_to_join(const Operation& operation) {
  const model::Topology& target = operation.terms.spec->cluster.topology;
  const std::vector<model::NodeIndex> staying = model::managers_of(target);
  std::string endpoint;
  for (const Node& node : operation.present().swarm.nodes) {
    if (!node.manager || !apply::can_vote(node)) continue;
    endpoint = node.manager->endpoint;
    if (std::ranges::any_of(staying, [&](model::NodeIndex each) { return target.nodes[each].id == node.hostname; }))
      break;
  }
  return endpoint;
}

std::string worker_token(const Operation& operation) {
  const HttpReply reply = operation.link.send({"/swarm"});
  if (!reply.ok()) throw Error(ExitCode::check_failed, "could not read the join token: " + message_of(reply));
  return planner::live::text_at(planner::live::parse_spec(reply.body), "JoinTokens/Worker");
}

}  // namespace

bool check_newcomer(const Operation& operation, const std::string& machine) {
  const EngineAnswer answer = ask_engine(operation, machine);
  if (!answer.state) throw Error(ExitCode::check_failed, Message("{}", Lines{answer.words}));
  if (answer.state->host_name != machine)
    throw Error(
        ExitCode::check_failed,
        fmt::format("the machine that answers for {0} has the host name {1}: correct that, or the address of {0}",
                    machine, answer.state->host_name));
  if (answer.is("active") && operation.present().find_node(answer.state->node_id) == nullptr)
    throw Error(ExitCode::check_failed,
                machine + " belongs to another Swarm. If that one is not needed, run docker swarm leave there");
  return answer.is("inactive");
}

/// Docker's command gives up after 20 seconds, but the engine keeps trying.
void join_swarm(Operation& operation, const std::string& machine) {
  operation.look();
  if (check_newcomer(operation, machine)) {
    if (const Node* former = operation.present().find_node(machine)) remove_node(operation, std::string(former->id));
    const Outcome outcome = operation.around.join(machine, worker_token(operation), manager_to_join(operation));
    if (!outcome.ok() && outcome.err.find("continue in the background") == std::string::npos)
      throw Error(ExitCode::check_failed,
                  Message("docker swarm join failed on {}: {}", machine, Lines{words_of(outcome)}));
  }
  operation.await_swarm(machine + " to be ready", [&]() -> std::string {
    const Node* node = operation.present().find_node(machine);
    if (node == nullptr) return "the Swarm does not list " + machine;
    return planner::live::is_ready(*node) ? "" : fmt::format("the Swarm lists {} as {}", machine, node->state);
  });
}

bool has_left(const Operation& operation, const std::string& node_id) {
  const EngineAnswer answer = ask_engine(operation, operation.link.machine_of(node_id));
  return answer.state && answer.is("inactive") && answer.state->host_name == operation.node(node_id).hostname;
}

void leave_swarm(Operation& operation, const std::string& node_id, const Operation::Approval& approve) {
  const std::string machine = operation.link.machine_of(node_id);
  operation.await_swarm("the state of " + machine, [&] {
    return operation.node(node_id).state == "unknown" ? "the Swarm does not know whether " + machine + " is up" : "";
  });
  const bool is_ready = planner::live::is_ready(operation.node(node_id));
  if (is_ready && has_left(operation, node_id)) {
    approve();
  } else if (is_ready) {
    operation.await(machine + " to work as a worker", [&] { return trouble_as_member(operation, machine, false); });
    require_machine_of(operation, node_id);
    approve();
    const Outcome outcome = operation.around.run(machine, {"docker", "swarm", "leave"}, kQuestionSeconds);
    if (!outcome.ok())
      throw Error(ExitCode::check_failed,
                  Message("docker swarm leave failed on {}: {}", machine, Lines{words_of(outcome)}));
  }
  remove_node(operation, node_id);
}

}  // namespace applying
}  // namespace cli
