#pragma once
// Holds the spec of `init` while it is written, and judges it as it stands.
#include <cstddef>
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

pipeline::Assessed assess_parts(const SpecParts& parts, const model::InputFiles& inputs);

/// Returns the number of errors that keep Docker from getting the stack. The spec does not depend on the name of
/// an image that Compose builds, so the lack of one does not count.
std::size_t count_refusals(const SpecParts& parts, const model::InputFiles& inputs);

/// Returns one zone of example nodes on which the services of the spec can run.
NodesText fitting_nodes(SpecParts parts, const model::InputFiles& inputs);

/// Returns such nodes for a new Swarm, or nullopt if the nodes of `parts` serve as well.
std::optional<NodesText> better_nodes(SpecParts parts, const model::InputFiles& inputs);

/// Writes the goals that the spec meets, and the next one as a comment.
void state_met_goals(SpecParts& parts, const model::InputFiles& inputs);

/// Example nodes show nothing about a Swarm that runs, so this writes only a comment.
void suggest_first_goal(SpecParts& parts);

}  // namespace planner::init
