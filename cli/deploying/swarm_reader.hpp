// Reads what a deploy must know from the engine. It changes nothing.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/docker/engine.hpp"
#include "planner/input/live/read_swarm.hpp"
#include "planner/operations/deploy/images.hpp"

namespace cli {
inline namespace deploying {

class SwarmReader {
 public:
  /// The engine must outlive this object.
  explicit SwarmReader(Engine& engine) : engine_(engine) {}

  /// Reads the whole Swarm. Throws Error with exit code 3 if the engine is no manager, or does not answer.
  planner::live::Swarm read_all();

  /// Reads the nodes, and the services and tasks of this stack, or of all stacks if the name is empty. Returns nullopt
  /// if that fails, and `failure` then says why.
  std::optional<planner::live::Swarm> read_progress(const std::string& stack);
  std::string failure() const { return message_of(failed_); }

  /// Returns the end of the log of a task as the engine sends it, or nothing if its node does not answer.
  std::string read_log(const std::string& task);

  /// Lets the manager answer each lookup, because this machine may not reach the registries.
  void look_up(planner::deploy::Lookups& lookups);

 private:
  using Question = std::pair<std::string, std::string planner::live::SwarmAnswers::*>;

  std::optional<planner::live::Swarm> read(const std::vector<Question>& questions);

  Engine& engine_;
  std::vector<std::string> single_networks_;
  HttpReply failed_;
};

/// Connects to the engine of the context, and reads the whole Swarm.
planner::live::Swarm read_running_swarm(const std::string& context);

}  // namespace deploying
}  // namespace cli
