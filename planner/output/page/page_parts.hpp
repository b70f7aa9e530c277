#pragma once
// Declares the building blocks of the HTML report: its text, a clickable picture of the cluster, and the data from
// which the page's script simulates failures. `facts` holds the user's nodes and services, and the analysis of which
// failures they survive. Xml is a string of escaped markup. A place is a region, zone or rack, and a declared domain is
// a user-defined set of nodes that fail together, such as a provider.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/distribution/buckets.hpp"
#include "planner/output/diagram/diagram.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/story/story.hpp"

namespace planner::page {

/// A suggested manager is either an existing manager that stays, or one to add.
struct SuggestedManager {
  /// The node is nullopt for a manager to add.
  std::optional<model::NodeIndex> node;
  /// The place is nullopt if the manager belongs in a zone that the cluster does not have yet.
  std::optional<model::PlaceIndex> place;
  /// A manager to add would be in these declared domains. The indices refer to Topology::domains.
  std::vector<int> declared;
};

/// Describes a placement of the managers that `swarmplan suggest` recommends.
struct Suggestion {
  /// The title, such as "Suggested", labels a radio button.
  std::string title;
  /// This sentence describes the change and its benefit.
  std::string words;
  /// The quorum needs this many of the managers.
  int needs = 0;
  std::vector<SuggestedManager> managers;
};

/// Returns the best placement in the existing zones, followed by the best one with an additional zone. The list is
/// empty if there is nothing to change.
std::vector<Suggestion> suggestions_of(const rules::Facts& facts);

/// Returns the worst state that the summary at the top of the report mentions, which sets the summary's colour. A State
/// says what a failure does to a service, from `works` to `stops`. Only State::works and State::recovers count as good.
application::State first_verdict(const rules::Facts& facts);

/// Escapes the text for HTML, and wraps each span between backticks in a <code> element.
Xml sentence_html(std::string_view text);

/// Renders one section of the report's text. If the section is the summary, `verdict` sets its colour.
Xml section_html(const report::Section& section, std::optional<application::State> verdict = {});

/// Renders the lint findings and their fixes, grouped by rule. The result is empty if there are no findings.
Xml findings_html(const std::vector<text::Finding>& findings);

/// Renders the places as nested tiles with their nodes, followed by the declared domains and a legend. `diagram` holds
/// the cluster as prepared for drawing, and `suggestions` comes from suggestions_of.
Xml tiles_html(const diagram::Diagram& diagram, const std::vector<Suggestion>& suggestions);

/// Returns the description of the cluster and of `suggestions` from which the page's script computes what a failure
/// stops. page_types.js documents the format.
JsonText script_facts(const rules::Facts& facts, const std::vector<Suggestion>& suggestions);

/// Adds the keys about network links, edge regions (whose machines are outside the Swarm) and DNS to the `json` that
/// script_facts builds.
void add_network_facts(const rules::Facts& facts, Json& json);

/// Adds the goals that each single loss breaks, and the conditions of the verdict.
void add_promise_facts(const rules::Facts& facts, Json& json);
/// Returns what the script needs to know about the data of a part, or null if it has none.
Json data_facts(const rules::Facts& facts, const application::Part& part);

/// Returns the sentences on the pauses of a data quorum that loses a member and still works.
Json pause_facts(const rules::Facts& facts, const application::Part& part);

}  // namespace planner::page
