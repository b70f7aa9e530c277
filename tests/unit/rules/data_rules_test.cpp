// Files and records: in one region, on local disks, on one machine.
#include <doctest/doctest.h>

#include "tests/support/judge.hpp"

namespace planner::test::data_rules_test {
namespace {

constexpr std::string_view two_regions = "\n[fra]\na = { managers = 3, workers = 2 }\n[ber]\na = { workers = 2 }\n";
constexpr std::string_view one_region = "\n[fra]\na = { managers = 3, workers = 2 }\n";
constexpr std::string_view one_node = "\n[fra]\na = { managers = 1 }\n";

std::vector<text::Finding> findings(std::string_view sections, std::string_view layout, std::string_view rule) {
  return only(judge_spec(std::string(sections) + std::string(layout)), rule);
}

TEST_CASE("a bucket in one region is reported if the plan has several") {
  const std::string_view rule = "storage-not-region-free";
  const std::vector<text::Finding> reported = findings("[storage]\ndriver = \"s3\"\n", two_regions, rule);
  REQUIRE(reported.size() == 1);
  CHECK(reported[0].severity == text::Severity::warning);
  CHECK(reported[0].where.line == 2);
  CHECK(reported[0].message.find("fra and ber") != std::string::npos);
  CHECK(reported[0].message.find("4 workers") != std::string::npos);
  CHECK(reported[0].help.find("wasabi and r2") != std::string::npos);
  for (const char* driver : {"spaces", "dospaces", "backblaze", "linode"})
    CHECK(findings("[storage]\ndriver = \"" + std::string(driver) + "\"\n", two_regions, rule).size() == 1);
  CHECK(findings("[storage]\ndriver = \"s3\"\nendpoint = \"minio:9000\"\n", two_regions, rule).size() == 1);
  CHECK(findings("[storage]\ndriver = \"wasabi\"\n", two_regions, rule).empty());
  CHECK(
      findings("[storage]\ndriver = \"s3\"\nregions = [\"eu-west-1\", \"eu-central-1\"]\n", two_regions, rule).empty());
  CHECK(findings("[storage]\ndriver = \"s3\"\n", one_region, rule).empty());
  CHECK(findings("[storage]\ndriver = \"local\"\n", two_regions, rule).empty());
}

TEST_CASE("regions without nodes that run services do not count, nor do edges") {
  const std::string_view rule = "storage-not-region-free";
  CHECK(findings("[storage]\ndriver = \"s3\"\n",
                 "\n[fra]\na = { managers = 2, workers = 2 }\n[ber]\na = { managers = 1 }\n", rule)
            .empty());
  CHECK(findings("[storage]\ndriver = \"s3\"\n",
                 "\n[fra]\na = { services = 2 }\n[pop]\nkind = \"edge\"\nhome = [\"fra\"]\na = { services = 2 }\n",
                 rule)
            .empty());
  CHECK(findings("[storage]\ndriver = \"s3\"\n", "\n[fra]\na = { services = 2 }\n[ber]\na = { services = 2 }\n", rule)
            .size() == 1);
}

TEST_CASE("files on the local disks of several nodes are an error, for all uses or some") {
  const std::string_view rule = "storage-local-on-several-nodes";
  const std::vector<text::Finding> all = findings("[storage]\ndriver = \"local\"\n", one_region, rule);
  REQUIRE(all.size() == 1);
  CHECK(all[0].severity == text::Severity::error);
  CHECK(all[0].message.find("files, builds and deployments are kept") == 0);
  const std::vector<text::Finding> some =
      findings("[storage]\ndriver = \"s3\"\nuses = [\"files\", \"builds\"]\n", one_region, rule);
  REQUIRE(some.size() == 1);
  CHECK(some[0].where.line == 3);
  CHECK(some[0].message.find("deployments are kept") == 0);
  CHECK(findings("[storage]\ndriver = \"s3\"\n", one_region, rule).empty());
  CHECK(findings("[storage]\ndriver = \"local\"\n", one_node, rule).empty());
}

TEST_CASE("a database in one region, and one on a single machine") {
  const std::string_view region = "database-not-region-free", host = "database-on-one-host";
  CHECK(findings("[database]\nengine = \"mariadb\"\n", two_regions, region).size() == 1);
  CHECK(findings("[database]\nengine = \"neon\"\n", two_regions, region).empty());
  CHECK(findings("[database]\nengine = \"mysql\"\nregions = [\"a\", \"b\"]\n", two_regions, region).empty());
  CHECK(findings("[database]\nengine = \"mariadb\"\n", one_region, region).empty());
  const std::vector<text::Finding> reported =
      findings("[database]\nengine = \"mariadb\"\nhosting = \"self\"\nhost = \"main\"\n", one_region, host);
  REQUIRE(reported.size() == 1);
  CHECK(reported[0].message.find("MariaDB, main, that you run") != std::string::npos);
  CHECK(findings("[database]\nengine = \"mariadb\"\nhosting = \"self\"\nregions = [\"fra\"]\n", one_region, host)
            .size() == 1);
  CHECK(findings("[database]\nengine = \"mariadb\"\nhosting = \"managed\"\n", one_region, host).empty());
  CHECK(findings("[database]\nengine = \"mariadb\"\nhosting = \"self\"\n", one_node, host).empty());
}

TEST_CASE("unknown names and missing keys of a driver are errors of form") {
  const auto reported = [](std::string_view sections) {
    return rules_of(judge_spec(std::string(sections) + std::string(one_region)));
  };
  using Rules = std::vector<std::string>;
  CHECK(reported("[storage]\ndriver = \"wasaby\"\n") == Rules{"invalid-value"});
  CHECK(judge_spec("[storage]\ndriver = \"wasaby\"\n[fra]\na = { managers = 1 }\n")[0].message.find("wasabi") !=
        std::string::npos);
  CHECK(reported("[storage]\ndriver = \"r2\"\n") == Rules{"missing-key"});
  CHECK(reported("[storage]\ndriver = \"s3-compatible\"\n") == Rules{"missing-key"});
  CHECK(reported("[storage]\ndriver = \"local\"\nbucket = \"b\"\n") == Rules{"invalid-value"});
  CHECK(reported("[storage]\ndriver = \"s3\"\nuses = [\"filez\"]\n") == Rules{"invalid-value"});
  CHECK(reported("[database]\nengine = \"oracle\"\n") == Rules{"invalid-value"});
  CHECK(reported("[database]\nengine = \"mysql\"\nhosting = \"mine\"\n") == Rules{"invalid-value"});
}

}  // namespace
}  // namespace planner::test::data_rules_test
