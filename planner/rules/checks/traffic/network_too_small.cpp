// Overlay networks with fewer addresses than the tasks, services and nodes on them want.
#include <fmt/format.h>

#include <algorithm>

#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/rules/rule.hpp"

namespace planner::rules::network_too_small {
namespace {

constexpr std::int64_t kReportedAsTooMany = 10'000'000;  // by replicas-beyond-memory
constexpr std::string_view kConsequence = "tasks without an address never start, and that may be all of them";

/// Too small wherever the stack runs. Of an external network only its usual size is known.
void check_least(const std::vector<capacity::OverlayNetwork>& networks, bool external_only, bool of_file,
                 std::vector<text::Finding>& findings) {
  for (const capacity::OverlayNetwork& each : networks) {
    const capacity::AddressCount wanted = capacity::least_addresses(each);
    if (wanted.sum() <= each.addresses || (external_only && !each.external)) continue;
    if (wanted.tasks >= kReportedAsTooMany) continue;
    const std::string words = capacity::addresses_words(each.name, each.addresses, wanted);
    findings.push_back(
        {.severity = each.external ? text::Severity::warning : text::Severity::error,
         .message = fmt::format("{}{}; {}", each.external ? "unless it was made with a larger subnet, " : "", words,
                                kConsequence),
         .where = of_file ? each.services.front()->replicas.where : each.services.front()->where,
         .place = each.services.front()->name,
         .help = capacity::addresses_cure(each.addresses, wanted)});
  }
}

}  // namespace

std::vector<text::Finding> check(const FileAndLayout& in) {
  std::vector<text::Finding> findings;
  if (in.swarm_judged) return findings;
  const yaml::YamlValue* networks = in.stack.root.get("networks");
  const auto definitions = networks == nullptr ? std::span<const yaml::YamlField>() : networks->entries;
  check_least(capacity::overlay_networks(in.stack.services, definitions, {}), false, true, findings);
  return findings;
}

void check_after(const capacity::CapacityAfter& after, const stackfile::Stack& stack,
                 std::vector<text::Finding>& findings) {
  for (const capacity::Bottleneck& bottleneck : after.bottlenecks) {
    if (bottleneck.kind != capacity::Shortage::Kind::addresses) continue;
    const std::string& name = bottleneck.services.front();
    const std::string words = capacity::bottleneck_words(bottleneck);
    findings.push_back({.message = after.lost.empty()
                                       ? fmt::format("{}; {}", words, kConsequence)
                                       : fmt::format("after the loss of {} {}; until the lost nodes are removed "
                                                     "(docker node rm --force) some tasks are not replaced",
                                                     after.lost.front(), words),
                        .where = where_of(stack, name),
                        .place = name,
                        .help = capacity::addresses_cure(bottleneck.held, bottleneck.addresses),
                        .services = bottleneck.services});
    if (!after.lost.empty()) findings.back().severity = text::Severity::warning;
  }
}

std::vector<text::Finding> check(const Facts& facts) {
  std::vector<text::Finding> findings;
  if (!facts.cluster.has_layout()) {
    check_least(capacity::overlay_networks(facts.stack, facts.cluster.network), false, false, findings);
    return findings;
  }
  if (!facts.capacity) return findings;
  const JudgedStack judged{facts.stack, *facts.capacity, facts.cluster};
  check_after(judged.capacity.now, judged.stack, findings);
  check_least(capacity::overlay_networks(judged.stack, judged.layout.network), true, false, findings);
  const std::vector<model::CapacityGoal>& stated = judged.layout.goals.capacity;
  const auto zones = std::ranges::find(judged.capacity.levels, "zone", &capacity::LevelCapacity::level);
  if (judged.capacity.now.fits == capacity::Fits::no || zones == judged.capacity.levels.end() || !zones->most_crowded ||
      std::ranges::find(stated, "zone", &model::CapacityGoal::level) != stated.end())
    return findings;
  check_after(*zones->most_crowded, judged.stack, findings);
  return findings;
}

}  // namespace planner::rules::network_too_small
