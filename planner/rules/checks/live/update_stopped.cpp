// Updates of services that a running Swarm has stopped or rolled back.
#include <fmt/format.h>

#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::update_stopped {
namespace {

std::string_view words_of(std::string_view state) {
  if (state == "paused") return "its update was paused: tasks of two versions run";
  if (state == "rollback_paused") return "its update failed, and so did the rollback: tasks of two versions run";
  if (state == "rollback_completed") return "its update was rolled back: the old version runs";
  return {};
}

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services) {
    const std::string_view words = words_of(service.update_state);
    if (words.empty()) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = {service.name, fmt::format("{} ({})", words, text::shortened(service.update_message))},
         .where = service.where,
         .place = service.name,
         .help = "docker service ps --no-trunc SERVICE shows what failed; then update the service again"});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // update_stopped.md

extern const Rule rule{
    .name = "update-stopped",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::update_stopped
