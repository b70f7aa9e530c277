// Prints reports of all kinds of layouts as one JSON array, the input of report_schema_test.py.
#include <iostream>

#include "planner/output/report/report_formats.hpp"
#include "tests/support/report_fixture.hpp"

using namespace planner;

namespace {

report::Report with_everything() {
  model::Cluster cluster = test::documents_layout();
  test::declare_domain(cluster, "provider", "provider.x", {"us.west.az-1", "eu.north"});
  cluster.goals.survive = {
      {{{"zone", 2}}, false, {}}, {{{"group", 1}}, false, {}}, {{{"zone", 1}, {"node", 1}}, true, {}}};
  cluster.goals.max_managers = model::MaxManagers{7, {}};
  cluster.written.dns = true;
  report::Report report = test::report_of(std::move(cluster));
  report.findings = {
      {"manager-count-even", text::Severity::warning, "12 managers", "a.toml", {3, 4, 1}, "us", "drop one"}};
  report.facts.quorum->levels[1].cut_sets.count = {"123456789012345678901234567890", true};
  report.facts.quorum->levels[2].cut_sets.count = {"1000000", false};
  return report;
}

/// Every report section that needs figures in the spec.
report::Report with_figures() {
  return *pipeline::assess(R"([goals]
survive = { region = 1 }
commit_latency = "50ms"
downtime = "5m"
[availability]
region = { mtbf = "5y", mttr = "6h" }
zone = { p = 1e-4 }
node = { mtbf = "180d", mttr = "2h" }
[hub]
a = { managers = 1 }
[ams]
a = { managers = 2, workers = 2 }
[lon]
a = { managers = 2, workers = 2 }
[[links]]
from = "hub"
to = ["ams", "lon"]
rtt_ms = [7, 84]
p = 1e-3
)",
                           "figures.toml", {}, {.within = 2})
              .report;
}

/// Edges with a dark one, one with a single way, and names.
report::Report with_edges() {
  return *pipeline::assess(R"([dns]
zone = "cdn.example"
[goals]
edges = { region = 1 }
[fra]
a = { managers = 1, loadbalancer = 1, workers = 1 }
[iad]
a = { managers = 1, loadbalancer = 1, workers = 1 }
[sin]
a = { managers = 1 }
[pop.ams]
kind = "edge"
home = ["fra", "iad"]
a = { loadbalancer = 1 }
[pop.lhr]
kind = "edge"
home = ["fra"]
a = { loadbalancer = 1 }
[pop.hkg]
kind = "edge"
home = ["sin"]
a = { loadbalancer = 1 }
[latency]
"pop.ams" = { fra = 7, iad = 95 }
)",
                           "edges.toml", {}, {})
              .report;
}

/// A running Swarm with a manager down, and a node without a place.
report::Report running_swarm() {
  return *pipeline::assess(R"([
{"ID":"a","Spec":{"Labels":{"zone":"1"}},"Description":{"Hostname":"a"},"ManagerStatus":{"Reachability":"reachable"}},
{"ID":"b","Spec":{"Labels":{"zone":"2"}},"Description":{"Hostname":"b"},"ManagerStatus":{"Reachability":"reachable"}},
{"ID":"c","Spec":{"Labels":{}},"Description":{"Hostname":"c"},"ManagerStatus":{"Reachability":"unreachable"}}
])",
                           "nodes.json", {}, {})
              .report;
}

report::Report decentralized() {
  return test::report_of(
      test::layout({{"us.west.a", 0, 1, 0, 10}, {"eu.north.a", 0, 2, 0, 5}, {"eu.north.b", 0, 0, 0, 5}}));
}

}  // namespace

int main() {
  const report::Report reports[] = {
      with_everything(),
      decentralized(),
      test::report_of(test::documents_layout()),
      test::report_of(test::layout({{"r.a", 0, 1, 1}})),
      test::report_of(test::layout({{"r.a", 1, 0, 0}})),
      test::report_of(test::layout({{"r.a", 2, 0, 1}, {"r.b", 1, 0, 1}})),
      running_swarm(),
      with_edges(),
      with_figures(),
  };
  for (std::size_t i = 0; i < std::size(reports); ++i)
    std::cout << (i == 0 ? "[" : ",") << report::emit_report_json(reports[i]).text();
  std::cout << "]\n";
}
