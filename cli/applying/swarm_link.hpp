// Reads and changes one Swarm through whichever of its managers answers.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "cli/applying/surroundings.hpp"
#include "planner/operations/apply/evaluation.hpp"

namespace cli {
inline namespace applying {

class SwarmLink {
 public:
  /// Both must outlive this object.
  SwarmLink(const Surroundings& around, const planner::apply::Terms& terms) : around_(around), terms_(terms) {}

  /// Reads the Swarm. Returns false if no manager answers.
  bool look();
  bool has_answered() const { return present_.has_value(); }
  /// Says why the last look has failed.
  const std::string& failure() const { return failure_; }
  /// Throws Error with exit code 3 that says why the engine of the context has not answered.
  [[noreturn]] void refuse() const;

  /// The reference, and all that it leads to, is valid until the next look.
  const planner::apply::Present& present() const { return present_.value(); }

  /// Sends the request to the manager that has answered last.
  HttpReply send(const HttpRequest& request) const;

  /// Finds the ways to the machines of the Swarm, if it has answered, and to those of the spec. From then on, a look
  /// may go through any manager.
  void reach_machines(const planner::apply::Evaluation* evaluation);

  /// Returns the name under which Surroundings know the machine of a node.
  std::string machine_of(const std::string& node_id) const;

 private:
  bool look_through(const std::string& machine);
  std::vector<std::string> other_managers() const;

  const Surroundings& around_;
  const planner::apply::Terms& terms_;
  std::optional<planner::apply::Present> present_;
  std::string manager_;  // It is empty for the engine of the context.
  bool has_ways_ = false;
  std::map<std::string, std::string> machines_;  // by the ID of the node
  HttpReply failure_of_context_;
  std::string failure_;
};

}  // namespace applying
}  // namespace cli
