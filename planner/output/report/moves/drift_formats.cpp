// The differences between a running Swarm and its spec, as text and as JSON.
#include "planner/output/report/moves/drift_formats.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/text/terminal_text.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kShownAtMost = 12;  // of those that commands mend, and of those by hand

std::string subject_of(const drift::Difference& difference) {
  if (!difference.node.empty()) return difference.node;
  return difference.service.empty() ? "the Swarm" : difference.service;
}

/// "w3: label zone is a, planned b"
std::string difference_words(const drift::Difference& difference) {
  const std::string who = subject_of(difference);
  if (difference.kind == drift::Kind::task)
    return fmt::format("{}: {} on {}, where the spec allows none", difference.service, *difference.live,
                       difference.node);
  if (difference.what.empty() && !difference.live)
    return fmt::format("{} ({}) is in the spec, but not in the Swarm", who, difference.planned.value_or(""));
  if (difference.what.empty() && !difference.planned)
    return fmt::format("{} ({}) is not in the spec", who, *difference.live);
  if (!difference.shows_values)
    return fmt::format("{}: {} {}", who, difference.what,
                       !difference.live      ? "is in the spec, but not in the Swarm"
                       : !difference.planned ? "is not in the spec"
                                             : "differs from the spec");
  const std::string what = difference.kind == drift::Kind::label     ? "label " + difference.what
                           : difference.kind == drift::Kind::service ? difference.what
                           : difference.kind == drift::Kind::swarm   ? difference.what
                                                                     : std::string(drift::name_of(difference.kind));
  const bool several =
      difference.kind == drift::Kind::service && what.ends_with('s') && what.find(' ') == std::string::npos;
  return fmt::format("{}: {} {} {}, but the spec says {}", who, what, several ? "are" : "is",
                     difference.live.value_or("missing"), difference.planned.value_or("none"));
}

/// Numbered, with each command below the differences that it removes.
report::Section difference_list(std::string title, const drift::Drift& drift, bool by_hand) {
  std::vector<const drift::Difference*> listed;
  for (const drift::Difference& difference : drift.differences)
    if ((difference.mend.act == drift::Mend::Act::by_hand) == by_hand) listed.push_back(&difference);
  report::Section section{std::move(title), {}};
  const std::size_t shown = std::min(listed.size(), kShownAtMost);
  for (std::size_t i = 0; i < shown; ++i) {
    const std::string& mend = listed[i]->mend.words;
    section.blocks.emplace_back(report::Paragraph{difference_words(*listed[i]) + (by_hand ? "; " + mend + "." : ""), "",
                                                  by_hand ? "-" : fmt::format("{}.", i + 1), 0});
    if (!by_hand && (i + 1 == shown || listed[i + 1]->mend.words != mend))
      section.blocks.emplace_back(report::Command{mend, 0});
  }
  if (listed.size() > shown)
    section.blocks.emplace_back(report::plain(fmt::format("and {} more: --format json", listed.size() - shown)));
  return section;
}

/// "1 manager is down"
std::string down_words(const std::vector<std::string>& nodes, std::string_view role) {
  return text::counted(static_cast<int>(nodes.size()), role) + (nodes.size() == 1 ? " is down" : " are down");
}

std::vector<std::string> down_nodes(const drift::Drift& drift) {
  std::vector<std::string> down = drift.down_managers;
  down.insert(down.end(), drift.down_workers.begin(), drift.down_workers.end());
  return down;
}

}  // namespace

/// `drift`: each difference with the command that mends it.
Terminal emit_drift_text(const drift::Drift& drift, const Compared& compared, int columns) {
  const auto all = static_cast<int>(drift.differences.size());
  const auto by_hand = static_cast<int>(std::ranges::count(
      drift.differences, drift::Mend::Act::by_hand, [](const drift::Difference& each) { return each.mend.act; }));
  std::vector<std::string> state;
  if (all > 0) state.push_back(text::counted(all, "difference"));
  if (drift.lacks_services) state.emplace_back("services not compared");
  if (!drift.down_managers.empty()) state.push_back(down_words(drift.down_managers, "manager"));
  if (!drift.down_workers.empty()) state.push_back(down_words(drift.down_workers, "worker"));
  report::Story story{compared.cluster, state.empty() ? "no differences" : text::join(state, ", "), compared.swarm, {}};
  story.columns = columns;
  if (!drift.no_quorum.empty()) story.sections.push_back({"", {report::plain(drift.no_quorum)}});
  if (const std::vector<std::string> down = down_nodes(drift); !down.empty())
    story.sections.push_back(
        {"",
         {report::plain(fmt::format("{} {} down, so the Swarm may survive less than {} says. `swarmplan report` of "
                                    "this Swarm says what it survives now.{}",
                                    text::enumerate(down), down.size() == 1 ? "is" : "are", compared.spec,
                                    all == 0 ? " All settings that were compared are as planned." : ""))}});
  else if (all == 0 && !drift.lacks_services)
    story.sections.push_back({"", {report::plain(fmt::format("The Swarm is set up as {} says.", compared.spec))}});
  if (all > by_hand) story.sections.push_back(difference_list("In this order", drift, false));
  if (by_hand > 0) story.sections.push_back(difference_list("By hand", drift, true));
  if (!drift.not_compared.empty())
    story.sections.push_back(
        {"", {report::plain(fmt::format("Not compared: {}.", fmt::join(drift.not_compared, "; ")))}});
  return terminal_lines(report::story_text(story));
}

/// `drift --format json`. Later versions may add keys, but never change the meaning of one.
JsonText emit_drift_json(const drift::Drift& drift) {
  using Object = nlohmann::ordered_json;
  const auto or_null = [](const std::optional<std::string>& text) { return text ? Object(*text) : Object(nullptr); };
  Object differences = Object::array();
  for (const drift::Difference& difference : drift.differences) {
    Object entry = {{"kind", drift::name_of(difference.kind)}};
    if (!difference.node.empty()) entry["node"] = difference.node;
    if (!difference.service.empty()) entry["service"] = difference.service;
    if (!difference.what.empty()) entry["what"] = difference.what;
    if (!difference.setting.empty()) entry["setting"] = difference.setting;
    entry["planned"] = or_null(difference.planned);
    entry["live"] = or_null(difference.live);
    entry["mend"] = difference.mend.words;
    entry["by_hand"] = difference.mend.act == drift::Mend::Act::by_hand;
    differences.push_back(std::move(entry));
  }
  Object json = {{"differences", differences}, {"not_compared", drift.not_compared}};
  if (const std::vector<std::string> down = down_nodes(drift); !down.empty()) json["down"] = down;
  if (!drift.no_quorum.empty()) json["no_quorum"] = drift.no_quorum;
  return json_text(json) + "\n";
}

}  // namespace planner::report
