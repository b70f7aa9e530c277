// These tests check that lint warns about a database exactly when the report says that the database comes back empty.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::lint_databases_test {
namespace {

const std::string kPostgres = "image: 'postgres:16', environment: [POSTGRES_PASSWORD=x]";
const std::string kWithVolume = kPostgres + ", volumes: ['data:/var/lib/postgresql/data']";

std::string placed(const std::string& constraint) {
  return ", deploy: {placement: {constraints: [" + constraint + "]}}";
}

void check_both(const Names& files, bool empty) {
  Names lint{"lint"};
  lint.insert(lint.end(), files.begin(), files.end());
  const nlohmann::json summary = GivenStack::json_of(lint)["summary"];
  CHECK(summary["warning"].get<int>() + summary["error"].get<int>() == (empty ? 1 : 0));
  CHECK(GivenStack::part(GivenStack::application(files), "db")["restarts_empty"] == empty);
}

}  // namespace

TEST_CASE("a database that may move, or has no volume, gets one finding") {
  for (const std::string& keys :
       {kWithVolume, kWithVolume + placed("node.role == manager"), kWithVolume + placed("node.role == worker"),
        kWithVolume + placed("node.labels.zone == fra.a"), std::string("image: 'mongo:7'"),
        "image: 'mysql:8', environment: [MYSQL_ROOT_PASSWORD=x]" + placed("node.labels.db == true"),
        kPostgres + ", volumes: [/var/lib/postgresql/data]"}) {
    CAPTURE(keys);
    const GivenStack given("  db: {" + keys + "}\n");
    check_both({"stack.yml"}, true);
  }
}

TEST_CASE("a database on an external volume gets the warning that the report gives") {
  const GivenStack given("");
  given.folder.write("stack.yml", "services:\n  db: {" + kWithVolume + "}\nvolumes: {data: {external: true}}\n");
  check_both({"stack.yml"}, true);
}

TEST_CASE("a database on a label gets a warning if the layout has several nodes with it") {
  for (const bool several : {false, true}) {
    const GivenStack given(
        "  db: {" + kWithVolume + placed("node.labels.db == true") + "}\n",
        several ? "[cluster.labels]\n\"db=true\" = [\"a1\", \"b1\"]\n" : "[cluster.labels]\n\"db=true\" = [\"a1\"]\n");
    CHECK(has(GivenStack::words({"lint", "cluster.toml"}), "[volume-left-behind]") == several);
  }
}

TEST_CASE("a pinned database, disposable data and a client get no warning") {
  for (const std::string& keys : {kWithVolume + placed("node.labels.db == true"),
                                  std::string("image: 'mongo:7', deploy: {labels: {swarmplan.data: disposable}}"),
                                  std::string("image: 'redis:7', deploy: {labels: {swarmplan.data: disposable}}"),
                                  std::string("image: 'postgres:16', command: [psql, -h, other]")}) {
    CAPTURE(keys);
    const GivenStack given("  db: {" + keys + "}\n");
    check_both({"stack.yml"}, false);
  }
}

TEST_CASE("a cache without a volume, and a database whose volume is in another file, get no warning") {
  const GivenStack given("  cache: {image: 'redis:7'}\n  db: {" + kWithVolume + placed("node.labels.db == true") +
                         "}\n");
  given.folder.write("newer.yml", "services:\n  db: {image: 'postgres:16.4'}\n");
  CHECK(GivenStack::json_of({"lint", "stack.yml", "newer.yml"})["summary"]["warning"] == 0);
}

TEST_CASE("a database without a volume gets a link that holds for every database") {
  const GivenStack given("  db: {image: 'mysql:8'}\n");
  CHECK(has(GivenStack::words({"lint", "stack.yml"}), "see: https://docs.docker.com/"));
}

TEST_CASE("one finding names a database and the other services with volumes, and sends no database to shared storage") {
  const GivenStack given("  web: {image: x, volumes: ['data1:/d']}\n  db: {" + kWithVolume +
                         "}\n  logs: {image: x, volumes: ['data2:/d']}\n");
  const nlohmann::json findings = GivenStack::json_of({"lint", "stack.yml"})["findings"];
  REQUIRE(findings.size() == 1);
  CHECK(has(findings[0]["message"], "the same for db and logs"));
  CHECK(has(findings[0]["help"], "A service other than a database can use shared storage"));
}

TEST_CASE("SQL Server is a database, but its tools and other images with the name server are not") {
  const auto is_database = [](const std::string& keys) {
    const GivenStack given("  db: {" + keys + "}\n");
    return has(GivenStack::words({"lint", "stack.yml"}), "runs SQL Server without a named volume");
  };
  const std::string image = "image: 'mcr.microsoft.com/mssql/server:2019-latest'";
  CHECK(is_database(image));
  CHECK(is_database(image + ", command: [sh, -c, 'sleep 5; /opt/mssql/bin/sqlservr']"));
  CHECK_FALSE(is_database(image + ", command: /opt/mssql-tools/bin/sqlcmd -S other -i /schema.sql"));
  CHECK_FALSE(is_database("image: mcr.microsoft.com/mssql-tools"));
  CHECK_FALSE(is_database("image: shop/server"));
}

}  // namespace cli::test::lint_databases_test
