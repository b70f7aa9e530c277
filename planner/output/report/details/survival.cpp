// Reports how links can partition the Swarm, how long a change takes, and how likely the quorum is lost. Each part
// appears only if the spec has the figures for it.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "planner/analysis/failure/failover.hpp"
#include "planner/analysis/links/change_times.hpp"
#include "planner/analysis/links/round_trips.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/docker/timing.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/details/detail_sections.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kSinglesNamed = 4;
constexpr std::size_t kSetsAtOnce = 2;

const std::string& id_of(const rules::Facts& facts, model::PlaceIndex place) {
  return facts.cluster.topology.places[place].id;
}

std::string name_of(const links::NamedPartitions& partitions, const links::RoutingElement& element) {
  const auto index = static_cast<std::size_t>(element.index);
  if (element.kind == links::ElementKind::site) return partitions.sites[index];
  return fmt::format("{}", fmt::join(partitions.links[index], " - "));
}

/// Lists the smallest cuts: "fra - ams and fra - nyc; or …".
std::string smallest_sets(const links::NamedPartitions& partitions, const links::PartitionCuts& cuts) {
  std::vector<std::string> sets;
  std::size_t more = 0;
  for (const std::vector<links::RoutingElement>& set : cuts.sets) {
    if (static_cast<int>(set.size()) != *cuts.smallest) continue;
    if (sets.size() == kSetsAtOnce) {
      ++more;
      continue;
    }
    std::vector<std::string> names;
    for (const links::RoutingElement& element : set) names.push_back(name_of(partitions, element));
    sets.push_back(text::join(names, " and "));
  }
  return fmt::format(
      "{}{}", fmt::join(sets, "; or "),
      more > 0 ? fmt::format("; or {}", text::counted(static_cast<int>(more), "other combination")) : "");
}

std::string link_sentence(const links::NamedPartitions& partitions) {
  const links::PartitionCuts& cuts = partitions.found.link_cuts;
  if (!cuts.smallest)
    return cuts.within ? fmt::format("The Swarm survives the failure of any {} links.", *cuts.within)
                       : "The Swarm keeps its quorum whichever links fail.";
  if (*cuts.smallest == 0) return "";
  if (*cuts.smallest == 1)
    return fmt::format("The Swarm loses its quorum if one link fails: {}.", smallest_sets(partitions, cuts));
  return fmt::format("The Swarm loses its quorum if {} links fail at once: {}.", text::number_word(*cuts.smallest),
                     smallest_sets(partitions, cuts));
}

std::optional<Paragraph> links_paragraph(const rules::Facts& facts) {
  if (!facts.partitions) return std::nullopt;
  const links::NamedPartitions& partitions = *facts.partitions;
  std::vector<std::string> parts{link_sentence(partitions)};
  std::vector<std::string> single;
  for (const int site : partitions.found.single.articulation)
    single.push_back(partitions.sites[static_cast<std::size_t>(site)]);
  for (const int link : partitions.found.single.bridges)
    single.push_back(name_of(partitions, {links::ElementKind::link, link}));
  if (!single.empty())
    parts.push_back(fmt::format("Single points of failure: {}.", text::folded(single, kSinglesNamed)));
  return Paragraph{fmt::format("{}", fmt::join(parts, " ")), "Links.", "", 0};
}

std::string leaders_in(const rules::Facts& facts, double ms) {
  std::vector<std::string> places;
  for (const links::Leader& leader : facts.latency.latency->leaders)
    if (leader.commit_ms == ms) places.push_back(id_of(facts, leader.place));
  return places.size() <= 2 ? text::join(places, " or ")
                            : fmt::format("{} and {} more", places.front(), places.size() - 1);
}

/// From this round trip on, as across a continent, an operator notices the distance.
constexpr double kNoticedMs = 50;

std::string in_a_row(double commit_ms) {
  if (commit_ms < kNoticedMs) return "";
  const std::optional<double> ms = links::change_times(commit_ms, 0).in_a_row_ms;
  return ms ? fmt::format(" Changes in quick succession take up to {} each, {} during a rolling update.",
                          text::milliseconds(*ms), text::milliseconds(docker::kChangesAheadWhileRolling * *ms))
            : " Changes in quick succession pile up.";
}

/// Zones of a region with the same figure are named once, by their region.
std::optional<Paragraph> operators_paragraph(const rules::Facts& facts) {
  if (!facts.latency.latency) return std::nullopt;
  const std::vector<links::Operator>& operators = facts.latency.latency->operators;
  if (operators.empty() || operators.back().typical_ms < kNoticedMs) return std::nullopt;
  const auto region_of = [&](const links::Operator& each) {
    return facts.cluster.topology.places[each.place].parent.value_or(each.place);
  };
  const auto wait_of = [](const links::Operator& each) { return text::milliseconds(each.update_mean_ms); };
  const std::string start = "On average `docker service update -d` waits ";
  const model::Topology& topology = facts.cluster.topology;
  const bool everywhere = std::ranges::all_of(topology.places.indices(), [&](model::PlaceIndex place) {
    return topology.places[place].level != model::Level::region ||
           std::ranges::any_of(operators, [&](const links::Operator& each) { return region_of(each) == place; });
  });
  const std::string elsewhere = everywhere ? "" : " Elsewhere, log in to a manager first.";
  if (wait_of(operators.front()) == wait_of(operators.back()))
    return Paragraph{start + wait_of(operators.front()) + " at every manager." + elsewhere, "Operators.", "", 0};
  std::vector<std::string> waits;
  for (const links::Operator& each : operators) {
    const bool alike = std::ranges::all_of(operators, [&](const links::Operator& other) {
      return region_of(other) != region_of(each) || wait_of(other) == wait_of(each);
    });
    std::string wait = fmt::format("{} in {}", wait_of(each), id_of(facts, alike ? region_of(each) : each.place));
    if (std::ranges::find(waits, wait) == waits.end()) waits.push_back(std::move(wait));
  }
  waits.front() += " (administer from there)";
  return Paragraph{start + text::folded(waits, 5) + "." + elsewhere, "Operators.", "", 0};
}

std::optional<Paragraph> latency_paragraph(const rules::Facts& facts) {
  if (!facts.latency.latency) return std::nullopt;
  const links::Latency& latency = *facts.latency.latency;
  std::string text =
      latency.best_ms == latency.worst_ms
          ? fmt::format("The managers commit a change in {} with any leader", text::milliseconds(latency.best_ms))
          : fmt::format("The managers commit a change in {} with the leader in {}, and {} with the leader in {}",
                        text::milliseconds(latency.best_ms), leaders_in(facts, latency.best_ms),
                        text::milliseconds(latency.worst_ms), leaders_in(facts, latency.worst_ms));
  if (latency.worst_after_loss && latency.worst_after_loss->commit_ms > latency.worst_ms)
    text += fmt::format("; {} at worst after losing {}", text::milliseconds(latency.worst_after_loss->commit_ms),
                        text::domain_name(latency.worst_after_loss->lost));
  text += "." + in_a_row(latency.worst_ms);
  if (latency.estimated) text += " Estimated from coordinates.";
  if (links::has_link_quality(facts.cluster))
    text += " Loss, jitter and bandwidth are not counted; a rehearsal shows them.";
  return Paragraph{text, "Latency.", "", 0};
}

std::optional<Paragraph> chance_paragraph(const rules::Facts& facts) {
  if (!facts.loss) return std::nullopt;
  const chance::QuorumLoss& loss = *facts.loss;
  const double total = loss.with_links.value_or(loss.total.probability);
  std::string text =
      fmt::format("The managers are expected to be without a quorum for {} a year (probability {:.2g}{}",
                  text::minutes(failure::expected_downtime(loss)), total, loss.with_links ? ", links included" : "");
  if (!loss.total.complete) text += fmt::format(", or up to {:.2g} more", loss.total.error_bound);
  if (loss.with_links)
    text += fmt::format("; {} without them", text::minutes(loss.total.probability * chance::kMinutesPerYear));
  text += ").";
  if (loss.if_independent < loss.total.probability / 2)
    text += fmt::format(" If all managers failed independently, it would be {}.",
                        text::minutes(loss.if_independent * chance::kMinutesPerYear));
  std::set<std::string_view> with_rate;
  for (const model::FailureDomain& domain : facts.cluster.topology.domains)
    if (domain.p.value_or(0) > 0) with_rate.insert(domain.id);
  const auto can_fail = [&](const chance::Weight& each) { return each.birnbaum > 0 && with_rate.contains(each.id); };
  if (const auto worst = std::ranges::find_if(loss.importance, can_fail); worst != loss.importance.end())
    text += fmt::format(" An outage of {} is the most likely to stop them.", worst->id);
  if (!loss.no_links_reason.empty()) text += fmt::format(" Links are left out: {}.", loss.no_links_reason);
  return Paragraph{text, "Downtime.", "", 0};
}

std::string what_a_zone_buys(const rules::Facts& facts) {
  if (!facts.loss || !facts.loss->one_more_zone) return "";
  const chance::OneMoreZone& more = *facts.loss->one_more_zone;
  if (more.probability >= facts.loss->total.probability) return "";
  return fmt::format("One more zone, with {}, would reduce that to {} a year{}.",
                     more.moved_from.empty() ? "one more manager" : fmt::format("a manager of {}", more.moved_from),
                     text::minutes(more.probability * chance::kMinutesPerYear),
                     facts.loss->with_links ? " without links" : "");
}

}  // namespace

std::string replaced_after(const model::Cluster& cluster) {
  const failure::Failover times = failure::failover_times(docker::heartbeat_of(cluster));
  const failure::Span &outside = times.replaced_leader_outside, &inside = times.replaced_leader_inside;
  return fmt::format("after {:.0f} to {:.0f} s, or {:.0f} to {:.0f} s if the leader is lost too",
                     std::floor(outside.least), std::ceil(outside.most), std::floor(inside.least),
                     std::ceil(inside.most));
}

std::string heartbeat_note(const model::Cluster& cluster) {
  const double heartbeat = docker::heartbeat_of(cluster);
  if (docker::heartbeat_is_assumed(cluster))
    return fmt::format(
        "The times assume the default heartbeat of {:g} s. If docker info shows a longer one, restarts take longer.",
        heartbeat);
  return heartbeat == docker::kDispatcherHeartbeat
             ? ""
             : fmt::format("These times assume a heartbeat of {:g} s.", heartbeat);
}

Section survival_section(const rules::Facts& facts) {
  Section section{"Network and failure rates", {}};
  for (std::optional<Paragraph> paragraph :
       {links_paragraph(facts), latency_paragraph(facts), operators_paragraph(facts), chance_paragraph(facts)})
    if (paragraph) section.blocks.emplace_back(std::move(*paragraph));
  if (const std::string buys = what_a_zone_buys(facts); !buys.empty()) section.blocks.emplace_back(plain(buys));
  return section;
}

}  // namespace planner::report
