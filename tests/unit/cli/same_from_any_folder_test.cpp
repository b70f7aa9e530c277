// Neither the working folder nor the spelling of a file's path changes an answer.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>
#include <set>

#include "tests/support/dumps.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::same_from_any_folder_test {
namespace {

constexpr const char* kSpec =
    "[eu]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\nc = { managers = 1 }\n"
    "[stack]\ncompose = \"shop-stack.yml\"\n";

std::string stack_of(const std::string& service, const std::string& more = "") {
  return "version: \"3.8\"\nservices:\n  " + service + ":\n    image: " + service + ":1.0\n    ports: [\"8080:80\"]\n" +
         more;
}

std::multiset<std::string> findings_of(std::vector<std::string> paths) {
  paths.insert(paths.begin(), {"lint", "--format", "json"});
  const nlohmann::json linted = nlohmann::json::parse(run(paths).out);
  std::multiset<std::string> findings;
  for (const nlohmann::json& finding : linted["findings"])
    findings.insert(finding["rule"].get<std::string>() + " " + finding["file"].get<std::string>() + ":" +
                    finding["line"].dump());
  return findings;
}

}  // namespace

TEST_CASE("lint of a folder finds a port clash with the compose file of a spec") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("cluster.toml", kSpec);
  folder.write("shop-stack.yml", stack_of("web"));
  folder.write("monitoring-stack.yml", stack_of("api"));
  CHECK(findings_of({"."}).contains("port-clash monitoring-stack.yml:5"));
  CHECK(findings_of({"."}) == findings_of({"cluster.toml", "shop-stack.yml", "monitoring-stack.yml"}));
}

TEST_CASE("lint of a folder joins the parts of a dump") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("nodes.json", planner::test::dump_of({{"m1", true}, {"m2", true}, {"m3", true}}));
  folder.write("services.json", R"([{"ID": "s1", "Spec": {"Name": "api", "TaskTemplate": {}}}])");
  folder.write("tasks.json", R"([{"ID": "t1", "ServiceID": "s1", "Slot": 1, "DesiredState": "running",
                                  "Status": {"State": "pending"}}])");
  CHECK(findings_of({"."}).contains("service-pending services.json:1"));
  CHECK(findings_of({"."}) == findings_of({"nodes.json", "services.json", "tasks.json"}));
}

TEST_CASE("lint of a folder reads a saved table, and no notes that quote one") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  const std::string table =
      "HOSTNAME STATUS MANAGER STATUS\nm1 Ready Leader\nm2 Ready Reachable\nm3 Down Unreachable\n";
  folder.write("nodes.txt", "$ docker node ls\n" + table);
  folder.write("notes.txt", "What happened in May\n" + table);
  CHECK(findings_of({"."}).contains("manager-down nodes.txt:5"));
  CHECK(findings_of({"."}) == findings_of({"nodes.txt"}));
}

TEST_CASE("a plan is up to date from every working folder") {
  const TemporaryFolder folder;
  std::filesystem::create_directories(folder.path / "infra");
  folder.write("infra/cluster.toml", kSpec);
  folder.write("infra/shop-stack.yml",
               stack_of("web",
                        "    # swarmplan: allow volume-left-behind because a backup restores it\n"
                        "    volumes: [\"data:/data\"]\nvolumes: { data: {} }\n"));
  const WorkingFolder top(folder.path);
  const Outcome planned = run({"plan", "infra/cluster.toml", "-o", "infra/plan"});
  const std::string report = run({"report", "infra/cluster.toml"}).out;
  CHECK(planned.out.starts_with(report.substr(0, report.find("  See the edits  "))));
  CHECK(planned.out.find("  Full report    infra/plan/report.txt") != std::string::npos);
  CHECK(run({"plan", folder.file("infra/cluster.toml"), "-o", "infra/plan", "--check"}).code == 0);
  const WorkingFolder inside(folder.path / "infra");
  CHECK(run({"plan", "cluster.toml", "--check"}).code == 0);
  const WorkingFolder in_plan(folder.path / "infra/plan");
  CHECK(run({"plan", "../cluster.toml", "-o", ".", "--check"}).code == 0);
}

}  // namespace cli::test::same_from_any_folder_test
