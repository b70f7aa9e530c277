#include "planner/base/toml_text/read_toml.hpp"

#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/support/fuzz/spec_text_properties.hpp"
#include "tests/support/spec_corpus.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::read_toml_test {
namespace {

// Every finding of a text, one on a line: "line:column message".
std::string reported(std::string_view text) {
  std::string result;
  for (const text::Finding& it : toml_text::read_toml(text, "spec.toml").findings)
    result += (result.empty() ? "" : "\n") + std::to_string(it.where.line) + ":" + std::to_string(it.where.column) +
              " " + it.message;
  CHECK(test::broken_property(text) == "");
  return result;
}

}  // namespace

TEST_CASE("a comma between keys is missed, whether they have quotes or not") {
  for (const std::string key : {"b", "\"b\"", "'b'"})
    CHECK(reported("x = { a = 1 " + key + " = 2 }\n") == "1:13 a comma is missing between two keys");
}

TEST_CASE("characters that cannot be seen are described") {
  CHECK(reported("a = \"x\\ y\"\n") == "1:7 a backslash before a blank means nothing");
  CHECK(reported("a = \"x\\\ty\"\n") == "1:7 a backslash before a blank means nothing");
}

TEST_CASE("a header that ends in a dot lacks a name") {
  CHECK(reported("[a.]\n") == "1:4 a name is missing after the dot");
}

TEST_CASE("the documents' layouts have four regions with two zones") {
  for (const std::string name : {"centralized", "decentralized"}) {
    const toml_text::TomlReading reading =
        toml_text::read_toml(read_file(repository("examples/documents/" + name + ".toml")), name);
    CHECK(reading.findings.empty());
    CHECK(reading.complete);
    for (const char* region : {"us.west", "us.east", "eu.north", "eu.south"}) {
      const toml::table* zones = reading.table.at_path(region).as_table();
      REQUIRE(zones != nullptr);
      CHECK(zones->size() == 2);
      for (const char* zone : {"az-1", "az-3"}) CHECK(zones->at_path(zone)["loadbalancer"].value<int>() == 1);
    }
  }
  const toml_text::TomlReading reading =
      toml_text::read_toml(read_file(repository("examples/documents/centralized.toml")), "");
  const toml::node* managers = reading.table.at_path("eu.south.az-1.managers").node();
  REQUIRE(managers != nullptr);
  CHECK(managers->value<int>() == 2);
  CHECK(managers->source().begin.line == 14);
  CHECK(managers->source().begin.column == 18);
}

TEST_CASE("every spec of the corpus is read without findings") {
  const std::vector<test::CorpusText> specs = test::corpus_specs();
  CHECK(specs.size() == 6);
  for (const test::CorpusText& spec : specs) CHECK_MESSAGE(reported(spec.text) == "", spec.title);
}

TEST_CASE("messages on one-line zones refer to the user's own text") {
  CHECK(reported("[az-1] managers = 1 workers = 2\n") == "1:21 a comma is missing between two keys");
  CHECK(reported("[az-1] managers = 1,\n").starts_with("1:20 a comma follows the last key"));
  CHECK(reported("[az-1] managers = , workers = 2\n") == "1:19 managers has no value");
  CHECK(reported("[az-1] managers = 1, workers =\n") == "1:31 workers has no value");
  CHECK(reported("[az-1] managers # c\n") == "1:8 managers has no value");
  CHECK(reported("[az-1] managers = 1; workers = 2\n") == "1:20 ; follows a value");
  CHECK(reported("[az-1] managers: 1\n") == "1:16 = is missing after managers");
  CHECK(reported("[us.west]\n[az-1] managers = 1, managers = 2\n") ==
        "2:22 managers is given twice on this line: at columns 8 and 22");
  CHECK(reported("[az-1]\xC2\xA0managers = 1\n") == "1:7 no-break space U+00A0, pasted from a web page");
  CHECK(reported("[az-1] hostname = \xE2\x80\x9Cx\xE2\x80\x9D\n") ==
        "1:19 curly quote \xE2\x80\x9C U+201C, pasted from a web page");
  CHECK(reported("[az-1] hostname = \"x\xE2\x80\x9D\n").starts_with("1:19 the \" that opens here is not closed"));
}

TEST_CASE("all mistakes on one-line zones are reported, and the rest is read") {
  const std::string text = "[us.west]\n[az-1] managers 1\n[a.b] x = 1\n[az-2] workers = 1,\n[az-3] workers = 7\n";
  CHECK(reported(text) ==
        "2:17 = is missing after managers\n"
        "3:1 a one-line zone has one name: write [a] above it, or put the keys on lines of their own\n"
        "4:19 a comma follows the last key, and a one-line zone ends with its line");
  const toml_text::TomlReading reading = toml_text::read_toml(text, "");
  CHECK(!reading.complete);
  CHECK(reading.table.at_path("us.west.az-3.workers").value<int>() == 7);
  CHECK(reading.table.at_path("us.west").as_table()->size() == 1);
}

TEST_CASE("reading goes on after a wrong value of one line or a colon, and ends at any other syntax error") {
  const std::string text = "[us.west]\nname = shop\ny = = 2\nx = 1\nzone: a\nrack a\n[us.east]\nz = b\n";
  CHECK(reported(text) ==
        "2:8 shop has no quotes\n3:5 there is a second =\n5:5 = is missing after zone\n6:6 = is missing after rack");
  const toml_text::TomlReading reading = toml_text::read_toml(text, "");
  CHECK(!reading.complete);
  CHECK(reading.table.at_path("us.west.x").value<int>() == 1);
  CHECK(reading.table.at_path("us").as_table()->size() == 1);
}

TEST_CASE("positions are exact, in code points, at the mistake") {
  CHECK(reported("# \xC3\xBC\na = \"\xC3\xBC\" b\n") == "2:9 b follows the value of a key");
  CHECK(reported("a = \"\xC3\xBC\xF0\x9F\x98\x80\" \xE2\x80\x9C\n") ==
        "1:10 curly quote \xE2\x80\x9C U+201C, pasted from a web page");
  CHECK(reported("a = \"x\n") == "1:5 the \" that begins here is not closed on its line");
  CHECK(reported("a = 1\r\nb =\r\n") == "2:4 b has no value");
  CHECK(reported("nodes = [\n  { a = 1 },\n  { b = 2 }\n\n[us.west]\nx = 1\n") ==
        "1:9 the [ that opens here is never closed");
  CHECK(reported("nodes = [\n  { a = 1 }\n  { b = 2 }\n]\n") == "3:3 a comma is missing between two values");
  CHECK(reported("a = {\n  b = 1,  # c\n}\n") == "");
  CHECK(reported("a = {\n  b = 1\n  c = 2\n}\n") == "3:3 a comma is missing between two keys");
  CHECK(reported("a = { b = 1\nc = { d = 2 }\n[e]\n") == "1:5 the { that opens here is never closed");
  CHECK(reported("a = \"C:\\etc\"\n").starts_with("1:8 a backslash before e"));
  CHECK(reported("a = \"C:\\\\etc\"\nb = 'C:\\x41'\n") == "");
  CHECK(reported("a = run \\\n b=c\n") == "1:5 run has no quotes");
  CHECK(reported("a = \"echo\n b=c\n d\"\n") == "1:5 the \" that begins here is not closed on its line");
  CHECK(reported("a+b = 1\n").starts_with("1:2 "));
}

TEST_CASE("common mistakes in TOML") {
  CHECK(reported("a = 1, b = 2\n") == "1:6 a comma follows the value");
  CHECK(reported("a = 1 b = 2\n") == "1:7 there is a second key on this line");
  CHECK(reported("a = yes\n") == "1:5 yes has no quotes");
  CHECK(reported("memory = 32GiB\n") == "1:10 32GiB is not a number, and text needs quotes");
  CHECK(reported("a = 9223372036854775808\n") == "1:5 9223372036854775808 does not fit in 64 bits");
  CHECK(reported("// note\n") == "1:1 / cannot begin a line");
  CHECK(reported("[us west]\n") == "1:5 a name cannot contain a blank");
  CHECK(reported("[[links]] rtt_ms = 1\n") == "1:11 a key follows a header");
  CHECK(reported("[us.west\nx = 1\n") == "1:1 ] is missing at the end of this header");
  CHECK(reported("a = \"C:\\path\"\n") == "1:8 a backslash before p means nothing");
  CHECK(reported("z\xC3\xBCrich = 1\n") == "1:2 \xC3\xBC (U+00FC) cannot be part of a name");
  CHECK(reported("a = 1\rb = 2\n") == "1:6 a carriage return (U+000D) that ends no line is not allowed here");
}

TEST_CASE("a text that is not UTF-8 is refused with line and byte") {
  CHECK(reported("a = 1\nb = \"Z\xFCrich\"\n") == "2:7 this file is not UTF-8: byte 7 of line 2 is 0xFC");
  CHECK(reported("a = '\xED\xA0\x80'\n").starts_with("1:6 this file is not UTF-8"));
  CHECK(reported("a = '\xC0\x80'\n").starts_with("1:6 "));
  CHECK(!toml_text::read_toml("\xFF", "").complete);
}

// Not compared with the other properties: toml++ itself overflows the stack on the second and third.
TEST_CASE("excessive nesting is refused without recursion") {
  const auto first = [](const std::string& text) {
    const toml_text::TomlReading reading = toml_text::read_toml(text, "");
    REQUIRE(reading.findings.size() == 1);
    return reading.findings.front().message;
  };
  std::string dots = "a";
  for (int i = 0; i < 100000; ++i) dots += ".a";
  CHECK(first("a = " + std::string(200000, '[')) == "tables and lists are nested more than 100 deep here");
  CHECK(first(dots + " = 1\n") == "this name has more than 100 parts");
  CHECK(first("[" + dots + "]\n") == "this name has more than 100 parts");
  std::string tables = "a = ";
  for (int i = 0; i < 90; ++i) tables += "{ b = ";
  CHECK(first(tables + "1" + std::string(90, '}') + "\n") == "tables and lists are nested more than 100 deep here");
}

TEST_CASE("reading stops after a hundred mistakes") {
  std::string text = "[t]\n";
  for (int i = 0; i < 300; ++i) text += "a = 1\n";
  CHECK(toml_text::read_toml(text, "").findings.size() == 100);
}

}  // namespace planner::test::read_toml_test
