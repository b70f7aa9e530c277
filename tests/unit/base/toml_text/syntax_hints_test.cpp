// Common mistakes get a message that names the cause, and a fix.
#include <doctest/doctest.h>

#include <string>
#include <string_view>

#include "planner/base/toml_text/read_toml.hpp"

namespace planner::test::syntax_hints_test {
namespace {

struct Hinted {
  std::string_view text;
  std::string_view message;  // The message includes the line and the column.
  std::string_view fix;      // The fix must contain this text.
};

constexpr Hinted kCases[] = {
    {"name: shop\n", "1:5 = is missing after name", "colon"},
    {"name\n", "1:1 name has no value", "name = and a value"},
    {"= 1\n", "1:1 a name is missing before =", "name"},
    {"a == 1\n", "1:4 there is a second =", "take one out"},
    {"; note\n", "1:1 ; cannot begin a line", "#"},
    {"}\n", "1:1 } closes nothing", "take it out"},
    {"'''a''' = 1\n", "1:1 a name cannot be in three quotes", "one pair"},
    {"$a = 1\n", "1:1 $ cannot begin a name", "quotes"},
    {"[]\n", "1:1 this header has no name", "between the brackets"},
    {"[[links]\n", "1:1 ]] is missing at the end of this header", "write ]]"},
    {"[us/west]\n", "1:4 / cannot be part of a name", "quotes"},
    {"[[links]]]\n", "1:10 ] follows a header", "below"},
    {"region = fra\n", "1:10 fra has no quotes", "write \"fra\""},
    {"a = True\n", "1:5 True has no quotes", "write true"},
    {"a = off", "1:5 off has no quotes", "write false"},
    {"a = [us, eu]\n", "1:6 us has no quotes", "write \"us\""},
    {"a = 10.0.0.1\n", "1:5 10.0.0.1 is not a number, and text needs quotes", "write \"10.0.0.1\""},
    {"a = 010\n", "1:5 010 begins with 0, which a number must not", "leading zeros"},
    {"a = .5\n", "1:5 .5 has no digit before its point", "write 0"},
    {"a = 5.\n", "1:5 5. has no digit after its point", "point"},
    {"a = 1e999\n", "1:5 1e999 does not fit in 64 bits", "shorter"},
    {"a = 2023-02-29\n", "1:5 2023-02-29 is not a date or a time", "2026-01-31"},
    {"a = 3;\n", "1:6 ; follows the value of a key", "own line"},
    {"a = [1; 2]\n", "1:7 ; follows a value", "comma or ]"},
    {"a = [1,, 2]\n", "1:8 there is nothing before this comma", "take it out"},
    {"a = [1,\nb = 2\n", "1:5 the [ that opens here is never closed", "write ]"},
    {"a = [1,\n", "1:5 the [ that opens here is never closed", "write ]"},
    {"a = { b = 1 # c\n", "1:5 the { that opens here is never closed", "write }"},
    {"a = '\n", "1:5 the ' that begins here is not closed on its line", "write '"},
    {"a = '''x\n\n", "1:5 the ''' that begins here is never closed", "write '''"},
    {"a = \"x\xE2\x80\x9D\n", "1:7 curly quote \xE2\x80\x9D U+201D, pasted from a web page", "write \""},
    {R"(a = "C:\Users\me")", R"(1:8 \U needs the 8 hexadecimal digits of a character)", "single quotes"},
    {R"(a = "\uD800")", R"(1:6 \u needs the 4 hexadecimal digits of a character)", "single quotes"},
    {"a = 'x\x07'\n", "1:7 control character U+0007 is not allowed in a string", R"(\u0007)"},
    {"# x\x07\n", "1:4 control character U+0007 is not allowed here", "take it out"},
};

}  // namespace

TEST_CASE("each common mistake has its cause, its position and a fix") {
  for (const Hinted& it : kCases) {
    CAPTURE(std::string(it.text));
    const toml_text::TomlReading reading = toml_text::read_toml(it.text, "spec.toml");
    REQUIRE(reading.findings.size() == 1);
    const text::Finding& found = reading.findings.front();
    CHECK(std::to_string(found.where.line) + ":" + std::to_string(found.where.column) + " " + found.message ==
          std::string(it.message));
    CHECK(found.help.find(it.fix) != std::string::npos);
  }
}

}  // namespace planner::test::syntax_hints_test
