#include "cli/applying/machine_state.hpp"

#include <fmt/format.h>

namespace cli {
inline namespace applying {

EngineAnswer ask_engine(const Operation& operation, const std::string& machine) {
  Outcome outcome = operation.around.run(machine, {"docker", "info", "--format", "{{json .}}"}, kQuestionSeconds);
  const std::optional<planner::apply::EngineState> state = planner::apply::read_engine_state(outcome.out);
  if (state) return {state, fmt::format("the engine of {} says that its Swarm is {}", machine, state->membership)};
  outcome.out.clear();
  return {std::nullopt, fmt::format("the engine of {} does not answer: {}", machine, words_of(outcome))};
}

std::string doubt_about(const Operation& operation, const std::string& node_id) {
  const std::string machine = operation.link.machine_of(node_id);
  const EngineAnswer answer = ask_engine(operation, machine);
  if (!answer.state || answer.state->node_id.empty()) return answer.words;
  if (answer.state->node_id == node_id) return "";
  throw Error(ExitCode::check_failed,
              fmt::format("the machine that answers for {0} is another node, {1}: correct the address of {0}", machine,
                          answer.state->host_name));
}

void require_machine_of(const Operation& operation, const std::string& node_id) {
  if (const std::string doubt = doubt_about(operation, node_id); !doubt.empty())
    throw Error(ExitCode::check_failed, Message("{}", Lines{doubt}));
}

std::string trouble_as_member(const Operation& operation, const std::string& machine, bool is_manager) {
  const EngineAnswer answer = ask_engine(operation, machine);
  if (answer.is("locked")) return machine + " is locked: run docker swarm unlock there";
  if (!answer.state || !answer.is("active")) return answer.words;
  if (answer.state->is_manager != is_manager)
    return fmt::format("the engine of {} is still a {}", machine, is_manager ? "worker" : "manager");
  if (!is_manager) return "";
  const Outcome nodes = operation.around.run(machine, {"docker", "node", "ls", "--quiet"}, kQuestionSeconds);
  return nodes.ok() ? "" : fmt::format("docker node ls fails on {}: {}", machine, words_of(nodes));
}

}  // namespace applying
}  // namespace cli
