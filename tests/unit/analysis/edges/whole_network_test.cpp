// Regions, an edge, DNS and residency together, as the commands answer.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "tests/support/outcome.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::whole_network_test {
namespace {

using cli::test::run;

/// Three regions and an edge whose only home is eu.fra; ends inside [dns].
std::string network(std::string_view more = "", std::string_view public_of_fra = R"(, public = "198.51.100.1")") {
  return fmt::format(R"([eu.fra]
location = {{ lat = 50.1, lon = 8.7 }}
a = {{ managers = 1, workers = 1, nodes = [{{ hostname = "fra", role = "loadbalancer", address = "10.9.0.1"{} }}] }}
[eu.par]
location = {{ lat = 48.9, lon = 2.3 }}
a = {{ managers = 1, workers = 1, nodes = [{{ hostname = "par", role = "loadbalancer", public = "198.51.100.2" }}] }}
[us.nyc]
location = {{ lat = 40.7, lon = -74.0 }}
a = {{ managers = 1, workers = 1, nodes = [{{ hostname = "nyc", role = "loadbalancer", public = "198.51.100.3" }}] }}
[pop.lon]
location = {{ lat = 51.5, lon = -0.1 }}
kind = "edge"
home = ["eu.fra"]
a = {{ nodes = [{{ hostname = "lon", role = "loadbalancer", public = "198.51.100.4" }}] }}
[services.api]
image = "registry.example/api:1"
replicas = 3
spread = ["region"]
ports = ["80:80"]
[dns]
zone = "cdn.example"
{})",
                     public_of_fra, more);
}

nlohmann::json answer_to(std::vector<std::string> arguments, const std::string& spec) {
  arguments.insert(arguments.end(), {"-", "--format", "json"});
  const cli::test::Outcome outcome = run(arguments, spec);
  REQUIRE_MESSAGE(outcome.code < 2, outcome.err);
  return nlohmann::json::parse(outcome.out);
}

TEST_CASE("DNS drops an edge without a home only if the health check asks for a path") {
  const std::vector<std::string> question{"dns", "resolve", "--from", "GB", "--down", "eu.fra"};
  const std::string with_path = network("check = { path = \"/health\", port = 80 }\n");
  CHECK(answer_to(question, network())["answers"][0]["place"] == "pop.lon");
  CHECK(only(judge_spec(network()), "dark-edge-in-dns").size() == 1);
  CHECK(answer_to(question, with_path)["answers"][0]["place"] == "eu.par");
  CHECK(only(judge_spec(with_path), "dark-edge-in-dns").empty());
}

TEST_CASE("Bunny drops an edge without a home only by its check of port 80") {
  const std::vector<std::string> question{"dns", "resolve", "--from", "GB", "--down", "eu.fra"};
  const std::string on_443 = "check = { path = \"/health\", port = 443 }\n", bunny = "providers = \"bunny\"\n";
  const nlohmann::json pinged = answer_to(question, network(bunny + on_443));
  CHECK(pinged["answers"][0]["place"] == "pop.lon");
  CHECK(pinged["check_differs"].contains("bunny"));
  CHECK(only(judge_spec(network(bunny + on_443)), "dark-edge-in-dns").size() == 1);
  CHECK(answer_to(question, network(bunny))["answers"][0]["place"] == "eu.par");  // port 80 is the published one
  CHECK(only(judge_spec(network(bunny)), "dark-edge-in-dns").empty());
  const nlohmann::json all = answer_to(question, network(on_443))["serves_by_provider"];
  CHECK(all["gdnsd"] == "eu.par");
  CHECK(all["bunny"] == "pop.lon");
}

TEST_CASE("an edge that gets clients and no configuration is a finding and a step") {
  const std::vector<text::Finding> found = only(judge_spec(network()), "edge-not-configured");
  REQUIRE(found.size() == 1);
  CHECK(found[0].place == "pop.lon");
  const cli::test::TemporaryFolder folder;
  REQUIRE(run({"plan", "-", "-o", folder.file("plan")}, network()).code == 0);
  CHECK_FALSE(std::filesystem::exists(folder.path / "plan/haproxy.sh"));
  const std::string next = read_file(folder.path / "plan/NEXT.md");
  CHECK(next.find("Configure the load balancers of the edges") < next.find("## Send clients"));
}

TEST_CASE("with a task in each of three regions, two of three requests leave their region") {
  const nlohmann::json report = answer_to({"report"}, network());
  CHECK(report["mesh"][0]["leaves_region"].get<double>() == doctest::Approx(2.0 / 3));
  for (const nlohmann::json& endpoint : report["endpoints"]) CHECK(endpoint["runs_in"].size() == 3);
}

TEST_CASE("clients get both public addresses of a load balancer, and never its private one") {
  const auto addresses = [](std::string_view of_fra) {
    const nlohmann::json first = answer_to({"dns", "resolve", "--from", "DE"}, network("", of_fra))["answers"][0];
    return first["addresses"].get<std::vector<std::string>>();
  };
  CHECK(addresses(R"(, public = ["198.51.100.1", "2001:DB8:0::1"])") ==
        std::vector<std::string>{"198.51.100.1", "2001:db8::1"});
  CHECK(addresses("") == std::vector<std::string>{"198.51.100.2"});
}

TEST_CASE("a provider that holds all regions inside the residency sends their users out") {
  const std::string spec = network(
      "check = { path = \"/\", port = 80 }\n[residency]\ndata = [\"eu\"]\n"
      "[domains.provider]\none = [\"eu\", \"pop\"]\n");
  const std::vector<text::Finding> found = only(judge_spec(spec), "failover-out-of-residency");
  CHECK(std::ranges::any_of(found, [](const text::Finding& finding) {
    return finding.severity == text::Severity::error && finding.message.find("provider") != std::string::npos;
  }));
}

TEST_CASE("a volume may have places of its own") {
  const std::string spec = network(
      "[residency.volumes]\norders = [\"eu\"]\n[services.store]\n"
      "image = \"registry.example/store:1\"\nreplicas = 1\nvolumes = [\"orders:/data\"]\n");
  CHECK(only(judge_spec(spec), "residency-crossed").size() == 1);
  CHECK(only(judge_spec(spec + "where = [\"node.labels.group == eu\"]\n"), "residency-crossed").empty());
}

TEST_CASE("names differ in more than their case, also from those of the name servers") {
  const cli::test::TemporaryFolder folder;
  REQUIRE(run({"plan", "-", "-o", folder.file("plan")}, network("records = [\"www\", \"WWW\", \"ns1\"]\n")).code == 0);
  const std::string zone = read_file(folder.path / "plan/gdnsd.zone");
  CHECK(zone.find("WWW") == std::string::npos);
  CHECK(zone.find("NS ns1.") == std::string::npos);
  CHECK(zone.find("NS ns2.") != std::string::npos);
}

}  // namespace
}  // namespace planner::test::whole_network_test
