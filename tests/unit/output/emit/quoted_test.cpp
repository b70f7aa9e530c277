// No emitter can print a string without its language's quoting: the compiler refuses it.
#include <doctest/doctest.h>

#include "planner/base/text/terminal_text.hpp"
#include "planner/commands/drills/rehearsal_report.hpp"
#include "planner/commands/lint/findings.hpp"
#include "planner/input/live/import_spec.hpp"
#include "planner/output/diagram/diagram_formats.hpp"
#include "planner/output/dns/answers.hpp"
#include "planner/output/dns/dns_text.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/findings/lint_formats.hpp"
#include "planner/output/findings/lint_text.hpp"
#include "planner/output/languages/json_text.hpp"
#include "planner/output/languages/languages.hpp"
#include "planner/output/languages/markdown_text.hpp"
#include "planner/output/report/json/snapshot_json.hpp"
#include "planner/output/report/moves/drift_formats.hpp"
#include "planner/output/report/moves/rebalance_formats.hpp"
#include "planner/output/report/report_formats.hpp"
#include "planner/output/scripts/script_files.hpp"

namespace planner::test::quoted_test {
namespace {

using toml_text::Toml;

template <class Text, class Raw>
concept Takes = std::is_constructible_v<Text, Raw> || std::is_assignable_v<Text&, Raw> || requires(Text text, Raw raw) {
  text += raw;
};

template <class Text>
concept Opens = requires {
  Text::unchecked("");
}
|| requires(Text text) { text.text() += ""; };

template <class... Texts>
constexpr bool are_closed = (!(Takes<Texts, std::string> || Takes<Texts, std::string_view> ||
                               Takes<Texts, const char*> || Takes<Texts, char (&)[4]> || Takes<Texts, char> ||
                               Opens<Texts>)&&...);

static_assert(are_closed<Csv, Dot, dns::Gdnsd, JsonText, Markdown, Mermaid, Shell, Terminal, Toml, findings::Workflow,
                         Xml, Yaml, dns::Zone>);
static_assert(!are_closed<std::string> && Takes<Shell, const char (&)[4]>);
static_assert(!Takes<Markdown, Shell> && !Takes<Shell, Markdown>);

// The tables of formats take nothing else.
static_assert(std::is_constructible_v<decltype(emit::Emitter::emit), Shell (*)(const report::Report&)>);
static_assert(!std::is_constructible_v<decltype(emit::Emitter::emit), std::string (*)(const report::Report&)>);
static_assert(
    !std::is_constructible_v<decltype(findings::LintFormat::emit), std::string (*)(const findings::LintOutput&)>);

// The emitters that are in no table.
template <class Text, class... Arguments>
constexpr bool quotes(Text (*)(Arguments...)) {
  return are_closed<Text>;
}
static_assert(quotes(dns::answers_text) && quotes(dns::answers_json) && quotes(diagram::draw_svg) &&
              quotes(diagram::draw_dot) && quotes(diagram::draw_mermaid) && quotes(report::emit_drift_text) &&
              quotes(report::emit_drift_json) && quotes(report::emit_rebalance_text) &&
              quotes(report::emit_rebalance_script) && quotes(findings::emit_lint_text) &&
              quotes(findings::emit_findings_text) && quotes(findings::emit_lint_json) &&
              quotes(drills::emit_rehearsal_json) && quotes(drills::emit_rehearsal_junit) &&
              quotes(drills::emit_network_rehearsal_json) && quotes(drills::emit_network_rehearsal_junit) &&
              quotes(report::emit_simulation_json) && quotes(report::story_markdown) && quotes(terminal_lines) &&
              quotes(live::import_spec) && quotes(lint::findings_as_text));
static_assert(are_closed<decltype(report::Snapshot::text)>);

}  // namespace

TEST_CASE("parts are quoted once, and text of another language counts as a value") {
  const std::string name = "a; <b>,\"";
  CHECK(Shell("rm {} {} {}", name, Shell::of(name), 3).text() == "rm 'a; <b>,\"' 'a; <b>,\"' 3");
  CHECK(Xml("<i>{}</i>", Shell("a > b")).text() == "<i>a &gt; b</i>");
  CHECK(Markdown::join(std::vector{"*", "_", "c"}, ", ", " and ").text() == "\\*, \\_ and c");
  CHECK(JsonText("[{}]", name).text() == R"(["a; <b>,\""])");
  CHECK(Csv::of(name).text() == R"("a; <b>,""")");
  CHECK(dns::Zone("{}. A", "*.a;\n@").text() == R"(*.a\059\010\064. A)");
  CHECK(Toml("{} = {}", toml_text::toml_key("a.b"), "\"\n").text() == R"("a.b" = "\"\u000A")");
  CHECK(toml_text::toml_comment("a\n[b]").text() == "# a<U+000A>[b]\n");
  CHECK(terminal_lines("a\x1b\nb\r").text() == "a<U+001B>\nb<U+000D>");
}

TEST_CASE("no value closes a block of commands") {
  CHECK(markdown_commands(Shell("ls {}\n", "\n```\n\x1b"), 1).text() ==
        "   ````sh\n   ls '\n   ```\n   <U+001B>'\n   ````\n");
}

TEST_CASE("a command that is not run stays a comment, whatever its service is named") {
  failure::Rebalance rebalance;
  rebalance.updates.emplace_back().update.service = "a\nreboot #";
  rebalance.updates.back().update.risk = "it has data";
  CHECK(report::emit_rebalance_script(rebalance).text().ends_with("\n# docker service update --force 'a?reboot #'\n"));
}

}  // namespace planner::test::quoted_test
