#include "planner/base/yaml/yaml_scalar.hpp"

#include <doctest/doctest.h>

namespace planner::test::yaml_scalar_test {
namespace {

yaml::ScalarType plain(std::string text) {
  yaml::YamlValue value;
  value.kind = yaml::YamlValue::Kind::scalar;
  value.text = std::move(text);
  return yaml::type_of(value);
}

TEST_CASE("plain words have the same type as in Docker's parser") {
  for (const char* text : {"0", "-1", "+8", "1_000", "0x1F", "010", "0o17", "0b101", "123456789012345678901234567890"})
    CHECK_MESSAGE(plain(text) == yaml::ScalarType::integer, text);
  for (const char* text : {"3.8", "-.5", "1.", "1e3", "6.02E+23", ".inf", "-.INF", ".NaN", "09.5", "1_0.5"})
    CHECK_MESSAGE(plain(text) == yaml::ScalarType::real, text);
  for (const char* text : {"true", "False", "TRUE"}) CHECK_MESSAGE(plain(text) == yaml::ScalarType::boolean, text);
  for (const char* text : {"yes", "No", "ON", "off", "y", "N"})
    CHECK_MESSAGE(plain(text) == yaml::ScalarType::old_boolean, text);
  for (const char* text : {"2024-01-01", "2024-1-1T10:00:00Z", "2024-01-01 10:00"})
    CHECK_MESSAGE(plain(text) == yaml::ScalarType::timestamp, text);
  for (const char* text :
       {"",  "a", "22:22:22", "80:80", "1.2.3", "10.0.0.0/8", "tRue", "0x",      "0xG",         "08x",        "1e",
        "-", "+", ".",        "e5",    "50%",   "512MiB",     "_1",   "2024-01", "2024-001-01", "2024-01-01x"})
    CHECK_MESSAGE(plain(text) == yaml::ScalarType::text, text);
}

TEST_CASE("a quoted word is always a string") {
  yaml::YamlValue value;
  value.kind = yaml::YamlValue::Kind::scalar;
  value.text = "3.8";
  value.is_text = true;
  CHECK(type_of(value) == yaml::ScalarType::text);
}

}  // namespace
}  // namespace planner::test::yaml_scalar_test
