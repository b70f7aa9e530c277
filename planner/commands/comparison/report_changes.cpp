// Compares the parts on each level that both reports have.
#include "planner/commands/comparison/report_changes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>

#include "planner/base/text/wording.hpp"
#include "planner/commands/comparison/aspects.hpp"

namespace planner::comparison {
namespace {

using application::DataLost;
using application::StandingChange;
using application::State;

template <class Enum>
ChangedValue named(Enum value) {
  return std::string(name_of(value));
}

std::string role_of(const PartSummary& part) { return part.required ? "required" : "optional"; }

/// A part that does not work even now has its reason under "node".
std::string reason_of(const PartSummary& part, const std::string& level) {
  for (const std::string& each : {level, std::string("node")})
    if (const auto found = part.reasons.find(each); found != part.reasons.end()) return found->second;
  return part.why_not.empty() && part.required ? fmt::format("one {} has all nodes", level) : part.why_not;
}

std::string why_managers_stop(const ManagersSummary& managers, const std::string& level) {
  if (managers.count == 1) return "there is only one manager";
  const auto fatal = managers.fatal_losses.find(level);
  if (fatal == managers.fatal_losses.end()) return fmt::format("the layout has fewer {}", text::plural(level));
  return fmt::format("without {}, they lose their quorum of {} out of {}",
                     text::enumerate(text::domain_names(fatal->second)), managers.majority, managers.count);
}

class ReportComparer {
 public:
  ReportComparer(const ReportSummary& before, const ReportSummary& after)
      : before_(before), after_(after), reports_(before, after) {}

  std::vector<ReportChange> compare() {
    if (before_.topics.parts)
      compare_parts();
    else
      compare_verdicts();
    compare_levels();
    compare_managers();
    const auto add = [&](bool has_topic, auto changes_of) {
      if (has_topic) std::ranges::move(changes_of(reports_), std::back_inserter(changes_));
    };
    add(before_.topics.stored_data, node_changes);
    add(before_.topics.stored_data, mount_changes);
    add(before_.topics.conditions, condition_changes);
    add(before_.topics.downtime, downtime_changes);
    if (before_.services_unread) drop_changes_of_services();
    std::ranges::stable_sort(changes_, {}, [](const ReportChange& change) {
      return std::tuple(!change.worse, change.aspect != Aspect::data_left, -change.gravity, change.aspect,
                        std::string_view(change.part));
    });
    return std::move(changes_);
  }

 private:
  /// Returns a rank on the scale of State. A part that does not run at all ranks above all states.
  static int gravity_of(State state) { return static_cast<int>(state); }
  static int gravity_of(DataLost lost) { return gravity_of(lost == DataLost::all ? State::stops : State::unknown); }

  void compare_parts() {
    std::set<const PartSummary*> continued;
    for (const PartSummary& part : after_.parts) {
      const PartSummary* earlier = reports_.earlier_part(part);
      continued.insert(earlier);
      if (earlier != nullptr)
        compare_part(*earlier, part);
      else
        add_new_part(part);
    }
    for (const PartSummary& part : before_.parts)
      if (!continued.contains(&part)) add_removed_part(part);
    add_services_still_named();
    drop_those_through_the_entry();
  }

  /// The verdict only sums up the parts, so it is compared where they cannot be.
  void compare_verdicts() {
    for (const auto& [level, state] : after_.verdict) {
      const auto earlier = before_.verdict.find(level);
      if (earlier == before_.verdict.end() || earlier->second == state) continue;
      changes_.push_back({Aspect::state, "", "", level, named(earlier->second), named(state), state > earlier->second,
                          gravity_of(state)});
    }
  }

  void add_runs(const PartSummary& part, ChangedValue before) {
    const bool stopped = !part.runs;
    changes_.push_back({.aspect = Aspect::runs,
                        .part = part.id,
                        .kind = part.kind,
                        .before = std::move(before),
                        .after = named(stopped ? State::stops : State::works),
                        .worse = stopped && part.required,
                        .gravity = gravity_of(State::stops) + 1,
                        .why = part.why_not});
  }

  void add_state(const PartSummary& part, const std::string& level, ChangedValue before, bool worse) {
    const State state = part.states.at(level);
    changes_.push_back({Aspect::state, part.id, part.kind, level, std::move(before), named(state),
                        worse && part.required, gravity_of(state), worse ? reason_of(part, level) : ""});
  }

  /// Adds a change for each level whose loss the part is not guaranteed to survive. Returns true if there is one.
  bool add_weak_levels(const PartSummary& part) {
    const std::size_t known = changes_.size();
    const PartSummary* replaced = reports_.replaced_by(part);
    for (const std::string& level : after_.levels) {
      const bool was_weak = replaced != nullptr && replaced->states.contains(level) &&
                            replaced->states.at(level) >= std::min(State::may_stop, part.states.at(level));
      if (part.states.at(level) > State::recovers) add_state(part, level, {}, !was_weak);
    }
    return changes_.size() > known;
  }

  void add_new_part(const PartSummary& part) {
    if (!part.runs) return add_runs(part, {});
    if (part.required && add_weak_levels(part)) return;
    if (part.kind != "entry") changes_.push_back({Aspect::part, part.id, part.kind, "", {}, role_of(part)});
    for (const auto& [level, lost] : part.data_lost)
      if (lost != DataLost::none) changes_.push_back({Aspect::data_lost, part.id, part.kind, level, {}, named(lost)});
  }

  void add_removed_part(PartSummary part) {
    if (part.kind == "entry") return;
    if (part.runs && after_.without_replicas.contains(part.id)) {
      part.runs = false;
      part.why_not = "it has 0 replicas";
      return add_runs(part, named(State::works));
    }
    const auto entry = std::ranges::find(before_.parts, "entry", &PartSummary::kind);
    const bool was_entry = entry != before_.parts.end() && std::ranges::count(entry->uses, part.id) > 0;
    changes_.push_back({.aspect = Aspect::part,
                        .part = part.id,
                        .kind = part.kind,
                        .before = role_of(part),
                        .why = was_entry ? "through which requests came in"
                               : part.data_lost.empty() || part.data_place == DataPlace::task ? ""
                                                                                              : "which had data"});
  }

  /// A service that is deleted or renamed may still be in the settings of one that used it.
  void add_services_still_named() {
    for (const PartSummary& user : after_.parts) {
      const PartSummary* earlier = reports_.earlier_part(user);
      if (earlier == nullptr || !after_.missing_hosts.contains(user.id)) continue;
      for (const std::string& host : after_.missing_hosts.at(user.id))
        for (const std::string& used : earlier->uses)
          if (!after_.services.contains(used) && before_.services.contains(used) &&
              (used == host || used.ends_with("_" + host)))
            changes_.push_back({.aspect = Aspect::part,
                                .part = used,
                                .kind = "service",
                                .before = role_of(*earlier),
                                .worse = user.required,
                                .gravity = gravity_of(State::stops) + 1,
                                .why = fmt::format("but {} still uses the host {}", user.id, host)});
    }
  }

  void compare_part(const PartSummary& before, const PartSummary& after) {
    if (before.id != after.id) changes_.push_back({Aspect::name, after.id, after.kind, "", before.id, after.id});
    const bool role_is_known = before.kind != "database" && before.kind != "storage";
    if (before.required != after.required && role_is_known && before.runs == after.runs) {
      changes_.push_back({Aspect::part, after.id, after.kind, "", role_of(before), role_of(after)});
      if (after.required && add_weak_levels(after)) return;
    }
    std::vector<StandingChange> changes = changes_of(before, after, reports_.is_better(after.id));
    std::ranges::stable_sort(changes, {},
                             [&](const auto& change) { return std::ranges::find(after_.levels, change.loss); });
    for (const StandingChange& change : changes) add_change(before, after, change);
  }

  void add_change(const PartSummary& before, const PartSummary& after, const StandingChange& change) {
    constexpr std::array<const char*, 3> kPlaces{"volume", "left_behind", "task"};
    const auto place_of = [&](const PartSummary& part) {
      return kPlaces.at(static_cast<std::size_t>(part.data_place));
    };
    const std::string& level = change.loss;
    switch (change.field) {
      case StandingChange::Field::runs: return add_runs(after, named(before.runs ? State::works : State::stops));
      case StandingChange::Field::missing: return;  // The states show a part that is no longer checked as unknown.
      case StandingChange::Field::state:
        add_state(after, level, named(before.states.at(level)), change.worse);
        if (!change.worse && after.states.at(level) > before.states.at(level))
          changes_.back().why = "it is now known where it runs";
        return;
      case StandingChange::Field::data_lost:
        return changes_.push_back({Aspect::data_lost, after.id, after.kind, level, named(before.lost_with(level)),
                                   after.has_data ? named(after.lost_with(level)) : ChangedValue(), change.worse,
                                   gravity_of(after.lost_with(level)), change.worse ? after.data_lost_because : ""});
      case StandingChange::Field::data_place:
        return changes_.push_back({Aspect::volume, after.id, after.kind, "", place_of(before), place_of(after),
                                   after.required && change.worse, gravity_of(DataLost::all)});
    }
  }

  /// Drops the changes of the entry that only repeat a change of its proxy, whose state it shares.
  void drop_those_through_the_entry() {
    const auto entry = std::ranges::find(after_.parts, "entry", &PartSummary::kind);
    if (entry == after_.parts.end()) return;
    // Each pair has the level, or "" for all levels, and whether the change is worse.
    std::set<std::pair<std::string, bool>> explained;
    const std::set<std::string_view> used(entry->uses.begin(), entry->uses.end());
    for (const ReportChange& change : changes_) {
      if (change.aspect > Aspect::state || !used.contains(change.part)) continue;
      explained.emplace(change.loss, change.worse);
      const bool is_pinned_now = !change.worse && change.after == named(State::stops);
      if (is_pinned_now) explained.emplace(change.loss, true);
    }
    std::erase_if(changes_, [&](const ReportChange& change) {
      return change.kind == "entry" &&
             (explained.contains({change.loss, change.worse}) || explained.contains({"", change.worse}));
    });
  }

  /// A report has no verdict for a level with one domain, whose loss stops everything.
  void compare_levels() {
    for (const auto& [level, state] : before_.verdict)
      if (after_.single.contains(level) && state != State::stops)
        changes_.push_back(
            {Aspect::one_domain, "", "", level, named(state), named(State::stops), true, gravity_of(State::stops)});
    for (const auto& [level, state] : after_.verdict)
      if (before_.single.contains(level) && state != State::stops)
        changes_.push_back({Aspect::one_domain, "", "", level, named(State::stops), named(state)});
  }

  void compare_managers() {
    for (const auto& [level, count] : after_.managers.survive) {
      const auto earlier = before_.managers.survive.find(level);
      if (earlier == before_.managers.survive.end() || earlier->second == count) continue;
      changes_.push_back({Aspect::managers, "swarm", "swarm", level, static_cast<double>(earlier->second),
                          static_cast<double>(count), count < earlier->second,
                          gravity_of(count == 0 ? State::stops : State::recovers),
                          count < earlier->second ? why_managers_stop(after_.managers, level) : ""});
    }
  }

  /// If the earlier report could not read the services, each would seem to be new. One that does not run is still
  /// worse.
  void drop_changes_of_services() {
    std::erase_if(changes_, [](const ReportChange& change) {
      return change.aspect != Aspect::runs && change.aspect != Aspect::one_domain && change.kind != "swarm";
    });
  }

  const ReportSummary& before_;
  const ReportSummary& after_;
  ReportPair reports_;
  std::vector<ReportChange> changes_;
};

}  // namespace

ReportChanges compare_reports(const ReportSummary& before, const ReportSummary& after) {
  // Without a spec, a report is named after its first stack.
  const bool names_one_of_many = after.stacks.size() > 1 && after.stacks.contains(after.name);
  const std::string name = names_one_of_many ? fmt::format("{} stacks", after.stacks.size()) : after.name;
  return {name, !before.services_unread, before.checks_revision != after.checks_revision, before.topics,
          ReportComparer(before, after).compare()};
}

}  // namespace planner::comparison
