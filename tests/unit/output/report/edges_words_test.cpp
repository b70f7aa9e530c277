// What reports say of edges: the worst loss, certificates, and what may be stopped.
#include <doctest/doctest.h>

#include "tests/support/outcome.hpp"

namespace planner::test::edges_words_test {
namespace {

using cli::test::Outcome;

/// Both homes of ams are in us; lis has a far second home.
const std::string kSpec = R"([goals]
edge_rtt = "50ms"
[dns]
zone = "cdn.example"
domains = { "c.cdn.example" = "us.iad", "shop.example" = "nearest" }
[us.iad]
a = { managers = 1, loadbalancer = 1, workers = 1 }
[us.sfo]
a = { managers = 1, loadbalancer = 1, workers = 1 }
[eu.fra]
a = { managers = 1, loadbalancer = 1, workers = 1 }
[ca.tor]
a = { loadbalancer = 1, workers = 1 }
[pop.ams]
kind = "edge"
home = ["us.iad", "us.sfo"]
a = { loadbalancer = 1 }
[pop.lis]
kind = "edge"
home = ["eu.fra", "us.iad"]
a = { loadbalancer = 1 }
[latency]
"pop.ams" = { "us.iad" = 20, "us.sfo" = 90 }
"pop.lis" = { "eu.fra" = 10, "us.iad" = 40 }
[[links]]
between = ["us.iad", "us.sfo", "eu.fra", "ca.tor"]
[[links]]
from = "pop.ams"
to = ["us.iad", "us.sfo"]
[[links]]
from = "pop.lis"
to = ["eu.fra", "us.iad"]
)";

/// Markdown is not wrapped.
std::string said(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin() + 1, {"-", "--format", "markdown"});
  return cli::test::run(arguments, kSpec).out;
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("the report names the loss that leaves an edge dark, and the longest way after a loss") {
  const std::string text = said({"report", "--details"});
  CAPTURE(text);
  CHECK(has(text, "Losing \"us\" cuts off pop.ams; no smaller loss does."));
  CHECK(has(text, "Without us.iad, pop.ams is 90 ms from us.sfo, more than edge\\_rtt allows (50 ms)."));
}

TEST_CASE("only a domain outside the zone needs a certificate of its own") {
  const std::string text = said({"report", "--details"});
  CAPTURE(text);
  CHECK(has(text, "c.cdn.example leads to ID.iad.cdn.example (certificate \\*.cdn.example)"));
  CHECK(has(text, "Point shop.example to ID.cdn.example; it needs a certificate of its own."));
}

TEST_CASE("the largest stop does not promise the distance of edges, and a given one is judged") {
  const std::string most = said({"simulate", "--max", "region"});
  CAPTURE(most);
  CHECK(has(most, "how far the edges then are from a home"));
  CHECK_FALSE(has(most, "every goal stays met"));
  CHECK_FALSE(has(most, "2 regions with managers"));
  const std::string far = said({"simulate", "--max", "region", "--fail", "us.iad"});
  CAPTURE(far);
  CHECK(has(far, "pop.ams is 90 ms from us.sfo"));
  CHECK(has(far, "may not be stopped"));
  CHECK(has(said({"simulate", "--max", "region", "--fail", "us"}), "no home serves pop.ams"));
  CHECK(has(said({"simulate", "--max", "region", "--fail", "ca.tor"}), "may be stopped"));
}

}  // namespace planner::test::edges_words_test
