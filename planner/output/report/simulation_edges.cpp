// Reports which home serves the edges after a failure.
#include <fmt/format.h>

#include <algorithm>
#include <limits>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/simulation_report.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kEdgeRowsAtMost = 10;
constexpr std::size_t kEdgesInRow = 3;

/// Edges that are served in the same way now.
struct ServedRow {
  std::string by, before;
  std::vector<std::string> edges = {};
  double least = std::numeric_limits<double>::infinity(), most = 0;
};

std::string served_by(const model::Topology& topology, const std::optional<edges::WayHome>& way) {
  if (!way) return "nobody";
  std::string text = topology.places[way->home].id;
  for (std::size_t i = 0; i < way->through.size(); ++i)
    text += (i == 0 ? " through " : ", ") + topology.places[way->through[i]].id;
  return text;
}

bool same_way(const std::optional<edges::WayHome>& a, const std::optional<edges::WayHome>& b) {
  return a.has_value() == b.has_value() && (!a || (a->home == b->home && a->through == b->through));
}

std::vector<ServedRow> served_rows(const model::Topology& topology, const std::vector<edges::EdgeAfter>& edges) {
  std::vector<ServedRow> rows;
  for (const edges::EdgeAfter& edge : edges) {
    if (!edge.up || same_way(edge.served.way, edge.before)) continue;
    const std::string by = served_by(topology, edge.served.way), before = served_by(topology, edge.before);
    auto row = std::ranges::find_if(rows, [&](const ServedRow& r) { return r.by == by && r.before == before; });
    if (row == rows.end()) row = rows.insert(rows.end(), ServedRow{by, before});
    row->edges.push_back(topology.places[edge.served.edge].id);
    if (!edge.served.way || !edge.served.way->rtt_ms) continue;
    row->least = std::min(row->least, *edge.served.way->rtt_ms);
    row->most = std::max(row->most, *edge.served.way->rtt_ms);
  }
  std::ranges::stable_sort(rows, [](const ServedRow& a, const ServedRow& b) {
    return std::pair(a.by != "nobody", b.edges.size()) < std::pair(b.by != "nobody", a.edges.size());
  });
  return rows;
}

std::string round_trip(const ServedRow& row) {
  if (row.most < row.least) return "-";
  return row.least == row.most ? text::milliseconds(row.most)
                               : fmt::format("{} to {}", text::milliseconds(row.least), text::milliseconds(row.most));
}

}  // namespace

Section edges_after_section(const Simulated& simulated) {
  const model::Topology& topology = simulated.cluster.topology;
  if (simulated.edges.empty()) return {};
  Section section{"Edges", {}};
  const std::vector<ServedRow> rows = served_rows(topology, simulated.edges);
  Table table{{"served by", "before", "round trip", "edges"}, {}, {}};
  std::size_t changed = 0;
  for (const ServedRow& row : rows) {
    changed += row.edges.size();
    if (table.rows.size() < kEdgeRowsAtMost)
      table.rows.push_back({row.by, row.before, round_trip(row), text::folded(row.edges, kEdgesInRow)});
  }
  const auto down = static_cast<std::size_t>(
      std::ranges::count_if(simulated.edges, [](const edges::EdgeAfter& edge) { return !edge.up; }));
  const std::size_t same = simulated.edges.size() - changed - down;
  std::string rest;
  if (same == simulated.edges.size()) rest = fmt::format("All {} are served as before.", same);
  if (same > 0 && rest.empty()) rest = fmt::format("{} {} served as before.", same, same == 1 ? "is" : "are");
  if (down > 0) rest += fmt::format("{}{} {} down.", rest.empty() ? "" : " ", down, down == 1 ? "is" : "are");
  if (rows.size() > kEdgeRowsAtMost) rest += fmt::format("{}All: --format json", rest.empty() ? "" : " ");
  if (!table.rows.empty()) section.blocks.emplace_back(std::move(table));
  if (!rest.empty()) section.blocks.emplace_back(plain(rest));
  return section;
}

}  // namespace planner::report
