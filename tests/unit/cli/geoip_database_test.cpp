#include "cli/files/geoip_database.hpp"

#include <doctest/doctest.h>
#include <sys/stat.h>

#include <array>

#include "cli/console/error.hpp"
#include "planner/analysis/geodns/country_database.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::geoip_database_test {
namespace {

const std::string kDatabase = planner::geodns::country_database(std::array<std::string_view, 3>{"FR", "US", "BR"});

Outcome resolve(const std::string& address, const std::string& database) {
  const std::string spec = repository("examples/edge/network.toml");
  return run({"dns", "resolve", spec, "--from", address, "--database", database});
}

}  // namespace

TEST_CASE("the country of an address is read from the database that a test writes") {
  const TemporaryFolder folder;
  const std::string file = folder.write("countries.mmdb", kDatabase);
  const auto look_up = [&](std::string_view address) {
    return country_of_address(file, *planner::docker::parse_subnet(address));
  };
  CHECK(look_up("20.0.1.2") == "FR");
  CHECK(look_up("20.1.255.255") == "US");
  CHECK(look_up("20.2.0.0") == "BR");
  CHECK(look_up("::1402:1") == "BR");
  CHECK(look_up("20.3.0.0").empty());
  CHECK(look_up("2001:db8::1").empty());
  CHECK(resolve("20.0.1.2", file).out.find("20.0.1.2 (FR)") != std::string::npos);
  CHECK(resolve("20.3.0.0", file).err.find("the database knows no country of this address") != std::string::npos);
}

TEST_CASE("a file that is missing or is no database is refused") {
  const TemporaryFolder folder;
  for (const std::string& content : {std::string(), kDatabase.substr(0, kDatabase.size() / 2)}) {
    const Outcome outcome = resolve("20.0.0.1", folder.write("wrong.mmdb", content));
    CHECK(outcome.code == 2);
    CHECK(outcome.err.find("wrong.mmdb: is not a database in MaxMind's format") != std::string::npos);
  }
  for (const char* from : {"20.0.0.1", "FR"})
    CHECK(resolve(from, folder.file("absent.mmdb")).err.find("there is no such file") != std::string::npos);
  REQUIRE(mkfifo(folder.file("pipe").c_str(), 0600) == 0);
  for (const std::string& path : {folder.path.string(), folder.file("pipe"), std::string("-")})
    CHECK_MESSAGE(resolve("20.0.0.1", path).err.find("must be a regular file") != std::string::npos, path);
}

TEST_CASE("a damaged database is refused, or gives no other text than one that it holds") {
  const TemporaryFolder folder;
  for (std::size_t i = 0; i < kDatabase.size(); ++i)
    for (const char wrong : {'\0', '\x20', '\x3f', '\xff'}) {
      std::string damaged = kDatabase;
      damaged[i] = wrong;
      const std::string file = folder.write("damaged.mmdb", damaged);
      try {
        const std::string country = country_of_address(file, *planner::docker::parse_subnet("20.1.0.1"));
        CHECK(damaged.find(country) != std::string::npos);
      } catch (const Error& error) {
        CHECK(error.exit_code == ExitCode::bad_input);
      }
    }
}

}  // namespace cli::test::geoip_database_test
