// Draws the layout as one SVG page: what users pass, the places with their nodes, and what all regions share.
// Below it stands who needs whom.
#include <fmt/format.h>

#include <algorithm>

#include "planner/output/diagram/diagram_cards.hpp"
#include "planner/output/diagram/diagram_formats.hpp"
#include "planner/output/diagram/part_graph_svg.hpp"

namespace planner::diagram {
namespace {

constexpr double kPageMargin = 20;
constexpr double kPageWidth = 1160;  // without margins
constexpr double kStation = 30;      // height
constexpr double kArrow = 22;        // length

/// One row of stations, joined by arrows if a request passes them in this order. Returns the right end.
double draw_stations(Sheet& sheet, const std::vector<Station>& stations, double y, bool in_order) {
  double x = kPageMargin;
  for (const Station& station : stations) {
    if (x > kPageMargin) {
      if (in_order) sheet.arrow_right(x, x + kArrow, y + kStation / 2);
      x += kArrow;
    }
    const std::string words = fitted(station.words, kPageWidth / 2 - 150, kPlainLook);
    const double title = text_width(station.title, kHeadLook),
                 width = 20 + title + (words.empty() ? 0 : 8 + text_width(words, kPlainLook));
    sheet.box({x, y, width, kStation}, "station");
    sheet.words(x + 10, y + kStation / 2, station.title, kHeadLook);
    if (!words.empty()) sheet.words(x + 18 + title, y + kStation / 2, words, kPlainLook);
    x += width;
  }
  return x;
}

/// What the lines and marks of this picture mean.
std::vector<std::string> explained(const Diagram& diagram, bool map) {
  std::vector<std::string> notes;
  if (!diagram.residents.empty())
    notes.emplace_back("names under a zone: members of data quorums, and pinned services");
  if (diagram.cluster.dns && !diagram.edges.empty()) notes.emplace_back("the users of an edge count at its home too");
  if (map && !diagram.edges.empty()) notes.emplace_back("dashed lines: from edges to the home that serves them");
  if (std::ranges::any_of(diagram.connections, &Connection::estimated)) notes.emplace_back("~ from distance");
  if (!diagram.failed.empty() || diagram.cluster.live) notes.emplace_back("numbers: what is up");
  return notes;
}

/// Says what the shapes and lines mean, in one or more lines. Returns the box around them.
Box draw_legend(Sheet& sheet, const model::RoleCounts& counts, const std::vector<std::string>& notes, double y) {
  double x = kPageMargin, right = x;
  const double top = y;
  const auto entry = [&](int count, model::Role role, std::string_view words) {
    if (count == 0) return;
    sheet.icon(x, y, role);
    sheet.words(x + 15, y, words, kSmallLook);
    x += 33 + text_width(words, kSmallLook);
    right = x - 18;
  };
  entry(counts.manager, model::Role::manager, "managers");
  entry(counts.loadbalancer, model::Role::loadbalancer, "load balancers");
  entry(counts.worker, model::Role::worker, "workers");
  entry(counts.service, model::Role::service, "service hosts");
  for (const std::string& note : notes) {
    const double width = text_width(note, kSmallLook);
    if (x + width > kPageMargin + kPageWidth) {
      x = kPageMargin;
      y += kSmallLook.line() + 2;
    }
    sheet.words(x, y, note, kSmallLook);
    right = std::max(right, x + width);
    x += width + 18;
  }
  return {kPageMargin, top, right - kPageMargin, y - top};
}

/// Returns the box around it, down to the middle of its last line.
Box draw_layout(Sheet& sheet, const Diagram& diagram, double y) {
  const double top = y;
  double right = kPageMargin;
  const Surroundings around = surroundings_of(diagram.cluster);
  if (!around.before.empty()) {
    const double end = draw_stations(sheet, around.before, y, true);
    right = std::max(right, end);
    sheet.arrow_down(end - 40, y + kStation, y + kStation + kArrow);
    y += kStation + kArrow + 4;
  }
  const Box map = draw_map(sheet, diagram, kPageMargin, y, kPageWidth);
  if (map.height > 0) {
    right = std::max(right, map.right());
    y = map.bottom() + 14;
  }
  const Box cards = draw_cards(sheet, cards_of(diagram), kPageMargin, y, kPageWidth);
  right = std::max(right, cards.right());
  y = cards.bottom() + 4;
  if (!around.behind.empty()) {
    y += 10;
    right = std::max(right, draw_stations(sheet, around.behind, y, false));
    y += kStation;
  }
  y += 20;
  const Box legend =
      draw_legend(sheet, model::count_roles(diagram.cluster.topology), explained(diagram, map.height > 0), y);
  right = std::max(right, legend.right());
  return {kPageMargin, top, right - kPageMargin, legend.bottom() - top};
}

/// The same for who needs whom.
Box draw_dependencies(Sheet& sheet, const PartGraph& graph, double top) {
  sheet.words(kPageMargin, top + kHeadLook.line() / 2, kGraphTitle, kHeadLook);
  const Box drawn = draw_part_graph(sheet, graph, kPageMargin, top + kHeadLook.line(), kPageWidth);
  double y = drawn.bottom(), width = drawn.width;
  for (const std::string& sentence : part_graph_legend(graph)) {
    y += kSmallLook.line() + 2;
    sheet.words(kPageMargin, y, sentence, kSmallLook);
    width = std::max(width, text_width(sentence, kSmallLook));
  }
  return {kPageMargin, top, width, y - top};
}

}  // namespace

Xml draw_svg(const Diagram& diagram) {
  Sheet sheet;
  double y = kPageMargin + kTitleLook.line() / 2, right = kPageMargin;
  const std::string title = fitted(diagram.cluster.name, kPageWidth, kTitleLook);
  sheet.words(kPageMargin, y, title, kTitleLook);
  y += kTitleLook.line() / 2 + kPlainLook.line() / 2 + 2;
  const std::string headline = fitted(diagram.headline, kPageWidth, kAlarmLook);
  sheet.words(kPageMargin, y, headline, diagram.quorum_lost ? kAlarmLook : kPlainLook);
  right = std::max(right, kPageMargin + std::max(text_width(title, kTitleLook), text_width(headline, kAlarmLook)));
  if (!diagram.stopped.empty()) {
    const std::string stopped = fitted(diagram.stopped, kPageWidth, kAlarmLook);
    y += kAlarmLook.line();
    sheet.words(kPageMargin, y, stopped, kAlarmLook);
    right = std::max(right, kPageMargin + text_width(stopped, kAlarmLook));
  }
  y += kPlainLook.line() / 2 + 12;

  double bottom = y;
  const auto add = [&](const Box& drawn) {
    right = std::max(right, drawn.right());
    bottom = drawn.bottom();
    y = bottom + 24;
  };
  if (diagram.cluster.has_layout()) add(draw_layout(sheet, diagram, y));
  const bool has_graph = !diagram.graph.boxes.empty();
  if (has_graph) add(draw_dependencies(sheet, diagram.graph, y));
  return svg_file(sheet, right + kPageMargin, bottom + kPageMargin, diagram.cluster.name,
                  has_graph ? part_graph_style() : Xml());
}

}  // namespace planner::diagram
