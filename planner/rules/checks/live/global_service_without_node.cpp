// Reports a global service that `docker service ls` shows with 0/0 replicas.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/shell_word.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::global_service_without_node {
namespace {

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

}  // namespace

extern const RulePage page;  // global_service_without_node.md

extern const Rule rule{
    .name = "global-service-without-node",
    .severity = text::Severity::info,
    .harm = model::Harm::none,
    .in_advice = true,
    .fix_has_command = true,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::global_service_without_node
