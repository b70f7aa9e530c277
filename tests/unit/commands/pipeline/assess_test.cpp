// A command computes only the facts that it requests, and these are enough for its output.
#include "planner/commands/pipeline/assess.hpp"

#include <doctest/doctest.h>

#include "planner/commands/pipeline/plan.hpp"
#include "planner/output/emit/emitter.hpp"

namespace planner::test::assess_test {
namespace {

constexpr const char* kFigures = R"([availability]
zone = { p = 1e-3 }
[services.web]
image = "web:1"
replicas = 3
[fra.a]
managers = 1
workers = 2
[ams.a]
managers = 1
workers = 2
[lon.a]
managers = 1
workers = 2
[[links]]
from = "fra"
to = ["ams", "lon"]
rtt_ms = 9
)";

constexpr const char* kDecentralized = "[fra.a]\nloadbalancers = 1\nservices = 2\n[ams.a]\nservices = 2\n";

}  // namespace

TEST_CASE("a stage runs only on request") {
  const pipeline::Ask layout{.depth = pipeline::Depth::layout};
  const pipeline::Assessed bare = pipeline::assess(kFigures, "a.toml", {}, layout);
  REQUIRE(bare.report);
  CHECK_FALSE(bare.report->facts.quorum);
  CHECK(bare.report->facts.stack.services.empty());
  CHECK(bare.report->findings.empty());
  CHECK(bare.report->facts.cluster.services.size() == 1);

  const pipeline::Assessed certain = pipeline::assess(kFigures, "a.toml", {}, {.depth = pipeline::Depth::verdict});
  CHECK(certain.report->facts.latency.latency);
  CHECK(certain.report->facts.partitions);
  CHECK_FALSE(certain.report->facts.loss);
  CHECK(pipeline::assess(kFigures, "a.toml").report->facts.loss);
}

TEST_CASE("a downtime goal needs the loss probability, whatever the command requests") {
  const std::string spec = "[goals]\ndowntime = \"1m\"\n" + std::string(kFigures);
  const pipeline::Assessed linted = pipeline::assess(spec, "a.toml", {}, {.depth = pipeline::Depth::verdict});
  REQUIRE(linted.report);
  REQUIRE(linted.report->facts.limits.downtime);
  CHECK_FALSE(linted.report->facts.limits.downtime->met);
}

TEST_CASE("an artifact printed alone equals the one from a full run") {
  int printed = 0;
  for (const char* spec : {kFigures, kDecentralized}) {
    const pipeline::Assessed all = pipeline::assess(spec, "a.toml", {}, {.depth = pipeline::Depth::details});
    REQUIRE(all.report);
    for (const emit::Emitter& emitter : emit::all_emitters()) {
      CAPTURE(emitter.name);
      const pipeline::Printed alone = pipeline::print(spec, "a.toml", emitter.name);
      REQUIRE(alone.valid);
      if (!alone.refusal.empty()) continue;
      CHECK(alone.content == emitter.emit(*all.report));
      ++printed;
    }
  }
  CHECK(printed > 11);
}

}  // namespace planner::test::assess_test
