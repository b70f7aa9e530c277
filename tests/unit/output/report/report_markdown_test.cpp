#include <doctest/doctest.h>

#include "planner/output/report/report_formats.hpp"
#include "tests/support/report_fixture.hpp"

namespace planner::test::report_markdown_test {

using test::contains;
using test::report_of;

TEST_CASE("the Markdown report has the content of the text report, with tables and fenced commands") {
  report::Report report = report_of(test::documents_layout(), "centralized.toml");
  report.findings = {
      {"manager-count-high", text::Severity::warning, "12 managers | at most 7", "centralized.toml", {}, "", ""}};
  const std::string text = report::emit_details_markdown(report);
  CHECK(contains(text, "# test\n\nFrom `centralized.toml`\n\n"));
  CHECK(contains(
      text,
      "**THE SWARM LOSES ITS QUORUM IF \"us\" OR \"eu\" FAILS:** 6 of 12 managers are left, and 7 are needed. The"));
  CHECK(contains(text, "| if you lose | managers | ingress |\n| --- | --- | --- |\n"));
  CHECK(contains(text, "| any three zones | NO QUORUM in 4 of 56 cases | works, 5 of 8 |\n"));
  CHECK_FALSE(contains(text, "--format json"));
  CHECK(contains(text, "## If the quorum is lost\n\n"));
  CHECK(contains(text, "\n1. One more manager is enough."));
  CHECK(contains(text, "   - us: `us-west-az-1-manager-1`"));
  CHECK(contains(text, "   ```sh\n   docker swarm init --force-new-cluster --advertise-addr ITS-IP:2377\n   ```\n"));
  CHECK(contains(text, "- 1 warning: `swarmplan lint centralized.toml`\n"));
  CHECK(text.back() == '\n');
  CHECK(text[text.size() - 2] != '\n');
}

TEST_CASE("hostile names are displayed as text in Markdown") {
  report::Report report =
      report_of(test::layout({{"r.a", 3, 0, 1}, {"r.b", 1, 0, 1}, {"r.c", 1, 0, 1}}), "a`b|<img src=x>.toml");
  report.facts.cluster.name = "<script>alert(1)</script>[x](y)";
  report.facts.cluster.topology.domains[model::DomainIndex(1)].id = "a|b\n# c";
  const std::string text = report::emit_report_markdown(report);
  CHECK(contains(text, "# \\<script\\>alert(1)\\</script\\>\\[x\\](y)\n"));
  CHECK(contains(text, "`` a`b|<img src=x>.toml ``"));
  CHECK(contains(text, "a\\|b\\<U+000A\\>\\# c | NO QUORUM"));
  CHECK_FALSE(contains(text, "<script>"));
}

TEST_CASE("decentralized and without managers: a report is printed") {
  CHECK(contains(report::emit_report_markdown(report_of(test::layout({{"r.a", 0, 1, 0, 2}}))), "STOPS THE INGRESS:**"));
  CHECK(contains(report::emit_report_markdown(report_of(test::layout({{"r.a", 0, 1, 2}}))),
                 "**NO MANAGERS, SO NO SWARM:**"));
}

}  // namespace planner::test::report_markdown_test
