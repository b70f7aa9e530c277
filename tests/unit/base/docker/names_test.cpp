#include "planner/base/docker/names.hpp"

#include <doctest/doctest.h>

#include <string>

#include "planner/base/docker/arch.hpp"

namespace planner::test::names_test {

TEST_CASE("service names follow swarmkit's isValidDNSName and have at most 63 characters") {
  for (const char* good : {"a", "9", "api", "shop_api", "shop-_api", "A-1", "a--b", "a__b"}) {
    CAPTURE(good);
    CHECK(docker::is_service_name(good));
  }
  for (const char* bad : {"", "-a", "a-", "_a", "a_", "a.b", "a b", "\xc3\xa4", "a/b", "a:b"}) {
    CAPTURE(bad);
    CHECK_FALSE(docker::is_service_name(bad));
  }
  CHECK(docker::is_service_name(std::string(63, 'a')));
  CHECK_FALSE(docker::is_service_name(std::string(64, 'a')));
}

TEST_CASE("secrets, configs and volumes may contain dots and have one more character") {
  for (const char* good : {"a", "site.conf", "a-b_c.9"}) CHECK(docker::is_object_name(good));
  for (const char* bad : {"", ".a", "a.", "a b", "a/b"}) CHECK_FALSE(docker::is_object_name(bad));
  CHECK(docker::is_object_name(std::string(64, 'a')));
  CHECK_FALSE(docker::is_object_name(std::string(65, 'a')));
}

TEST_CASE("architectures are converted to the kernel's names") {
  CHECK(docker::reported_arch("amd64") == "x86_64");
  CHECK(docker::reported_arch("arm64") == "aarch64");
  CHECK(docker::reported_arch("x86_64") == "x86_64");
  CHECK(docker::reported_arch("riscv64") == "riscv64");
}

}  // namespace planner::test::names_test
