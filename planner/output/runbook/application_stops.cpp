// tests/engines/operation/tasks_of_manual.py moves a pinned service as these steps say.
#include "planner/output/runbook/application_stops.hpp"

#include "embedded/outages.md.hpp"
#include "planner/analysis/application/part_words.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/runbook/runbook_steps.hpp"

namespace planner::runbook {
namespace {

namespace outages_md = embedded::outages_md;

Markdown row_of(const application::Weakness& weak) {
  constexpr std::size_t kMostNamed = 3;
  const application::Part& part = *weak.hit.part;
  const std::string lost = weak.hit.outcome.by_choice() ? plain_text(outages_md::its_own_domain, "level"_is(weak.level))
                           : weak.lost.size() > kMostNamed ? text::folded(weak.lost, kMostNamed)
                                                           : text::join(weak.lost, " or ");
  return fill_in(outages_md::stopping_part, "part"_is(application::part_name(part)), "loss"_is(lost),
                 "reason"_is(application::why_it_stops(weak.hit)));
}

/// Says which kinds of parts stop.
struct Stopping {
  bool service = false, pinned = false, unpinned = false, without_volume = false, other = false;

  void add(const application::Part& part) {
    if (part.kind != application::PartKind::service || part.is_member()) {
      other = true;
      return;
    }
    service = true;
    pinned = pinned || part.service.pinned;
    without_volume = without_volume || part.service.data.unmounted;
    unpinned =
        unpinned || (part.service.data.may_stay_behind() && !part.service.pinned && !part.service.data.unmounted);
  }
};

Markdown steps_for_services(const Stopping& stopping) {
  RunbookSteps steps;
  steps.add(outages_md::find_nodes);
  if (stopping.unpinned) {
    steps.add(outages_md::find_services);
    steps.add(outages_md::stop_unpinned);
  }
  steps.add(outages_md::start_node);
  if (stopping.unpinned) steps.add(outages_md::pin);
  steps.add(outages_md::restart_service);
  if (stopping.without_volume) steps.add(outages_md::add_volume);
  if (stopping.pinned) steps.add(outages_md::move_pin);
  return steps.text();
}

}  // namespace

Markdown application_stops(const rules::Facts& facts) {
  constexpr int kMostRows = 30;
  Markdown rows;
  int count = 0;
  Stopping stopping;
  for (const application::Weakness& weak : facts.verdict.weaknesses) {
    if (weak.hit.part->kind == application::PartKind::swarm || !weak.hit.outcome.stops()) continue;
    if (++count <= kMostRows) rows += row_of(weak);
    stopping.add(*weak.hit.part);
  }
  if (count == 0) return "";
  if (count > kMostRows) rows += fill_in(outages_md::more_parts, "count"_is(count - kMostRows));
  Markdown text = fill_in(outages_md::application_stops, "rows"_is(rows));
  if (stopping.other) text += outages_md::other_parts;
  return stopping.service ? text + steps_for_services(stopping) : text;
}

}  // namespace planner::runbook
