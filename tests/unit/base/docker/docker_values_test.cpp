#include "planner/base/docker/docker_values.hpp"

#include <doctest/doctest.h>

#include "planner/base/docker/compose_keys.hpp"
#include "planner/base/docker/docker_values.hpp"
#include "planner/base/docker/variables.hpp"

namespace planner::test::docker_values_test {
namespace {

yaml::YamlValue scalar(std::string text, bool is_text = false) {
  yaml::YamlValue value;
  value.kind = yaml::YamlValue::Kind::scalar;
  value.text = std::move(text);
  value.is_text = is_text;
  return value;
}

TEST_CASE("sizes are parsed as in github.com/docker/go-units RAMInBytes") {
  CHECK(docker::docker_size("32") == 32);
  CHECK(docker::docker_size("32b") == 32);
  CHECK(docker::docker_size("32 KiB") == 32 * 1024);
  CHECK(docker::docker_size("32Kb") == 32 * 1024);
  CHECK(docker::docker_size("32.5kB") == 33280);
  CHECK(docker::docker_size("0.3m") == 314572);
  CHECK(docker::docker_size("1e3") == 1000);
  CHECK(docker::docker_size("+1g") == 1024 * 1024 * 1024);
  CHECK(docker::docker_size("7P") == 7LL << 50);
  for (const char* text : {"", "hello", "-32", "32kk", "32ki", "32m b", "m", "32 mb ", "1.2.3m", " 32", "9000P"})
    CHECK_MESSAGE(!docker::docker_size(text), text);
}

TEST_CASE("numbers are parsed as unquoted words") {
  CHECK(docker::number_of(scalar("0x10")) == 16);
  CHECK(docker::number_of(scalar("010")) == 8);
  CHECK(docker::number_of(scalar("1_000")) == 1000);
  CHECK(docker::number_of(scalar("-2.5")) == -2.5);
  CHECK(docker::number_of(scalar("1e400")) != docker::number_of(scalar("1e400")));
  CHECK(docker::is_whole_number(scalar("80.0")));
  CHECK_FALSE(docker::is_whole_number(scalar("80.0", true)));
  CHECK_FALSE(docker::is_whole_number(scalar("80.5")));
  CHECK(docker::docker_integer(scalar("2.0")) == 2);
  CHECK_FALSE(docker::docker_integer(scalar("2.5")));
  CHECK_FALSE(docker::docker_integer(scalar("9999999999")));
}

TEST_CASE("durations other than 1m30s") {
  CHECK(docker::parse_docker_duration("0") == 0);
  CHECK(docker::parse_docker_duration("+10s") == 10);
  CHECK(docker::parse_docker_duration("1.s") == 1);
  CHECK(docker::parse_docker_duration("2000\xC2\xB5s").value() == doctest::Approx(0.002));
  CHECK(docker::parse_docker_duration("2000\xCE\xBCs").value() == doctest::Approx(0.002));
  CHECK(docker::parse_docker_duration("2562047h"));
  CHECK_FALSE(docker::parse_docker_duration("2562048h"));  // exceeds 63 bits of nanoseconds
  CHECK_FALSE(docker::parse_docker_duration("00"));
}

TEST_CASE("versions of the format") {
  CHECK(docker::parse_format_version("3.8") == 8);
  CHECK(docker::parse_format_version("3.13") == 13);
  CHECK(docker::parse_format_version("") == 13);
  CHECK(docker::parse_format_version("3") == 13);
  for (const char* text : {"3.14", "3.08", "3.", "3.-1", "2.4", "3.8 ", "4"})
    CHECK_MESSAGE(!docker::parse_format_version(text), text);
}

TEST_CASE("a text contains a variable, or may, if a dollar sign is not doubled") {
  for (const char* text : {"$A", "${A}", "x${A:-b}", "${A:+b}", "${A:-${B}}", "$1", "a$", "${A", "$$$A"})
    CHECK_MESSAGE(docker::holds_variable(text), text);
  for (const char* text : {"", "a", "$$", "$$A", "$$$$"}) CHECK_MESSAGE(!docker::holds_variable(text), text);
}

}  // namespace
}  // namespace planner::test::docker_values_test
