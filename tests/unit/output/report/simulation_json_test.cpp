// simulate as JSON, in addition to its schema (simulate_schema_test.py).
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "tests/support/outcome.hpp"

namespace cli::test::simulation_json_test {

TEST_CASE("numbers known only at deploy time are reported with the assumed value") {
  const TemporaryFolder folder;
  folder.write("docker-compose.yml", R"(services:
  api: {image: "box:1", deploy: {replicas: "${N:-5}", placement: {max_replicas_per_node: "${M}"}}}
  web: {image: "box:1", deploy: {replicas: "${W}"}}
  one: {image: "box:1"}
)");
  const std::string spec =
      folder.write("cluster.toml",
                   "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1, workers = 2 }\n"
                   "c = { managers = 1, workers = 2 }\n[stack]\ncompose = \"docker-compose.yml\"\n");
  const Outcome reported = run({"simulate", spec, "--fail", "fra.a", "--format", "json"});
  const nlohmann::json assumed = nlohmann::json::parse(reported.out).at("assumed");
  CHECK(assumed == nlohmann::json::parse(R"([
    {"service": "api", "key": "deploy.replicas", "written": "${N:-5}", "assumed": "5"},
    {"service": "api", "key": "deploy.placement.max_replicas_per_node", "written": "${M}", "assumed": null},
    {"service": "web", "key": "deploy.replicas", "written": "${W}", "assumed": "1"}])"));
}

TEST_CASE("a network cut in two: every node and manager is on one of the sides") {
  const TemporaryFolder folder;
  const std::string spec =
      folder.write("cluster.toml", "[fra]\na = { managers = 2, workers = 3 }\n[ber]\nb = { managers = 1 }\n");
  const nlohmann::json answer =
      nlohmann::json::parse(run({"simulate", spec, "--cut", "fra:ber", "--format", "json"}).out);
  const nlohmann::json& sides = answer.at("quorum").at("sides");
  REQUIRE(sides.size() == 2);
  CHECK(sides[0].at("managers") == 2);
  CHECK(sides[0].at("nodes").at("worker") == 3);
  CHECK(sides[0].at("places").dump().find("fra") != std::string::npos);
  CHECK(sides[1].at("managers") == 1);
  CHECK(sides[1].at("places").dump().find("ber") != std::string::npos);
}

TEST_CASE("every country gets the nearest region that is left") {
  const std::string spec =
      "[dns]\nzone = \"cdn.example\"\n"
      "[fra]\nlocation = { lat = 50.1, lon = 8.7 }\na = { managers = 1, loadbalancer = 1, workers = 1 }\n"
      "[iad]\nlocation = { lat = 39.0, lon = -77.5 }\na = { managers = 2, loadbalancer = 1, workers = 1 }\n";
  const auto served = [&](const std::string& country, const std::vector<std::string>& fail) {
    std::vector<std::string> arguments{"simulate", "-", "--format", "json"};
    for (const std::string& place : fail) arguments.insert(arguments.end(), {"--fail", place});
    const nlohmann::json answer = nlohmann::json::parse(run(arguments, spec).out);
    for (const nlohmann::json& each : answer.at("dns"))
      if (each.at("country") == country) return each.at("serves");
    return nlohmann::json("no such country");
  };
  CHECK(served("FR", {}) == "fra");
  CHECK(served("BR", {}) == "iad");
  CHECK(served("FR", {"fra"}) == "iad");
  CHECK(served("FR", {"fra", "iad"}).is_null());

  const std::string text = run({"simulate", "-", "--fail", "iad"}, spec).out;
  CHECK(text.find("health checks pass there although the quorum is lost") != std::string::npos);
  CHECK(run({"simulate", "-", "--fail", "fra"}, spec).out.find("health checks") == std::string::npos);
}

}  // namespace cli::test::simulation_json_test
