#include "planner/input/layout/format_spec.hpp"

#include <doctest/doctest.h>

#include <string>

#include "planner/base/toml_text/read_toml.hpp"
#include "tests/support/fuzz/spec_text_properties.hpp"
#include "tests/support/spec_corpus.hpp"

namespace planner::test::format_spec_test {
namespace {

std::string formatted(const std::string& text) {
  CHECK(toml_text::read_toml(text, "").findings.empty());
  CHECK(test::broken_property(text) == "");
  return layout::format_spec(text);
}

}  // namespace

TEST_CASE("fmt prints one-line zones as TOML and keeps their comments") {
  CHECK(formatted("[us.west]\r\n[az-1] managers= 1,loadbalancer =1   # c  \r\n") ==
        "[us.west]\naz-1 = { managers = 1, loadbalancer = 1 }  # c\n");
}

TEST_CASE("fmt normalises spaces") {
  CHECK(formatted("a=1\n  b   =\t[1,2 ,3,]\nc={}\nd={x=1,y = { }}\ne=[ ]\n") ==
        "a = 1\nb = [1, 2, 3]\nc = {}\nd = { x = 1, y = {} }\ne = []\n");
  CHECK(formatted("[ a . 'b c' ]#x \n[[ d ]]\nx . \"y.z\" = 1") == "[a.'b c']  #x\n[[d]]\nx.\"y.z\" = 1\n");
}

TEST_CASE("fmt copies strings, numbers and dates unchanged") {
  const std::string text =
      "a = 1_000\nb = +0.50e-07\nc = \"\\u00e9  x\"\nd = ' # '\ne = \"\"\"\n  x  \n\"\"\"\nf = 1979-05-27 07:32:00Z\n";
  CHECK(formatted(text) == text);
}

TEST_CASE("fmt keeps at most one consecutive blank line, none at the start or end") {
  CHECK(formatted("\n\n# a\n\n\n[b]\nx = 1\n[c]\n\ny = 1\n\n\n") == "# a\n\n[b]\nx = 1\n[c]\n\ny = 1\n");
  CHECK(formatted("") == "");
  CHECK(formatted("  \n\n") == "");
}

TEST_CASE("fmt keeps multi-line lists and adds a comma after the last value") {
  CHECK(formatted("nodes = [ {a=1},\n\n\n  {b=2} # two\n, # three\n  3,4 ]\n") ==
        "nodes = [\n  { a = 1 },\n\n  { b = 2 },  # two\n  # three\n  3, 4,\n]\n");
  CHECK(formatted("a = [\n]\nb = [ # x\n\n]\nc = [[\n1],[2]]\n") == "a = []\nb = [  # x\n]\nc = [[\n  1,\n], [2]]\n");
  CHECK(formatted("a = { b = [\n1 ] }\n") == "a = { b = [\n  1,\n] }\n");
}

TEST_CASE("fmt keeps an inline table of several lines, with its comments") {
  CHECK(formatted("a={\nb=1, # c\n\n d.e={f=[1]}}\ng={h=1,}\n") ==
        "a = {\n  b = 1,  # c\n\n  d.e = { f = [1] },\n}\ng = { h = 1 }\n");
}

TEST_CASE("fmt leaves every formatted spec of the corpus unchanged") {
  for (const test::CorpusText& spec : test::corpus_specs()) {
    CAPTURE(spec.title);
    CHECK(formatted(formatted(spec.text)) == formatted(spec.text));
  }
}

}  // namespace planner::test::format_spec_test
