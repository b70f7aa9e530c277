#pragma once
// Holds the spec of `init` while it is written, and judges it as it stands.
#include <cstddef>
#include <memory>
#include <optional>
#include <string>

#include "planner/commands/init/compose_choices.hpp"
#include "planner/commands/init/example_nodes.hpp"
#include "planner/commands/pipeline/assess.hpp"

namespace planner::init {

/// Each text is TOML.
struct SpecParts {
  std::string name = {};  // a line of [cluster]
  NodesText nodes = {};
  std::string labels = {}, stacks = {};
  std::string goals = {};  // the lines of [goals]
  ServiceLines services = {};
  ServiceMounts mounts = {};

  std::string text() const;
};

/// Judges the spec as it stands. Most choices leave it as it was, so the last result is kept.
class SpecJudge {
 public:
  explicit SpecJudge(const model::InputFiles& files) : inputs(files) {}
  std::shared_ptr<const pipeline::Assessed> assess(const SpecParts& parts);

  const model::InputFiles& inputs;

 private:
  std::string text_;
  std::shared_ptr<const pipeline::Assessed> last_;
};

/// Returns the number of errors that keep Docker from getting the stack. The spec does not depend on the name of
/// an image that Compose builds, so the lack of one does not count.
std::size_t count_refusals(const pipeline::Assessed& assessed);

/// Returns one zone of example nodes on which the services of the spec can run.
NodesText fitting_nodes(SpecParts parts, SpecJudge& judge);

/// Returns such nodes for a new Swarm, or nullopt if the nodes of `parts` serve as well.
std::optional<NodesText> better_nodes(SpecParts parts, SpecJudge& judge);

/// Writes the goals that the spec meets, and the next one as a comment. Returns the judged spec with all goals, or
/// null if the managers miss the first.
std::shared_ptr<const pipeline::Assessed> state_met_goals(SpecParts& parts, SpecJudge& judge);

/// Example nodes show nothing about a Swarm that runs, so this writes only a comment.
void suggest_first_goal(SpecParts& parts);

}  // namespace planner::init
