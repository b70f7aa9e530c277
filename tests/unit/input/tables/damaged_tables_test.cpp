// These tests damage valid tables at random, as people do when they copy them. Either the result equals that of the
// clean table, or a message names the damaged line.
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>

#include "tests/support/outcome.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::damaged_tables_test {
namespace {

using cli::test::Outcome;
using cli::test::run;
using Cells = std::vector<std::string>;
using Lines = std::vector<std::string>;

struct Dice {
  std::mt19937 random;

  std::size_t below(std::size_t count) { return random() % count; }
  std::string one_of(const Cells& some) { return some[below(some.size())]; }
  std::string id(std::size_t length) {
    std::string made = std::to_string(below(10));
    while (made.size() < length) made += "0123456789abcdefghijklmnopqrstuvwxyz"[below(36)];
    return made;
  }
  template <class Items>
  void shuffle(Items& items, std::size_t first) {
    for (std::size_t at = items.size(); at > first + 1; --at)
      std::swap(items[at - 1], items[first + below(at - first)]);
  }
};

struct Table {
  std::string command;
  std::vector<Cells> rows;  // The first row is the heading.
};

/// Aligns the columns as the tabwriter of the Docker client does.
Lines aligned(const Table& table) {
  Lines lines(table.rows.size());
  for (std::size_t column = 0; column < table.rows[0].size(); ++column) {
    std::size_t width = 0;
    for (const Cells& row : table.rows) width = std::max(width, row[column].size() + 3);
    for (std::size_t row = 0; row < lines.size(); ++row)
      lines[row] += fmt::format("{:{}}", table.rows[row][column], column + 1 < table.rows[0].size() ? width : 1);
  }
  return lines;
}

std::string joined(const Lines& lines) { return fmt::format("{}\n", fmt::join(lines, "\n")); }

enum Which : std::size_t { kNodes, kTasks, kServices, kPlaces };

std::vector<Table> random_swarm(Dice& dice) {
  Table nodes{"docker node ls", {{"ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER STATUS", "ENGINE VERSION"}}};
  Table tasks{"docker stack ps shop",
              {{"ID", "NAME", "IMAGE", "NODE", "DESIRED STATE", "CURRENT STATE", "ERROR", "PORTS"}}};
  Table services{"docker service ls", {{"ID", "NAME", "MODE", "REPLICAS", "IMAGE", "PORTS"}}};
  Table places{"", {{"HOST", "OS", "ZONE", "NOTE"}}};
  const std::size_t managers = 3 + dice.below(4), all = managers + 1 + dice.below(3);
  const std::string stem = dice.one_of({"m", "node-", "swarm-prod-0", "ip-10-0-1-"});
  for (std::size_t node = 0; node < all; ++node) {
    const bool down = node > 1 && dice.below(4) == 0;
    const std::string name = stem + std::to_string(node + 1);
    const char* vote = node >= managers ? "" : node == 0 ? "Leader" : down ? "Unreachable" : "Reachable";
    nodes.rows.push_back({dice.id(25) + (node == 1 ? " *" : ""), name, down ? "Down" : "Ready",
                          node > 1 && dice.below(6) == 0 ? "Drain" : "Active", vote, "28.5.2"});
    places.rows.push_back({name, dice.one_of({"Debian", "Ubuntu 24.04"}), dice.one_of({"a", "b", "c"}),
                           dice.one_of({"", "", "spare", "new disk"})});
  }
  for (const std::string service : {"shop_web", "shop_api"}) {
    const std::string image = dice.one_of({"nginx:1.27", "registry.example/shop/web:3.1"});
    const std::size_t replicas = 1 + dice.below(3), pending = dice.below(2);
    for (std::size_t slot = 1; slot <= replicas; ++slot) {
      const std::string name = fmt::format("{}.{}", service, slot), node = stem + std::to_string(1 + slot % 2);
      if (slot + pending > replicas)
        tasks.rows.push_back({dice.id(12), name, image, "", "Running", "Pending 5 minutes ago",
                              "\"no suitable node (insufficient)\"", ""});
      else
        tasks.rows.push_back({dice.id(12), name, image, node, "Running", "Running about an hour ago", "", ""});
      if (dice.below(3) == 0)
        tasks.rows.push_back({dice.id(12), " \\_ " + name, image, node, "Shutdown", "Failed 2 hours ago",
                              "\"task: non-zero exit (1)\"", ""});
    }
  }
  for (const std::string service : {"agent", "cache"})
    services.rows.push_back({dice.id(12), service, "replicated", dice.one_of({"2/2", "1/2", "2/3 (max 1 per node)"}),
                             "redis:7", dice.one_of({"", "*:80->80/tcp, *:443->443/tcp"})});
  return {nodes, tasks, services, places};
}

struct Damaged {
  Lines lines;
  std::size_t first = 0, last = 0;  // A message may name any line in this range.
};

Damaged whole(Lines lines) {
  const std::size_t last = lines.size() - 1;
  return {std::move(lines), 0, last};
}

Damaged marked(Table table, Dice& dice) {
  const std::size_t row = 1 + dice.below(table.rows.size() - 1);
  std::string& cell = table.rows[row][dice.below(table.rows[row].size())];
  if (!cell.empty())
    cell = fmt::format(
        fmt::runtime(dice.one_of({"**{}**", "{}<--", "{} <--", "`{}`", "[{}]", "{} !!!", "-->{}", "_{}_"})), cell);
  Lines lines = aligned(table);
  lines[row] += dice.one_of({"", "", "  <-- this one", " # why?", "  <= was Leader"});
  return {lines, row, row};
}

Damaged wrapped(Table table, Dice& dice) {
  const std::size_t width = 50 + dice.below(80);
  const bool at_blanks = dice.below(2) == 0, trims = dice.below(2) == 0;
  Lines lines;
  for (std::string line : aligned(table))
    while (!line.empty()) {
      const std::size_t end = at_blanks && line.size() > width ? line.rfind(' ', width) : width;
      lines.push_back(line.substr(0, end));
      line.erase(0, at_blanks ? line.find_first_not_of(' ', end) : end);
      if (trims) lines.back().erase(lines.back().find_last_not_of(' ') + 1);
    }
  return whole(lines);
}

Damaged cut_at_edge(Table table, Dice& dice) {
  Lines lines = aligned(table);
  const std::size_t width = 30 + dice.below(lines[0].size());
  for (std::string& line : lines) line = line.substr(0, width);
  return whole(lines);
}

Damaged cut_in_a_row(Table table, Dice& dice) {
  Lines lines = aligned(table);
  const std::size_t row = 1 + dice.below(lines.size() - 1);
  lines[row].resize(1 + dice.below(lines[row].size()));
  return {lines, row, row};
}

Damaged prefixed(Table table, Dice& dice) {
  const std::string form = dice.one_of({"    m1: {1}", "[2026-03-04T10:11:{0:02}.123Z] {1}", "> {1}", "{0:6}\t{1}",
                                        "        \"{1}\",", "10:11:{0:02}  {1}", "web-1  | {1}", "+{1}"});
  Lines lines = aligned(table);
  for (std::size_t at = 0; at < lines.size(); ++at) lines[at] = fmt::format(fmt::runtime(form), at + 7, lines[at]);
  return whole(lines);
}

/// The filtered list stands alone, or follows the whole one. Only a list of nodes is known to have a heading.
Damaged filtered(Table table, Dice& dice) {
  const Lines all = aligned(table);
  const bool piped = dice.below(2) == 0, of_nodes = table.command == "docker node ls";
  Lines lines = dice.below(2) == 0 ? all : Lines();
  if (!piped || !of_nodes || dice.below(2) == 0)
    lines.push_back("$ " + table.command + (piped ? " | grep x" : " --filter name=x"));
  if (!piped) lines.push_back(all[0]);
  for (std::size_t row = 1; row < all.size(); ++row)
    if (row == 1 || dice.below(3) > 0) lines.push_back(all[row]);
  return whole(lines);
}

Damaged reordered(Table table, Dice& dice) {
  if (dice.below(2) == 0) {
    const Dice start = dice;
    for (Cells& row : table.rows) (dice = start).shuffle(row, 0);
  }
  dice.shuffle(table.rows, 1);
  Lines lines = aligned(table);
  if (dice.below(3) == 0) std::ranges::sort(lines);
  return whole(lines);
}

Damaged respaced(Table table, Dice& dice) {
  const std::string gap = dice.one_of({" ", "\t", " | ", "  "});
  Lines lines;
  for (const Cells& row : table.rows) lines.push_back(fmt::to_string(fmt::join(row, gap)));
  return whole(lines);
}

struct Damage {
  const char* name;
  Damaged (*apply)(Table, Dice&);
  std::vector<Which> to;
  int least_percent;  // At least this share must give the clean result, so that refusing everything fails the test.
};

/// Returns the content of a verdict, without source positions and without the text of the engine's errors.
nlohmann::json verdict_in(const Outcome& outcome) {
  nlohmann::json report = nlohmann::json::parse(outcome.out);
  std::multiset<std::string> findings;
  for (const nlohmann::json& finding : report["findings"])
    findings.insert(finding["rule"].dump() + finding["severity"].dump());
  for (const char* list : {"down", "unplaced"}) std::sort(report["live"][list].begin(), report["live"][list].end());
  report["live"].erase("not_shown");
  return {report["cluster"], report["live"], report["quorum"], report["application"]["verdict"], findings};
}

bool names_line(const Outcome& outcome, std::size_t line) {
  const std::string all = outcome.err + outcome.out;
  return std::ranges::any_of(
      Cells{"table:{}:", "table: line {}:", "line {} of table", "table: skipped line {} ", "table: skipped lines {} "},
      [&](const std::string& form) { return all.find(fmt::format(fmt::runtime(form), line)) != std::string::npos; });
}

}  // namespace

TEST_CASE("a damaged table gives the clean table's verdict, or a message that names the line") {
  const int rounds = cases(60);
  const Damage damages[] = {{"marked", marked, {kNodes, kTasks, kServices, kPlaces}, 70},
                            {"wrapped", wrapped, {kNodes, kTasks, kServices}, 85},
                            {"cut at the edge", cut_at_edge, {kNodes, kTasks, kServices}, 30},
                            {"cut in a row", cut_in_a_row, {kNodes, kTasks, kServices, kPlaces}, 10},
                            {"prefixed", prefixed, {kNodes, kTasks, kServices}, 100},
                            {"filtered", filtered, {kNodes, kTasks}, 40},
                            {"reordered", reordered, {kNodes, kTasks, kServices, kPlaces}, 70},
                            {"respaced", respaced, {kNodes, kTasks, kServices, kPlaces}, 75}};
  const cli::test::TemporaryFolder folder;
  const cli::test::WorkingFolder working(folder.path);
  std::map<std::string, int> understood;
  for (int seed = 0; seed < rounds; ++seed) {
    Dice dice{std::mt19937(static_cast<unsigned>(seed))};
    const std::vector<Table> tables = random_swarm(dice);
    const auto report = [&](Which which, const Lines& lines) {
      Cells files{"nodes", "tasks", "services", "places"};
      folder.write(files[which] = "table", joined(lines));
      return run({"report", files[0], files[1], files[2], "--places", files[3], "--format", "json"});
    };
    for (const auto& [which, name] :
         {std::pair(kNodes, "nodes"), {kTasks, "tasks"}, {kServices, "services"}, {kPlaces, "places"}})
      folder.write(name, joined(aligned(tables[which])));
    const Outcome clean = report(kTasks, aligned(tables[kTasks]));
    REQUIRE_MESSAGE((clean.code == 0 && clean.err.empty()), clean.err);
    for (const Damage& damage : damages) {
      const Which which = damage.to[dice.below(damage.to.size())];
      const Damaged damaged = damage.apply(tables[which], dice);
      const Outcome outcome = report(which, damaged.lines);
      nlohmann::json expected = verdict_in(clean), got = outcome.code == 0 ? verdict_in(outcome) : nlohmann::json();
      if (outcome.code == 0) got[0]["name"] = expected[0]["name"];
      bool answered = got == expected;
      understood[damage.name] += answered ? 1 : 0;
      for (std::size_t line = damaged.first; line <= damaged.last; ++line)
        answered = answered || names_line(outcome, line + 1);
      CHECK_MESSAGE(answered, "seed ", seed, ", ", std::string(damage.name), ":\n", joined(damaged.lines), outcome.err,
                    outcome.code == 0 ? nlohmann::json::diff(expected, got).dump().substr(0, 400) : "");
    }
  }
  for (const Damage& damage : damages)
    CHECK_MESSAGE(understood[damage.name] * 100 >= damage.least_percent * rounds, std::string(damage.name));
}

}  // namespace planner::test::damaged_tables_test
