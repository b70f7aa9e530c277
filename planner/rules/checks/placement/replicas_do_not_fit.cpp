// Tasks that do not fit on any node, without any failure.
#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::replicas_do_not_fit {
namespace {

std::vector<text::Finding> check(const JudgedStack& judged) {
  std::vector<text::Finding> findings;
  for (const capacity::Bottleneck& bottleneck : judged.capacity.now.bottlenecks) {
    if (bottleneck.may_use == 0) continue;  // not a lack of room; another rule reports it
    if (bottleneck.kind == capacity::Shortage::Kind::addresses) continue;  // network-too-small reports it
    const std::string& name = bottleneck.services.front();
    findings.push_back({.message = capacity::bottleneck_words(bottleneck) + "; the rest stays pending",
                        .where = where_of(judged.stack, name),
                        .place = name,
                        .help = capacity::capacity_cure(judged.layout, judged.capacity.now, &bottleneck),
                        .bearing = {text::Bearing::Kind::condition},
                        .services = bottleneck.services});
  }
  return findings;
}

}  // namespace

extern const RulePage page;  // replicas_do_not_fit.md

extern const Rule rule{
    .name = "replicas-do-not-fit",
    .severity = text::Severity::error,
    .harm = model::Harm::start,
    .only_if = "fewer replicas of {} can carry the load",
    .page = page,
    .check = check,
};

}  // namespace planner::rules::replicas_do_not_fit
