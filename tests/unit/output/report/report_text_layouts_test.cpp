// The text report of other kinds of layouts: decentralized, long names, large, random.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <random>

#include "planner/output/report/report_formats.hpp"
#include "tests/support/report_fixture.hpp"

namespace planner::test::report_text_layouts_test {

using test::contains;
using test::lines_of;
using test::report_of;
using test::says;
using test::widest;

namespace {

report::Report decentralized() {
  std::vector<test::ZoneLine> zones;
  for (const std::string region : {"us.west", "us.east", "eu.north", "eu.south"})
    for (const std::string zone : {".az-1", ".az-3"}) zones.push_back({region + zone, 0, 1, 0, 10});
  return report_of(test::layout(zones));
}

}  // namespace

TEST_CASE("decentralized: no quorum, and a table of losses") {
  const std::string text = report::emit_report_text(decentralized());
  CHECK(says(text, "THE LOAD BALANCERS AND THE SERVICE HOSTS SURVIVE THE LOSS OF \"us\" OR \"eu\"."));
  CHECK(says(text, "any one zone works, 7 of 8 works, 70 of 80"));
  CHECK(says(text, "any one region works, 6 of 8 works, 60 of 80"));
  CHECK(says(text, "us or eu works, 4 of 8 works, 40 of 80"));
  CHECK(says(report::emit_details_text(decentralized()),
             "Each of the 8 zones with service hosts: a single load balancer. If it fails, 10 service hosts"));
  CHECK_FALSE(contains(text, "raft"));
  CHECK_FALSE(contains(text, "manager"));
  CHECK(widest(text) <= 80);
  CHECK(lines_of(text).size() <= 40);
}

TEST_CASE("decentralized: zones with one load balancer, two, a managed one, or none") {
  model::Cluster cluster =
      test::layout({{"r.a", 0, 1, 0, 3}, {"r.b", 0, 2, 0, 1}, {"r.c", 0, 0, 0, 2}, {"s.d", 0, 0, 0, 1}});
  for (model::Place& place : cluster.topology.places)
    if (place.id == "s") place.endpoint = "lb.example";
  const std::string text = report::emit_details_text(report_of(cluster));
  CHECK(says(text,
             "r.a: a single load balancer. If it fails, 3 service hosts there keep running in reserve: load balancers "
             "elsewhere send requests there when their own hosts fail."));
  CHECK(says(text, "r.c: no load balancer. Load balancers elsewhere"));
  CHECK_FALSE(says(text, "s.d: no load balancer"));
}

TEST_CASE("decentralized: nobody takes over from the only load balancer") {
  const std::string text =
      report::emit_details_text(report_of(test::layout({{"r.a", 0, 1, 0, 1}, {"r.b", 0, 0, 0, 2}})));
  CHECK(says(text, "LOSING r-a-loadbalancer-1 STOPS THE INGRESS: no load balancer is left"));
  CHECK(says(text,
             "r.a: a single load balancer. If it fails, 1 service host there keeps running, but no client reaches the "
             "zone."));
  CHECK(says(text,
             "r.b: no load balancer. Load balancers elsewhere send requests to these hosts only when their own hosts "
             "fail."));
}

TEST_CASE("long names get lines of their own, and the columns stay narrow") {
  const std::string name(32, 'n');
  model::Cluster cluster =
      test::layout({{name + "." + name + "." + name, 1, 0, 1}, {"b." + name + "." + name, 2, 0, 1}});
  const std::string text = report::emit_report_text(report_of(cluster,
                                                              "a-folder/with/a/path/that/is/longer/than/a/line/"
                                                              "of/the/page/could/ever/be/cluster.toml"));
  for (const std::string& line : lines_of(text))
    if (line.size() > 80 && !line.starts_with("  swarmplan "))
      CHECK(line.find(' ', line.find_first_not_of(' ')) == std::string::npos);
}

TEST_CASE("two hundred zones are folded, a hundred thousand nodes are reported at once") {
  std::vector<test::ZoneLine> zones;
  for (int i = 0; i < 200; ++i) zones.push_back({fmt::format("r{}.z{}", i / 4, i), i < 4 ? 20 : 1, 1, 498});
  const std::string text = report::emit_report_text(report_of(test::layout(zones)));
  CHECK(widest(text) <= 80);
  CHECK(lines_of(text).size() <= 45);
  std::vector<test::ZoneLine> two = {{"us.a", 50, 0, 1}, {"eu.a", 50, 0, 1}};
  CHECK(says(report::emit_details_text(report_of(test::layout(two))), "us-a-manager-50"));
}

TEST_CASE("every layout: 80 columns, no trailing blanks, deterministic, a correct verdict") {
  std::mt19937 random(11);
  const auto upto = [&](int most) { return static_cast<int>(random() % static_cast<unsigned>(most + 1)); };
  for (int round = 0; round < 40; ++round) {
    std::vector<test::ZoneLine> zones;
    for (int g = 0; g <= upto(2); ++g)
      for (int r = 0; r <= upto(1); ++r)
        for (int z = 0; z <= upto(2); ++z)
          zones.push_back({fmt::format("g{}.r{}.z{}", g, r, z), upto(3), upto(1), 1 + upto(3)});
    const report::Report report = report_of(test::layout(zones));
    const std::string text = report::emit_report_text(report);
    CHECK(text == report::emit_report_text(report).text());
    CHECK(widest(text) <= 80);
    for (const std::string& line : lines_of(text)) CHECK((line.empty() || line.back() != ' '));
    const std::vector<model::NodeIndex> managers = model::managers_of(report.facts.cluster.topology);
    const std::size_t all = report.facts.cluster.topology.nodes.size();
    bool stops = managers.size() == 1 || managers.size() == 2;
    for (const model::FailureDomain& domain : report.facts.cluster.topology.domains) {
      const std::vector<model::NodeIndex> dead = model::nodes_of(report.facts.cluster.topology, domain);
      const auto lost = std::count_if(managers.begin(), managers.end(), [&](model::NodeIndex node) {
        return std::binary_search(dead.begin(), dead.end(), node);
      });
      if (dead.size() < all && lost > 0 && managers.size() - static_cast<std::size_t>(lost) <= managers.size() / 2)
        stops = true;
    }
    CAPTURE(text);
    CHECK(says(text, "LOSES ITS QUORUM") == stops);
    CHECK(contains(text, "SURVIVE") == (!stops && !says(text, "LOSING ") && !managers.empty()));
  }
}

}  // namespace planner::test::report_text_layouts_test
