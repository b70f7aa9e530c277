#include "planner/input/layout/compose_key_advice.hpp"

#include <doctest/doctest.h>

#include "tests/support/judge.hpp"

namespace planner::test::compose_key_advice_test {
namespace {

std::vector<text::Finding> unknown_keys(const std::string& line) {
  return only(judge_spec("[fra.a]\nmanagers = 1\n[services.web]\nimage = \"x\"\n" + line + "\n"), "unknown-key");
}

std::string fix_for(const std::string& key) {
  const std::vector<text::Finding> findings = unknown_keys(key + " = 1");
  REQUIRE(findings.size() == 1);
  return findings.front().help;
}

}  // namespace

TEST_CASE("a key of Compose in a service of the spec gets the key to use") {
  CHECK(fix_for("constraints").starts_with("use `where`"));
  CHECK(fix_for("environment").starts_with("use `env`"));
  CHECK(fix_for("deploy").starts_with("write its settings directly"));
  for (const char* key : {"build", "logging", "endpoint_mode"})
    CHECK(fix_for(key).ends_with("name that file in `compose` of [stack]"));
  CHECK(fix_for("replica").starts_with("possible here: "));
}

TEST_CASE("the examples in that advice are valid") {
  for (const char* key : {"constraints",
                          "cpus",
                          "depends_on",
                          "environment",
                          "limits",
                          "links",
                          "max_replicas_per_node",
                          "mem_limit",
                          "mem_reservation",
                          "mode",
                          "pids_limit",
                          "placement",
                          "platform",
                          "preferences",
                          "reservations",
                          "resources",
                          "restart_policy",
                          "rollback_config",
                          "scale",
                          "tmpfs",
                          "update_config"}) {
    const std::string advice = layout::advice_on_compose_key(key), lead = "as in ";
    INFO(advice);
    REQUIRE(advice.find(lead) != std::string::npos);
    const std::string line = advice.substr(advice.find(lead) + lead.size());
    const bool counts = line.starts_with("replicas") || line.starts_with("global");
    const std::vector<text::Finding> findings = judge_spec(
        "[fra.a]\nmanagers = 1\n[services.db]\nimage = \"x\"\nreplicas = 1\n[services.web]\nimage = \"x\"\n" + line +
        (counts ? "\n" : "\nreplicas = 1\n"));
    for (const char* rule : {"invalid-syntax", "unknown-key", "wrong-type", "invalid-value", "missing-key"})
      CHECK(only(findings, rule).empty());
  }
}

}  // namespace planner::test::compose_key_advice_test
