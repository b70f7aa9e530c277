// Workers of a running Swarm that are down.
#include <fmt/format.h>

#include <span>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/down_together.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::rules::worker_down {
namespace {

/// Their managers vote, but Swarm does not hear from the part of the engine that runs tasks.
std::vector<text::Finding> managers_without_tasks(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::Node& node : dump.nodes)
    if (node.manager && !live::is_down(node) && node.state == "down")
      findings.push_back({.severity = text::Severity::warning,
                          .message = {fmt::format("{} is down, but reachable as manager", live::name_of(node)),
                                      "it votes and runs no tasks"},
                          .where = node.where,
                          .place = live::name_of(node),
                          .help = restart_voter_words(dump, node)});
  return findings;
}

std::vector<text::Finding> single_nodes(const live::Swarm& dump) {
  std::vector<std::string> names;
  text::SourceRange where;
  int workers = 0, running = 0;
  for (const live::Node& node : dump.nodes) {
    if (node.manager || live::awaits_promotion(node)) continue;
    ++workers;
    running += !live::is_down(node) && node.availability != "drain" ? 1 : 0;
    if (!live::is_down(node)) continue;
    if (names.empty()) where = node.where;
    names.push_back(live::name_of(node));
  }
  std::vector<text::Finding> findings = managers_without_tasks(dump);
  if (names.empty()) return findings;
  const std::string if_up = std::ssize(names) < workers
                                ? ""
                                : ". If it is up, it does not reach a manager, whose address may have changed: "
                                  "swarmplan explain all-nodes-down";
  findings.push_back(
      {.severity = text::Severity::warning,
       .message = {fmt::format("{} {} down", text::enumerate(names), names.size() == 1 ? "is" : "are"),
                   fmt::format("{} of {} run tasks", running, text::counted(workers, "worker"))},
       .where = where,
       .place = names.front(),
       .help =
           "start it; if it is lost permanently: docker node rm --force ID, since a spread still counts its labels" +
           certificate_words(dump) + if_up});
  return findings;
}

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings = single_nodes(dump);
  const std::optional<DownTogether> together = down_together(dump);
  if (!together) return findings;
  // The finding on the workers is the last one.
  for (text::Finding& finding : std::span(findings).last(together->with_managers ? findings.size() : 1))
    finding.help = std::string(kNodesFirst);
  return findings;
}

}  // namespace

extern const RulePage page;  // worker_down.md

extern const Rule rule{
    .name = "worker-down",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::worker_down
