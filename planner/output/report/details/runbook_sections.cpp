// What to do when the quorum is lost, or when a place is down and the quorum is kept. Contains only steps that worked
// on real engines (20.10.24, 26.1.5, 28.5.2) or that Docker documents:
// https://docs.docker.com/engine/swarm/admin_guide/
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "planner/base/docker/address.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/details/detail_sections.hpp"
#include "planner/output/report/story/outlook.hpp"
#include "planner/output/report/story/story.hpp"
#include "planner/rules/wording/return_words.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kCasesAtMost = 4;

std::vector<Case> shown_cases(const Outlook& outlook) {
  std::vector<Case> cases = outlook.cases;
  if (cases.size() > kCasesAtMost) cases.resize(kCasesAtMost);
  return cases;
}

bool alike(const std::vector<Case>& cases, int Case::*field) {
  return std::all_of(cases.begin(), cases.end(), [&](const Case& each) { return each.*field == cases.front().*field; });
}

bool same_losses(const std::vector<Case>& cases) {
  return std::all_of(cases.begin(), cases.end(),
                     [&](const Case& each) { return each.managers.size() == cases.front().managers.size(); });
}

void add_standstill(Section& section) {
  section.blocks.emplace_back(
      Paragraph{"Containers keep serving. Nothing is restarted, moved, scaled or deployed.", "", "", 0});
  section.blocks.emplace_back(
      Paragraph{"`docker node ls` on a manager says: The swarm does not have a leader.", "", "", 0});
}

std::string enough(const std::vector<Case>& cases) {
  if (!alike(cases, &Case::need)) return "Start as many managers as each line says, or make them reachable again:";
  const int need = cases.front().need;
  if (need == 1) return "One more manager is enough. Start any one of these, or make it reachable again:";
  return fmt::format("{} more managers are enough. Start any {} of these, or make them reachable again:", need,
                     text::number_word(need));
}

/// Step 1: start lost managers.
void add_start_step(const Outlook& outlook, Section& section) {
  const std::vector<Case> cases = shown_cases(outlook);
  if (outlook.quorum.tolerated == 0) {
    section.blocks.emplace_back(Paragraph{"Start the manager that is down, or make it reachable again.", "", "1.", 0});
    return;
  }
  const bool same = alike(cases, &Case::need);
  section.blocks.emplace_back(Paragraph{enough(cases), "", "1.", 0});
  for (const Case& each : cases) {
    const std::string label = same ? each.id : fmt::format("{} (start {})", each.id, each.need);
    section.blocks.emplace_back(Names{label, each.managers, 1});
  }
}

/// The condition under which step 2 replaces step 1.
std::string lost_permanently(const std::vector<Case>& cases) {
  if (cases.front().managers.size() == 1 && same_losses(cases)) return "if it is lost permanently";
  if (!alike(cases, &Case::need)) return "if too few of them can ever come back";
  const int need = cases.front().need;
  if (need > 1) return fmt::format("if fewer than {} of them can ever come back", text::number_word(need));
  const auto lost = static_cast<int>(cases.front().managers.size());
  if (!same_losses(cases)) return "if all of them are lost permanently";
  return lost == 2 ? "if both are lost permanently"
                   : fmt::format("if all {} are lost permanently", text::number_word(lost));
}

/// Step 2 if a manager survived: names the manager that forces a new cluster, with its address if the spec has one.
void add_force_step(const Outlook& outlook, const std::vector<Case>& cases, Section& section) {
  const bool addressed =
      std::any_of(cases.begin(), cases.end(), [](const Case& each) { return !each.address.empty(); });
  const bool two_managers = outlook.quorum.managers == 2;
  const std::string where = two_managers             ? "on the other"
                            : cases.front().left > 1 ? "on ONE of the remaining managers"
                            : addressed              ? ""
                                                     : "on the one that is left";
  section.blocks.emplace_back(
      Paragraph{fmt::format("Only {}{}{}:", lost_permanently(cases), where.empty() ? "" : ", ", where), "", "2.", 0});
  if (addressed) {
    for (const Case& each : cases) {
      section.blocks.emplace_back(
          Paragraph{fmt::format("Without {}, on {}:", text::domain_name(each.id), each.survivor), "", "", 1});
      section.blocks.emplace_back(Command{docker::force_command(each.address), 1});
    }
    return;
  }
  section.blocks.emplace_back(Command{docker::force_command(""), 1});
  if (two_managers) return;
  std::vector<std::string> hosts;
  for (const Case& each : cases)
    hosts.push_back(fmt::format("Without {}, run it on {}.", text::domain_name(each.id), each.survivor));
  section.blocks.emplace_back(Paragraph{fmt::format("{}", fmt::join(hosts, " ")), "", "", 1});
}

/// A place that holds the majority keeps a leader if it is only cut off, not dead.
std::string never(const Outlook& outlook, const std::vector<Case>& cases) {
  std::vector<std::string> leaders;
  for (const Case& each : cases)
    if (static_cast<int>(each.managers.size()) >= outlook.quorum.majority) leaders.push_back(each.id);
  if (leaders.empty()) return "Switch the lost managers off first, or there may be two Swarms. ";
  return fmt::format("Never do this while {} may still run: it would keep its leader, and there would be two Swarms. ",
                     text::join(text::domain_names(leaders), " or "));
}

std::string all_steps(const Outlook& outlook) {
  return outlook.cluster.live ? "`swarmplan explain quorum-lost` prints all steps." : "RUNBOOK.md has all steps.";
}

/// What to check after the command, and where all steps are.
std::string what_follows(const Outlook& outlook, const std::vector<Case>& cases) {
  std::string text = never(outlook, cases);
  const int others = alike(cases, &Case::left) ? cases.front().left - 1 : 2;
  if (others == 0) return text + all_steps(outlook);
  const std::string who = others == 1                 ? "the other one"
                          : alike(cases, &Case::left) ? "the other " + text::number_word(others)
                                                      : "the others";
  return text + fmt::format("Then `docker info` on {} must say Swarm: active. {}", who, all_steps(outlook));
}

void add_no_survivor(const std::vector<Case>& cases, Section& section) {
  std::vector<std::string> ids;
  for (const Case& each : cases) ids.push_back(each.id);
  section.blocks.emplace_back(
      Paragraph{fmt::format("If {} is lost permanently, no manager is left: restore a backup of "
                            "/var/lib/docker/swarm, or make a new Swarm.",
                            text::join(ids, " or ")),
                "", "2.", 0});
}

/// https://github.com/moby/moby/issues/36852
Paragraph autolocked(const std::string& marker) {
  return {
      "The Swarm is autolocked: run `docker swarm unlock` on each manager that starts. None can take over by "
      "--force-new-cluster. RUNBOOK.md has all steps.",
      "", marker, 0};
}

Section quorum_lost_section(const Outlook& outlook) {
  Section section{"If the quorum is lost", {}};
  add_standstill(section);
  add_start_step(outlook, section);
  if (outlook.cluster.autolock) {
    section.blocks.emplace_back(autolocked("2."));
    return section;
  }
  std::vector<Case> living;
  std::vector<Case> dead;
  for (const Case& each : shown_cases(outlook)) (each.left > 0 ? living : dead).push_back(each);
  if (!living.empty()) {
    add_force_step(outlook, living, section);
    section.blocks.emplace_back(Paragraph{what_follows(outlook, living), "", "", 1});
  }
  if (!dead.empty()) add_no_survivor(dead, section);
  return section;
}

std::string spread_word(const Outlook& outlook) { return outlook.level.empty() ? "manager" : outlook.level; }

Section one_down_section(const Outlook& outlook) {
  const quorum::Quorum& quorum = outlook.quorum;
  const quorum::LevelQuorum* level = quorum::find_level(quorum, outlook.level.empty() ? "node" : outlook.level);
  const int spare = level != nullptr && level->spare ? *level->spare : 0;
  Section section{fmt::format("If a {} is down", spread_word(outlook)), {}};
  section.blocks.emplace_back(
      Paragraph{spare == 0 ? std::string("Do not restart, drain or upgrade any manager until it is back.")
                           : fmt::format("{} more may be down: restart or upgrade one at a time, or wait.",
                                         text::counted(spare, "manager")),
                "", "", 0});
  if (model::count_roles(outlook.cluster.topology).worker > 0)
    section.blocks.emplace_back(
        Paragraph{fmt::format("Swarm restarts the tasks of replicated services elsewhere {}. A restart delay above the "
                              "default and the first health check add to these times.",
                              replaced_after(outlook.cluster)),
                  "", "", 0});
  section.blocks.emplace_back(
      Paragraph{"If it is lost permanently, run this on a remaining manager, once for each dead manager:", "", "", 0});
  section.blocks.emplace_back(Command{"docker node demote NODE && docker node rm --force NODE", 0});
  const int wanted = quorum.managers % 2 == 0 ? quorum.managers - 1 : quorum.managers;
  section.blocks.emplace_back(plain(fmt::format("{} Repeat that until there are {} again.", rules::kPromoteWorker,
                                                text::counted(wanted, "manager"))));
  return section;
}

Section further_losses_section(const Outlook& outlook) {
  const quorum::LevelQuorum* level = quorum::find_level(outlook.quorum, outlook.level);
  const bool second = level != nullptr && level->survives == 1;
  Section section{second ? fmt::format("If a second {} fails and the quorum is lost", outlook.level)
                         : fmt::format("If more {} fail and the quorum is lost", text::plural(spread_word(outlook))),
                  {}};
  add_standstill(section);
  if (outlook.cluster.autolock) {
    section.blocks.emplace_back(
        Paragraph{fmt::format("Start managers until {} are up.", outlook.quorum.majority), "", "", 0});
    section.blocks.emplace_back(autolocked(""));
    return section;
  }
  section.blocks.emplace_back(
      Paragraph{fmt::format("Start managers until {} are up. Only if they never return, run this on ONE survivor:",
                            outlook.quorum.majority),
                "", "", 0});
  section.blocks.emplace_back(Command{docker::force_command(""), 0});
  section.blocks.emplace_back(
      plain(fmt::format("Never run it on two. Then `docker info` on the other survivors must say Swarm: active. {}",
                        all_steps(outlook))));
  return section;
}

/// Enough managers are up, so the operator must not force a new cluster.
Section partition_section(const Outlook& outlook) {
  std::vector<std::string> ids;
  for (const quorum::DomainQuorum* entry : outlook.parting)
    if (domain_of(outlook, *entry).level == domain_of(outlook, *outlook.parting.front()).level &&
        ids.size() < kCasesAtMost)
      ids.push_back(domain_of(outlook, *entry).id);
  Section section{"If the managers are partitioned", {}};
  section.blocks.emplace_back(Paragraph{
      fmt::format(
          "Without {}, enough managers stay up but cannot reach each other. Containers keep serving; nothing is "
          "restarted, moved, scaled or deployed. Bring it back, or join the sides by another link.",
          text::join(text::domain_names(ids), " or ")),
      "", "", 0});
  section.blocks.emplace_back(
      Paragraph{"Do not force a new cluster while the other sides run: there would be several Swarms.", "", "", 0});
  return section;
}

}  // namespace

std::vector<Section> runbook_sections(const Outlook& outlook) {
  if (!outlook.parting.empty() && outlook.cases.empty())
    return {partition_section(outlook), one_down_section(outlook), further_losses_section(outlook)};
  if (!outlook.cases.empty()) return {quorum_lost_section(outlook)};
  return {one_down_section(outlook), further_losses_section(outlook)};
}

}  // namespace planner::report
