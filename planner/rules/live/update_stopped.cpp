// Updates of services that a running Swarm has stopped or rolled back.
#include <fmt/format.h>

#include "planner/rules/rule.hpp"
#include "planner/text/wording.hpp"

namespace planner::rules::update_stopped {
namespace {

constexpr text::SourceFile bad[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "s1", "Spec": { "Name": "shop_api", "TaskTemplate": {} },
    "UpdateStatus": { "State": "paused", "Message": "update paused due to failure or early termination of task t1" } }
]
)"}};

constexpr text::SourceFile good[] = {{"swarm.json", R"([
  { "ID": "n1", "Description": { "Hostname": "fra-1" } },
  { "ID": "s1", "Spec": { "Name": "shop_api", "TaskTemplate": {} }, "UpdateStatus": { "State": "completed" } }
]
)"}};

std::string_view words_of(std::string_view state) {
  if (state == "paused") return "its update was paused: tasks of two versions run";
  if (state == "rollback_paused") return "its update failed, and so did the rollback: tasks of two versions run";
  if (state == "rollback_completed") return "its update was rolled back: the old version runs";
  return {};
}

std::vector<text::Finding> check(const live::Dump& dump) {
  std::vector<text::Finding> findings;
  for (const live::DumpedService& service : dump.services) {
    const std::string_view words = words_of(service.update_state);
    if (words.empty()) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = fmt::format("{}: {} ({})", service.name, words, text::shortened(service.update_message)),
         .where = service.where,
         .place = service.name,
         .help = "docker service ps --no-trunc SERVICE shows what failed; then update the service again"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "update-stopped",
    .severity = text::Severity::warning,
    .summary = "the last update of a service was paused or rolled back",
    .why =
        "Swarm pauses an update when a new task fails (`failure_action: pause`, the default). Until you act, the "
        "service runs in two versions, and nothing reports it.\n"
        "Source: https://docs.docker.com/reference/cli/docker/service/update/",
    .fix = "Find out why the new task failed, then update the service again or roll it back.",
    .automatic = by_hand::kRunning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::update_stopped
