#include "planner/output/languages/markdown_text.hpp"

#include <doctest/doctest.h>

#include "planner/output/report/report_formats.hpp"

namespace planner::test::markdown_text_test {

TEST_CASE("names are displayed literally") {
  CHECK(Markdown::of("us.west.az-1") == "us.west.az-1");
  CHECK(Markdown::of("a|b") == "a\\|b");
  CHECK(Markdown::of("[x](http://y) <b> *z* _w_ `c` #1 ~~s~~ ![i]") ==
        "\\[x\\](http://y) \\<b\\> \\*z\\* \\_w\\_ \\`c\\` \\#1 \\~\\~s\\~\\~ \\!\\[i\\]");
  CHECK(Markdown::of("&lt;") == "\\&lt;");
  CHECK(Markdown::of("a\n# b") == "a\\<U+000A\\>\\# b");
}

TEST_CASE("code with backticks gets a longer fence") {
  CHECK(markdown_code("ip-10-0-1-5") == "`ip-10-0-1-5`");
  CHECK(markdown_code("a`b") == "`` a`b ``");
  CHECK(markdown_code("``") == "``` `` ```");
}

TEST_CASE("a cell cannot end its row") {
  const std::string text = report::markdown_block(report::Table{{"a", "b"}, {{"x|y\nz", "1"}}, {}});
  CHECK(text == "| a | b |\n| --- | --- |\n| x\\|y\\<U+000A\\>z | 1 |\n");
}

TEST_CASE("blocks of a step are indented below it") {
  CHECK(report::markdown_block(report::Paragraph{"Run `docker node ls`.", "", "1.", 0}) ==
        "1. Run `docker node ls`.\n");
  CHECK(report::markdown_block(report::Command{"docker node ls", 1}) == "   ```sh\n   docker node ls\n   ```\n");
  CHECK(report::markdown_block(report::Names{"us", {"a", "b"}, 1}) == "   - us: `a` `b`\n");
  CHECK(report::markdown_block(report::Paragraph{"an odd ` tick", "LOUD:", "", 0}) == "**LOUD:** an odd \\` tick\n");
}

}  // namespace planner::test::markdown_text_test
