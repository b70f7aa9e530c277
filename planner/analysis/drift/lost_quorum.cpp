#include "planner/analysis/drift/lost_quorum.hpp"

#include <fmt/format.h>

#include "planner/analysis/quorum/quorum.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"

namespace planner::drift {

std::string lost_quorum(const live::Dump& dump) {
  int managers = 0, up = 0;
  for (const live::DumpedNode& node : dump.nodes) {
    managers += node.manager ? 1 : 0;
    up += node.manager && !live::is_down(node) ? 1 : 0;
  }
  const int majority = quorum::majority_of(managers);
  if (managers == 0 || up >= majority) return {};
  return fmt::format(
      "The Swarm has no quorum, so nothing can be changed: {} of {} {} up and {} {} needed. First get the quorum back: "
      "swarmplan report {} says how.",
      up, text::counted(managers, "manager"), up == 1 ? "is" : "are", majority, majority == 1 ? "is" : "are",
      text::shell_word(dump.file));
}

}  // namespace planner::drift
