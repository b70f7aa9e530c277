// Which share of the users each region gets, and what it carries. All numbers can be checked by hand.
#include "planner/analysis/geodns/region_load.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>

#include "planner/analysis/geodns/region_load.hpp"
#include "planner/base/catalogue/countries.hpp"
#include "planner/base/catalogue/provinces.hpp"
#include "planner/commands/pipeline/plan.hpp"
#include "planner/commands/pipeline/resolve_name.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/input/layout/read_cluster.hpp"

namespace planner::test::region_load_test {
namespace {

model::Cluster cluster_of(const std::string& spec) {
  layout::Reading reading = layout::read_cluster(spec, "cluster.toml");
  REQUIRE_MESSAGE(reading.cluster, (reading.findings.empty() ? "" : reading.findings.front().message));
  return std::move(*reading.cluster);
}

const std::string three_regions = R"(
[fra]
location = { lat = 50.1, lon = 8.7 }
a = { managers = 1, workers = 2, loadbalancer = { count = 1, requests = 800 } }
[iad]
location = { lat = 39.0, lon = -77.5 }
a = { managers = 1, workers = 2, loadbalancer = { count = 2, requests = 300 } }
[sin]
location = { lat = 1.3, lon = 103.8 }
a = { managers = 1, workers = 1, loadbalancer = { count = 1, requests = 5000 } }
)";

geodns::LoadJudged judged(const model::Cluster& cluster) {
  return geodns::judge_load(cluster, geodns::make_decision_table(cluster), edges::judge_edges(cluster));
}

/// "iad 0.25, 0.75 without fra"
std::string words(const model::Cluster& cluster, const geodns::MostUsers& region) {
  return fmt::format("{} {:.2f}, {:.2f} without {}", cluster.topology.places[region.region].id, region.now, region.most,
                     region.lost);
}

std::string words(const model::Cluster& cluster, const geodns::Overload& overload) {
  return fmt::format("{} {} of {} without {}",
                     overload.region ? cluster.topology.places[*overload.region].id : "all workers", overload.requests,
                     overload.carried, overload.lost);
}

/// Two regions of one group, and one elsewhere.
const std::string two_groups = R"([eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { managers = 1, workers = 2, loadbalancer = { count = 1, requests = 620 } }
[eu.par]
location = { lat = 48.9, lon = 2.3 }
a = { managers = 1, workers = 2, loadbalancer = { count = 1, requests = 620 } }
[us.iad]
location = { lat = 39.0, lon = -77.5 }
a = { managers = 1, workers = 2, loadbalancer = { count = 1, requests = 620 } }
)";

std::string simulated(const std::string& spec, const std::string& lost) {
  const pipeline::WhatIfAnswer answer = pipeline::simulate(spec, "cluster.toml", {{lost}, {}, {}, {}}, "markdown");
  REQUIRE(answer.errors.empty());
  return answer.content;
}

}  // namespace

TEST_CASE("users are where the spec puts them; a country counts in its narrowest entry") {
  const model::Cluster cluster = cluster_of("[dns]\nusers = { DE = 6, europe = 3, US = 1 }\n" + three_regions);
  const std::vector<double> users = geodns::users_by_country(cluster);
  const std::vector<std::string_view> countries = catalogue::all_countries();
  REQUIRE(users.size() == countries.size());
  const auto of = [&](std::string_view country) {
    return users[static_cast<std::size_t>(std::ranges::find(countries, country) - countries.begin())];
  };
  CHECK(of("DE") == doctest::Approx(0.6));
  CHECK(of("US") == doctest::Approx(0.1));
  CHECK(of("CN") == 0);
  CHECK(of("GB") > of("FR"));
  CHECK(std::accumulate(users.begin(), users.end(), 0.0) == doctest::Approx(1));
}

TEST_CASE("without such an entry they are where people use the internet") {
  const model::Cluster cluster = cluster_of("[dns]\n" + three_regions);
  const geodns::LoadJudged load = judged(cluster);
  CHECK_FALSE(load.known);
  REQUIRE(load.regions.size() == 3);
  CHECK(load.regions[2].now > 0.4);  // China, Indonesia and most of India's neighbours are nearest to Singapore
  CHECK(load.regions[0].now + load.regions[1].now + load.regions[2].now == doctest::Approx(1));
}

TEST_CASE("after a loss the users of a region go to the next nearest, which may have too little") {
  const model::Cluster cluster = cluster_of(
      "[dns]\nrequests = 1000\nusers = { DE = 7, US = 3 }\n[defaults]\nworkers = { requests = 300 }\n" + three_regions);
  const geodns::LoadJudged load = judged(cluster);
  CHECK(load.known);
  REQUIRE(load.regions.size() == 2);
  CHECK(words(cluster, load.regions[0]) == "fra 0.70, 1.00 without iad");
  CHECK(words(cluster, load.regions[1]) == "iad 0.30, 1.00 without fra");
  REQUIRE(load.overloads.size() == 3);
  CHECK(words(cluster, load.overloads[0]) == "all workers 1000 of 900 without fra");
  CHECK(words(cluster, load.overloads[1]) == "fra 1000 of 800 without iad");
  CHECK(words(cluster, load.overloads[2]) == "iad 1000 of 600 without fra");
}

TEST_CASE("a load balancer with a larger weight is full first") {
  const model::Cluster cluster = cluster_of(R"([dns]
requests = 1000
[fra]
location = { lat = 50.1, lon = 8.7 }
a = { managers = 1, loadbalancer = [{ count = 1, requests = 900, weight = 1 }, { count = 1, requests = 900, weight = 9 }] }
)");
  const geodns::LoadJudged load = judged(cluster);
  CHECK(load.overloads.empty());  // 900 of 1000 go to the second one
  const failure::FailureReading lost = failure::read_failure(cluster.topology, {{"fra-a-loadbalancer-1"}, {}, {}});
  REQUIRE(lost.errors.empty());
  const geodns::Load after = geodns::load_after(cluster, lost.failure, {});
  REQUIRE(after.regions.size() == 1);
  CHECK(after.regions[0].balancers == 900);
}

TEST_CASE("what users send to an edge arrives at its home, and moves to the next home") {
  const std::string edge =
      "[pop.lis]\nkind = \"edge\"\nhome = [\"fra\", \"iad\"]\nlocation = { lat = 38.7, lon = -9.1 }\n"
      "a = { loadbalancer = 1 }\n";
  const model::Cluster cluster = cluster_of("[dns]\nrequests = 1000\nusers = { PT = 1 }\n" + three_regions + edge);
  const geodns::LoadJudged load = judged(cluster);
  std::vector<std::string> regions;
  for (const geodns::MostUsers& region : load.regions) regions.push_back(words(cluster, region));
  CHECK(regions == std::vector<std::string>{"fra 1.00, 1.00 without ", "iad 0.00, 1.00 without fra",
                                            "pop.lis 1.00, 1.00 without "});
  REQUIRE(load.overloads.size() == 2);
  CHECK(words(cluster, load.overloads[0]) == "fra 1000 of 800 without ");
  CHECK(words(cluster, load.overloads[1]) == "iad 1000 of 600 without fra");
}

TEST_CASE("a group of regions is lost as a whole, too") {
  const model::Cluster cluster = cluster_of("[dns]\nrequests = 900\nusers = { DE = 1, FR = 1, US = 1 }\n" + two_groups);
  const geodns::LoadJudged load = judged(cluster);
  REQUIRE(load.overloads.size() == 1);
  CHECK(words(cluster, load.overloads[0]) == "us.iad 900 of 620 without eu");
}

TEST_CASE("where no node is a worker, managers answer the requests") {
  const model::Cluster cluster = cluster_of(
      "[dns]\nrequests = 1000\n[fra]\nlocation = { lat = 50.1, lon = 8.7 }\n"
      "a = { managers = { count = 3, requests = 100 }, loadbalancer = { count = 1, requests = 2000 } }\n");
  const geodns::LoadJudged load = judged(cluster);
  REQUIRE(load.overloads.size() == 1);
  CHECK(words(cluster, load.overloads[0]) == "all workers 1000 of 300 without ");
}

TEST_CASE("machines that do not say what they carry are named") {
  const std::string spec = "[dns]\nrequests = 1000\nusers = { DE = 1, US = 1 }\n" + three_regions;
  const model::Cluster cluster = cluster_of(spec + "b = { loadbalancer = 1 }\n");  // in sin, which gets no users
  const geodns::UnstatedLoad unstated = geodns::find_unstated_load(cluster, judged(cluster));
  CHECK(unstated.hosts);
  CHECK(unstated.regions.empty());
  std::string less = spec;
  less.replace(less.find(", requests = 300"), 16, "");
  const model::Cluster without = cluster_of(less);
  CHECK(model::place_ids(without.topology, geodns::find_unstated_load(without, judged(without)).regions) ==
        std::vector<std::string>{"iad"});
  const std::string report = pipeline::print(less, "cluster.toml", "report-markdown-details").content;
  CHECK(report.find("load balancers of iad and the workers") != std::string::npos);
  const auto json = nlohmann::json::parse(pipeline::print(less, "cluster.toml", "report-json").content);
  CHECK(json["load"]["judged"] == true);
  CHECK(json["load"]["not_judged"] == nlohmann::json{{"balancers", {"iad"}}, {"hosts", true}});
}

TEST_CASE("parts of a country count where octodns.yaml, the only file for DNS, sends them") {
  const std::string regions = R"(users = { US = 1 }
[iad]
location = { lat = 39.0, lon = -77.5 }
a = { nodes = [{ hostname = "i", role = "loadbalancer", address = "10.9.0.1", public = "198.51.100.1" }] }
[lax]
location = { lat = 34.0, lon = -118.2 }
a = { nodes = [{ hostname = "l", role = "loadbalancer", address = "10.9.0.2", public = "198.51.100.2" }] }
)";
  const std::string divided = "[dns]\nzone = \"cdn.example\"\nproviders = [\"octodns\"]\n" + regions;
  const std::string yaml = pipeline::print(divided, "cluster.toml", "octodns-yaml").content;
  double west = 0, all = 0;
  for (const catalogue::Province& state : catalogue::all_provinces()) {
    if (state.country != "US") continue;
    all += state.thousands;
    if (yaml.find(fmt::format("- NA-US-{}\n", state.code)) != std::string::npos) west += state.thousands;
  }
  REQUIRE(west > 0);
  const model::Cluster cluster = cluster_of(divided);
  const geodns::LoadJudged load = judged(cluster);
  REQUIRE(load.regions.size() == 2);
  CHECK(load.regions[0].now == doctest::Approx(1 - west / all));
  CHECK(load.regions[1].now == doctest::Approx(west / all));
  CHECK(load.regions[1].most == doctest::Approx(1));
  const model::Cluster whole = cluster_of("[dns]\nproviders = [\"octodns\", \"gdnsd\"]\n" + regions);
  CHECK(judged(whole).regions[0].now == doctest::Approx(1));
}

TEST_CASE("a simulation names overloaded workers though DNS does not change, and users whom nobody answers") {
  const std::string workers =
      "[dns]\nrequests = 1000\nusers = { DE = 1, FR = 1, US = 1 }\n[defaults]\nworkers = { requests = 400 }\n" +
      two_groups;
  CHECK(simulated(workers, "eu:worker").find("the Swarm's workers get 1000 requests per second and can handle 800") !=
        std::string::npos);
  CHECK(simulated(workers, "eu-fra-a-worker-1").find("OVERLOADED") == std::string::npos);
  const std::string kept =
      "[dns]\nrequests = 1000\nusers = { DE = 1 }\n[residency]\ndata = [\"eu\"]\nusers = [\"DE\"]\n" + two_groups;
  CHECK(simulated(kept, "eu").find("100 % get no answer") != std::string::npos);
}

TEST_CASE("a region that an override puts first is not compared with nearer ones") {
  const auto from = [](const std::string& country) {
    return pipeline::resolve_name("[dns]\n[dns.overrides]\nFR = [\"us\"]\n" + two_groups, "cluster.toml", {country}, {},
                                  "text")
        .content;
  };
  CHECK(from("FR").find("us.iad") != std::string::npos);
  CHECK(from("FR").find("hardly farther") == std::string::npos);
}

TEST_CASE("the judgement of each loss is that of simulating it") {
  const model::Cluster cluster =
      cluster_of("[dns]\nrequests = 1000000\n[defaults]\nworkers = { requests = 9 }\n" + three_regions +
                 "[pop.nrt]\nkind = \"edge\"\nhome = [\"sin\", \"iad\"]\nlocation = { lat = "
                 "35.7, lon = 139.8 }\na = { loadbalancer = 1 }\n");
  const geodns::LoadJudged load = judged(cluster);
  std::map<std::string, double> most;
  for (const model::FailureDomain& domain : cluster.topology.domains) {
    const failure::FailureReading lost = failure::read_failure(cluster.topology, {{domain.id}, {}, {}});
    REQUIRE(lost.errors.empty());
    const geodns::Load after = geodns::load_after(cluster, lost.failure, edges::edges_after(cluster, lost.failure));
    for (const geodns::RegionLoad& region : after.regions) {
      double& known = most[cluster.topology.places[region.region].id];
      known = std::max(known, region.users);
    }
  }
  REQUIRE(load.regions.size() == 4);
  for (const geodns::MostUsers& region : load.regions)
    CHECK(region.most == doctest::Approx(most[cluster.topology.places[region.region].id]));
}

}  // namespace planner::test::region_load_test
