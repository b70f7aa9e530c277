// Placement preferences that the scheduler ignores.
#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "planner/rules/rule.hpp"
#include "planner/text/ascii.hpp"

namespace planner::rules::spread_ignored {
namespace {

constexpr text::SourceFile bad[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      replicas: 3
      placement:
        preferences:
          - spread: node.hostname
)"}};

constexpr text::SourceFile good[] = {{"stack.yml", R"(version: "3.8"
services:
  api:
    image: registry.example/api:1
    deploy:
      replicas: 3
      placement:
        preferences:
          - spread: node.labels.zone
)"}};

bool is_label(std::string_view descriptor) {
  const auto begins = [&](std::string_view prefix) {
    return text::same_word(descriptor.substr(0, prefix.size()), prefix);
  };
  return begins("node.labels.") || begins("engine.labels.");
}

std::vector<text::Finding> check(const ServiceInFile& in) {
  std::vector<text::Finding> findings;
  const stackfile::StackFileService& service = in.service;
  for (const stackfile::WrittenText& entry : service.preferences) {
    if (entry.text.find('$') != std::string::npos) continue;
    const bool global = service.mode.starts_with("global");
    if (!global && is_label(entry.text)) continue;
    findings.push_back(
        {.severity = text::Severity::warning,
         .message = global ? fmt::format("services.{} is {} and spreads over {}: Swarm does not spread a service that "
                                         "has a task on every node, so the preference has no effect",
                                         service.name, service.mode, entry.text)
                           : fmt::format("services.{} spreads over {}, which is no label: Swarm silently ignores it",
                                         service.name, entry.text),
         .where = entry.where,
         .help = global ? "remove it"
                        : "spread over node.labels.NAME or engine.labels.NAME; Swarm balances tasks over single nodes "
                          "anyway"});
  }
  return findings;
}

}  // namespace

extern const Rule rule{
    .name = "spread-ignored",
    .severity = text::Severity::warning,
    .summary = "a spread over something that is no label, or on a global service",
    .why =
        "The engine accepts any text for `spread`. The scheduler uses those that begin with node.labels. or "
        "engine.labels. and silently ignores all others, so `spread: node.hostname` or `spread: zone` spreads over "
        "nothing. A global service has a task on each node: the scheduler never looks at its preferences.\n"
        "Source: https://github.com/moby/swarmkit/blob/master/manager/scheduler/nodeset.go tree; seen on engines "
        "20.10, 26.1 and 28",
    .fix =
        "Label the nodes and spread over node.labels.NAME; without any preference Swarm balances tasks over single "
        "nodes.",
    .automatic = by_hand::kMeaning,
    .bad = bad,
    .good = good,
    .check = check,
};

}  // namespace planner::rules::spread_ignored
