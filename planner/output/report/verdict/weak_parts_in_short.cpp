// Builds the first paragraph of the short report on an application that a single loss stops. Parts that stop for the
// same reason share a sentence.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdint>
#include <map>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"

namespace planner::report {
namespace {

using application::Cause;
using WeakParts = std::vector<const Weakness*>;

constexpr std::size_t kStopReasonsShown = 3;

enum class StopReason : std::uint8_t {
  empty,
  no_volume,
  waits,
  own_data,
  no_worker,
  no_other_node,
  no_known_node,
  only_named,
  other
};

StopReason stop_reason_of(const ReportContext& context, const Weakness& weak) {
  const application::Part& part = *weak.hit.part;
  const Cause cause = weak.hit.outcome.cause;
  if (part.kind != application::PartKind::service) return StopReason::other;
  if (part.is_member()) return StopReason::only_named;
  const stackfile::KeptData& data = part.service.data;
  if (comes_back_empty(weak))
    return data.unmounted || !data.missing_mount.empty() ? StopReason::no_volume : StopReason::empty;
  if (cause == Cause::data && part.service.separate_data) return StopReason::own_data;
  if (cause == Cause::data && part.service.pinned && part.service.data.reach == stackfile::DataReach::node)
    return StopReason::waits;
  if (cause != Cause::pinned || part.service.data.exclusive_volume) return StopReason::other;
  if (part.service.on_workers) return StopReason::no_worker;
  return guesses_labels(context, weak) ? StopReason::no_known_node : StopReason::no_other_node;
}

std::string names_of_weak(const WeakParts& parts, std::string_view last) {
  std::vector<std::string> names;
  names.reserve(parts.size());
  for (const Weakness* each : parts) names.push_back(part_name(*each->hit.part));
  return any_of_names(std::move(names), last);
}

/// "The ingress" may begin a sentence, but the name of a service stays as it is written.
std::string at_start(const application::Part& part) {
  const std::string name = part_name(part);
  return name == part.id ? name : "T" + name.substr(1);
}

std::string stop_reason_sentence(StopReason reason, const WeakParts& parts) {
  const bool one = parts.size() == 1;
  const std::string names = names_of_weak(parts, " and ");
  const Weakness& first = *parts.front();
  switch (reason) {
    case StopReason::empty: return fmt::format("Swarm then restarts {} without {} data.", names, one ? "its" : "their");
    case StopReason::no_volume:
      return names + (one ? " has no volume for its data, and loses it at every restart."
                          : " have no volumes for their data, and lose it at every restart.");
    case StopReason::waits:
      return names + (one ? " is pinned to the node that has its data, and stops with that node."
                          : " are pinned to the nodes that have their data, and stop with those nodes.");
    case StopReason::own_data: return fmt::format("Each task of {} has data that the other tasks lack.", names);
    case StopReason::no_worker: return fmt::format("No worker is left for {}, and the managers run no tasks.", names);
    case StopReason::no_other_node: return fmt::format("No node that is left meets the constraints of {}.", names);
    case StopReason::no_known_node:
      return names + (one ? " stops if no other node meets its constraints."
                          : " stop if no other node meets their constraints.");
    case StopReason::only_named:
      return fmt::format("Clients connect only to {}, and not to the other members of {}.", names,
                         one ? "its cluster" : "their clusters");
    case StopReason::other: break;
  }
  const std::string why = why_it_stops(first.hit, same_place(first));
  const bool certain = first.hit.part->kind == application::PartKind::entry && !first.hit.outcome.by_choice();
  return one ? fmt::format("{} {}, because {}.", at_start(*first.hit.part), certain ? "stops" : "may stop", why)
             : fmt::format("Each of {} may stop, because {}.", names, why);
}

/// Parts of StopReason::other share a sentence if they have the same reason. The weakest part comes first, unless
/// another comes back empty.
std::vector<std::pair<StopReason, WeakParts>> by_stop_reason(const ReportContext& context, const WeakParts& parts) {
  std::vector<std::pair<StopReason, WeakParts>> groups;
  std::map<std::pair<StopReason, std::string>, std::size_t> known;
  for (const Weakness* each : parts) {
    const StopReason reason = stop_reason_of(context, *each);
    const std::string why = reason == StopReason::other ? why_it_stops(each->hit, same_place(*each)) : "";
    const auto [found, fresh] = known.try_emplace({reason, why}, groups.size());
    if (fresh) groups.emplace_back(reason, WeakParts());
    groups[found->second].second.push_back(each);
  }
  std::stable_partition(groups.begin(), groups.end(),
                        [](const auto& group) { return group.first <= StopReason::no_volume; });
  return groups;
}

/// Returns a text like "us OR eu STOPS" if the same named losses stop all these parts, and else like "ONE ZONE MAY
/// STOP".
std::string loud_loss(const ReportContext& context, const WeakParts& parts) {
  const Weakness& first = *parts.front();
  const auto is_named = [&](const Weakness* each) {
    return names_the_loss(context, *each) && each->lost == first.lost;
  };
  if (std::ranges::all_of(parts, is_named))
    return any_of_names(text::domain_names(first.lost), " OR ") + " " + loud_word(State::stops);
  if (first.level == "node" && every_node_is_fatal(context)) return "ANY ONE NODE " + loud_word(State::stops);
  return fmt::format("ONE {} {}", text::upper(first.level), loud_word(State::may_stop));
}

}  // namespace

Paragraph weak_parts_in_short(const ReportContext& context, const WeakParts& weak) {
  WeakParts of_smallest_loss, of_larger_losses, untold;
  for (const Weakness* each : weak)
    (each->level == weak.front()->level ? of_smallest_loss : of_larger_losses).push_back(each);
  std::vector<std::string> sentences;
  for (const auto& [reason, parts] : by_stop_reason(context, of_smallest_loss)) {
    if (sentences.size() < kStopReasonsShown)
      sentences.push_back(stop_reason_sentence(reason, parts));
    else
      untold.insert(untold.end(), parts.begin(), parts.end());
  }
  if (!untold.empty()) sentences.push_back(fmt::format("{} may stop too.", names_of_weak(untold, " and ")));
  if (!of_larger_losses.empty())
    sentences.push_back(fmt::format("A larger loss may also stop {}.", names_of_weak(of_larger_losses, " or ")));
  return {fmt::to_string(fmt::join(sentences, " ")),
          fmt::format("LOSING {} THE APPLICATION.", loud_loss(context, of_smallest_loss)), "", 0};
}

}  // namespace planner::report
