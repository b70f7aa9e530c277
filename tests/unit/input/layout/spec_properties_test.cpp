// Properties of many texts: generated valid TOML, the corpus, and damaged versions of both.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "planner/base/toml_text/notation.hpp"
#include "planner/base/toml_text/read_toml.hpp"
#include "tests/support/fuzz/spec_text_properties.hpp"
#include "tests/support/spec_corpus.hpp"
#include "tests/support/toml_generator.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::spec_properties_test {

TEST_CASE("generated TOML is valid, passes unchanged, and can be read and formatted") {
  Random random{1};
  int with_lists = 0;
  for (int i = 0; i < test::cases(5000); ++i) {
    const std::string text = random_toml(random);
    CAPTURE(text);
    const std::string_view plain = std::string_view(text).substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);
    REQUIRE(toml_parser_accepts(plain));
    REQUIRE(toml_text::rewrite_notation(text, "").toml == plain);
    const toml_text::TomlReading reading = toml_text::read_toml(text, "");
    REQUIRE_MESSAGE(reading.findings.empty(), reading.findings.front().message);
    REQUIRE(broken_property(text) == "");
    with_lists += text.find("[[") != std::string::npos;
  }
  CHECK(with_lists > 500);
}

TEST_CASE("damaged texts satisfy every property") {
  Random random{2};
  std::vector<CorpusText> seeds = corpus_specs();
  for (const char* name : {"valid.txt", "toml_1_1.txt", "invalid.txt", "zones.txt"})
    for (CorpusText& text : corpus_file(name)) seeds.push_back(std::move(text));
  int refused = 0, accepted = 0;
  for (int i = 0; i < test::cases(8000); ++i) {
    const std::string seed = i % 3 == 0 ? random_toml(random) : seeds[pick(random, seeds.size())].text;
    const std::string text = damaged(random, seed);
    CAPTURE(text);
    REQUIRE(broken_property(text) == "");
    (toml_text::read_toml(text, "").findings.empty() ? accepted : refused) += 1;
  }
  CHECK(refused > 2000);
  CHECK(accepted > 200);
}

TEST_CASE("valid texts of the corpus are accepted, invalid ones refused") {
  std::vector<CorpusText> valid = corpus_file("valid.txt");
  for (CorpusText& text : corpus_file("toml_1_1.txt")) valid.push_back(std::move(text));
  for (const CorpusText& it : valid) {
    CAPTURE(it.title);
    CHECK(toml_parser_accepts(it.text));
    CHECK(toml_text::read_toml(it.text, "").findings.empty());
    CHECK(broken_property(it.text) == "");
  }
  for (const CorpusText& it : corpus_file("invalid.txt")) {
    CAPTURE(it.title);
    CHECK(!toml_parser_accepts(it.text));
    CHECK(!toml_text::read_toml(it.text, "").findings.empty());
    CHECK(broken_property(it.text) == "");
  }
  for (const CorpusText& it : corpus_file("zones.txt")) {
    CAPTURE(it.title);
    CHECK(!toml_parser_accepts(it.text));
    const toml_text::TomlReading reading = toml_text::read_toml(it.text, "");
    CHECK_MESSAGE(reading.findings.empty(), reading.findings.front().message);
    CHECK(broken_property(it.text) == "");
  }
}

}  // namespace planner::test::spec_properties_test
