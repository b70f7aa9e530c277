// Reports managers of a running Swarm whose machine has joined again as another node.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::manager_replaced {
namespace {

std::string evidence(const live::Node& old) {
  const std::string id = id_word(old) == "ID" ? "" : fmt::format(" ({})", old.id);
  if (old.manager->endpoint.empty())
    return fmt::format(
        "{} is listed twice, and one node{} is Down but Reachable. Most likely the machine has joined again at its "
        "old address, and then this stale node never votes again",
        live::name_of(old), id);
  return fmt::format("the machine at {} has joined again as a new node. Its stale node {}{} never votes again{}",
                     old.manager->endpoint, live::name_of(old), id,
                     old.manager->reachability == "reachable" ? ", though Docker calls it Reachable" : "");
}

text::Statement fix_of(const live::Node& old, const quorum::Quorum& now) {
  if (now.up < now.majority)
    return "get the quorum back first (swarmplan explain quorum-lost); then demote and remove it";
  const std::string id = id_word(old);
  const char* const first =
      old.manager->endpoint.empty()
          ? "Check that `docker node inspect --pretty ID` shows the same address for both nodes. Only then run"
      : id == "ID" ? "Its ID is in the row that `docker node ls` shows as Down. Run"
                   : "Run";
  return {fmt::format("restart no manager before the stale node is gone. {} on a manager", first),
          fmt::format("docker node demote {0} && docker node rm --force {0}", id)};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dump || !facts.now) return findings;
  const quorum::Quorum& now = *facts.now;
  const std::string consequence = now.up < now.majority ? "the Swarm has no quorum"
                                  : now.tolerated == 0  ? "the Swarm loses its quorum if any one of them fails"
                                                        : fmt::format("{} more may fail", now.tolerated);
  for (const live::Node& node : facts.dump->nodes)
    if (live::is_replaced(node))
      findings.push_back({.severity = now.tolerated == 0 ? text::Severity::error : text::Severity::warning,
                          .message = fmt::format("{}. {} of {} managers vote and {} are needed, so {}", evidence(node),
                                                 now.up, now.managers, now.majority, consequence),
                          .where = node.where,
                          .place = live::name_of(node),
                          .help = fix_of(node, now)});
  return findings;
}

}  // namespace

extern const RulePage page;  // manager_replaced.md
extern const Rule rule{
    .name = "manager-replaced",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .in_story = true,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_replaced
