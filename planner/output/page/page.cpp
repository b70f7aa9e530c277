// Assembles the page from the fixed text of page.html, the report's text, the layout, and the script with its data.
#include "planner/output/page/page.hpp"

#include <algorithm>

#include "embedded/judge_data.js.hpp"
#include "embedded/judge_failure.js.hpp"
#include "embedded/judge_loss.js.hpp"
#include "embedded/judge_network.js.hpp"
#include "embedded/judge_part.js.hpp"
#include "embedded/judge_sides.js.hpp"
#include "embedded/judge_users.js.hpp"
#include "embedded/page.css.hpp"
#include "embedded/page.html.hpp"
#include "embedded/show_failure.js.hpp"
#include "embedded/word_failure.js.hpp"
#include "embedded/word_parts.js.hpp"
#include "embedded/word_promise.js.hpp"
#include "planner/base/text/sha256.hpp"
#include "planner/output/diagram/diagram_cards.hpp"
#include "planner/output/diagram/part_graph_svg.hpp"
#include "planner/output/page/page_parts.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/output/report/story/input_words.hpp"

namespace planner::page {
namespace {

namespace fixed = embedded::page_html;

constexpr double kMapWidth = 860;
constexpr int kRegionsAboveMap = 4;  // The tiles of more regions would push the map out of sight.

Xml page_script() {
  return Xml(embedded::judge_network_js) + embedded::judge_loss_js + embedded::judge_sides_js +
         embedded::judge_part_js + embedded::judge_users_js + embedded::judge_data_js + embedded::judge_failure_js +
         embedded::word_parts_js + embedded::word_failure_js + embedded::word_promise_js + embedded::show_failure_js;
}

/// The policy allows this style sheet and this script, and nothing else: no request, and no code in a name.
Xml page_start(const report::Story& story, const std::string& subtitle) {
  const Xml style = diagram::drawing_style() + diagram::part_graph_style() + embedded::page_css;
  return fixed::start +
         Xml("<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; base-uri 'none'; form-action "
             "'none'; style-src 'sha256-{0}'; script-src 'sha256-{1}'\">\n"
             "<title>{2}: what it survives</title>\n<style>{3}</style>\n</head>\n<body>\n"
             "<header><h1>{2}</h1><p class=\"quiet\">From <code>{4}</code>. {5}</p></header>\n<main>\n",
             text::sha256_in_base64(style), text::sha256_in_base64(page_script()), story.name, style, story.file,
             subtitle);
}

Xml map_html(const diagram::Diagram& diagram) {
  diagram::Sheet sheet;
  const diagram::Box box = diagram::draw_map(sheet, diagram, 0, 0, kMapWidth, diagram::Marks::by_script);
  if (box.height == 0) return {};
  return Xml("<div class=\"map scrolls\" tabindex=\"0\"><svg viewBox=\"0 0 {} {}\" role=\"img\" aria-label=\"A map "
             "of the sites\">\n{}</svg></div>\n",
             box.width, box.height, sheet.text) +
         fixed::map_legend + (diagram.edges.empty() ? Xml() : Xml(fixed::map_legend_of_edges)) + "</p>\n";
}

Xml graph_html(const diagram::PartGraph& graph) {
  if (graph.boxes.empty()) return {};
  diagram::Sheet sheet;
  const diagram::Box box = diagram::draw_part_graph(sheet, graph, 1, 1, kMapWidth);
  return {
      "<h3>{0}</h3>\n<div class=\"graph scrolls\" tabindex=\"0\"><svg width=\"{1:.0f}\" height=\"{2:.0f}\" "
      "viewBox=\"0 0 {1:.0f} {2:.0f}\" role=\"img\" aria-label=\"{0}\">\n{3}</svg></div>\n<p class=\"quiet\">{4}</p>\n",
      diagram::kGraphTitle,
      box.right() + 1,
      box.bottom() + 1,
      sheet.text,
      Xml::join(diagram::part_graph_legend(graph), " ")};
}

Xml switch_html(const std::vector<Suggestion>& suggestions) {
  if (suggestions.empty()) return {};
  Xml html = fixed::switch_start, words;
  for (std::size_t i = 0; i < suggestions.size(); ++i) {
    html += Xml("<label><input type=\"radio\" name=\"layout\" value=\"{}\">{}</label>\n", i, suggestions[i].title);
    words += Xml("<p class=\"change\" data-layout=\"{}\" hidden>{}</p>\n", i, suggestions[i].words);
  }
  return html + "</fieldset>\n" + words;
}

/// Returns the interactive area. Until the script has run, its verdict shows the state without any failure.
Xml board_html(const rules::Facts& facts, const std::vector<Suggestion>& suggestions) {
  const quorum::Quorum* quorum = facts.now ? &*facts.now : facts.quorum ? &*facts.quorum : nullptr;
  const diagram::Diagram diagram = diagram::make_diagram(facts.cluster, quorum, facts.application, facts.verdict);
  const Xml state = quorum == nullptr ? Xml() : Xml(" data-quorum=\"{}\"", diagram.quorum_lost ? "lost" : "kept");
  const Xml tiles = tiles_html(diagram, suggestions) + graph_html(diagram.graph), map = map_html(diagram);
  const bool map_first = model::count_places(facts.cluster.topology, model::Level::region) > kRegionsAboveMap;
  const bool has_places =
      model::count_places(facts.cluster.topology, model::Level::zone) > 0 && facts.cluster.has_layout();
  return fixed::board_start +
         Xml("<p class=\"scripted\" hidden>Click {} to simulate its failure. Click it again to restore it.\n"
             "Escape restores everything. The URL saves your selection, so you can share it.</p>\n",
             has_places ? "a region, a zone or a node" : "a node") +
         switch_html(suggestions) + fixed::banner_start +
         Xml("<div id=\"verdict\" role=\"status\"{}><p>{}</p></div>\n", state, diagram.headline) + fixed::banner_end +
         Xml("<div id=\"layout\">\n{}{}</div>\n", map_first ? map : tiles, map_first ? tiles : map) + fixed::board_end;
}

/// On a narrow screen the first fix must come before the long table.
void put_changes_before_losses(std::vector<report::Section>& sections) {
  const auto losses = std::ranges::find(sections, report::Purpose::losses, &report::Section::purpose);
  const auto changes = std::ranges::find(losses, sections.end(), report::Purpose::changes, &report::Section::purpose);
  if (changes != sections.end()) std::rotate(losses, changes, changes + 1);
}

}  // namespace

Xml emit_report_html(const report::Report& report) {
  const rules::Facts& facts = report.facts;
  report::Story story = report::report_story(report, report::Length::page);
  put_changes_before_losses(story.sections);
  const auto leads = [](const report::Section& section) {
    return section.purpose != report::Purpose::other && section.purpose != report::Purpose::pointers;
  };
  // Without the services, a click would have no answer, and `simulate` refuses the files.
  const bool simulates = facts.compose_errors.empty();
  const auto rest =
      simulates ? std::find_if(story.sections.rbegin(), story.sections.rend(), leads).base() : story.sections.end();
  const std::string layout = facts.cluster.has_layout() ? report::layout_sentence(facts.cluster.topology)
                                                        : "The nodes are made up, and the managers were not checked.";
  Xml html = page_start(story, layout) + "<div class=\"story\">\n";
  const application::State verdict = first_verdict(facts);
  for (auto section = story.sections.begin(); section != rest; ++section) html += section_html(*section, verdict);
  if (!simulates) return html + "</div>\n" + findings_html(report.findings) + "</main>\n" + fixed::end;
  const std::vector<Suggestion> suggestions = suggestions_of(facts);
  html += "</div>\n" + board_html(facts, suggestions) + findings_html(report.findings);
  for (auto section = rest; section != story.sections.end(); ++section) html += section_html(*section);
  return html +
         Xml("</main>\n<script data-facts=\"{}\">{}</script>\n", script_facts(facts, suggestions).text(),
             page_script()) +
         fixed::end;
}

Xml story_page(const report::Story& story) {
  Xml html = page_start(story, "");
  for (const report::Section& section : story.sections) html += section_html(section);
  return html + "</main>\n" + fixed::end;
}

}  // namespace planner::page
