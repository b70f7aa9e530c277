// For compare_with_tomllib.py: prints generated and damaged texts and our result for each, one on a line, as
// hexadecimal fields: the text, the TOML after the notation pass, the first message (empty if valid), the formatted
// text. Arguments: number of texts, seed.
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>

#include "planner/base/toml_text/notation.hpp"
#include "planner/base/toml_text/read_toml.hpp"
#include "planner/input/layout/format_spec.hpp"
#include "tests/support/toml_generator.hpp"

namespace {

void print_field(std::string_view text, char end) {
  for (const char c : text) std::printf("%02x", static_cast<unsigned>(static_cast<unsigned char>(c)));
  std::putchar(end);
}

void print_reading(std::string_view text) {
  const planner::toml_text::TomlReading reading = planner::toml_text::read_toml(text, "");
  const std::string message = reading.findings.empty() ? "" : reading.findings.front().message;
  print_field(text, ' ');
  print_field(planner::toml_text::rewrite_notation(text, "").toml, ' ');
  print_field(message, ' ');
  print_field(message.empty() ? planner::layout::format_spec(text) : "", '\n');
}

}  // namespace

int main(int argc, char** argv) {
  const int count = argc > 1 ? std::atoi(argv[1]) : 100;
  planner::test::Random random{argc > 2 ? std::strtoull(argv[2], nullptr, 10) : 1};
  for (int i = 0; i < count; ++i) {
    const std::string text = planner::test::random_toml(random);
    print_reading(i % 2 == 0 ? text : planner::test::damaged(random, text));
  }
}
