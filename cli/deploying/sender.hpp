// Carries out the changes of a deploy on the engine.
#pragma once

#include <optional>
#include <string>

#include "cli/docker/engine.hpp"
#include "planner/operations/deploy/sending.hpp"

namespace cli {
inline namespace deploying {

using planner::deploy::Problem;

/// Each function returns why it has failed, if it has.
class Sender {
 public:
  /// Both must outlive this object. `swarm` is the state with which the changes were compared.
  Sender(Engine& engine, const planner::live::Swarm& swarm);

  /// Has Swarm compare a secret that keeps its name with its file. That changes nothing but its version.
  std::optional<Problem> compare_secret(const planner::deploy::RequestedStack& stack,
                                        const planner::deploy::ObjectChange& secret);

  std::optional<Problem> send(const planner::deploy::ObjectChange& change);
  std::optional<Problem> send(const planner::deploy::ServiceChange& change);
  std::optional<Problem> remove_service(const std::string& name, const std::string& id);

  /// Waits for at most `limit` seconds until the tasks of a removed service have stopped.
  std::optional<Problem> await_removal(const planner::live::RunningService& removed, double limit);

 private:
  HttpReply update_object(const planner::live::Object& running, const std::string& body);
  HttpRequest request_for(const planner::deploy::ServiceChange& change, std::string path) const;
  std::optional<Problem> create_service(const planner::deploy::ServiceChange& change);
  std::optional<Problem> update_service(const planner::deploy::ServiceChange& change);

  Engine& engine_;
  const planner::live::Swarm& swarm_;
  planner::deploy::ObjectIds ids_;
};

}  // namespace deploying
}  // namespace cli
