#include "planner/commands/pipeline/suggest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "planner/analysis/distribution/advice_words.hpp"
#include "planner/analysis/distribution/manager_advice.hpp"
#include "planner/base/text/ascii.hpp"
#include "planner/base/toml_text/change_toml.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/change_spec.hpp"
#include "planner/input/layout/edit_managers.hpp"
#include "planner/input/layout/read_spec.hpp"
#include "planner/input/live/live_cluster.hpp"
#include "planner/input/live/manager_trouble.hpp"
#include "planner/output/report/moves/suggestion.hpp"

namespace planner::pipeline {
namespace {

distribution::MachineHints machine_hints(const rules::Facts& facts, std::string_view spec,
                                         const model::InputFiles& inputs) {
  distribution::MachineHints hints;
  if (facts.dump)
    hints.leader = live::leader_of(*facts.dump);
  else
    hints.named = named_hosts(spec, facts.cluster, inputs);
  hints.busy = distribution::nodes_in_use(facts.application);
  return hints;
}

bool has_place(const model::Topology& topology, std::string_view id) {
  return std::ranges::find(topology.places, id, &model::Place::id) != topology.places.end();
}

/// Returns why the user's name for the new site cannot be used, or an empty string if it can.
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
  if (has_place(topology, zone)) return "the layout has this location already; name a new zone";
  // The new site may be inside an existing place if the loss of that place stops the Swarm wherever the site is.
  for (const std::string& outer : {zone.substr(0, zone.find('.')), zone.substr(0, zone.rfind('.'))}) {
    const auto is_outer = [&](model::DomainIndex domain) { return topology.domains[domain].id == outer; };
    if (has_place(topology, outer) && std::ranges::none_of(facts.advice.managers->with_new_site->fatal, is_outer))
      return fmt::format("the new site must be outside {}, or it fails together with it", outer);
  }
  return "";
}

using Proposal = std::pair<report::Suggestion, std::string>;  // The string is the changed spec.

/// A promoted worker no longer runs the services of workers. Where that does harm, a spec gets new machines instead.
Proposal best_proposal(std::string_view text, const report::Report& report, const model::InputFiles& inputs,
                       const SuggestRequest& request, bool wants_spec) {
  const rules::Facts& facts = report.facts;
  const std::optional<distribution::Advice>& advice = facts.advice.managers;
  if (!advice) return {{facts}, std::string(text)};
  const distribution::Arrangement& target = request.new_site.empty() ? advice->best : *advice->with_new_site;
  const auto propose = [&](const distribution::MachineHints& hints) {
    Proposal proposal{{facts, {}, request.new_site}, ""};
    report::Suggestion& suggestion = proposal.first;
    if (target.changes > 0 || target.bucket_changes > 0) {
      suggestion.roles =
          distribution::role_changes(facts.cluster, distribution::manager_buckets(facts.cluster), target.counts, hints);
      suggestion.worse = distribution::loss_words({facts.cluster.topology, *advice}, target);
      if (facts.dump) compare_services(suggestion);
    }
    proposal.second = change_spec(text, report, inputs, target, suggestion);
    // The changed spec was needed only to find the heartbeat.
    if (facts.dump && !wants_spec) suggestion.not_editable.clear();
    return proposal;
  };
  distribution::MachineHints hints = machine_hints(facts, text, inputs);
  Proposal first = propose(hints);
  if (facts.dump || first.first.harm == 0 || first.first.roles.promote.empty()) return first;
  for (const model::NodeIndex node : facts.cluster.topology.nodes.indices())
    if (model::role_of(facts.cluster.topology, node) == model::Role::worker) hints.busy.insert(node);
  Proposal second = propose(hints);
  return !second.second.empty() && second.first.harm < first.first.harm ? second : first;
}

Suggested refuse_suggestion(std::string_view file, std::string message, std::string help) {
  return {
      {{.rule = "invalid-value", .message = std::move(message), .file = std::string(file), .help = std::move(help)}}};
}

std::vector<std::string> notes_of(const report::Suggestion& suggestion) {
  std::vector<std::string> notes;
  const rules::Facts& facts = suggestion.facts;
  const bool needs_more = facts.advice.managers && facts.advice.managers->with_new_site && suggestion.new_site.empty();
  if (needs_more && distribution::has_no_places(facts.cluster.topology))
    notes.emplace_back("this spec has only the present machines, which are too few; join more, and ask again");
  else if (needs_more)
    notes.push_back(fmt::format("this spec uses only the present sites, but {}; --new-site REGION.ZONE adds a site",
                                facts.advice.managers->obstacle
                                    ? distribution::obstacle_words({facts.cluster.topology, *facts.advice.managers})
                                    : "they are not enough for the goals"));
  for (const std::string& sentence : report::machine_sentences(suggestion))
    notes.push_back(text::lower_case(sentence.substr(0, 1)) + sentence.substr(1, sentence.size() - 2));
  if (suggestion.heartbeat)
    notes.push_back(fmt::format("this spec sets the heartbeat to {:g} s, because one loss can take several managers",
                                *suggestion.heartbeat));
  for (const std::string& clause : suggestion.worse) notes.push_back("this gets worse: " + clause);
  return notes;
}

/// A spec without a name takes that of its file. Saved under another one, it would get a new stack and empty volumes.
std::string with_stated_name(const std::string& spec, const rules::Facts& facts, const model::InputFiles& inputs) {
  const std::optional<layout::ClusterSpec> stated = layout::read_spec(spec, facts.file, inputs.read).spec.cluster;
  if ((stated && stated->name) || !facts.file.ends_with(".toml")) return spec;
  const std::array changes{toml_text::KeyChange{.path = {"cluster", "name"},
                                                .values = {toml_text::TomlLanguage::quote(facts.cluster.name)}}};
  return toml_text::with_changes(spec, changes).value_or(spec);
}

}  // namespace

Suggested suggest(std::string_view text, std::string_view file, const model::InputFiles& inputs,
                  const SuggestRequest& request) {
  Opened opened = open_layout(text, file, inputs);
  if (!opened.compose.empty()) return {std::move(opened.compose)};
  const bool prints_fixes = opened.cluster && (opened.cluster->has_given_stacks() || !opened.cluster->quorums.empty());
  const Ask ask{.depth = prints_fixes ? Depth::verdict : Depth::findings};
  Assessed assessed = assess(std::move(opened), file, inputs, ask);
  if (!assessed.report) return {std::move(assessed.errors)};
  advise_on_all_quorums(assessed.report->facts);
  const rules::Facts& facts = assessed.report->facts;
  if (const std::string why = facts.dump ? live::why_repair_first(*facts.dump) : ""; !why.empty())
    return refuse_suggestion(file, "no layout can be suggested before this Swarm is repaired", why);
  if (!facts.cluster.has_layout() && request.format == "toml")
    return refuse_suggestion(file, "--format toml prints a layout, and a stack file has none",
                             "name a spec or the output of docker node ls in front of the stack file");
  if (facts.dump && request.write)
    return refuse_suggestion(file, "--write changes a spec, and this is a snapshot of a running Swarm",
                             "--format toml prints the suggested layout as a spec");
  if (!request.new_site.empty())
    if (const std::string why = refuse_new_site(facts, request.new_site); !why.empty())
      return refuse_suggestion(file, fmt::format("--new-site {}: {}", text::visible_text(request.new_site), why), "");

  const bool wants_spec = request.write || request.format == "toml";
  auto [suggestion, spec] = best_proposal(text, *assessed.report, inputs, request, wants_spec);
  Suggested suggested{{}, "", std::move(spec)};
  suggested.needs_new_site = facts.advice.managers && facts.advice.managers->with_new_site && request.new_site.empty();
  if (wants_spec && !suggestion.not_editable.empty())
    return refuse_suggestion(file, "the spec was not changed: " + suggestion.not_editable,
                             "run swarmplan suggest without options, and make the change by hand");
  suggestion.written = request.write && suggested.spec != text;
  if (request.format == "toml") {
    suggested.content = facts.dump ? suggested.spec : with_stated_name(suggested.spec, facts, inputs);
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
