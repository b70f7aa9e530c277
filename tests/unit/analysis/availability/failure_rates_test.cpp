// These tests check what the availability counts and leaves out, and how goals and rates may be written.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::failure_rates_test {
namespace {

const std::string kWeb = "  web: {image: shop/web:1, deploy: {replicas: 3}}\n";
const std::string kNodeRate = "[availability]\nnode = { mtbf = '1y', mttr = '2h' }\n";

double minutes_of(const std::string& id, const Names& files = {"cluster.toml"}) {
  const nlohmann::json application = GivenStack::application(files);
  for (const nlohmann::json& part : application.at("availability").at("by_part"))
    if (part.at("id") == id) return part.at("minutes_per_year");
  return 0;
}

TEST_CASE("the sentence with the figure names each level without a rate, the storage and the outside services") {
  const GivenStack given("  web: {image: shop/web:1, volumes: ['/mnt/nfs/a:/a'], environment: [DB_HOST=db.example]}\n",
                         kNodeRate);
  CHECK(has(GivenStack::words({"report", "cluster.toml"}),
            "a year, which leaves out failures of the region fra, whole zones, the shared storage (/mnt/nfs) and "
            "outside services (such as db.example), as well as bad deploys"));
}

TEST_CASE("each shared storage counts once with its rate, however many services use it") {
  const GivenStack given(R"(  web: {image: shop/web:1, volumes: ['/mnt/nfs/a:/a', '/mnt/cephfs/b:/b']}
  api: {image: shop/api:1, volumes: ['/mnt/nfs/c:/c']}
  spare: {image: shop/spare:1, volumes: ['/mnt/glusterfs/d:/d'], deploy: {labels: [swarmplan.optional=true]}}
)",
                         "[goals]\navailability = 99.9\n[availability]\nshared_storage = { p = 0.001 }\n");
  CHECK(GivenStack::application({"cluster.toml"})["availability"]["percent"].get<double>() ==
        doctest::Approx(100 * 0.999 * 0.999).epsilon(1e-9));
  CHECK(has(GivenStack::words({"lint", "cluster.toml"}), "use shared storage that fails less often"));
}

TEST_CASE("lint of a stack file beside a spec knows the engine, as the report does") {
  const GivenStack given("  web: {image: shop/web:1, healthcheck: {test: 'true', interval: 30m, start_period: 1m}}\n");
  for (const std::string engine : {"20.10", "28.5"}) {
    CAPTURE(engine);
    given.folder.write("nodes.toml", fmt::format("[cluster]\nengine = '{}'\n[goals]\navailability = 99.998\n{}[fra]\n"
                                                 "a = {{ managers = 3, workers = 2 }}\n",
                                                 engine, kNodeRate));
    // Only old engines wait a whole interval for the first check.
    const bool is_missed = engine == "20.10";
    CHECK((GivenStack::application({"nodes.toml", "stack.yml"})["availability"]["percent"] < 99.998) == is_missed);
    CHECK(has(GivenStack::words({"lint", "nodes.toml", "stack.yml"}), "availability-goal-missed") == is_missed);
  }
}

TEST_CASE("a recipe counts with its measured pauses and a margin, unless its timeouts are changed") {
  for (const auto& [recipe, quorum, seconds] :
       {std::tuple<std::string, std::string, double>{"postgres", "db-member", 31 + 11 + 11},
        {"mariadb", "db-member", 8 + 8 + 8},
        {"redis", "redis-member", 8 + 1 + 1}}) {
    const GivenStack given(kWeb, fmt::format("[availability]\nnode = {{ mtbf = '1y', mttr = '5m' }}\n[cluster.labels]\n"
                                             "'{0}=1' = ['a1']\n'{0}=2' = ['b1']\n'{0}=3' = ['c1']\n",
                                             quorum));
    REQUIRE(run({"init", "--recipe", recipe, "out"}).code == 0);
    const Names files{"cluster.toml", "out/stack.yml"};
    const std::string id = GivenStack::part(GivenStack::application(files), quorum + "1").at("member_of");
    const double expected = 1.5 * seconds;
    CHECK(60 * minutes_of(id, files) == doctest::Approx(expected).epsilon(0.01));
    if (recipe != "postgres") continue;
    std::string stack = read_file("out/stack.yml");
    given.folder.write("out/stack.yml", stack.insert(stack.find("ttl: 20") + 7, "0"));
    CHECK(minutes_of(id, files) == doctest::Approx(2).epsilon(0.01));
  }
}

TEST_CASE("a failover counts no longer than the outage, and only where the primary is") {
  for (const char* failover : {"automatic", "manual"}) {
    const GivenStack given(kWeb,
                           fmt::format("[availability]\nzone = {{ mtbf = '30d', mttr = '90s' }}\n"
                                       "[database]\nengine = 'postgresql'\nregions = ['a', 'b']\nfailover = '{}'\n",
                                       failover));
    CHECK(minutes_of("database") == doctest::Approx(365.0 / 30 * 1.5).epsilon(0.001));
  }
}

TEST_CASE("a restart counts no longer than the outage, but a restart delay counts on any node") {
  for (const char* where : {"", "node.hostname == a1"})
    for (const int minutes : {0, 10}) {
      const GivenStack given(fmt::format("  web: {{image: shop/web:1, deploy: {{placement: {{constraints: [{}]}}, "
                                         "restart_policy: {{delay: {}m}}}}}}\n",
                                         where, minutes),
                             "[availability]\nzone = { mtbf = '30d', mttr = '1m' }\n");
      CHECK(minutes_of("web") == doctest::Approx(365.0 / 30 * std::max(1, minutes)).epsilon(0.001));
    }
}

TEST_CASE("a goal or a rate in another form is refused with the value to write") {
  const auto expect = [](const std::string& lines, int code, const std::string& fix) {
    const GivenStack given(kWeb, lines + "\n");
    const Outcome linted = run({"lint", "cluster.toml"});
    INFO(lines, linted.out, linted.err);
    CHECK(linted.code == code);
    CHECK(has(linted.out + linted.err, fix));
  };
  for (const std::string typed : {"99.9%", "99.9 %", "99,9", "'99,9 %'", "'99.9'", "999", "'three nines'", "0,999"})
    expect("[goals]\navailability = " + typed, 2, "write 99.9\n");
  expect("[goals]\navailability = 5", 2, "did you mean 99.999?");
  for (const std::string typed : {"0,001", "0.1%", "'0.1 %'", "99.9", "99.9%"})
    expect("[availability]\nnode = { p = " + typed + " }", 2, "write 0.001\n");
  expect("[availability]\nnode = { mtbf = '6 months', mttr = '2h' }", 2, R"(write "180d")");
  expect("[availability]\nnode = { mtbf = '1y', mttr = '1,5 hours' }", 2, R"(write "1.5h")");
  expect("[availability]\nnode = { mtbf = '6m', mttr = '2h' }", 1, R"(write mtbf = "180d")");
  expect("[availability]\nnode = { mtbf = '30m', mttr = '1y' }", 1, "swap the two values");
  expect("[availability]\nnode = '99.9%'", 2, "write { p = 0.001 }");
  expect("[availability]\nnode = { mtbf = '1y', mttr = '30M' }", 2, R"(write "30m")");
  expect("[availability]\nnode = { p = 0.999 }", 1, "write p = 0.001");
}

}  // namespace
}  // namespace cli::test::failure_rates_test
