#include "planner/emit/markdown_text.hpp"

#include <doctest/doctest.h>

#include "planner/emit/report_formats.hpp"

namespace planner::test::markdown_text_test {

TEST_CASE("names are displayed literally") {
  CHECK(emit::Markdown::of("us.west.az-1") == "us.west.az-1");
  CHECK(emit::Markdown::of("a|b") == "a\\|b");
  CHECK(emit::Markdown::of("[x](http://y) <b> *z* _w_ `c` #1 ~~s~~ ![i]") ==
        "\\[x\\](http://y) \\<b\\> \\*z\\* \\_w\\_ \\`c\\` \\#1 \\~\\~s\\~\\~ \\!\\[i\\]");
  CHECK(emit::Markdown::of("&lt;") == "\\&lt;");
  CHECK(emit::Markdown::of("a\n# b") == "a\\<U+000A\\>\\# b");
}

TEST_CASE("code with backticks gets a longer fence") {
  CHECK(emit::markdown_code("ip-10-0-1-5") == "`ip-10-0-1-5`");
  CHECK(emit::markdown_code("a`b") == "`` a`b ``");
  CHECK(emit::markdown_code("``") == "``` `` ```");
}

TEST_CASE("a cell cannot end its row") {
  const std::string text = emit::markdown_block(report::Table{{"a", "b"}, {{"x|y\nz", "1"}}, {}});
  CHECK(text == "| a | b |\n| --- | --- |\n| x\\|y\\<U+000A\\>z | 1 |\n");
}

TEST_CASE("blocks of a step are indented below it") {
  CHECK(emit::markdown_block(report::Paragraph{"Run `docker node ls`.", "", "1.", 0}) == "1. Run `docker node ls`.\n");
  CHECK(emit::markdown_block(report::Command{"docker node ls", 1}) == "   ```sh\n   docker node ls\n   ```\n");
  CHECK(emit::markdown_block(report::Names{"us", {"a", "b"}, 1}) == "   - us: `a` `b`\n");
  CHECK(emit::markdown_block(report::Paragraph{"an odd ` tick", "LOUD:", "", 0}) == "**LOUD:** an odd \\` tick\n");
}

}  // namespace planner::test::markdown_text_test
