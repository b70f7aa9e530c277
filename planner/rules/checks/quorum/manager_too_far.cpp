// A manager that is so far from a majority that changes pile up when it leads.
#include <fmt/format.h>

#include "planner/base/docker/timing.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::manager_too_far {
namespace {

/// Every leader has a majority nearby, but only while all managers are up.
std::optional<text::Finding> far_after_loss(const Facts& facts) {
  const std::optional<links::SlowLeader>& slow = facts.latency.latency->worst_after_loss;
  if (!slow || slow->commit_ms < docker::kFullQueueRttMs) return std::nullopt;
  const model::Place& place = facts.cluster.topology.places[slow->place];
  return text::Finding{
      .severity = text::Severity::warning,
      .message = {fmt::format("without {} the round trip from {} to a majority of the managers takes {}",
                              text::domain_name(slow->lost), place.id, text::milliseconds(slow->commit_ms)),
                  "the quorum is kept, but changes in a row pile up until they time out"},
      .where = place.where,
      .place = place.id,
      .help = fmt::format("keep all managers within {} of each other", text::milliseconds(docker::kHarmlessRttMs))};
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.latency.latency) return findings;
  for (const links::Leader& leader : facts.latency.latency->leaders) {
    if (leader.commit_ms < docker::kFullQueueRttMs) continue;
    const model::Place& place = facts.cluster.topology.places[leader.place];
    findings.push_back({.severity = text::Severity::warning,
                        .message = {fmt::format("the round trip from {} to a majority of the managers takes {}",
                                                place.id, text::milliseconds(leader.commit_ms)),
                                    "with the leader there, changes in a row pile up until they time out"},
                        .where = place.where,
                        .place = place.id,
                        .help = fmt::format("keep managers within {} of each other, and run only workers in {}",
                                            text::milliseconds(docker::kHarmlessRttMs), place.id)});
  }
  if (findings.empty())
    if (std::optional<text::Finding> later = far_after_loss(facts)) findings.push_back(std::move(*later));
  return findings;
}

}  // namespace

extern const RulePage page;  // manager_too_far.md

extern const Rule rule{
    .name = "manager-too-far",
    .severity = text::Severity::warning,
    .harm = model::Harm::none,
    .page = page,
    .check = check,
};

}  // namespace planner::rules::manager_too_far
