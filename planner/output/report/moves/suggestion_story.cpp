// Builds the text of `suggest`: one recommendation, the members of each zone now and after, and the next commands.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>

#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/analysis/outage/private_managers.hpp"
#include "planner/base/docker/heartbeat.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/output/report/moves/suggestion.hpp"
#include "planner/output/report/steps/advice_steps.hpp"
#include "planner/output/report/steps/changes_section.hpp"
#include "planner/output/report/story/input_words.hpp"
#include "planner/output/report/verdict/verdict_limits.hpp"
#include "planner/output/report/verdict/verdict_sections.hpp"
#include "planner/rules/wording/placement_fix.hpp"

namespace planner::report {
namespace {

using distribution::AdviceContext;
using distribution::Arrangement;

constexpr std::size_t kFatalInCell = 6;

bool changes_something(const Arrangement& best) { return best.changes > 0 || best.bucket_changes > 0; }

/// Returns "a new site", or "more machines" for a layout without places.
std::string one_more(const model::Topology& topology) {
  return distribution::has_no_places(topology) ? "more machines" : "a new site";
}

/// Returns true if the spec was changed without the new site that would do more.
bool wrote_without_new_site(const Suggestion& suggestion) {
  return suggestion.written && suggestion.facts.advice.managers->with_new_site && suggestion.new_site.empty();
}

/// Builds a table with a column for today, one for the best layout if it differs, and one for the layout with a new
/// site.
Table arrangements_table(const AdviceContext& advised, bool written = false) {
  const distribution::Advice& advice = advised.advice;
  const bool has_zones = !distribution::has_no_places(advised.topology);
  const std::string members = advised.quorum.empty() ? "managers" : "members";
  Table table{{has_zones ? members + " in" : ""}, {}};
  std::vector<const Arrangement*> columns;
  const auto add = [&](const Arrangement& column, const std::string& head) {
    columns.push_back(&column);
    table.head.emplace_back(head);
  };
  if (!advice.now.zones.empty()) add(advice.now, written ? "before" : "now");
  if (written && advised.new_site.empty())
    add(advice.best, "written");
  else if (changes_something(advice.best))
    add(advice.best,
        distribution::recommends_new_site(advised) ? "without " + one_more(advised.topology) : "suggested");
  if (advice.with_new_site) add(*advice.with_new_site, "with " + one_more(advised.topology));
  std::map<std::pair<bool, std::string>, std::vector<std::string>> zones;
  std::vector<std::string> all{has_zones ? "all zones" : members}, fatal{"stopped by"}, goals{"goals missed"};
  for (std::size_t i = 0; i < columns.size(); ++i) {
    for (const auto& [id, count] : columns[i]->zones)
      zones.try_emplace({id == distribution::kNewSite, id}, columns.size(), "0").first->second[i] =
          std::to_string(count);
    all.push_back(std::to_string(columns[i]->size.members));
    std::vector<std::string> ids;
    for (const model::DomainIndex domain : columns[i]->fatal) ids.push_back(advised.topology.domains[domain].id);
    if (ids.empty() && columns[i]->size.members < 3)
      ids.emplace_back(advised.quorum.empty() ? "any one manager" : "any one member");
    fatal.push_back(ids.empty()                 ? "no single loss"
                    : ids.size() > kFatalInCell ? text::folded(ids, kFatalInCell)
                                                : text::join(ids, " or "));
    goals.push_back(columns[i]->missed_goals.empty() ? "none" : text::enumerate(columns[i]->missed_goals));
  }
  if (!has_zones) zones.clear();
  for (auto& [key, cells] : zones) {
    cells.insert(cells.begin(), key.first && !advised.new_site.empty() ? advised.new_site : key.second);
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
      "The new site may be in {}, without which the quorum is lost either way. It must not share any other failure "
      "domain with the present sites.",
      text::join(fatal, " or "));
}

/// Describes the written layout, and what only a new site would change.
std::vector<Paragraph> written_sentences(const AdviceContext& advised) {
  const distribution::Advice& advice = advised.advice;
  std::vector<std::string> fatal;
  for (const model::DomainIndex domain : advice.best.fatal)
    if (std::ranges::count(advice.with_new_site->fatal, domain) == 0)
      fatal.push_back(advised.topology.domains[domain].id);
  std::vector<Paragraph> sentences{plain(fmt::format("The spec now has {}, as in the column \"written\".",
                                                     text::counted(advice.best.size.members, "manager")))};
  if (!fatal.empty())
    sentences.push_back(
        plain(fmt::format("The Swarm still stops if {} fails. With a new site, it survives that.",
                          fatal.size() > kFatalInCell ? "one of " + text::folded(fatal, kFatalInCell)
                                                      : text::join(text::domain_names(fatal), " or "))));
  return sentences;
}

/// Returns the recommendation, its table, and its caveats.
std::vector<Section> managers_advice_sections(const Suggestion& suggestion) {
  const rules::Facts& facts = suggestion.facts;
  const model::Topology& topology = facts.cluster.topology;
  const AdviceContext advised{topology, *facts.advice.managers, "", suggestion.new_site};
  Section verdict, section;
  if (!changes_something(advised.advice.best) && !advised.advice.with_new_site)
    verdict.blocks.emplace_back(
        plain(fmt::format("Keep the managers where they are. No other placement on these {} is better.",
                          distribution::has_no_places(topology) ? "machines" : "sites")));
  if (wrote_without_new_site(suggestion))
    std::ranges::move(written_sentences(advised), std::back_inserter(verdict.blocks));
  else if (const std::string words = distribution::advice_words(advised); !words.empty())
    verdict.blocks.emplace_back(plain(as_sentence(advice::then(words, distribution::reason_words(advised)))));
  if (advised.advice.with_new_site && !distribution::has_no_places(topology))
    section.blocks.emplace_back(
        plain(new_site_words(topology, *advised.advice.with_new_site) + " It need not run anything else."));
  add_limits(section, advised.advice);
  if (facts.now && facts.now->up < facts.now->majority)
    section.blocks.emplace_back(
        plain("This Swarm has lost its quorum, so no role can be changed now. Restore the "
              "quorum first: swarmplan explain quorum-lost"));
  if (facts.cluster.live && !facts.cluster.live->unplaced.empty())
    section.blocks.emplace_back(
        plain(fmt::format("Not checked: the zone of {} is unknown. Give it with --places or --hosts, and ask again.",
                          text::enumerate(hosts_of(topology, facts.cluster.live->unplaced)))));
  return {std::move(verdict), {"", {arrangements_table(advised, suggestion.written)}}, std::move(section)};
}

std::string without_new_site(const Suggestion& suggestion) {
  const bool left_out = suggestion.facts.advice.managers->with_new_site && suggestion.new_site.empty();
  return left_out && !suggestion.written ? ", without " + one_more(suggestion.facts.cluster.topology) : "";
}

Section machines_section(const Suggestion& suggestion) {
  const model::Topology& topology = suggestion.facts.cluster.topology;
  const distribution::RoleChanges& roles = suggestion.roles;
  Section section{"Machines", {}};
  if (!roles.promote.empty()) section.blocks.emplace_back(Names{"promote", hosts_of(topology, roles.promote)});
  if (!roles.demote.empty()) section.blocks.emplace_back(Names{"demote", hosts_of(topology, roles.demote)});
  for (std::string& sentence : machine_sentences(suggestion)) section.blocks.emplace_back(plain(std::move(sentence)));
  if (section.blocks.empty()) return {};
  for (const model::NodeIndex node : roles.demote)
    if (topology.pools[topology.nodes[node].pool].down)
      section.blocks.emplace_back(plain(fmt::format(
          "{} is demoted because it is down. If it can return, start it and ask again.", topology.nodes[node].id)));
  const std::optional<live::Swarm>& dump = suggestion.facts.dump;
  if (const auto hidden = dump ? outage::private_manager(*dump) : std::nullopt; hidden && !roles.promote.empty())
    section.blocks.emplace_back(plain(fmt::format("First {}. If a new manager cannot reach it, the quorum is lost.",
                                                  outage::reach_check_words(*hidden))));
  section.title += without_new_site(suggestion);
  section.blocks.emplace_back(plain("The order matters: swarmplan migrate prints one that keeps the quorum."));
  return section;
}

Section worse_section(const std::string& condition, const std::vector<std::string>& clauses) {
  Section section{"What gets worse" + condition, {}};
  for (const std::string& clause : clauses) {
    section.blocks.emplace_back(plain(as_sentence(clause)));
    std::get<Paragraph>(section.blocks.back()).marker = "-";
  }
  return section;
}

std::vector<Section> worse_sections(const Suggestion& suggestion) {
  const distribution::Advice& advice = *suggestion.facts.advice.managers;
  std::vector<Section> sections{worse_section(without_new_site(suggestion), suggestion.worse)};
  if (suggestion.worse.empty() && suggestion.not_editable.empty() &&
      (changes_something(advice.best) || !suggestion.new_site.empty()))
    sections.front().blocks.emplace_back(plain(suggestion.heartbeat ? "Nothing else that swarmplan checks gets worse."
                                                                    : "Nothing that swarmplan checks gets worse."));
  if (advice.with_new_site && suggestion.new_site.empty() && !suggestion.written)
    sections.push_back(
        worse_section(", with " + one_more(suggestion.facts.cluster.topology),
                      distribution::loss_words({suggestion.facts.cluster.topology, advice}, *advice.with_new_site)));
  return sections;
}

Section quorum_advice_section(const rules::Facts& facts, const application::Part& part) {
  Section section{fmt::format("Members of {}", part.id), {}};
  const auto found = facts.advice.quorums.find(static_cast<std::size_t>(&part - facts.application.parts.data()));
  if (found == facts.advice.quorums.end()) {
    section.blocks.emplace_back(plain("Not checked: the locations of some of its members are unknown."));
    return section;
  }
  const AdviceContext advised{facts.cluster.topology, found->second, part.id};
  const advice::Fix* fix = rules::fix_of(facts, part);
  const bool said = facts.cluster.has_given_stacks() && part.required;  // "What to change" already has the fix.
  if (fix == nullptr)
    section.blocks.emplace_back(plain("Keep them where they are. No other placement on these sites survives more."));
  if (fix != nullptr && !said) {
    section.blocks.emplace_back(plain(as_sentence(fix->words(facts.cluster))));
    add_lines(lines_of(file_edits::WrittenInput(facts), fix->tested.edit), 0, section);
  }
  if (advised.advice.with_new_site) section.blocks.emplace_back(arrangements_table(advised));
  add_limits(section, advised.advice);
  if (part.basis.assumed) section.blocks.emplace_back(plain(assumed_words(facts.cluster, part)));
  return section;
}

Section next_commands_section(const Suggestion& suggestion) {
  const rules::Facts& facts = suggestion.facts;
  const std::optional<distribution::Advice>& advice = facts.advice.managers;
  if (!advice) return {};
  const std::string input = input_words(facts);
  if (suggestion.written) {
    Pointers next{{{"Check it", "swarmplan report " + input}}};
    if (wrote_without_new_site(suggestion))
      next.lines.emplace_back("Add a site", "swarmplan suggest " + input + " --write --new-site REGION.ZONE");
    return {"", {std::move(next)}, Purpose::pointers};
  }
  if (!suggestion.not_editable.empty())
    return {"", {plain(fmt::format("Change the spec by hand: {}.", suggestion.not_editable))}};
  if (advice->with_new_site && suggestion.new_site.empty() && distribution::has_no_places(facts.cluster.topology))
    return {
        "",
        {plain("Join the new machines as workers. Then run `swarmplan suggest` on the new list of nodes, which leads "
               "to the safe steps.")}};
  Pointers pointers;
  if (advice->with_new_site)
    pointers.lines.emplace_back("With a new site",
                                fmt::format("swarmplan suggest {} --format toml --new-site {} >new.toml", input,
                                            suggestion.new_site.empty() ? "REGION.ZONE" : suggestion.new_site));
  if ((changes_something(advice->best) || suggestion.heartbeat) && suggestion.new_site.empty())
    pointers.lines.emplace_back(advice->with_new_site ? "Without it" : "The new spec",
                                fmt::format("swarmplan suggest {} --format toml >new.toml", input));
  if (pointers.lines.empty()) return {};
  pointers.lines.emplace_back("The safe steps", migrate_command(facts, "new.toml"));
  return {"", {std::move(pointers)}, Purpose::pointers};
}

}  // namespace

std::string heartbeat_sentence(const Suggestion& suggestion) {
  if (!suggestion.heartbeat) return "";
  const model::Cluster& cluster = suggestion.facts.cluster;
  return fmt::format(
      "One loss can take several managers, so the new spec sets the heartbeat to {:g} s. With {:g} s, Swarm can "
      "mark healthy nodes Down after its loss. Restarts then take longer. On a running Swarm, run `{}`.",
      *suggestion.heartbeat, docker::heartbeat_of(cluster), docker::heartbeat_command(*suggestion.heartbeat));
}

std::vector<std::string> machine_sentences(const Suggestion& suggestion) {
  const model::Topology& topology = suggestion.facts.cluster.topology;
  std::vector<std::string> places, sentences;
  for (const distribution::AddedManagers& added : suggestion.roles.add)
    places.push_back(fmt::format("{} in {}{}", text::counted(added.count, "manager"), topology.places[added.place].id,
                                 added.domains.empty() ? "" : " (" + text::enumerate(added.domains) + ")"));
  if (!suggestion.new_site.empty())
    places.push_back(fmt::format(
        "{} in {}", text::counted(suggestion.facts.advice.managers->with_new_site->counts.back(), "manager"),
        suggestion.new_site));
  if (!places.empty())
    sentences.push_back(fmt::format("Add {}{}{}.", text::join(places, " and "), suggestion.added.empty() ? "" : ": ",
                                    text::join(suggestion.added, " and ")));
  if (!suggestion.roles.remove.empty())
    sentences.push_back(fmt::format("After the migration, {} can go.",
                                    text::join(hosts_of(topology, suggestion.roles.remove), " and ")));
  return sentences;
}

Story suggestion_story(const Suggestion& suggestion) {
  const rules::Facts& facts = suggestion.facts;
  Story story{facts.cluster.name, "", files_words(facts.cluster, facts.file), {}};
  story.capital_titles = false;
  if (facts.cluster.has_given_stacks()) {
    const ReportContext context(facts, Length::details);
    story.sections = {unread_section(facts, context.length), verdict_section(context), changes_section(context, {})};
  }
  if (!facts.cluster.has_layout()) {
    story.sections.push_back(assumed_section(facts.cluster, facts.application));
    story.sections.push_back({"",
                              {plain("To place the managers and the members of clusters, name a spec or the output "
                                     "of `docker node ls` in front of the stack file.")}});
  } else if (facts.advice.managers) {
    for (Section& section : managers_advice_sections(suggestion)) story.sections.push_back(std::move(section));
    story.sections.push_back(machines_section(suggestion));
    if (suggestion.heartbeat) story.sections.push_back({"Heartbeat", {plain(heartbeat_sentence(suggestion))}});
    for (Section& section : worse_sections(suggestion)) story.sections.push_back(std::move(section));
  } else {
    story.sections.push_back({"", {plain("A decentralized layout has no managers, so there are none to place.")}});
  }
  for (const application::Part& part : facts.application.parts)
    if (part.kind == application::PartKind::quorum && part.members.needs > 1 && facts.cluster.has_layout())
      story.sections.push_back(quorum_advice_section(facts, part));
  if (facts.cluster.has_given_stacks() && facts.cluster.has_layout())
    story.sections.push_back(assumed_section(facts.cluster, facts.application));
  story.sections.push_back(next_commands_section(suggestion));
  std::erase_if(story.sections, [](const Section& section) { return section.blocks.empty(); });
  return story;
}

}  // namespace planner::report
