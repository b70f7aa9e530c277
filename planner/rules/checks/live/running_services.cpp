// The services of a running Swarm.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "planner/analysis/outage/given_up.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/input/live/node_room.hpp"
#include "planner/rules/rule.hpp"
#include "planner/rules/wording/start_fix.hpp"

namespace planner::rules::global_service_without_node {

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  // While nodes are down, their return may be all that the service needs.
  if (!facts.dump || std::ranges::any_of(facts.dump->nodes, live::is_down)) return findings;
  for (const live::ReplicaCount& count : facts.dump->counts)
    if (count.global && count.wanted == 0)
      findings.push_back(
          {.severity = text::Severity::info,
           .message = fmt::format("the global service {} has 0/0 replicas, so no active node meets its constraints",
                                  count.service),
           .where = count.where,
           .place = count.service,
           .help = fmt::format("docker service inspect --pretty {} shows them; a label is written node.labels.NAME",
                               text::shell_word(count.service))});
  return findings;
}

}  // namespace planner::rules::global_service_without_node

namespace planner::rules::image_without_digest {

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services) {
    std::set<std::string_view> nodes;
    for (const live::Task& task : service.tasks)
      if (task.should_run() && !task.node.empty()) nodes.insert(task.node);
    const auto count = static_cast<int>(nodes.size());
    if (service.listed) continue;  // a table leaves the digest out
    if (count < 2 || service.image->empty() || service.image->find('@') != std::string::npos) continue;
    findings.push_back(
        {.severity = text::Severity::info,
         .message = {fmt::format("{}: {} has no digest, and its tasks run on {}", service.name,
                                 text::shortened(*service.image), text::counted(count, "node")),
                     "each node has what it found under this name, and they may differ"},
         .where = service.where,
         .place = service.name,
         .help = "docker service update --image IMAGE SERVICE looks the digest up, if a registry has it"});
  }
  return findings;
}

}  // namespace planner::rules::image_without_digest

namespace planner::rules::service_given_up {
namespace {

std::string what_is_missing(const outage::GivenUp& given_up) {
  const std::string& name = given_up.service->name;
  if (given_up.filled == 0) return fmt::format("{} does not run, and nothing is starting", name);
  return fmt::format("{}: {} of {} run, and nothing is starting in place of the {}", name, given_up.filled,
                     text::counted(given_up.filled + given_up.empty, "replica"),
                     given_up.empty == 1 ? "other" : "others");
}

std::string help_for(const outage::ServiceNow& service) {
  if (service.is_stranded()) return wait_words(service);
  const std::string again =
      fmt::format("`{}` starts it again. {}", service.given_up->command, service.given_up->advice);
  return cause_of(service) == nullptr ? again : fmt::format("{}. Then {}", start_help(service), again);
}

}  // namespace

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.dump) return findings;
  for (const outage::GivenUp& given_up : outage::given_up_in(*facts.dump)) {
    const outage::ServiceNow* service = facts.swarm_now.find(given_up.service->name);
    if (service == nullptr || !service->given_up) continue;  // The service is meant to run once.
    const std::string error = service->error.empty() ? "" : ". Docker says " + error_words(*service);
    findings.push_back({.severity = service->rejected ? text::Severity::error : text::Severity::warning,
                        .message = {what_is_missing(given_up), fmt::format("{}{}", service->given_up->why, error)},
                        .where = given_up.service->where,
                        .place = service->name,
                        .help = help_for(*service),
                        .bearing = {.kind = text::Bearing::Kind::condition}});
  }
  return findings;
}

}  // namespace planner::rules::service_given_up

namespace planner::rules::task_not_allowed {
namespace {

/// The first constraint that excludes the node; empty if none does.
std::string excluded_by(const live::Node& node, const live::RunningService& service) {
  if (service.constraints.empty()) return {};
  const docker::NodeAttributes attributes = live::attributes_of(node);
  for (const std::string& text : model::values_of(service.constraints))
    if (const auto constraint = docker::parse_constraint(text); constraint && !docker::matches(attributes, *constraint))
      return text;
  return {};
}

}  // namespace

std::vector<text::Finding> check(const live::Swarm& dump) {
  std::map<std::string_view, const live::Node*> nodes;
  for (const live::Node& node : dump.nodes) nodes.emplace(node.id, &node);
  std::vector<text::Finding> findings;
  for (const live::RunningService& service : dump.services)
    for (const live::Task& task : service.tasks) {
      const auto node = nodes.find(task.node);
      if (!task.should_run() || node == nodes.end() || live::is_down(*node->second)) continue;
      const std::string constraint = excluded_by(*node->second, service);
      if (constraint.empty()) continue;
      findings.push_back(
          {.severity = text::Severity::warning,
           .message = {service.name, fmt::format("a task runs on {}, which its constraint {} excludes",
                                                 live::name_of(*node->second), text::shortened(constraint))},
           .where = service.where,
           .place = service.name,
           .help = "docker service update --force SERVICE places its tasks again"});
      break;
    }
  return findings;
}

}  // namespace planner::rules::task_not_allowed

namespace planner::rules::update_stopped {
namespace {

std::string_view words_of(std::string_view state) {
  if (state == "paused") return "its update was paused: tasks of two versions run";
  if (state == "rollback_paused") return "its update failed, and so did the rollback: tasks of two versions run";
  if (state == "rollback_completed") return "its update was rolled back: the old version runs";
  return {};
}

}  // namespace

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

}  // namespace planner::rules::update_stopped
