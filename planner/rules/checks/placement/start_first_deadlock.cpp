// Start-first updates that cannot place the new task.
#include <fmt/format.h>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::start_first_deadlock {
namespace {

std::string reason(const capacity::Bottleneck& bottleneck) {
  if (bottleneck.global) return "no node that runs it has room for the new task next to the old one";
  if (bottleneck.kind == capacity::Shortage::Kind::alone)
    return fmt::format("counting the task that an update starts first, {}", capacity::bottleneck_words(bottleneck));
  return fmt::format("with one more task, {}", capacity::bottleneck_words(bottleneck));
}

std::vector<text::Finding> check(const JudgedStack& judged) {
  std::vector<text::Finding> findings;
  for (const capacity::UpdateStuck& stuck : judged.capacity.stuck) {
    const model::Service& service = judged.stack.services[stuck.service];
    const std::string when = stuck.lost.empty() ? "" : fmt::format("after the loss of {} ", stuck.lost);
    findings.push_back(
        {.severity = stuck.lost.empty() ? text::Severity::error : text::Severity::warning,
         .message = {fmt::format("{}an update of {} never ends", when, service.name), reason(stuck.bottleneck)},
         .where = service.where,
         .place = service.name,
         .help = fmt::format(
             "{}{}",
             !service.as_written ? "set update.order = \"stop-first\"" : "set update_config.order to stop-first",
             stuck.bottleneck.global ? "" : ", or make room for one more task")});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // start_first_deadlock.md

extern const Rule rule{
    .name = "start-first-deadlock",
    .severity = text::Severity::error,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::start_first_deadlock
