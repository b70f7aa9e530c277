#include "planner/base/yaml/print_yaml.hpp"

#include <doctest/doctest.h>

#include "planner/base/yaml/yaml_edit.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"
#include "tests/support/hostile_strings.hpp"
#include "tests/support/yaml_at.hpp"

namespace planner::test::yaml_test {

TEST_CASE("a string reads back unchanged, as a value, an item and a key") {
  for (const std::string& text : test::hostile_strings()) {
    INFO(text);
    yaml::YamlValue document = yaml::new_mapping();
    yaml::add(document, "value", yaml::new_text(text), {text});
    yaml::YamlValue& list = yaml::add(document, "list", yaml::new_sequence(), {text, "second"});
    list.items.push_back(yaml::new_text(text));
    yaml::add(yaml::add(document, "map", yaml::new_mapping()), text, yaml::new_text(text));
    yaml::add(document, "last", yaml::new_text("here"));
    const yaml::YamlValue read = parsed(yaml::print_yaml(document));
    REQUIRE(read.entries.size() == 4);
    const yaml::YamlField& in_map = read.entries[2].value.entries.at(0);
    for (const yaml::YamlValue& value : {read.entries[0].value, read.entries[1].value.items.at(0), in_map.value}) {
      CHECK(value.text == text);
      CHECK(yaml::type_of(value) == yaml::ScalarType::text);
    }
    CHECK(in_map.key == text);
    CHECK(yaml_at(read, "last") == "here");
  }
}

TEST_CASE("only unambiguous words are printed without quotes") {
  for (const char* text : {"app", "traefik:3.6", "/var/lib", "us.west.az-1", "start-first", "ghcr.io/a/b:c"})
    CHECK(yaml::yaml_quote(text) == text);
  for (const char* text : {"3.8", "10s", "-a", "yes", "a b", "a:", ".a", "_a", "\xC3\xA9"})
    CHECK(yaml::yaml_quote(text).front() == '"');
}

TEST_CASE("characters that nobody sees are escaped, up to both ends of their ranges; their neighbours are not") {
  const std::pair<const char*, const char*> hidden[] = {
      {"\u00A0", "\\xa0"},   {"\u00AD", "\\xad"},   {"\u2000", "\\u2000"}, {"\u200F", "\\u200f"},
      {"\u2028", "\\u2028"}, {"\u202F", "\\u202f"}, {"\u205F", "\\u205f"}, {"\u206F", "\\u206f"},
      {"\u3000", "\\u3000"}, {"\uFEFF", "\\ufeff"}};
  for (const auto& [text, escape] : hidden) CHECK(yaml::yaml_quote(text) == "\"" + std::string(escape) + "\"");
  for (const std::string text : {"\u00A1", "\u2010", "\u2027", "\u2030", "\u205E", "\u2070", "\u3001"})
    CHECK(yaml::yaml_quote(text) == "\"" + text + "\"");
}

TEST_CASE("invalid UTF-8 becomes a replacement character, byte by byte") {
  CHECK(yaml::yaml_quote("a\xFF"
                         "b") ==
        "\"a\xEF\xBF\xBD"
        "b\"");
  CHECK(yaml::yaml_quote("\xC3") == "\"\xEF\xBF\xBD\"");
  CHECK(yaml::yaml_quote("\xED\xA0\x80").find("\xEF\xBF\xBD") == 1);
  CHECK(yaml::yaml_quote("\xC0\xAF") == "\"\xEF\xBF\xBD\xEF\xBF\xBD\"");
  CHECK(yaml::yaml_quote("\xF0\x9F\x90\xB3") == "\"\xF0\x9F\x90\xB3\"");
}

TEST_CASE("a comment stays on one line") {
  CHECK(yaml::yaml_comment("a\nservices: {}") == "a\\nservices: {}");
  CHECK(yaml::yaml_comment("a\xE2\x80\xA8"
                           "b") == "a\\u2028b");
  CHECK(yaml::yaml_comment("\x1B[31m") == "\\x1b[31m");
}

TEST_CASE("collections nest, empty ones are printed") {
  yaml::YamlValue document = yaml::new_mapping();
  yaml::YamlValue& list = yaml::add(document, "a", yaml::new_sequence());
  yaml::YamlValue item = yaml::new_mapping();
  yaml::add(item, "b", yaml::new_integer(1));
  yaml::add(item, "c", yaml::new_sequence());
  yaml::add(yaml::add(item, "d", yaml::new_mapping()), "e", yaml::new_real(0.5));
  list.items.push_back(std::move(item));
  yaml::YamlValue inner = yaml::new_sequence();
  inner.items.push_back(yaml::new_flag(true));
  list.items.push_back(std::move(inner));
  yaml::add(document, "f", yaml::new_mapping());
  CHECK(yaml::print_yaml(document) == "a:\n  - b: 1\n    c: []\n    d:\n      e: 0.5\n  - - true\nf: {}\n");
}

}  // namespace planner::test::yaml_test
