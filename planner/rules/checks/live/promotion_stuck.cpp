// Reports nodes of a running Swarm that were promoted and have not joined the managers.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::promotion_stuck {
namespace {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<std::string> names;
  const live::Node* first = nullptr;
  bool down = false;
  for (const live::Node& node : dump.nodes) {
    if (!live::awaits_promotion(node)) continue;
    if (first == nullptr) first = &node;
    names.push_back(live::name_of(node));
    down = down || live::is_down(node);
  }
  if (first == nullptr) return {};
  const bool one = names.size() == 1;
  return {
      {.severity = text::Severity::warning,
       .message = fmt::format("{} {} the role manager, but {} not joined the Raft group, and so {} no vote{}",
                              text::enumerate(names), one ? "has" : "have", one ? "has" : "have", one ? "has" : "have",
                              down ? ". Docker lists such a node as Down even while its machine runs"
                                   : ". A promotion takes some seconds"),
       .where = first->where,
       .place = names.front(),
       .help = fmt::format("{}open port 2377/tcp on {} for the managers, which a worker does not need; `docker info` "
                           "there shows the error. It then joins by itself; restart docker there afterwards, or if it "
                           "does not. Promote no other node until then",
                           down ? "" : "if this lasts, ", text::enumerate(names))}};
}

}  // namespace

extern const RulePage page;  // promotion_stuck.md
extern const Rule rule{
    .name = "promotion-stuck",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .in_story = true,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::promotion_stuck
