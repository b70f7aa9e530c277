#include "planner/output/findings/lint_text.hpp"

#include <doctest/doctest.h>

#include "planner/base/text/visible_text.hpp"
#include "planner/output/findings/excerpt.hpp"

namespace planner::test::lint_text_test {
namespace {

text::Finding finding(text::SourceRange where, text::Severity severity = text::Severity::error) {
  return {"unknown-key", severity, "no such key", "a.toml", where, "", "write name"};
}

TEST_CASE("one finding: position, line, caret, cure") {
  const text::Finding one = finding({2, 5, 4});
  CHECK(findings::emit_findings_text(std::vector{one}, {{"a.toml", "x = 1\n    nmae = 2\n"}}, false).text() ==
        "a.toml:2:5: error: no such key [unknown-key]\n"
        "      nmae = 2\n"
        "      ^~~~\n"
        "  fix: write name\n");
}

TEST_CASE("the last line has the counts, or reports no findings") {
  std::vector<text::Finding> three{finding({1, 1, 1}, text::Severity::info),
                                   finding({1, 1, 1}, text::Severity::warning),
                                   finding({2, 1, 1}, text::Severity::warning)};
  CHECK(findings::emit_lint_text(three, {}, false).text().ends_with("\n\n1 warning, 1 info\n"));
  three.back().message = "no such table";
  CHECK(findings::emit_lint_text(three, {}, false).text().ends_with("\n\n2 warnings, 1 info\n"));
  CHECK(findings::emit_lint_text(std::vector{finding({1, 1, 1})}, {}, false).text().ends_with("\n\n1 error\n"));
  CHECK(findings::emit_lint_text({}, {}, false).text() == "no findings\n");
}

TEST_CASE("findings with one cause and one fix are printed as one, which names the other rules") {
  std::vector<text::Finding> all{{"even", text::Severity::warning, "twelve", "a.toml", {}, "", "run seven"},
                                 {"lost", text::Severity::warning, "us has half", "a.toml", {2, 1, 2}, "", "run seven"},
                                 {"sites", text::Severity::info, "two sites", "a.toml", {}, "", "run seven"}};
  all[0].about_layout = all[2].about_layout = true;
  const text::Sources sources{{"a.toml", "# a\nus\n"}};
  CHECK(findings::emit_lint_text(all, sources, false).text() ==
        "a.toml:2:1: warning: us has half [lost]\n  us\n  ^~\n  fix: run seven\n"
        "  also covers, with the same fix: even and sites\n\n2 warnings, 1 info\n");
  // An error is never hidden behind a warning, and a finding about the layout underlines nothing.
  all[0].severity = text::Severity::error;
  CHECK(findings::emit_lint_text(all, sources, false)
            .text()
            .starts_with("a.toml:1:1: error: twelve [even]\n  fix: run seven\n  also covers, with the same fix: "
                         "sites\n\na.toml:2:1"));
}

TEST_CASE("the consequence of a long message follows its first line, which is never wrapped") {
  const std::string fact = "services.web mounts " + std::string(80, 'a');
  text::Finding one = finding({});
  one.message = {fact, "Swarm may start it on a node that lacks this path, and then rejects the task"};
  CHECK(findings::emit_findings_text(std::vector{one}, {}, false, 60).text() ==
        "a.toml:1:1: error: " + fact +
            " [unknown-key]\n"
            "  Swarm may start it on a node that lacks this path, and\n  then rejects the task\n  fix: write name\n");
}

TEST_CASE("a long fix that several rules share is printed once") {
  const auto printed = [](const std::vector<std::pair<std::string, std::string>>& fixes) {
    std::vector<text::Finding> all;
    all.reserve(fixes.size());
    for (const auto& [rule, fix] : fixes)
      all.push_back({rule, text::Severity::warning, "wrong", "a.toml", {static_cast<int>(all.size()) + 1}, "", fix});
    return findings::emit_findings_text(all, {}, false).text();
  };
  const std::string fix(101, 'x');
  CHECK(printed({{"one", fix}, {"two", fix}}).ends_with("[two]\n  fix: the same as for one above\n"));
  CHECK(printed({{"one", fix}, {"one", "other"}, {"two", fix}}).ends_with("the same as for the first one above\n"));
  CHECK(printed({{"one", "other"}, {"one", fix}, {"two", fix}}).ends_with(fix + "\n"));
  CHECK(printed({{"one", "short"}, {"two", "short"}}).ends_with("[two]\n  fix: short\n"));
}

TEST_CASE("fixes that differ only in their place are printed once, unless they are commands") {
  const auto printed = [](const std::string& fix, const char* rule = "a-rule") {
    std::vector<text::Finding> all;
    for (const std::string place : {"ams", "lon"})
      all.push_back({rule,
                     text::Severity::warning,
                     place + " is alone",
                     "a.toml",
                     {static_cast<int>(all.size()) + 1, 1, 1},
                     place,
                     fix + place});
    return findings::emit_findings_text(all, {}, false).text();
  };
  CHECK(printed("add a zone in ") ==
        "a.toml:1:1: warning: ams is alone; the same for lon [a-rule]\n"
        "  also a.toml:2:1\n"
        "  fix: add a zone in ams; the same for lon\n");
  CHECK(printed("docker node rm ", "worker-down").ends_with("  fix: docker node rm lon\n"));
}

TEST_CASE("an unknown file, a missing line and an empty help print no lines") {
  text::Finding one = finding({9, 1, 1});
  one.help.clear();
  const std::string bare = "a.toml:9:1: error: no such key [unknown-key]\n";
  CHECK(findings::emit_findings_text(std::vector{one}, {}, false).text() == bare);
  CHECK(findings::emit_findings_text(std::vector{one}, {{"a.toml", "x\n"}}, false).text() == bare);
}

TEST_CASE("colour only adds escapes around severity, position and caret") {
  const std::vector<text::Finding> one{finding({1, 1, 1})};
  const text::Sources sources{{"a.toml", "x = 1\n"}};
  std::string coloured = findings::emit_findings_text(one, sources, true);
  CHECK(coloured.find("\x1b[1;31merror:\x1b[0m") != std::string::npos);
  for (std::size_t at = coloured.find('\x1b'); at != std::string::npos; at = coloured.find('\x1b'))
    coloured.erase(at, coloured.find('m', at) - at + 1);
  CHECK(coloured == findings::emit_findings_text(one, sources, false).text());
  CHECK(findings::emit_findings_text(one, sources, false).text().find('\x1b') == std::string::npos);
}

TEST_CASE("control characters from a file never reach the terminal") {
  text::Finding hostile = finding({1, 1, 1});
  hostile.message = "key \x1b[2J\r\n\xE2\x80\xAE";
  hostile.file = "a\x07.toml";
  const std::string text =
      findings::emit_findings_text(std::vector{hostile}, {{"a\x07.toml", "\x1b]0;x\x07\xC2\x9B \xFF\n"}}, false);
  for (const char c : text) CHECK((c == '\n' || (static_cast<unsigned char>(c) >= 0x20 && c != '\x7f')));
  CHECK(text.find("<U+001B>[2J<U+000D><U+000A><U+202E>") != std::string::npos);
  CHECK(text.find("<U+009B> <0xFF>") != std::string::npos);
}

/// The characters above the underline.
std::string marked(std::string_view text, text::SourceRange where, int columns = 118) {
  const findings::Excerpt excerpt =
      findings::excerpt_at(text::index_text(text), where, columns, docker::passwords_in_file(text));
  std::string result;
  int column = 0;
  for (std::size_t at = 0; at < excerpt.line.size();) {
    const text::VisibleCharacter character = text::visible_character(excerpt.line, at);
    if (column >= excerpt.caret && column < excerpt.caret + excerpt.width) result += character.text;
    column += character.columns;
    at += character.bytes;
  }
  return result;
}

TEST_CASE("the caret is below its character after tabs, wide, combining and invisible ones") {
  CHECK(marked("\t\tkey = 1", {1, 3, 3}) == "key");
  CHECK(marked("a\tkey", {1, 3, 3}) == "key");
  CHECK(marked("\"日本\" = key", {1, 8, 3}) == "key");
  CHECK(marked("\"日本\" = key", {1, 2, 2}) == "日本");
  CHECK(marked("\"e\xCC\x81\" = key", {1, 8, 3}) == "key");
  CHECK(marked("a\x1b key", {1, 4, 3}) == "key");
  CHECK(marked("😀 key", {1, 3, 3}) == "key");
  CHECK(marked("\xFF key", {1, 2, 4}) == " key");
}

TEST_CASE("the caret is below its word before, in and after a masked password") {
  const std::string line = "env: {A_TOKEN: \u00e4b, B_TOKEN: a-much-longer-password-than-the-mask, DEBUG: no}";
  CHECK(marked(line, {1, 7, 7}) == "A_TOKEN");
  CHECK(marked(line, {1, 20, 7}) == "B_TOKEN");
  CHECK(marked(line, {1, 31, 4}) == "***masked***");
  CHECK(marked(line, {1, 74, 2}) == "no");
}

TEST_CASE("a caret after the end of the line directly follows it") {
  const findings::Excerpt end = findings::excerpt_at(text::index_text("abc\n"), {1, 4, 1}, 80);
  CHECK(end.line == "abc");
  CHECK(end.caret == 3);
  CHECK(findings::excerpt_at(text::index_text("abc\n"), {1, 99, 5}, 80).caret == 3);
}

TEST_CASE("a long line is cut around the caret to fit the width") {
  for (const std::size_t at : {0U, 1U, 50U, 76U, 77U, 79U, 80U, 81U, 300U, 5000U, 9990U, 9996U}) {
    CAPTURE(at);
    std::string line(10000, '.');
    line.replace(at, 3, "key");
    const text::SourceRange where{1, static_cast<int>(at) + 1, 3};
    const findings::Excerpt excerpt = findings::excerpt_at(text::index_text(line), where, 80);
    CHECK(excerpt.line.size() <= 80);
    CHECK(excerpt.caret + excerpt.width <= 80);
    CHECK(marked(line, where, 80) == "key");
    CHECK(excerpt.line.find("...") != std::string::npos);
  }
}

TEST_CASE("a line that just fits is not cut, wherever the caret is") {
  const std::string line = std::string(77, '.') + "key";
  for (const int column : {1, 40, 78})
    CHECK(findings::excerpt_at(text::index_text(line), {1, column, 3}, 80).line == line);
  CHECK(findings::excerpt_at(text::index_text(line), {1, 78, 3}, 79).line != line);
}

TEST_CASE("an underline longer than the window ends with it") {
  const findings::Excerpt excerpt = findings::excerpt_at(text::index_text(std::string(500, 'x')), {1, 1, 500}, 80);
  CHECK(excerpt.caret + excerpt.width <= 80);
  CHECK(excerpt.width > 60);
}

}  // namespace
}  // namespace planner::test::lint_text_test
