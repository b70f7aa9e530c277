// These tests check that report --against says what changed since an earlier report, and whether the change is worse.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::against_test {
namespace {

using nlohmann::json;

const std::string kDatabase = "  db: {image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data']}\n";

std::string web(int replicas, const std::string& more = "") {
  return fmt::format("  web: {{image: shop/web:1, ports: ['80:80'], deploy: {{replicas: {}}}{}}}\n", replicas, more);
}

/// Saves the report on the services `before` as before.json, then writes the services `after` to the stack file.
class PullRequest {
 public:
  PullRequest(const std::string& before, const std::string& after, const std::string& more_spec = "")
      : given_(before, more_spec) {
    given_.folder.write("before.json", run({"report", "cluster.toml", "--format", "json"}).out);
    given_.folder.write("stack.yml", "services:\n" + after + "volumes: {data: {}}\n");
  }

  void write(const std::string& name, const std::string& content) const { given_.folder.write(name, content); }

  static Outcome compare(const std::string& format = "text") {
    return run({"report", "cluster.toml", "--against", "before.json", "--format", format});
  }

  /// Returns each change as [part, loss, before, after, worse].
  static json changes() {
    json rows = json::array();
    const json printed = json::parse(compare("json").out);
    for (const json& each : printed.at("changes"))
      rows.push_back({each["part"], each["loss"], each["before"], each["after"], each["worse"]});
    return rows;
  }

 private:
  GivenStack given_;
};

TEST_CASE("if nothing changed, that is one line") {
  const PullRequest request(web(3) + kDatabase, web(4) + kDatabase);
  for (const char* format : {"text", "markdown"}) CHECK(PullRequest::compare(format).out == "Nothing changed.\n");
  CHECK(PullRequest::compare().code == 0);
  CHECK(PullRequest::changes().empty());
}

TEST_CASE("one replica in place of three is worse, and the reverse change is not") {
  {
    const PullRequest request(web(3), web(1));
    CHECK(PullRequest::compare().code == 1);
    CHECK(PullRequest::changes() == R"([["web", "node", "works", "recovers", true],
                                        ["web", "zone", "works", "recovers", true]])"_json);
    CHECK(has(PullRequest::compare("markdown").out, "- After the loss of one node or one zone, web now pauses and"));
  }
  const PullRequest request(web(1), web(3));
  CHECK(PullRequest::compare().code == 0);
  CHECK(PullRequest::changes()[0] == R"(["web", "node", "recovers", "works", false])"_json);
}

TEST_CASE("0 replicas are worse, also for a service that every loss could stop") {
  const std::string stopped = "  db: {image: 'postgres:16', volumes: ['data:/d'], deploy: {replicas: 0}}\n";
  const PullRequest request(web(3) + kDatabase, web(1) + stopped);
  CHECK(PullRequest::changes()[0] == R"(["db", null, "works", "stops", true])"_json);
  CHECK(has(PullRequest::compare().out, "Even without a loss, db does not work: it has 0 replicas."));
}

TEST_CASE("0 replicas are worse, also if the service then looks like a job that waits for its run") {
  const auto api = [](int replicas) {
    return fmt::format("  api: {{image: shop/api:1, deploy: {{replicas: {}, restart_policy: {{condition: none}}}}}}\n",
                       replicas);
  };
  for (const char* use : {"", ", depends_on: [api]", ", environment: {API_URL: 'http://api:80'}"}) {
    INFO(use);
    const PullRequest request(web(3, use) + api(3), web(3, use) + api(0));
    CHECK(PullRequest::changes()[0] == R"(["api", null, "works", "stops", true])"_json);
    CHECK((GivenStack::application().at("verdict").at("node") == "works") == (*use == '\0'));
  }
}

TEST_CASE("a database that loses its volume is worse, and no removal of data is called better") {
  {
    const PullRequest request(web(3) + kDatabase, web(3) + "  db: {image: 'postgres:16'}\n");
    CHECK(PullRequest::changes()[0] == R"(["db", null, "the stack's volume data", null, true])"_json);
    CHECK(PullRequest::changes()[1] == R"(["db", null, "left_behind", "task", true])"_json);
  }
  const PullRequest request(web(1, ", volumes: ['data:/files']") + kDatabase, web(1));
  CHECK(has(PullRequest::compare("markdown").out, "The report no longer counts any data of web."));
  CHECK(has(PullRequest::compare("markdown").out, "This change removes db, which had data."));
}

TEST_CASE("services that cannot be read are not compared, and the change that fixes their file passes") {
  const std::string broken = "  web: {image: shop/web:1, deploy: {replicas: many}}\n";
  {
    const PullRequest request(broken, broken);
    CHECK(PullRequest::compare().code == 2);
  }
  {
    const PullRequest request(broken, web(0));
    CHECK(PullRequest::compare().code == 1);
  }
  const PullRequest request(broken, web(3) + kDatabase);
  CHECK(PullRequest::compare().code == 0);
  CHECK(has(PullRequest::compare().out, "the services were not compared"));
}

TEST_CASE("holding a database to its node is not worse, and letting it come back empty is") {
  const std::string pinned = R"(  db: {image: 'postgres:16', volumes: ['data:/var/lib/postgresql/data'],
       deploy: {placement: {constraints: [node.hostname == a1]}}}
)";
  {
    const PullRequest request(web(3) + kDatabase, web(3) + pinned);
    CHECK(PullRequest::compare().code == 0);
    CHECK(has(PullRequest::compare("markdown").out, "db no longer comes back empty."));
  }
  const PullRequest request(web(3) + pinned, web(3) + kDatabase);
  CHECK(PullRequest::changes()[0] == R"(["db", null, "volume", "left_behind", true])"_json);
}

TEST_CASE("a new part is worse only if it is required and not promised") {
  {
    const PullRequest request(web(3), web(3) + kDatabase);
    CHECK(PullRequest::changes()[0] == R"(["db", "node", null, "may_stop", true])"_json);
  }
  const PullRequest request(web(3), web(3) + "  api: {image: shop/api:1}\n");
  CHECK(PullRequest::changes() == R"([["api", null, null, "required", false]])"_json);
  CHECK(PullRequest::compare().code == 0);
}

TEST_CASE("a new condition, more lost data and a lower availability are worse") {
  {
    const PullRequest request(web(3), web(3, ", volumes: ['/mnt/nfs/files:/files']"));
    CHECK(has(PullRequest::compare().out, "The verdict now holds only if the storage behind"));
    CHECK(PullRequest::compare().code == 1);
  }
  const PullRequest request(web(1), web(1, ", volumes: ['data:/files']"), "[availability]\nnode = { p = 0.001 }\n");
  const json changes = PullRequest::changes();
  CHECK(changes[0] == R"(["web", "node", "none", "all", true])"_json);
  CHECK(changes.back()[0].is_null());
  CHECK(changes.back()[3].get<double>() == doctest::Approx(99.9).epsilon(1e-5));
  CHECK(changes.back()[4] == true);
}

TEST_CASE("a condition is worse if it is new or stricter, whatever its words") {
  const std::string service =
      "  web: {image: shop/web:1, ports: ['80:80'], deploy: {replicas: 2, restart_policy: {max_attempts: 3}}}\n";
  const PullRequest request(service, service);
  const json report = json::parse(read_file("before.json"));
  REQUIRE(report["application"]["only_if"].size() == 1);
  const auto code_with = [&](const char* key, const json& value) {
    json earlier = report;
    earlier["application"]["only_if"][0][key] = value;
    request.write("before.json", earlier.dump());
    return PullRequest::compare().code;
  };
  CHECK(code_with("text", "other words") == 0);
  CHECK(code_with("amount", 2) == 0);
  CHECK(code_with("amount", 0) == 1);
  CHECK(code_with("subject", json::array({"other"})) == 1);
  CHECK(code_with("kind", "other") == 1);
}

TEST_CASE("fewer managers and fewer zones are worse") {
  const PullRequest request(web(3), web(3));
  request.write("cluster.toml", "[stack]\ncompose = [\"stack.yml\"]\n[eu.a]\nmanagers = 1\nworkers = 3\n");
  const std::string words = GivenStack::words({"report", "cluster.toml", "--against", "before.json"});
  CHECK(has(words, "All nodes are now in one zone, whose loss stops everything."));
  CHECK(
      has(words,
          "The managers now survive the loss of 0 nodes, because there is only one manager. Before, they survived 1."));
  CHECK(PullRequest::compare().code == 1);
}

TEST_CASE("a change since the report of a release with other checks may come from the upgrade") {
  constexpr const char* kDoubt = "may come from the upgrade";
  const std::vector<std::string> command{"report", "cluster.toml", "--against", "before.json"};
  const PullRequest request(web(3), web(1));
  const json changes = PullRequest::changes();
  REQUIRE(!changes.empty());
  CHECK(!has(GivenStack::words(command), kDoubt));
  json other = json::parse(read_file("before.json"));
  json without = other;
  other["application"]["checks_revision"] = 1;
  without["application"].erase("checks_revision");
  for (const json& report : {other, without}) {
    request.write("before.json", report.dump());
    CHECK(PullRequest::compare().code == 1);
    CHECK(PullRequest::changes() == changes);
    CHECK(has(GivenStack::words(command), kDoubt));
    CHECK(json::parse(PullRequest::compare("json").out).at("checks_differ") == true);
  }
}

TEST_CASE("a file that is not a report is refused with the cause, and one that Windows saved is read") {
  const PullRequest request(web(3), web(3));
  const std::string report = read_file("before.json");
  std::string wrong_type = report;
  wrong_type.replace(wrong_type.find(R"("works")"), 7, "[3]");
  for (const auto& [content, cause] :
       {std::pair<std::string, std::string>{"", "it is empty"},
        {report.substr(0, report.size() / 2), "cut off"},
        {std::string(100'000, '['), "cut off"},
        {run({"report", "cluster.toml"}).out, "it is not JSON"},
        {run({"simulate", "cluster.toml", "--format", "json"}).out, "the output of simulate"},
        {"[]", "it has no verdict"},
        {wrong_type, "other values"}}) {
    request.write("before.json", content);
    const Outcome refused = PullRequest::compare();
    CHECK(refused.code == 2);
    CHECK(has(refused.err, cause));
  }
  request.write("before.json", "\xEF\xBB\xBF" + report);
  CHECK(PullRequest::compare().out == "Nothing changed.\n");
  CHECK(PullRequest::compare("html").code == 2);
}

}  // namespace
}  // namespace cli::test::against_test
