// A changed spec is read and judged again before anybody sees it. If it does not have the layout that the search found,
// it is refused as a whole.
#include "planner/commands/pipeline/suggest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "planner/analysis/application/part_outcome.hpp"
#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/import_swarm.hpp"
#include "planner/input/layout/edit_managers.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/output/report/outlook.hpp"
#include "planner/output/report/suggestion.hpp"

namespace planner::pipeline {
namespace {

distribution::MachineHints machine_hints(const rules::Facts& facts, std::string_view spec) {
  distribution::MachineHints hints;
  if (facts.dump)
    hints.leader = live::leader_of(*facts.dump);
  else
    hints.named = layout::named_hosts(spec);
  const application::Application& application = facts.application;
  for (const application::Part& part : application.parts) {
    if (part.kind == application::Kind::swarm || !part.checked()) continue;
    const bool bound = part.kind == application::Kind::quorum || part.tie == application::Tie::data;
    if (!application::is_determined(application, part) || (!bound && part.fatal_nodes.empty())) continue;
    for (const application::SpotIndex spot : application::member_spots(application, part))
      if (const auto node = application.spots[spot].node) hints.busy.insert(*node);
  }
  return hints;
}

layout::ManagerEdits edits_for(const model::Topology& topology, const distribution::RoleChanges& roles,
                               const std::set<std::string>& named) {
  layout::ManagerEdits edits{report::hosts_of(topology, roles.promote), report::hosts_of(topology, roles.demote), {}};
  for (const distribution::CountChange& change : roles.counts) {
    const model::Place& place = topology.places[change.place];
    int before = 0;
    for (model::PoolIndex index = place.first_pool; change.managers < 0 && index < topology.nodes[change.like].pool;
         ++index) {
      const model::Pool& pool = topology.pools[index];
      if (pool.role == model::Role::manager && pool.count > 0 && !named.contains(topology.nodes[pool.first_node].id))
        ++before;
    }
    edits.counts.push_back({place.id, change.managers, change.domains, before});
  }
  return edits;
}

bool has_place(const model::Topology& topology, std::string_view id) {
  return std::ranges::find(topology.places, id, &model::Place::id) != topology.places.end();
}

/// The table of the new zone and, if the spec has links and the region is new, one from it to each region.
std::string new_site_tables(const model::Cluster& cluster, const std::string& zone, int managers) {
  std::string tables = fmt::format("\n[{}]\nmanagers = {}\n", zone, managers);
  if (cluster.links.empty() || has_place(cluster.topology, zone.substr(0, zone.rfind('.')))) return tables;
  std::vector<std::string> regions;
  for (const model::Place& place : cluster.topology.places)
    if (place.level == model::Level::region && !place.edge) regions.push_back(toml_text::TomlLanguage::quote(place.id));
  return tables + fmt::format("\n[[links]]\nfrom = \"{}\"\nto = [{}]\n", zone.substr(0, zone.rfind('.')),
                              fmt::join(regions, ", "));
}

/// Why the user's name for the new site cannot be used; empty if it can.
std::string refuse_new_site(const rules::Facts& facts, const std::string& zone) {
  if (!facts.advice.managers || !facts.advice.managers->with_new_site)
    return "one more site does not help this layout; leave the option out";
  const auto is_plain = [](char letter) {
    return std::isalnum(static_cast<unsigned char>(letter)) != 0 ||
           std::string_view("._-").find(letter) != std::string_view::npos;
  };
  const auto dots = std::ranges::count(zone, '.');
  if (dots < 1 || dots > 2 || !std::ranges::all_of(zone, is_plain))
    return "name the new zone as REGION.ZONE or GROUP.REGION.ZONE, such as ap.south.az-1";
  const model::Topology& topology = facts.cluster.topology;
  if (has_place(topology, zone)) return "the layout has this place already; name a new zone";
  // It may share a place whose loss stops the Swarm wherever the new site is.
  for (const std::string& outer : {zone.substr(0, zone.find('.')), zone.substr(0, zone.rfind('.'))}) {
    const auto is_outer = [&](model::DomainIndex domain) { return topology.domains[domain].id == outer; };
    if (has_place(topology, outer) && std::ranges::none_of(facts.advice.managers->with_new_site->fatal, is_outer))
      return fmt::format("the new site must be outside {}, or it fails together with it", outer);
  }
  return "";
}

/// The id of each domain whose loss stops the managers.
std::set<std::string> fatal_ids(const rules::Facts& facts) {
  std::set<std::string> ids;
  if (!facts.quorum) return ids;
  for (const quorum::DomainQuorum& domain : facts.quorum->domains)
    if (domain.side < facts.quorum->majority) ids.insert(facts.cluster.topology.domains[domain.domain].id);
  return ids;
}

class SpecChange {
 public:
  SpecChange(const report::Report& before, const model::InputFiles& inputs, report::Suggestion& suggestion)
      : before_(before), facts_(before.facts), inputs_(inputs), suggestion_(suggestion) {}

  /// Returns the changed spec. If there is none, Suggestion::not_editable says why.
  std::string apply(std::string_view spec, const distribution::Arrangement& target) {
    if (!facts_.dump && target.changes == 0 && target.seat_changes == 0) return std::string(spec);
    layout::EditedSpec edited =
        facts_.dump ? layout::EditedSpec{import_with_roles(), ""}
                    : layout::edit_managers(
                          spec, edits_for(facts_.cluster.topology, suggestion_.roles, layout::named_hosts(spec)));
    if (!edited.obstacle.empty()) return refuse(std::move(edited.obstacle));
    if (!suggestion_.new_site.empty()) {
      const bool crlf = spec.find("\r\n") != std::string_view::npos;
      const std::string start = edited.text.ends_with('\n') ? "" : "\n";
      for (const char letter : start + new_site_tables(facts_.cluster, suggestion_.new_site, target.counts.back()))
        edited.text += letter == '\n' && crlf ? std::string("\r\n") : std::string(1, letter);
    }
    const Assessed after =
        assess(edited.text, facts_.file, facts_.dump ? model::InputFiles() : inputs_, {.chance = false, .within = {}});
    if (!after.report) return refuse("after the change, " + after.errors.front().message);
    if (!has_layout(after.report->facts, target))
      return refuse("its failure domains name managers in a way that a changed role or count would alter");
    if (!facts_.dump) keep_new_findings(after.report->findings);
    return std::move(edited.text);
  }

 private:
  /// The running Swarm as a spec, as if the roles had been changed already.
  std::string import_with_roles() const {
    live::Dump dump = *facts_.dump;
    const std::vector<std::string> names = live::node_names(dump);
    for (const bool promoted : {true, false})
      for (const model::NodeIndex node : promoted ? suggestion_.roles.promote : suggestion_.roles.demote) {
        const auto name = std::ranges::find(names, facts_.cluster.topology.nodes[node].id);
        live::DumpedNode& changed = dump.nodes[static_cast<std::size_t>(name - names.begin())];
        changed.role = promoted ? "manager" : "worker";
        changed.manager.reset();
        if (promoted) changed.manager.emplace().reachability = "reachable";
      }
    model::Cluster cluster = live::make_cluster(dump, live::find_places(dump, inputs_.places));
    cluster.shared = facts_.cluster.shared;
    return imported_spec(dump, std::move(cluster));
  }

  std::string refuse(std::string why) {
    suggestion_.not_editable = std::move(why);
    return "";
  }

  /// An imported spec may have other names for the places, so only the number of its managers is compared.
  bool has_layout(const rules::Facts& after, const distribution::Arrangement& target) const {
    if (!after.quorum || after.quorum->managers != target.size.members) return false;
    std::set<std::string> predicted;
    for (const model::DomainIndex domain : target.fatal) predicted.insert(facts_.cluster.topology.domains[domain].id);
    return facts_.dump || std::ranges::includes(predicted, fatal_ids(after));
  }

  void keep_new_findings(const std::vector<text::Finding>& findings) {
    std::set<std::string_view> known{"quorum-lost-with-domain"};  // the table shows these
    for (const text::Finding& finding : before_.findings) known.insert(finding.rule);
    for (const text::Finding& finding : findings)
      if (finding.severity != text::Severity::info && !known.contains(finding.rule))
        suggestion_.new_findings.push_back(finding);
  }

  const report::Report& before_;
  const rules::Facts& facts_;
  const model::InputFiles& inputs_;
  report::Suggestion& suggestion_;
};

Suggested refuse_suggestion(std::string_view file, std::string message, std::string help) {
  return {
      {{.rule = "invalid-value", .message = std::move(message), .file = std::string(file), .help = std::move(help)}}};
}

std::vector<std::string> notes_of(const report::Suggestion& suggestion) {
  std::vector<std::string> notes;
  const rules::Facts& facts = suggestion.facts;
  if (facts.advice.managers && facts.advice.managers->with_new_site && suggestion.new_site.empty())
    notes.push_back(fmt::format("this spec uses only the present sites, but {}; --new-site REGION.ZONE adds a site",
                                facts.advice.managers->obstacle
                                    ? distribution::obstacle_words({facts.cluster.topology, *facts.advice.managers})
                                    : "they are not enough for the goals"));
  for (const text::Finding& finding : suggestion.new_findings)
    notes.push_back(fmt::format("in the changed spec, {} ({})", finding.message, finding.rule));
  return notes;
}

}  // namespace

Suggested suggest(std::string_view text, std::string_view file, const model::InputFiles& inputs,
                  const SuggestRequest& request) {
  Assessed assessed = assess(text, file, inputs, {.chance = false, .within = {}, .all_advice = true});
  if (!assessed.report) return {std::move(assessed.errors)};
  const rules::Facts& facts = assessed.report->facts;
  if (const std::string why = facts.dump ? live::why_repair_first(*facts.dump) : ""; !why.empty())
    return refuse_suggestion(file, "no layout can be suggested before this Swarm is repaired", why);
  if (!facts.cluster.has_layout() && request.format == "toml")
    return refuse_suggestion(file, "--format toml prints a layout, and a stack file has none",
                             "name a spec or the output of docker node ls in front of the stack file");
  if (facts.dump && request.write)
    return refuse_suggestion(file, "--write changes a spec, and this is a dump of a running Swarm",
                             "--format toml prints the suggested layout as a spec");
  if (!request.new_site.empty())
    if (const std::string why = refuse_new_site(facts, request.new_site); !why.empty())
      return refuse_suggestion(file, fmt::format("--new-site {}: {}", text::visible_text(request.new_site), why), "");

  report::Suggestion suggestion{facts, {}, request.new_site};
  const bool wants_spec = request.write || request.format == "toml";
  Suggested suggested{{}, "", std::string(text)};
  if (const std::optional<distribution::Advice>& advice = facts.advice.managers) {
    const distribution::Arrangement& target = request.new_site.empty() ? advice->best : *advice->with_new_site;
    if (target.changes > 0 || target.seat_changes > 0)
      suggestion.roles = distribution::role_changes(facts.cluster, distribution::manager_seating(facts.cluster),
                                                    target.counts, machine_hints(facts, text));
    if (wants_spec || (!facts.dump && request.format == "text"))
      suggested.spec = SpecChange(*assessed.report, inputs, suggestion).apply(suggested.spec, target);
  }
  if (wants_spec && !suggestion.not_editable.empty())
    return refuse_suggestion(file, "the spec was not changed: " + suggestion.not_editable,
                             "run swarmplan suggest without options, and make the change by hand");
  suggestion.written = request.write && suggested.spec != text;
  if (request.format == "toml") {
    suggested.content = suggested.spec;
    suggested.notes = notes_of(suggestion);
  } else if (request.format == "json") {
    suggested.content = report::suggestion_json(suggestion).text();
  } else {
    report::Story story = report::suggestion_story(suggestion);
    story.columns = request.columns;
    suggested.content = report::story_text(story);
  }
  return suggested;
}

}  // namespace planner::pipeline
