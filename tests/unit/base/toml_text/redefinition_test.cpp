// Duplicates that TOML forbids, each reported with both lines; and additions that it allows.
#include <doctest/doctest.h>

#include <string>

#include "planner/base/toml_text/read_toml.hpp"

namespace planner::test::redefinition_test {
namespace {

std::string reported(std::string_view text) {
  std::string result;
  for (const text::Finding& it : toml_text::read_toml(text, "spec.toml").findings)
    result += (result.empty() ? "" : "\n") + std::to_string(it.where.line) + ":" + std::to_string(it.where.column) +
              " " + it.message;
  return result;
}

}  // namespace

TEST_CASE("a repeated header names the first one") {
  CHECK(reported("[us.west]\nx = 1\n\n[us.east]\n[us.west]\n") == "5:2 us.west is declared twice: first on line 1");
  CHECK(reported("[us.west.a]\n[us]\n[us]\n") == "3:2 us is declared twice: first on line 2");
  CHECK(reported("[us.\"we st\"]\n[us.'we st']\n") == "2:2 us.\"we st\" is declared twice: first on line 1");
}

TEST_CASE("an inline table is closed") {
  CHECK(reported("[us.west]\n\naz-1 = { managers = 1 }\n[us.west.az-1]\n") ==
        "4:2 us.west.az-1 was closed on line 3 by { \xE2\x80\xA6 }: add the keys there, or write it as [us.west.az-1] "
        "only");
  CHECK(reported("[us.west]\naz-1 = { managers = 1 }\n[[us.west.az-1.nodes]]\n")
            .starts_with("3:3 us.west.az-1 was closed on line 2 by {"));
  CHECK(reported("[us]\nwest = { az-1 = { managers = 1 } }\n[us.west.az-2]\n")
            .starts_with("3:2 us.west was closed on line 2 by {"));
  CHECK(reported("[us]\nwest = { x = 1 }\nwest.az-2 = 1\n").starts_with("3:1 us.west was closed on line 2 by {"));
}

TEST_CASE("a one-line zone is closed, and the message does not mention braces") {
  CHECK(
      reported("[us.west]\n[az-1] managers = 1\n[us.west.az-1]\nworkers = 1\n") ==
      "3:2 us.west.az-1 was closed on line 2, a one-line zone: add the keys there, or write it as [us.west.az-1] only");
  CHECK(reported("[us.west]\n[az-1] managers = 1\n[az-1] managers = 1\n") ==
        "3:1 us.west.az-1 is declared twice: first on line 2");
  CHECK(reported("[us.west]\n[az-1] managers = 1\naz-1 = 3\n") ==
        "3:1 us.west.az-1 is declared twice: first on line 2");
}

TEST_CASE("values, lists and tables cannot replace each other") {
  CHECK(reported("[us]\nwest = 3\n[us.west]\n") ==
        "3:2 us.west is a plain value since line 2, so it cannot contain anything");
  CHECK(reported("[us]\nwest = 3\n[us.west.az-1]\n").starts_with("3:2 us.west is a plain value since line 2"));
  CHECK(reported("[z]\nnodes = [ ]\n[[z.nodes]]\n") ==
        "3:3 z.nodes was closed on line 2 by [ \xE2\x80\xA6 ]: add the entries there, or write each as [[z.nodes]]");
  CHECK(reported("[[links]]\n[links]\n") == "2:2 links is a list since line 1, where [[links]] began it");
  CHECK(reported("[links]\n[[links]]\n") == "2:3 links is a table since line 1, not a list");
  CHECK(reported("[a.b]\n[a]\nb.c = 1\n") == "3:1 a.b has a header of its own on line 1");
  CHECK(reported("[a]\nb.c = 1\n[a.b]\n") == "3:2 a.b is declared twice: first on line 2, by a key with dots");
}

TEST_CASE("a header cannot follow keys with dots that added only tables, although toml++ accepts it") {
  CHECK(reported("[a.b.c]\n[a]\nb.x.y = 1\n[a.b]\n") == "4:2 a.b is declared twice: first on line 3, by a key with dots");
  CHECK(reported("[a.b.c.d]\n[a]\nb.c.x = 1\n[a.b]\n").starts_with("4:2 a.b is declared twice: first on line 3"));
  CHECK(reported("[a.b.c]\nx.y = 1\n[a]\n[a.b]\n") == "");
}

TEST_CASE("a large spec is not read again for each of its duplicates") {
  const std::string text = "# " + std::string(std::size_t{3} << 20U, 'x') + "\na = 1\na = 2\na = 3\na = 4\n";
  CHECK(reported(text) == "3:1 a is given twice: first on line 2\n4:1 a is given twice: first on line 2");
}

TEST_CASE("a duplicate key") {
  CHECK(reported("[us]\nx = 1\ny = 2\nx = 3\n") == "4:1 x is given twice in us: first on line 2");
  CHECK(reported("x = 1\n\"\\u0078\" = 2\n") == "2:1 \"\\u0078\" is given twice: first on line 1");
  CHECK(reported("a = [ { b = 1 }, { b = 1, b = 2 } ]\n") ==
        "1:27 b is given twice on this line: at columns 20 and 27");
}

TEST_CASE("all duplicates are reported, the rest is read, and positions stay the same") {
  const std::string text = "[a]\nx = 1\nx = 2\n[b]\ny = 1\n[a]\nz = 9\n[c]\nw = 5\nw = '''\n'''\nv = 6\n";
  CHECK(reported(text) ==
        "3:1 x is given twice in a: first on line 2\n"
        "6:2 a is declared twice: first on line 1\n"
        "10:1 w is given twice in c: first on line 9");
  const toml_text::TomlReading reading = toml_text::read_toml(text, "");
  CHECK(!reading.complete);
  CHECK(reading.table["a"].as_table()->size() == 1);
  CHECK(reading.table["a"]["x"].value<int>() == 1);
  CHECK(reading.table["c"]["w"].value<int>() == 5);
  REQUIRE(reading.table["c"]["v"].node() != nullptr);
  CHECK(reading.table["c"]["v"].node()->source().begin.line == 12);
}

TEST_CASE("the same name in another entry, table or list is not a duplicate") {
  CHECK(reported("[[a]]\nx = 1\n[a.b]\n[[a]]\nx = 1\n[a.b]\n") == "");
  CHECK(reported("[a]\nx = { y = 1 }\n[b]\nx = { y = 1 }\n") == "");
  CHECK(reported("a = [ { x = 1 }, { x = 1, y = [ { x = 1 } ] } ]\n") == "");
  CHECK(reported("[a.b]\n[a]\n[a.c]\n") == "");
}

TEST_CASE("ten thousand names stay distinct, in any order of declaration and removal") {
  std::string text;
  for (int i = 0; i < 10000; ++i) text += "k" + std::to_string(i) + " = { x = 1, y = { x = 2 } }\n";
  CHECK(reported(text) == "");
  CHECK(reported(text + "k4321 = 1\n") == "10001:1 k4321 is declared twice: first on line 4322");
}

}  // namespace planner::test::redefinition_test
