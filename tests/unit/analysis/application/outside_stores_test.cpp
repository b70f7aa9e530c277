// These tests check [database] and [storage] with known answers in every command, and compare random specs with brute
// force.
#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <sstream>

#include "planner/analysis/failure/application_after.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/random_application.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::outside_stores_test {
namespace {

using application::State;
using nlohmann::json;
using Names = std::vector<std::string>;

const std::string kThreeZones = R"([goals]
application = { zone = 1 }
[fra]
a = { managers = 1, workers = 1 }
b = { managers = 1, workers = 1 }
c = { managers = 1, workers = 1 }
[services.web]
image = "acme/app:1"
replicas = 3
uses = ["database"]
)";
const std::string kManaged = kThreeZones + "[database]\nengine = \"postgresql\"\nhosting = \"managed\"\n";
const std::string kTwoZones = kManaged + "regions = [\"fra.b\", \"fra.a\"]\n";
const std::string kAutomatic = "failover = \"automatic\"\n", kManual = "failover = \"manual\"\n";

/// Runs a command and returns its output on one line.
std::string told(const Names& arguments, const std::string& spec) {
  std::istringstream words(cli::test::run(arguments, spec).out);
  std::string line;
  for (std::string word; words >> word;) line += word + " ";
  return line;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

json reported(const std::string& spec) {
  const cli::test::Outcome outcome = cli::test::run({"report", "-", "--format", "json"}, spec);
  REQUIRE_MESSAGE(outcome.code == 0, outcome.err);
  return json::parse(outcome.out)["application"];
}

json after(const std::string& spec, const std::string& lost) {
  return json::parse(cli::test::run({"simulate", "-", "--fail", lost, "--format", "json"}, spec).out)["application"];
}

/// Generates a random layout with a database or a bucket, and finds the effect of each loss without the analysis.
struct DrawnStore {
  std::map<std::string, Names> zones;  // Maps a region to its zones, and a zone to itself.
  Names regions;                       // The spec lists these places for the store. "far" is not in the layout.
  std::string id = "database", failover, layout, table;
  bool votes = false, is_region_free = false;

  explicit DrawnStore(int seed) {
    std::mt19937_64 engine(static_cast<std::uint64_t>(seed));
    const auto one_of = [&](const Names& names) { return names[engine() % names.size()]; };
    Names places{"far"};
    for (const std::string region : {"r0", "r1", "r2"}) {
      places.push_back(region);
      for (std::uint64_t number = 1 + engine() % 3; number > 0; --number) {
        const std::string zone = fmt::format("{}.z{}", region, number);
        layout += fmt::format("[{}]\nworkers = 1\nmanagers = {}\n", zone, number == 1 ? 1 : 0);
        places.push_back(zone);
        zones[zone] = {zone};
        zones[region].push_back(zone);
      }
    }
    layout += "[goals]\napplication = { zone = 1 }\n[services.web]\nimage = \"x\"\nglobal = true\n";
    for (std::uint64_t count = engine() % 4; count > 0; --count)
      if (const std::string name = one_of(places); std::ranges::count(regions, name) == 0) regions.push_back(name);
    if (engine() % 5 == 0) {
      id = "storage";
      table = "[storage]\ndriver = \"s3\"\n";
    } else {
      const std::string product = one_of({"postgresql", "mariadb", "neon", "cockroachdb"});
      failover = one_of({"", "automatic", "automatic", "manual"});
      votes = product == "cockroachdb" && regions.size() > 1;
      const std::string hosting = one_of({"", "hosting = \"managed\"\n", "hosting = \"self\"\n"});
      is_region_free = (product == "neon" || product == "cockroachdb") && !has(hosting, "self");
      table = fmt::format("[database]\nengine = \"{}\"\n{}", product, hosting);
      if (!failover.empty()) table += fmt::format("failover = \"{}\"\n", failover);
    }
    if (!regions.empty()) table += fmt::format("regions = [\"{}\"]\n", fmt::join(regions, "\", \""));
  }

  /// `place` may be a zone without nodes, "r0.unseen".
  static bool is_lost(const std::string& place, const Names& lost) {
    return std::ranges::any_of(lost, [&](const std::string& one) { return place.starts_with(one); });
  }
  Names zones_of(const std::string& name) const { return zones.contains(name) ? zones.at(name) : Names{name}; }
  /// A primary without an automatic failover is in some zone, even if the spec does not say in which.
  bool is_anywhere() const { return failover == "manual" && regions.empty(); }
  /// The spec names no place of the layout for the store, so any loss of a place might take it.
  bool is_unplaced() const {
    if (is_anywhere() || (is_region_free && failover != "manual" && regions.size() != 1)) return false;
    return regions.empty() || (regions[0] == "far" && (regions.size() == 1 || failover == "manual"));
  }
  bool is_touched(const Names& lost) const {
    return is_anywhere() || is_unplaced() || std::ranges::any_of(regions, [&](const std::string& name) {
             return std::ranges::any_of(zones_of(name), [&](const std::string& zone) { return is_lost(zone, lost); });
           });
  }

  /// Returns every assignment of zones to the servers that may become the primary.
  std::vector<Names> placements() const {
    std::vector<Names> assignments;
    if (is_anywhere()) {
      for (const auto& place : zones)
        if (has(place.first, ".")) assignments.push_back({place.first});
      return assignments;
    }
    if (failover == "automatic" && regions.size() == 1 && zones_of(regions[0])[0] != regions[0]) {
      Names all = zones_of(regions[0]);
      if (all.size() == 1) all.push_back(regions[0] + ".unseen");
      for (const std::string& primary : all)
        for (const std::string& standby : all)
          if (primary != standby) assignments.push_back({primary, standby});
      return assignments;
    }
    assignments.emplace_back();
    for (const std::string& name : failover == "manual" ? Names{regions[0]} : regions) {
      std::vector<Names> longer;
      for (const Names& assignment : assignments)
        for (const std::string& zone : zones_of(name)) longer.emplace_back(assignment).push_back(zone);
      assignments = std::move(longer);
    }
    return assignments;
  }

  State with_primary(const Names& lost) const {
    std::set<State> states;
    for (const Names& assignment : placements()) {
      const auto gone = std::ranges::count_if(assignment, [&](const std::string& zone) { return is_lost(zone, lost); });
      states.insert(gone == 0 ? State::works : gone < std::ssize(assignment) ? State::recovers : State::stops);
    }
    return states.contains(State::stops) && states.size() > 1 ? State::may_stop : *states.rbegin();
  }

  bool has_whole_region(const Names& lost) const {
    return std::ranges::any_of(Names{"r0", "r1", "r2"}, [&](const std::string& name) { return is_lost(name, lost); });
  }

  State by_force(const Names& lost) const {
    if (!is_touched(lost)) return State::works;
    if (is_unplaced()) return id == "storage" && !has_whole_region(lost) ? State::works : State::unknown;
    if (failover == "manual" || (failover == "automatic" && !votes)) return with_primary(lost);
    const auto left = std::ranges::count_if(regions, [&](const std::string& name) { return !is_lost(name, lost); });
    if (votes ? 2 * left <= std::ssize(regions) : left == 0) return State::stops;
    return id == "storage" || (votes && regions.size() > 2) ? State::works : State::unknown;
  }

  /// Returns every single place and every pair of places.
  std::vector<Names> losses() const {
    std::vector<Names> all;
    for (const auto& one : zones)
      for (const auto& other : zones)
        if (one.first <= other.first) all.push_back({one.first, other.first});
    return all;
  }
};

State state_named(const json& name) {
  const Names names{"works", "recovers", "unknown", "may_stop", "stops"};
  return static_cast<State>(std::ranges::find(names, name.get<std::string>()) - names.begin());
}

}  // namespace

TEST_CASE("with an automatic failover the database recovers, and no time is promised") {
  const std::string spec = kTwoZones + kAutomatic;
  CHECK(reported(spec)["verdict"] == json{{"node", "works"}, {"zone", "recovers"}});
  CHECK(reported(spec)["weakest"].is_null());
  CHECK(cli::test::run({"lint", "-", "--fail-on", "warning"}, spec).code == 0);
  CHECK(after(spec, "fra.c")["state"] == "works");
  for (const char* zone : {"fra.a", "fra.b"}) {
    CHECK(after(spec, zone)["because"] == json::array({"database"}));
    CHECK_FALSE(after(spec, zone).contains("seconds"));
  }
  CHECK(has(told({"report", "-"}, spec),
            "it pauses and recovers after an unknown time, because the database fails over."));
  CHECK(has(told({"simulate", "-", "--fail", "fra.b"}, spec), "THE DATABASE PAUSES AND RECOVERS: if its primary"));
  CHECK_FALSE(has(told({"simulate", "-", "--fail", "fra.b"}, spec), "within 0 s"));
  CHECK(cli::test::run({"simulate", "-", "--fail", "fra.b"}, spec).code == 0);
  CHECK(has(told({"diagram", "-", "--format", "dot"}, spec), "automatic failover"));
  CHECK(has(told({"fmt", "-"}, spec), "failover = \"automatic\""));
  CHECK(told({"maintain", "-", "--format", "json"}, spec) == told({"maintain", "-", "--format", "json"}, kManaged));

  const std::string with_job = spec + "[services.beat]\nimage = \"acme/app:1\"\nreplicas = 1\n";
  CHECK(has(told({"report", "-"}, with_job), "after an unknown time if the database fails over, and within "));
  CHECK_FALSE(after(with_job, "fra.b").contains("seconds"));
  CHECK(after(with_job, "fra.c").contains("seconds"));
}

TEST_CASE("with a manual failover the database stops with its first place") {
  const std::string spec = kTwoZones + kManual;
  CHECK(after(spec, "fra.b")["state"] == "stops");
  CHECK(after(spec, "fra.a")["state"] == "works");
  CHECK(has(told({"lint", "-"}, spec), "losing fra.b stops the database [application-goal-missed]"));
  CHECK(has(told({"lint", "-"}, spec), "its primary is there, and no standby takes over by itself"));
  CHECK(has(told({"report", "--details", "-"}, spec), "set `failover = \"automatic\"`"));
}

TEST_CASE("without the key the advice is the line that settles it") {
  const std::string quorum = "[quorums.rds]\nmembers = [\"fra.a\", \"fra.b\"]\nneeds = 1\n";
  for (const std::string& spec : {kTwoZones, quorum + kTwoZones, kManaged + "regions = \"fra\"\n"}) {
    INFO(spec);
    CHECK(reported(spec)["verdict"]["zone"] == "unknown");
    CHECK(has(told({"lint", "-"}, spec), "add `failover = \"automatic\"` to [database]"));
    const std::string report = cli::test::run({"report", "--details", "-"}, spec).out;
    CHECK_FALSE(has(report, "[quorums.NAME]"));
    const std::size_t line = report.find("  failover = \"automatic\" ");
    REQUIRE(line != std::string::npos);
    const json settled = reported(spec + report.substr(line, report.find('\n', line) - line));
    CHECK(settled["verdict"]["zone"] == "recovers");
    CHECK(settled["goals"][0]["met"] == true);
  }
}

TEST_CASE("what the promise of a failover depends on is a condition") {
  CHECK(reported(kTwoZones + kAutomatic)["only_if"].empty());
  const std::string own = kThreeZones + "[database]\nengine = \"mariadb\"\nhosting = \"self\"\nregions = \"fra\"\n";
  CHECK(has(reported(own + kAutomatic)["only_if"].dump(), "whatever promotes a standby"));
  CHECK_FALSE(has(told({"lint", "-"}, own + kAutomatic), "database-on-one-host"));
  const json far = reported(kManaged + "regions = [\"fra.a\", \"us-east-1\"]\n" + kAutomatic);
  CHECK(far["verdict"]["zone"] == "recovers");
  CHECK(has(far["only_if"].dump(), "the loss spares the database in us-east-1"));
}

TEST_CASE("a database outside the layout is unknown, until the spec has its location") {
  const std::string spec = kManaged + kAutomatic + "regions = ['us-east-1']\n";
  CHECK(reported(spec)["verdict"]["zone"] == "unknown");
  CHECK(has(told({"lint", "-"}, spec), "add that location to the spec, with a zone that has `workers = 0`"));
  CHECK(reported(spec + "[us-east-1.a]\nworkers = 0\n")["goals"][0]["met"] == true);
}

TEST_CASE("a misspelt place makes the verdict not known, with a hint") {
  CHECK(has(told({"report", "-"}, kManaged + "regions = [\"frq.a\"]\n"),
            "IT IS UNKNOWN WHAT THE DATABASE SURVIVES: frq.a in the regions of [database] is not a location in the "
            "spec (did you mean fra.a?)."));
}

TEST_CASE("a primary that is only cut off is not promised to fail over") {
  std::string spec = "[database]\nengine = \"postgresql\"\nregions = [\"a\", \"b\"]\n" + kAutomatic;
  for (const char* region : {"a", "b", "c"}) spec += fmt::format("[{}.z]\nmanagers = 1\nworkers = 1\n", region);
  CHECK(has(told({"simulate", "-", "--cut", "a:b", "--cut", "a:c"}, spec), "only cut off does not fail over"));
  CHECK_FALSE(has(told({"simulate", "-", "--cut", "c:a", "--cut", "c:b"}, spec), "DATABASE"));
}

TEST_CASE("every loss of one or two places does to a database or a bucket what brute force finds") {
  std::map<State, int> seen;
  for (int seed = 1; seed <= cases(300); ++seed) {
    const DrawnStore drawn(seed);
    INFO(drawn.layout, drawn.table);
    const model::Cluster cluster = open_application(drawn.layout + drawn.table);
    const application::Application all = failure::find_application(cluster, stackfile::make_stack(cluster));
    const application::Part& part = *std::ranges::find(all.parts, drawn.id, &application::Part::id);
    State of_two_zones = State::works;
    for (const Names& lost : drawn.losses()) {
      INFO(lost[0], " ", lost[1]);
      const failure::Failure failure = failure::read_failure(cluster.topology, {lost, {}, {}}).failure;
      const State state =
          part.required ? outcome_of(all, part, failure::loss_of(cluster, all, failure)).state : State::works;
      REQUIRE(name_of(state) == name_of(drawn.by_force(lost)));
      ++seen[state];
      if (has(lost[0], ".") && has(lost[1], ".")) of_two_zones = std::max(of_two_zones, state);
    }
    if (part.required) REQUIRE(outcome_of_any(all, cluster.topology, part, {{"zone", 2}}).worst.state == of_two_zones);
  }
  for (const State state : {State::works, State::recovers, State::unknown, State::may_stop, State::stops})
    CHECK(seen[state] > 100);
}

TEST_CASE("a database or a bucket makes the verdict worse only by a loss that takes one of its places") {
  int same = 0, worse = 0;
  for (int seed = 1; seed <= cases(260); ++seed) {
    const DrawnStore drawn(seed);
    INFO(drawn.layout, drawn.table);
    const json without = reported(drawn.layout), with = reported(drawn.layout + drawn.table);
    std::map<std::string, State> expected;
    for (const char* level : {"node", "zone", "region"}) expected[level] = state_named(without["verdict"][level]);
    for (const auto& place : drawn.zones) {
      State& worst = expected[has(place.first, ".") ? "zone" : "region"];
      worst = std::max(worst, drawn.by_force({place.first}));
    }
    for (const auto& level : expected) REQUIRE(state_named(with["verdict"][level.first]) == level.second);
    REQUIRE(with["goals"][0]["met"] == (expected["zone"] <= State::recovers));
    if (!drawn.is_touched({"r0", "r1", "r2"})) REQUIRE(with["verdict"] == without["verdict"]);
    ++(with["verdict"] == without["verdict"] ? same : worse);
  }
  CHECK(same > 30);
  CHECK(worse > 30);
}

}  // namespace planner::test::outside_stores_test
