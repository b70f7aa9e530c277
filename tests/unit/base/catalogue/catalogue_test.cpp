// The catalogue has everything that the documents list, with names that a spec can use.
#include <doctest/doctest.h>

#include <set>
#include <string>

#include "planner/base/catalogue/database_engines.hpp"
#include "planner/base/catalogue/storage_drivers.hpp"

namespace planner::test::catalogue_test {
namespace {

TEST_CASE("every name finds a storage driver, and every driver has a name") {
  std::set<std::string_view> found;
  for (const std::string_view name : catalogue::storage_driver_names()) {
    const catalogue::StorageDriver* driver = catalogue::find_storage_driver(name);
    REQUIRE_MESSAGE(driver != nullptr, name);
    found.insert(driver->name);
  }
  CHECK(found.size() == catalogue::storage_drivers().size());
  CHECK(catalogue::find_storage_driver("dospaces")->name == "spaces");
  CHECK(catalogue::find_storage_driver("") == nullptr);
  for (const catalogue::StorageDriver& driver : catalogue::storage_drivers()) {
    CHECK(driver.local == driver.variables.empty());
    CHECK_FALSE(driver.device.empty());
  }
}

TEST_CASE("the marks equal those in the document's table") {
  // Amazon S3, Spaces, Backblaze, Linode: none; Wasabi: the first; R2: both.
  for (const char* name : {"s3", "spaces", "backblaze", "linode"}) {
    CHECK_FALSE(catalogue::find_storage_driver(name)->region_free);
    CHECK_FALSE(catalogue::find_storage_driver(name)->free_egress);
  }
  CHECK(catalogue::find_storage_driver("wasabi")->region_free);
  CHECK_FALSE(catalogue::find_storage_driver("wasabi")->free_egress);
  CHECK(catalogue::find_storage_driver("r2")->region_free);
  CHECK(catalogue::find_storage_driver("r2")->free_egress);
}

TEST_CASE("every database has a name, an adapter and a port; three are region-free") {
  std::set<std::string> free;
  CHECK(catalogue::database_engine_names().size() == catalogue::database_engines().size());
  for (const std::string_view name : catalogue::database_engine_names()) {
    const catalogue::DatabaseEngine* engine = catalogue::find_database_engine(name);
    REQUIRE_MESSAGE(engine != nullptr, name);
    CHECK_FALSE(engine->adapter.empty());
    CHECK(engine->port > 0);
    if (engine->region_free) free.emplace(name);
  }
  CHECK(free == std::set<std::string>{"planetscale", "cockroachdb", "neon"});
}

}  // namespace
}  // namespace planner::test::catalogue_test
