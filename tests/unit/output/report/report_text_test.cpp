#include <doctest/doctest.h>
#include <fmt/format.h>

#include "planner/output/report/report_formats.hpp"
#include "planner/output/report/story/story.hpp"
#include "tests/support/report_fixture.hpp"

namespace planner::test::report_text_test {

using test::contains;
using test::lines_of;
using test::report_of;
using test::says;
using test::widest;

namespace {

text::Finding finding(text::Severity severity, const std::string& rule, const std::string& message) {
  return {rule, severity, message, "cluster.toml", {}, "", ""};
}

report::Report documents() {
  model::Cluster cluster = test::documents_layout();
  cluster.name = "centralized";
  report::Report report = report_of(std::move(cluster), "examples/documents/centralized.toml");
  report.findings = {finding(text::Severity::warning, "manager-count-even", "12"),
                     finding(text::Severity::warning, "manager-count-high",
                             "12 managers, Docker recommends at most 7: every write waits for a majority of them"),
                     finding(text::Severity::warning, "quorum-lost-with-domain", "us"),
                     finding(text::Severity::warning, "quorum-lost-with-domain", "eu"),
                     finding(text::Severity::info, "two-sites-only", "us, eu")};
  return report;
}

std::string details(const std::vector<test::ZoneLine>& zones) {
  return report::emit_details_text(report_of(test::layout(zones)));
}

}  // namespace

TEST_CASE("the documents' layout fits a screen, with findings and unjudged parts") {
  const std::string text = report::emit_report_text(documents());
  CHECK(widest(text) <= 80);
  CHECK(lines_of(text).size() <= 40);
  CHECK(text.back() == '\n');
}

TEST_CASE("the documents' layout: the verdict, the table, what to change, what was not checked") {
  const std::string text = report::emit_report_text(documents());
  CAPTURE(text);
  const std::vector<std::string> lines = lines_of(text);
  CHECK(lines[0] == "centralized                                  examples/documents/centralized.toml");
  CHECK(lines[2] == "THE SWARM LOSES ITS QUORUM IF \"us\" OR \"eu\" FAILS: 6 of 12 managers are left, and");
  CHECK(lines[3] == "7 are needed. The Swarm survives the loss of any one region or any two zones.");
  CHECK(says(text, "any one zone ok, at least 10 of 12 works, 7 of 8"));
  CHECK(says(text, "any two zones ok, at least 8 of 12 works, 6 of 8"));
  CHECK(says(text, "any three zones NO QUORUM in 4 of 56 cases works, 5 of 8"));
  CHECK(says(text, "any one region ok, 9 of 12 works, 6 of 8"));
  CHECK(says(text, "any two regions NO QUORUM, 6 of 12 works, 4 of 8"));
  CHECK(says(text, "us or eu NO QUORUM, 6 of 12 works, 4 of 8"));
  CHECK(says(report::emit_details_text(documents()), "Two groups are never enough"));
  CHECK(says(text, "Run 7 managers: 3 in \"eu\", 3 in \"us\" and 1 at a new site"));
  CHECK(says(text, "Not checked: services, data, links, latency, failure rates and capacity."));
}

TEST_CASE("the table of losses has a fate for each cell") {
  const report::Story story = report::report_story(documents(), report::Length::page);
  const auto section = std::ranges::find(story.sections, report::Purpose::losses, &report::Section::purpose);
  REQUIRE(section != story.sections.end());
  const auto& table = std::get<report::Table>(section->blocks.front());
  REQUIRE(table.fates.size() == table.rows.size());
  CHECK(table.fates.front() == std::vector{application::State::works, application::State::works});
  CHECK(table.fates[3] == std::vector{application::State::may_stop, application::State::works});
  CHECK(table.fates.back() == std::vector{application::State::stops, application::State::works});
}

TEST_CASE("the documents' layout in detail: the figures, and what to do, with host names") {
  const std::string text = report::emit_details_text(documents());
  CAPTURE(text);
  CHECK(says(text, "The layout has 2 groups, 4 regions, 8 zones and 100 nodes."));
  CHECK(says(text, "The Swarm has 12 managers and needs 7, so 5 may be down. 11 managers would tolerate as many."));
  CHECK(says(text,
             "The Swarm loses its quorum if any of these sets of three zones fails: "
             "eu.north.az-3, eu.south.az-1 and us.east.az-1;"));
  CHECK(says(text, "If the network between \"us\" and \"eu\" is partitioned, neither side keeps the quorum."));
  CHECK(contains(text, "`docker node ls` on a manager says: The swarm does not have a leader."));
  CHECK(says(text,
             "One more manager is enough. Start any one of these, or make it reachable again: "
             "us: us-west-az-1-manager-1 us-west-az-3-manager-1 us-west-az-3-manager-2 us-east-az-1-manager-1 "
             "us-east-az-1-manager-2 us-east-az-3-manager-1 eu: eu-north-az-1-manager-1"));
  CHECK(says(text,
             "2. Only if all six are lost permanently, on ONE of the remaining managers: "
             "docker swarm init --force-new-cluster --advertise-addr ITS-IP:2377 "
             "Without \"us\", run it on eu-north-az-1-manager-1. Without \"eu\", run it on us-west-az-1-manager-1. "
             "Switch the lost managers off first"));
  CHECK(says(text, "Then `docker info` on the other five must say Swarm: active."));
}

TEST_CASE("errors that the verdict omits are among the changes, other findings are only counted") {
  report::Report report = documents();
  CHECK(
      says(report::emit_details_text(report), "4 warnings, 1 info swarmplan lint examples/documents/centralized.toml"));
  for (int i = 0; i < 30; ++i) report.findings.push_back(finding(text::Severity::info, "region-single-zone", "r"));
  report.findings.push_back(finding(text::Severity::error, "label-missing", "no node carries zone"));
  const std::string text = report::emit_report_text(report);
  CHECK(says(text, "3. Error label-missing: no node carries zone."));
  CHECK(contains(text, "; 1 error, 4 warnings.\n"));
  CHECK_FALSE(contains(text, "region-single-zone"));
}

TEST_CASE("the command has the addresses of the spec, each with its host") {
  report::Report report = documents();
  for (const model::NodeIndex i : report.facts.cluster.topology.nodes.indices())
    report.facts.cluster.topology.nodes[i].address = fmt::format("10.0.0.{}", i.value());
  const std::string text = report::emit_details_text(report);
  CHECK_FALSE(contains(text, "ITS-IP"));
  CHECK(says(text,
             "Without \"us\", on eu-north-az-1-manager-1: docker swarm init --force-new-cluster --advertise-addr "
             "10.0.0.50:2377"));
  CHECK(says(text,
             "Without \"eu\", on us-west-az-1-manager-1: docker swarm init --force-new-cluster --advertise-addr "
             "10.0.0.0:2377"));
  CHECK(widest(text) <= 80);
}

TEST_CASE("a zone-safe layout: what may fail, the spare, and the effect of a second loss") {
  const std::string text = details({{"west.az-1", 3, 0, 4}, {"west.az-2", 2, 0, 4}, {"west.az-3", 2, 0, 4}});
  CAPTURE(text);
  CHECK(says(text, "THE SWARM SURVIVES THE LOSS OF ANY ONE ZONE. Only the nodes were checked"));
  CHECK(says(text, "any one zone ok, at least 4 of 7 any two zones NO QUORUM, 2 or 3 of 7"));
  CHECK(says(text, "After the loss of west.az-1, the quorum is lost if one more manager fails."));
  CHECK(says(text, "All nodes are in the region west: losing it stops everything."));
  CHECK(says(text, "If a zone is down Do not restart, drain or upgrade any manager until it is back."));
  CHECK(says(text, "until there are 7 managers again"));
  CHECK(says(text, "If a second zone fails and the quorum is lost"));
  CHECK(says(text, "Start managers until 4 are up."));
  CHECK(says(text, "under [network], or the loss of west.az-1 may also restart tasks on healthy nodes."));
}

TEST_CASE("Docker's own table is zone-safe, with its spare") {
  struct Example {
    std::vector<int> managers;
    std::string after;
  };
  for (const Example& example :
       {Example{{1, 1, 1}, "After the loss of one zone, the quorum is lost if one more manager fails."},
        Example{{2, 2, 1}, "After the loss of r.a or r.b, the quorum is lost if one more manager fails."},
        Example{{3, 2, 2}, "After the loss of r.a, the quorum is lost if one more manager fails."},
        Example{{3, 3, 3}, "After the loss of one zone, the quorum survives the failure of 1 more manager."}}) {
    const std::string text = details(
        {{"r.a", example.managers[0], 0, 1}, {"r.b", example.managers[1], 0, 1}, {"r.c", example.managers[2], 0, 1}});
    CHECK(contains(text, "SURVIVES THE LOSS OF ANY ONE ZONE."));
    CHECK(says(text, example.after));
  }
}

TEST_CASE("with two places, the other may still have a leader: do not force a new cluster while it may run") {
  const std::string text = details({{"home.pve1", 2, 0, 1}, {"home.pve2", 1, 0, 1}});
  CHECK(says(text, "THE SWARM LOSES ITS QUORUM IF home.pve1 FAILS: 1 of 3 managers is left, and 2 are needed."));
  CHECK(says(text, "between home.pve1 and home.pve2 is partitioned, home.pve1 keeps the quorum."));
  CHECK(says(text, "Never do this while home.pve1 may still run"));
  CHECK(says(text, "Move one manager from home.pve1 to a new site"));
}

TEST_CASE("one manager, two managers, none") {
  const std::string one = details({{"r.a", 1, 0, 1}, {"r.b", 0, 0, 2}});
  CHECK(contains(one, "THE SWARM LOSES ITS QUORUM IF r-a-manager-1 FAILS: it has only one manager.\n"));
  CHECK(says(one, "If r-a-manager-1 is lost permanently, no manager is left: restore a backup"));
  CHECK_FALSE(contains(one, "--force-new-cluster"));
  CHECK_FALSE(says(one.substr(0, one.find("What to change")), "survive"));
  const std::string two = details({{"r.a", 1, 0, 1}, {"r.b", 1, 0, 1}});
  CHECK(says(two,
             "THE SWARM LOSES ITS QUORUM IF r-a-manager-1 OR r-b-manager-1 FAILS: "
             "1 of 2 managers is left, and 2 are needed."));
  CHECK(says(two, "1 manager would tolerate as many."));
  CHECK(says(two, "Only if it is lost permanently, on the other: docker swarm init"));
  const std::string none = details({{"r.a", 0, 1, 1}, {"r.b", 0, 0, 1}, {"r.c", 0, 0, 1}});
  CHECK(contains(none, "NO MANAGERS, SO NO SWARM"));
  CHECK(says(none, "Run 3 managers: 1 in r.a, 1 in r.b and 1 in r.c;"));
}

TEST_CASE("one node and one zone are not reported as surviving") {
  CHECK(lines_of(details({{"r.a", 1, 0, 0}}))[2] == "LOSING r-a-manager-1 STOPS EVERYTHING: it is the only node.");
  CHECK(lines_of(details({{"r.a", 3, 0, 2}}))[2] == "LOSING r.a STOPS EVERYTHING: all nodes are in this zone.");
}

TEST_CASE("losing a place with all managers leaves none to recover with") {
  const std::string text = details({{"eu.a", 5, 0, 2}, {"us.a", 0, 0, 2}, {"ap.a", 0, 0, 2}});
  CHECK(says(text, "THE SWARM LOSES ITS QUORUM IF eu.a FAILS: 0 of 5 managers are left, and 3 are needed."));
  CHECK(says(text, "3 more managers are enough. Start any three of these, or make them reachable again: eu: eu-a-"));
  CHECK(says(text, "If eu is lost permanently, no manager is left"));
  CHECK(says(text, "Move 3 managers from eu.a: 2 to ap.a and 1 to us.a"));
}

TEST_CASE("declared domains: reported by name, missed goals first, met goals last") {
  model::Cluster cluster = test::layout({{"eu.fsn", 1, 0, 2}, {"eu.nbg", 1, 0, 2}, {"eu.gra", 1, 0, 2}});
  test::declare_domain(cluster, "provider", "provider.hetzner", {"eu.fsn", "eu.nbg"});
  test::declare_domain(cluster, "provider", "provider.ovh", {"eu.gra"});
  cluster.goals.survive = {
      {{{"zone", 1}}, false, {}}, {{{"provider", 1}}, false, {}}, {{{"zone", 1}, {"node", 1}}, true, {}}};
  cluster.goals.max_managers = model::MaxManagers{3, {}};
  const std::string text = report::emit_details_text(report_of(cluster));
  CAPTURE(text);
  CHECK(says(text, "THE SWARM LOSES ITS QUORUM IF provider.hetzner FAILS: 1 of 3 managers is left, and 2 are needed."));
  CHECK(says(text, "GOAL MISSED: survive the loss of 1 provider. Without provider.hetzner, 1 of 3 managers is left"));
  CHECK(says(text, "GOAL MISSED: survive the loss of 1 zone and 1 node together. Without eu."));
  CHECK(says(text, "Goals met: survive the loss of 1 zone; at most 3 managers."));
  CHECK(says(text, "provider.hetzner NO QUORUM, 1 of 3 provider.ovh ok, 2 of 3"));
  // Moving a manager to ovh would make ovh a single point of failure.
  CHECK(says(text, "Two providers are never enough"));
  CHECK(says(text, "Move one manager from eu.nbg to a new site"));
  CHECK(text.find("GOAL MISSED") < text.find("if you lose"));
}

TEST_CASE("a goal whose check hit a limit is neither met nor missed") {
  report::Report report = documents();
  report.facts.cluster.goals.survive = {{{{"zone", 2}}, false, {}}};
  report.facts.quorum->goals = {quorum::GoalQuorum{true, {}, 8, false}};
  const std::string text = report::emit_report_text(report);
  CHECK(says(text, "GOAL NOT CHECKED: survive the loss of 2 zones"));
  CHECK_FALSE(says(text, " MET"));
}

TEST_CASE("control characters in names are displayed, not executed") {
  report::Report report = documents();
  report.facts.cluster.name = "x\x1b]0;owned\x07";
  report.facts.file = "a\nb\x1b[2J.toml";
  report.findings.push_back(finding(text::Severity::error, "label-missing", "bad \x1b[31m\n label"));
  const std::string text = report::emit_report_text(report);
  for (const char c : text) CHECK((c == '\n' || (c >= ' ' && c <= '~')));
  CHECK(contains(text, "x<U+001B>]0;owned<U+0007>"));
  CHECK(contains(text, "a<U+000A>b<U+001B>[2J.toml"));
}

TEST_CASE("a wide table wraps its cells, and on a narrow page has a line for each") {
  const report::Table table{{"loss", "managers", "services"}, {{"zone", "ok, at least 6 of 7", "a STOPS, b may stop"}}};
  report::Story story{"shop", "", "", {{"", {table}}}, 40};
  CHECK(
      contains(report::story_text(story), "  zone  ok,              a STOPS,\n        at least 6 of 7  b may stop\n"));
  story.columns = 20;
  CHECK(says(report::story_text(story), "loss zone managers: ok, at least 6 of 7 services: a STOPS, b may stop"));
}

}  // namespace planner::test::report_text_test
