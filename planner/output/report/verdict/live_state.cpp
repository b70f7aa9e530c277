// The parts of a report that only a running Swarm has: what it survives once its managers are back, where the places of
// its nodes come from, and what its input does not show.
#include "planner/output/report/verdict/live_state.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "planner/base/model/input_files.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kNamesShown = 6;

/// What the layout survives if no manager is down: shows whether it has other problems too.
Paragraph when_all_up(const Outlook& all_up) {
  if (all_up.cases.empty())
    return plain(
        fmt::format("With every manager up, the Swarm survives the loss of {}.", managers_survive(all_up).words));
  std::vector<std::string> ids;
  for (const Case& each : all_up.cases) ids.push_back(each.id);
  return plain(fmt::format("Even with every manager up, the Swarm loses its quorum if {} fails.",
                           any_of_names(text::domain_names(ids), " or ")));
}

}  // namespace

Section all_up_section(const rules::Facts& facts) {
  if (!facts.now || !rules::replaced_managers(facts).empty()) return {};
  return {"", {when_all_up(outlook_of(facts.cluster, *facts.quorum))}};
}

std::string places_words(const model::Live& live) {
  std::vector<std::string> sources;
  for (const auto& [level, label] : live.placed_by)
    sources.push_back(label == model::kFromPlaceTable
                          ? fmt::format("{} from your file", level)
                          : fmt::format("{} from the {} {}", level,
                                        label.find('{') == std::string::npos ? "node label" : "host name,", label));
  return text::join(sources, ", ");
}

Section remarks_section(const live::Swarm& dump) {
  if (dump.remarks.empty()) return {};
  return {"", {Paragraph{fmt::format("{}", fmt::join(dump.remarks, " ")), "About this input:", "", 0}}};
}

Section not_shown_section(const live::Swarm& dump) {
  if (dump.not_shown.empty()) return {};
  return {"", {Paragraph{fmt::format("{}", fmt::join(dump.not_shown, " ")), "Limits of this input:", "", 0}}};
}

Section places_section(const rules::Facts& facts) {
  const model::Cluster& cluster = facts.cluster;
  const model::Live& live = *cluster.live;
  const std::string sources = places_words(live);
  if (sources.empty() && facts.dump && facts.dump->nodes.front().source != live::NodeSource::inspect)
    return {
        "",
        {Paragraph{"this input has no zones, so the report covers only losses of single nodes. Give them in a table "
                   "(--places FILE), or take them from the host names (--hosts).",
                   "Locations:", "", 0}}};
  if (sources.empty())
    return {"",
            {Paragraph{"no node has a label for its zone or region, so the report covers only losses of single nodes. "
                       "Label the nodes, or name the label: --by zone=LABEL.",
                       "Locations:", "", 0}}};
  const std::vector<std::string> unplaced = hosts_of(cluster.topology, live.unplaced);
  return {"",
          {Paragraph{fmt::format(
                         "{}{}.", sources,
                         unplaced.empty()
                             ? ""
                             : fmt::format("; {} {} none: {}", text::counted(static_cast<int>(unplaced.size()), "node"),
                                           unplaced.size() == 1 ? "has" : "have", text::folded(unplaced, kNamesShown))),
                     "Locations:", "", 0}}};
}

}  // namespace planner::report
