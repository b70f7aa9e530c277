// suggest as text: one recommendation, the members of each zone now and after, and the commands that follow.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/loss_survey.hpp"
#include "planner/output/report/suggestion.hpp"
#include "planner/rules/placement_fix.hpp"

namespace planner::report {
namespace {

using distribution::Advised;
using distribution::Arrangement;

constexpr std::size_t kFatalInCell = 6;
constexpr std::size_t kNewFindingsAtMost = 5;

Paragraph advice_sentence(std::string words) {
  words.replace(0, 1, text::upper(words.substr(0, 1)));
  return plain(std::move(words) + ".");
}

bool changes_something(const Arrangement& best) { return best.changes > 0 || best.seat_changes > 0; }

/// A column for today, one for the best layout if it differs, and one for the layout with a new site.
Table arrangements_table(const Advised& advised) {
  const distribution::Advice& advice = advised.advice;
  Table table{{advised.quorum.empty() ? "managers in" : "members in"}, {}};
  std::vector<const Arrangement*> columns;
  const auto add = [&](const Arrangement& column, const char* head) {
    columns.push_back(&column);
    table.head.emplace_back(head);
  };
  if (!advice.now.zones.empty()) add(advice.now, "now");
  if (changes_something(advice.best))
    add(advice.best, distribution::recommends_new_site(advised) ? "without a new site" : "suggested");
  if (advice.with_new_site) add(*advice.with_new_site, "with a new site");
  std::map<std::pair<bool, std::string>, std::vector<std::string>> zones;
  std::vector<std::string> all{"all zones"}, fatal{"stopped by"}, goals{"goals missed"};
  for (std::size_t i = 0; i < columns.size(); ++i) {
    for (const auto& [id, count] : columns[i]->zones)
      zones.try_emplace({id == distribution::kNewSite, id}, columns.size(), "0").first->second[i] =
          std::to_string(count);
    all.push_back(std::to_string(columns[i]->size.members));
    std::vector<std::string> ids;
    for (const model::DomainIndex domain : columns[i]->fatal) ids.push_back(advised.topology.domains[domain].id);
    fatal.push_back(ids.empty()                 ? "no single loss"
                    : ids.size() > kFatalInCell ? text::folded(ids, kFatalInCell)
                                                : text::join(ids, " or "));
    goals.push_back(columns[i]->missed_goals.empty() ? "none" : text::enumerate(columns[i]->missed_goals));
  }
  for (auto& [key, cells] : zones) {
    cells.insert(cells.begin(), key.second);
    table.rows.push_back(std::move(cells));
  }
  table.rows.push_back(std::move(all));
  table.rows.push_back(std::move(fatal));
  if (std::ranges::any_of(columns, [](const Arrangement* each) { return !each->missed_goals.empty(); }))
    table.rows.push_back(std::move(goals));
  return table;
}

void add_limits(Section& section, const distribution::Advice& advice) {
  if (!advice.best.missed_goals.empty() && advice.proved)
    section.blocks.emplace_back(
        plain(fmt::format("No placement on the present sites meets all goals. The best one misses {}.",
                          text::enumerate(advice.best.missed_goals))));
  if (!advice.proved)
    section.blocks.emplace_back(plain("The search ended at its limit, so a better placement may exist."));
}

std::string new_site_words(const model::Topology& topology, const Arrangement& with_new_site) {
  std::vector<std::string> fatal;
  for (const model::DomainIndex domain : with_new_site.fatal) fatal.push_back(topology.domains[domain].id);
  if (fatal.empty() || fatal.size() > kFatalInCell)
    return "The new site must not share a failure domain with the others, such as a region or a provider.";
  return fmt::format(
      "The new site may be in {}, whose loss stops the Swarm either way. It must not share any other failure domain "
      "with the present sites.",
      text::join(fatal, " or "));
}

/// The recommendation, its table, and what to know about it.
std::vector<Section> managers_advice_sections(const rules::Facts& facts) {
  const model::Topology& topology = facts.cluster.topology;
  const Advised advised{topology, *facts.advice.managers};
  Section verdict, section;
  if (!changes_something(advised.advice.best) && !advised.advice.with_new_site)
    verdict.blocks.emplace_back(
        plain("Keep the managers where they are. No other placement on these sites is better."));
  if (const std::string words = distribution::advice_words(advised); !words.empty())
    verdict.blocks.emplace_back(advice_sentence(words));
  if (advised.advice.with_new_site)
    section.blocks.emplace_back(
        plain(new_site_words(topology, *advised.advice.with_new_site) + " It need not run anything else."));
  add_limits(section, advised.advice);
  if (facts.now && facts.now->up < facts.now->majority)
    section.blocks.emplace_back(
        plain("This Swarm has lost its quorum, so no role can be changed now. Restore the "
              "quorum first: swarmplan explain quorum-lost"));
  if (facts.cluster.live && !facts.cluster.live->unplaced.empty())
    section.blocks.emplace_back(
        plain(fmt::format("Not checked: the zone of {} is not known. Give it with --places or --hosts, and ask again.",
                          text::enumerate(hosts_of(topology, facts.cluster.live->unplaced)))));
  return {std::move(verdict), {"", {arrangements_table(advised)}}, std::move(section)};
}

Section machines_section(const Suggestion& suggestion) {
  const model::Topology& topology = suggestion.facts.cluster.topology;
  const distribution::RoleChanges& roles = suggestion.roles;
  Section section{"Machines", {}};
  if (!roles.promote.empty()) section.blocks.emplace_back(Names{"promote", hosts_of(topology, roles.promote)});
  if (!roles.demote.empty()) section.blocks.emplace_back(Names{"demote", hosts_of(topology, roles.demote)});
  // The table has only zones.
  const auto in_rack = [&](const distribution::CountChange& change) {
    return topology.places[change.place].level == model::Level::rack;
  };
  if (section.blocks.empty() && std::ranges::none_of(roles.counts, in_rack)) return {};
  for (const model::NodeIndex node : roles.demote)
    if (topology.pools[topology.nodes[node].pool].down)
      section.blocks.emplace_back(plain(fmt::format(
          "{} is demoted because it is down. If it can return, start it and ask again.", topology.nodes[node].id)));
  for (const distribution::CountChange& change : roles.counts)
    section.blocks.emplace_back(plain(fmt::format(
        "{} {} {} {}.", change.managers > 0 ? "Add" : "Remove", text::counted(std::abs(change.managers), "manager"),
        change.managers > 0 ? "in" : "from", topology.places[change.place].id)));
  if (suggestion.facts.advice.managers->with_new_site && suggestion.new_site.empty())
    section.title += ", without a new site";
  section.blocks.emplace_back(plain("The order matters: swarmplan migrate prints one that keeps the quorum."));
  return section;
}

Section new_findings_section(const Suggestion& suggestion) {
  if (suggestion.new_findings.empty()) return {};
  Section section{"What the changed spec still needs", {}};
  for (const text::Finding& finding : suggestion.new_findings)
    if (section.blocks.size() < kNewFindingsAtMost)
      section.blocks.emplace_back(Paragraph{fmt::format("{} ({}).", finding.message, finding.rule), "", "-", 0});
  if (suggestion.new_findings.size() > kNewFindingsAtMost)
    section.blocks.emplace_back(plain("swarmplan lint lists the other findings."));
  return section;
}

Section quorum_advice_section(const rules::Facts& facts, const application::Part& part) {
  Section section{fmt::format("Members of {}", part.id), {}};
  const auto found = facts.advice.quorums.find(static_cast<std::size_t>(&part - facts.application.parts.data()));
  if (found == facts.advice.quorums.end()) {
    section.blocks.emplace_back(plain("Not checked: the places of its members are not all known."));
    return section;
  }
  const Advised advised{facts.cluster.topology, found->second, part.id};
  const std::string words = rules::placement_words(facts, part);
  if (!changes_something(advised.advice.best) && !advised.advice.with_new_site && part.fatal_nodes.empty())
    section.blocks.emplace_back(plain("Keep them where they are. No other placement on these sites is better."));
  else
    section.blocks.emplace_back(advice_sentence(words));
  if (changes_something(advised.advice.best) || advised.advice.with_new_site)
    section.blocks.emplace_back(arrangements_table(advised));
  add_limits(section, advised.advice);
  if (part.assumed) section.blocks.emplace_back(plain(assumed_words(facts.cluster, part)));
  return section;
}

Section next_commands_section(const Suggestion& suggestion) {
  const rules::Facts& facts = suggestion.facts;
  const std::optional<distribution::Advice>& advice = facts.advice.managers;
  if (!advice) return {};
  const std::string file = facts.file.starts_with('<') ? "FILE" : text::shell_word(facts.file);
  if (suggestion.written)
    return {"", {Pointers{{{"Check the changed spec", "swarmplan report " + file}}}}, Purpose::pointers};
  if (!suggestion.not_editable.empty())
    return {"", {plain(fmt::format("Change the spec by hand: {}.", suggestion.not_editable))}};
  Pointers pointers;
  if (advice->with_new_site)
    pointers.lines.emplace_back("With a new site",
                                fmt::format("swarmplan suggest {} --format toml --new-site {} >new.toml", file,
                                            suggestion.new_site.empty() ? "REGION.ZONE" : suggestion.new_site));
  if (changes_something(advice->best))
    pointers.lines.emplace_back(advice->with_new_site ? "Without it" : "The new spec",
                                fmt::format("swarmplan suggest {} --format toml >new.toml", file));
  if (pointers.lines.empty()) return {};
  pointers.lines.emplace_back("The safe steps", fmt::format("swarmplan migrate {} new.toml", file));
  return {"", {std::move(pointers)}, Purpose::pointers};
}

}  // namespace

Story suggestion_story(const Suggestion& suggestion) {
  const rules::Facts& facts = suggestion.facts;
  Story story{facts.cluster.name, "", files_words(facts.cluster, facts.file), {}};
  story.capital_titles = false;
  if (facts.cluster.as_written) {
    const Survey survey(facts);
    story.sections = {unread_section(facts), verdict_section(survey, {}), changes_section(survey, {})};
  }
  if (!facts.cluster.has_layout()) {
    story.sections.push_back(assumed_section(facts.cluster, facts.application));
    story.sections.push_back({"",
                              {plain("To place the managers and the members of clusters, name a spec or the output "
                                     "of `docker node ls` in front of the stack file.")}});
  } else if (facts.advice.managers) {
    for (Section& section : managers_advice_sections(facts)) story.sections.push_back(std::move(section));
    story.sections.push_back(machines_section(suggestion));
    story.sections.push_back(new_findings_section(suggestion));
  } else {
    story.sections.push_back({"", {plain("A decentralized layout has no managers, so there are none to place.")}});
  }
  for (const application::Part& part : facts.application.parts)
    if (part.kind == application::Kind::quorum && part.needs > 1 && facts.cluster.has_layout())
      story.sections.push_back(quorum_advice_section(facts, part));
  if (facts.cluster.as_written && facts.cluster.has_layout())
    story.sections.push_back(assumed_section(facts.cluster, facts.application));
  story.sections.push_back(next_commands_section(suggestion));
  std::erase_if(story.sections, [](const Section& section) { return section.blocks.empty(); });
  return story;
}

}  // namespace planner::report
