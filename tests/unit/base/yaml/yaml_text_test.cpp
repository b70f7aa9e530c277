// Changes to a YAML file: what is not changed stays byte for byte.
#include "planner/base/yaml/yaml_text.hpp"

#include <doctest/doctest.h>

#include <array>

namespace planner::test::yaml_text_test {
namespace {

using Below = std::vector<std::string_view>;
using Entries = std::vector<std::pair<std::string_view, std::string>>;

/// The mapping at these keys.
std::size_t map_at(const yaml::YamlText& yaml, const Below& keys) {
  std::size_t map = 0;
  for (const std::string_view key : keys) {
    const std::optional<yaml::YamlEntry> entry = yaml::entry_of(yaml, map, key);
    REQUIRE(entry);
    map = entry->value;
  }
  return map;
}

std::string without(const std::string& text, const Below& map, std::string_view key) {
  const std::optional<yaml::YamlText> yaml = yaml::read_yaml_text(text);
  REQUIRE(yaml);
  const std::optional<yaml::YamlEntry> entry = yaml::entry_of(*yaml, map_at(*yaml, map), key);
  REQUIRE(entry);
  return text::apply_edits(text, yaml::take_out(*yaml, *entry));
}

std::string with(const std::string& text, const Below& map, const Below& below, const Entries& entries) {
  const std::optional<yaml::YamlText> yaml = yaml::read_yaml_text(text);
  REQUIRE(yaml);
  return text::apply_edits(text, yaml::put_in(*yaml, map_at(*yaml, map), below, entries));
}

TEST_CASE("an entry is removed with its line; its comment stays") {
  CHECK(without("a:\n  x: 1\n  y: 2\n", {"a"}, "x") == "a:\n  y: 2\n");
  CHECK(without("a:\n  x: 1\n  y: 2  # why\nb: 3\n", {"a"}, "y") == "a:\n  x: 1\n  # why\nb: 3\n");
  CHECK(without("a: {x: 1, y: [2, 3]}\n", {"a"}, "x") == "a: {y: [2, 3]}\n");
  CHECK(without("a: {x: 1, y: [2, 3] }\n", {"a"}, "y") == "a: {x: 1 }\n");
}

TEST_CASE("what cannot be removed alone stays") {
  for (const char* text :
       {"a:\n  x: 1\n", "a:\n  x:\n    z: 1\n  y: 2\n", "b: &b 1\na:\n  x: *b\n  y: 2\n", "a:\n  x: &x 1\n  y: *x\n"}) {
    CAPTURE(text);
    CHECK(without(text, {"a"}, "x") == text);
  }
}

TEST_CASE("entries are added where the last one ends, as deep as the file is indented") {
  CHECK(with("a:\n  x: 1\n\n# of b\nb: 2\n", {"a"}, {}, {{"y", "2"}}) == "a:\n  x: 1\n  y: 2\n\n# of b\nb: 2\n");
  CHECK(with("a:\n    x: |\n        text\n\nb: 2\n", {"a"}, {"c", "d"}, {{"y", "2"}, {"z", "3"}}) ==
        "a:\n    x: |\n        text\n    c:\n        d:\n            y: 2\n            z: 3\n\nb: 2\n");
  CHECK(with("a:\r\n  x: 1\r\n", {"a"}, {}, {{"y", "2"}}) == "a:\r\n  x: 1\r\n  y: 2\r\n");
  CHECK(with("a:\n  c: {x: 1}\n", {"a"}, {"c", "d"}, {{"y", "2"}}) == "a:\n  c: {x: 1, d: {y: 2}}\n");
  CHECK(with("a: {}\n", {"a"}, {}, {{"y", "2"}}) == "a: {y: 2}\n");
}

TEST_CASE("an entry is found by the place of its key or of its value") {
  const std::string text = "a:\n  x: 1\n  y: [2]\n";
  const std::optional<yaml::YamlText> yaml = yaml::read_yaml_text(text);
  REQUIRE(yaml);
  const auto key_at = [&](int line, int column) {
    const std::optional<yaml::YamlEntry> entry = yaml::entry_at(*yaml, {line, column, 1});
    return entry ? yaml->nodes[entry->key].text : "";
  };
  CHECK(key_at(1, 1) == "a");
  CHECK(key_at(2, 3) == "x");
  CHECK(key_at(2, 6) == "x");
  CHECK(key_at(3, 6).empty());
}

TEST_CASE("nothing is added to what exists, or to what a merge or an alias brings") {
  for (const char* text :
       {"a:\n  c: {y: 1}\n", "a:\n  c: 1\n", "a:\n  c:\n", "b: &b {z: 1}\na:\n  c: *b\n",
        "b: &b {c: 1}\na:\n  <<: *b\n", "b: &b {c: 1}\na:\n  <<: [*b]\n", "a: &a\n  z: 1\nb: *a\n"}) {
    CAPTURE(text);
    CHECK(with(text, {"a"}, {"c"}, {{"y", "2"}}) == text);
  }
}

}  // namespace
}  // namespace planner::test::yaml_text_test
