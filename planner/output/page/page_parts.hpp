#pragma once
// The parts of the page: the story, the layout to click on, and the facts from which the script counts.
#include <optional>
#include <string>
#include <vector>

#include "planner/analysis/distribution/seats.hpp"
#include "planner/output/diagram/diagram.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/report/story.hpp"

namespace planner::page {

/// A manager of a suggested layout: one of today's, or an additional one.
struct SuggestedManager {
  std::optional<model::NodeIndex> node;    // nullopt: additional
  std::optional<model::PlaceIndex> place;  // nullopt: on the new site
  std::vector<int> declared;               // the declared domains that an additional one is in
};

/// A layout of the managers that `suggest` gives.
struct Suggestion {
  std::string title;  // "Suggested"
  std::string words;  // the change and its gain, as a sentence
  int needs = 0;
  std::vector<SuggestedManager> managers;
};

/// On the present sites, then with a new one. Empty if there is nothing to change.
std::vector<Suggestion> suggestions_of(const rules::Facts& facts);

/// The worst that the first lines of the report say. Only State::works and State::recovers are good.
application::State first_verdict(const rules::Facts& facts);

/// Text between two backticks is code.
Xml sentence_html(std::string_view text);

/// `verdict` marks the section if it has the first lines.
Xml section_html(const report::Section& section, std::optional<application::State> verdict = {});

/// Every rule with its findings and their fixes. Empty if there is none.
Xml findings_html(const std::vector<text::Finding>& findings);

/// The places as nested tiles with their nodes, then the declared domains, and a legend.
Xml tiles_html(const diagram::Diagram& diagram, const std::vector<Suggestion>& suggestions);

/// page_types.js describes the result.
JsonText script_facts(const rules::Facts& facts, const std::vector<Suggestion>& suggestions);

/// The keys on links, edges and DNS of the above.
void add_network_facts(const rules::Facts& facts, Json& json);

}  // namespace planner::page
