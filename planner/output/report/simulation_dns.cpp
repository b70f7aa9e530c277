// Reports where DNS sends clients after a failure.
#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/wording.hpp"
#include "planner/output/report/simulation_report.hpp"

namespace planner::report {
namespace {

constexpr std::size_t kMovesAtMost = 6;
constexpr std::size_t kCountriesNamed = 5;

/// Countries whose clients move from one region to the same other one.
struct MovedRow {
  std::string to, from;
  std::vector<std::string> countries = {};
};

std::vector<MovedRow> moved_rows(const model::Topology& topology, const std::vector<geodns::CountryServed>& countries) {
  std::vector<MovedRow> rows;
  for (const geodns::CountryServed& country : countries) {
    if (country.serves == country.before) continue;
    const std::string to = country.serves ? topology.places[*country.serves].id : "nobody";
    const std::string from = country.before ? topology.places[*country.before].id : "nobody";
    auto row = std::ranges::find_if(rows, [&](const MovedRow& r) { return r.to == to && r.from == from; });
    if (row == rows.end()) row = rows.insert(rows.end(), MovedRow{to, from});
    row->countries.emplace_back(country.country);
  }
  std::ranges::stable_sort(rows, [](const MovedRow& a, const MovedRow& b) {
    return std::pair(a.to != "nobody", b.countries.size()) < std::pair(b.to != "nobody", a.countries.size());
  });
  return rows;
}

/// Health checks test containers, which go on without a quorum.
std::string quorum_hint(const Simulated& simulated, bool answered) {
  const std::optional<failure::QuorumAfter>& quorum = simulated.simulation.quorum;
  if (!answered || !quorum || quorum->kept) return "";
  return " The health checks pass there although the quorum is lost: containers go on serving, but Swarm does not "
         "replace tasks that fail.";
}

/// " 203.0.113.0/24 gets us.iad instead of eu.par."
std::string moved_networks(const Simulated& simulated) {
  const auto name = [&](const std::optional<model::PlaceIndex>& region) {
    return region ? simulated.cluster.topology.places[*region].id : "no answer";
  };
  std::vector<std::string> moved;
  for (const geodns::CountryServed& network : simulated.dns_networks)
    if (network.serves != network.before)
      moved.push_back(
          fmt::format("{} gets {} instead of {}", network.country, name(network.serves), name(network.before)));
  constexpr std::size_t networks_named = 3;
  return moved.empty() ? "" : fmt::format(" {}.", text::folded(moved, networks_named));
}

}  // namespace

Section dns_after_section(const Simulated& simulated) {
  if (simulated.dns.empty()) return {};
  const std::vector<MovedRow> rows = moved_rows(simulated.cluster.topology, simulated.dns);
  Section section{"DNS", {}};
  Table table{{"answers", "before", "countries"}, {}, {}};
  std::size_t moved = 0;
  for (const MovedRow& row : rows) {
    moved += row.countries.size();
    if (table.rows.size() < kMovesAtMost)
      table.rows.push_back({row.to, row.from,
                            fmt::format("{}: {}", row.countries.size(), text::folded(row.countries, kCountriesNamed))});
  }
  const std::size_t same = simulated.dns.size() - moved;
  const bool answered =
      std::ranges::any_of(simulated.dns, [](const auto& country) { return country.serves.has_value(); });
  std::string rest = fmt::format("Clients notice after {:g} s at worst.", simulated.cluster.dns->failover_s);
  if (moved == 0) rest = fmt::format("All {} countries get the same answer as before.", same);
  if (!answered) rest = "No load balancer is left, so DNS returns the dead ones.";
  if (moved > 0 && same > 0) rest += fmt::format(" {} countries get the same answer as before.", same);
  if (answered) rest += moved_networks(simulated);
  if (rows.size() > kMovesAtMost) rest += " All: --format json.";
  if (!table.rows.empty()) section.blocks.emplace_back(std::move(table));
  section.blocks.emplace_back(plain(rest + quorum_hint(simulated, answered)));
  return section;
}

}  // namespace planner::report
