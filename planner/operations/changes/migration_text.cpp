// Prints a migration for people: the verdict, the numbered steps, and what the Swarm tolerates after each of them.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/operations/changes/harm_words.hpp"
#include "planner/operations/changes/migration_formats.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::changes {
namespace {

using migration::Action;
using migration::Migration;
using migration::MigrationStep;
using migration::Stage;
using report::Paragraph;
using report::plain;
using report::Section;

/// Returns the levels at which the quorum survives the loss of any one domain: the outermost such level of places, and
/// each such kind of declared domain.
std::vector<std::string> safe_levels(const Migration& plan, const Stage& stage) {
  const auto unplaced = [&](std::size_t host) { return plan.all.hosts[host].place.empty(); };
  if (std::ranges::any_of(stage.members.up, unplaced)) return {};
  std::set<std::string> declared, fatal;
  for (const migration::NamedDomain& domain : plan.all.domains) declared.insert(domain.level);
  for (const int domain : stage.fatal) fatal.insert(plan.all.domains[at(domain)].level);
  std::vector<std::string> levels;
  for (const char* level : {"group", "region", "zone", "rack"})
    if (declared.erase(level) > 0 && !fatal.contains(level) && levels.empty()) levels.emplace_back(level);
  for (const std::string& level : declared)
    if (!fatal.contains(level)) levels.push_back(level);
  return levels;
}

std::string label_title(const MigrationStep& step, const migration::Host& host, const std::string& node) {
  std::vector<std::string> parts;
  if (host.from && !host.down) {
    for (const auto& [key, value] : step.add) parts.push_back(fmt::format("set {}={}", key, value));
    for (const std::string& key : step.remove) parts.push_back("remove " + key);
  }
  const std::string availability = step.availability ? std::string(model::name_of(*step.availability)) : "";
  if (step.add.empty() && step.remove.empty() && step.availability)
    return fmt::format("Set the availability of {} to {}", node, availability);
  return fmt::format("Label {}{}{}{}", node, parts.empty() ? "" : ": ", fmt::join(parts, ", "),
                     step.availability ? ", and set its availability to " + availability : "");
}

/// Returns true if --apply moves the last replicas of the service before a drain, without being asked.
bool is_moved_first(const PlannedMigration& migrated, const stops::Harm& harm) {
  return std::ranges::any_of(migrated.plan.moves, [&](const failure::ServiceMoves& service) {
    return service.can_move_without_gap() && service.waits_for_tasks() &&
           stackfile::deployed_name(migrated.from.stack.name, service.name) == harm.name;
  });
}

/// Returns the words for any harm that needs no line for several services together.
std::string caution_of(const stops::Harm& harm, const std::string& node) {
  const HarmWords words = words_of(harm, node, true);
  const std::string what = harm.kind == stops::HarmKind::outage ? outage_clause(harm) + "." : words.sentence;
  if (harm.weight == stops::Weight::remark)
    return harm.kind == stops::HarmKind::address ? what + " " + words.fix : what;
  return fmt::format("{} {}--apply stops here, unless you pass --allow {}.", what,
                     harm.kind == stops::HarmKind::outage ? "" : words.fix + " ", words.allow);
}

bool survives_less(const Migration& plan, const Stage& end, const Stage& start) {
  return plan.stages.size() > 1 && (end.members.tolerated() < start.members.tolerated() ||
                                    safe_levels(plan, end).size() < safe_levels(plan, start).size());
}

Section verdict_of(const PlannedMigration& migrated) {
  const Migration& plan = migrated.plan;
  std::vector<std::string> exposed;
  for (std::size_t i = 0; i < plan.steps.size(); ++i)
    if (plan.steps[i].changes_role() && plan.stages[plan.steps[i].stage].is_exposed())
      exposed.push_back(std::to_string(i + 1));
  Section section;
  const auto add = [&](std::string lead, std::string words) {
    section.blocks.emplace_back(Paragraph{std::move(words), std::move(lead), "", 0});
  };
  if (!plan.why_drained.empty())
    add("THE NEW SPEC DRAINS MANAGERS:", "the first note has the cause, and the line that prevents it.");
  if (!plan.held_back.empty())
    add("INCOMPLETE:", fmt::format("{} cannot be changed without harm to a service. See the end of the steps.",
                                   text::counted(static_cast<int>(plan.held_back.size()), "node")));
  if (!plan.all.disputed.empty())
    add("INCOMPLETE:", fmt::format("the layouts put {} into different failure domains, and no step moves a machine. "
                                   "See the notes.",
                                   plan.all.hosts[plan.all.disputed.front().first].name));
  if (!plan.resized.empty())
    add("SIZES CHANGE:", fmt::format("no step resizes a machine. The notes say how to resize {}, one at a time.",
                                     text::counted(static_cast<int>(plan.resized.size()), "machine")));
  const bool is_weaker = survives_less(plan, plan.stages.back(), plan.now);
  if (is_weaker) add("THE NEW LAYOUT SURVIVES FEWER FAILURES:", tolerance_of(plan, plan.stages.back()));
  const bool idle = plan.steps.empty() && plan.is_complete() && plan.resized.empty();
  if (idle && migration::changes_heartbeat(migrated.from, migrated.to))
    add("ONLY THE HEARTBEAT CHANGES:", "the notes have the command.");
  else if (idle)
    add("NOTHING TO DO:", "both layouts have the same nodes, roles, labels and availability.");
  else if (plan.stages.size() == 1)
    add("", plan.held_back.empty() ? "The managers stay the same." : "The steps change the role of no node.");
  else if (!exposed.empty())
    add(text::upper(text::counted(static_cast<int>(exposed.size()), "exposed state")) + ":",
        fmt::format(
            "after {} {} the Swarm survives fewer failures than before or after the migration.{} Do not pause there.",
            exposed.size() == 1 ? "step" : "steps", text::enumerate(exposed),
            plan.proved == roles::Proved::nothing ? "" : " No order of the steps avoids this."));
  else if (!is_weaker)
    add("EVERY STEP IS SAFE FOR THE MANAGERS:",
        "if both layouts survive the loss of a zone or another failure domain, the Swarm also survives it "
        "after every step.");
  add("Now:", tolerance_of(plan, plan.now));
  return section;
}

/// Steps that change no role share one line on what the Swarm tolerates.
Section steps_of(const PlannedMigration& migrated) {
  const Migration& plan = migrated.plan;

  Section section{"Steps", {}};
  std::size_t first = 0;
  for (std::size_t i = 0; i < plan.steps.size(); ++i) {
    const MigrationStep& step = plan.steps[i];
    const std::vector<Paragraph> cautions = cautions_of(migrated, step);
    section.blocks.emplace_back(Paragraph{title_of(plan, step) + ".", "", fmt::format("{}.", i + 1), 0});
    section.blocks.insert(section.blocks.end(), cautions.begin(), cautions.end());
    if (!step.changes_role() && i + 1 < plan.steps.size() && !plan.steps[i + 1].changes_role()) continue;
    const Stage& stage = plan.stages[step.stage];
    const std::string lead =
        step.changes_role() ? stage.is_exposed() ? "EXPOSED:" : "Then:"
        : first == i        ? "Unchanged:"
                     : fmt::format("Unchanged in steps {} {} {}:", first + 1, i == first + 1 ? "and" : "to", i + 1);
    section.blocks.emplace_back(Paragraph{tolerance_of(plan, stage), lead, "", 1});
    first = i + 1;
  }
  return section;
}

Section held_back_of(const PlannedMigration& migrated) {
  const Migration& plan = migrated.plan;
  Section section{"Not in the steps", {}};
  for (const migration::HeldBack& skipped : plan.held_back)
    section.blocks.emplace_back(plain(reason_of(plan, skipped)));
  if (std::ranges::any_of(plan.held_back, [](const migration::HeldBack& skipped) {
        return skipped.action == Action::promote || skipped.action == Action::demote;
      }))
    section.blocks.emplace_back(plain("So no worker is promoted, and no manager that is up is demoted or removed."));
  section.blocks.emplace_back(
      plain("After the steps, move these services and their data to nodes that stay, or remove them. Then run migrate "
            "again, on the running Swarm."));
  if (std::ranges::any_of(plan.held_back,
                          [](const auto& skipped) { return skipped.outlook.has(stops::HarmKind::member_leaves); }))
    section.blocks.emplace_back(
        plain(fmt::format("Replace the members of a quorum one at a time, with the commands of its system. Then "
                          "correct its `members` in {}.",
                          migrated.from.dump == nullptr ? migrated.from.file : migrated.to.file)));
  const auto may_be_spared = [](const migration::HeldBack& skipped) {
    return std::ranges::any_of(skipped.outlook.harms, [](const stops::Harm& harm) {
      return harm.weight == stops::Weight::refusal && harm.outcome.by_choice() &&
             harm.outcome.cause != application::Cause::free_capacity;
    });
  };
  const bool seen = migrated.from.cluster.live && migrated.from.cluster.live->shows_tasks;
  if (!seen && std::ranges::any_of(plan.held_back, may_be_spared)) {
    section.blocks.emplace_back(
        plain(fmt::format("{} does not show where the tasks run. If they are on nodes that stay, this plans all steps:",
                          migrated.from.file)));
    section.blocks.emplace_back(report::Command{"swarmplan migrate --live " + text::shell_word(migrated.to.file), 0});
  }
  return section;
}

}  // namespace

std::vector<std::string> domain_ids(const Migration& plan, const std::vector<int>& domains) {
  std::vector<std::string> ids;
  for (const int domain : domains) ids.push_back(plan.all.domains[at(domain)].id);
  std::ranges::sort(ids);
  return ids;
}

std::string title_of(const Migration& plan, const MigrationStep& step) {
  const migration::Host& host = plan.all.hosts[step.host];
  const bool has_place = !host.place.empty() && std::ranges::count(plan.all.made_up, host.place) == 0;
  const std::string node = !has_place ? host.name : fmt::format("{} ({})", host.name, host.place);
  const std::string_view meanwhile = step.temporary ? " for a while" : "";
  switch (step.action) {
    case Action::join:
      return host.down ? fmt::format("Start {}, which is down. If it was reinstalled, join it again", node)
                       : fmt::format("Join {} as a drained worker", node);
    case Action::label: return label_title(step, host, host.name);
    case Action::promote: return fmt::format("Promote {}{}", node, meanwhile);
    case Action::demote:
      if (std::ranges::count(plan.stages[step.stage - 1].members.lost, step.host) > 0)
        return fmt::format("Demote {}, which is unreachable and still counts in the majority", node);
      return fmt::format("Demote {}{}{}", plan.all.machines[step.host].leader ? "the leader, " : "", node, meanwhile);
    case Action::drain: return fmt::format("Drain {}, and wait until its tasks run elsewhere", host.name);
    case Action::leave: break;
  }
  return host.down ? fmt::format("Remove {}, which is down", host.name)
                   : fmt::format("Let {} leave the Swarm, and remove it", host.name);
}

std::string tolerance_of(const Migration& plan, const Stage& stage) {
  const int tolerated = stage.members.tolerated();
  std::string words = text::counted(stage.members.size(), "manager");
  if (!stage.members.lost.empty()) words += fmt::format(", {} of them unreachable", stage.members.lost.size());
  if (tolerated == 0)
    return words + (stage.members.lost.empty() ? ". If any manager fails" : ". If one more fails") +
           ", the Swarm loses its quorum.";
  words += fmt::format(". The Swarm survives the loss of {}", text::counted(tolerated, "manager"));
  if (const std::vector<std::string> levels = safe_levels(plan, stage); !levels.empty())
    words += ", or of any one " + text::join(levels, " or ");
  std::vector<std::string> fatal = domain_ids(plan, stage.fatal);
  std::erase_if(fatal, [&](const std::string& id) { return std::ranges::count(plan.all.made_up, id) > 0; });
  if (fatal.empty()) return words + ".";
  return fmt::format("{}. It loses its quorum if {} fails.", words, text::join(text::domain_names(fatal), " or "));
}

std::vector<Paragraph> cautions_of(const PlannedMigration& migrated, const MigrationStep& step) {
  using stops::HarmKind;
  std::vector<std::string> moved, single, several, with_data, others;
  for (const stops::Harm& harm : step.outlook.harms) {
    const bool leaves_data = step.outlook.find(HarmKind::data_left, harm.name) != nullptr;
    if (harm.kind == HarmKind::last_replica && !leaves_data) {
      const bool is_moved = step.action == Action::drain && is_moved_first(migrated, harm);
      (is_moved ? moved : harm.part->members.total == 1 ? single : several).push_back(harm.name);
    }
    const bool is_copied = harm.kind == HarmKind::data_unmounted && harm.weight == stops::Weight::remark;
    if (harm.kind == HarmKind::data_left && harm.detail == "data")
      with_data.push_back(harm.name);
    else if (harm.kind != HarmKind::last_replica && !is_copied)
      others.push_back(caution_of(harm, migrated.plan.all.hosts[step.host].name));
  }
  std::vector<Paragraph> cautions;
  const auto add = [&](const std::vector<std::string>& names, std::string_view sentence, const char* lead) {
    if (!names.empty()) cautions.push_back({fmt::format(fmt::runtime(sentence), text::enumerate(names)), lead, "", 1});
  };
  add(moved, "If the only replica of {} runs here, --apply first moves it without a gap.", "");
  add(single,
      "the only replica of {} may run here. If so, --apply stops. To accept the downtime, pass --allow SERVICE.",
      "CAREFUL:");
  add(several, "all replicas of {} run here, so --apply stops. To accept the downtime, pass --allow SERVICE.",
      "CAREFUL:");
  add(with_data, "a task of {} that stops here leaves its data behind. --apply stops if one runs here.", "CAREFUL:");
  for (const std::string& words : others) add({words}, "{}", "CAREFUL:");
  return cautions;
}

std::string reason_of(const Migration& plan, const migration::HeldBack& skipped) {
  const char* done = skipped.action == Action::drain     ? "drained"
                     : skipped.action == Action::promote ? "promoted"
                     : skipped.action == Action::demote  ? "demoted"
                     : skipped.action == Action::leave   ? "removed"
                                                         : "relabelled";
  return fmt::format("{} is not {}, because {}.", plan.all.hosts[skipped.host].name, done,
                     why_refused(skipped.outlook));
}

Terminal emit_migration_text(const PlannedMigration& migrated, int columns) {
  const Migration& plan = migrated.plan;
  report::Story story{migrated.to.cluster.name,
                      text::counted(static_cast<int>(plan.steps.size()), "step"),
                      fmt::format("{} to {}", migrated.from.file, migrated.to.file),
                      {verdict_of(migrated)},
                      columns};
  if (!plan.steps.empty()) story.sections.push_back(steps_of(migrated));
  if (!plan.held_back.empty()) story.sections.push_back(held_back_of(migrated));
  if (!plan.notes.empty()) story.sections.push_back({"Notes", {}});
  for (const std::string& note : plan.notes) story.sections.back().blocks.emplace_back(Paragraph{note, "", "-", 0});
  if (!plan.steps.empty() && !migrated.command.empty() && migrated.to.dump == nullptr)  // --apply needs a spec.
    story.sections.push_back({"",
                              {plain("This command takes the steps, and checks the running Swarm before each one:"),
                               report::Command{migrated.command, 0}}});
  return terminal_lines(report::story_text(story));
}

}  // namespace planner::changes
