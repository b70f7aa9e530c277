// Compares constraints and spreads of a spec's services with the labels of its nodes.
#include <doctest/doctest.h>

#include "tests/support/judge.hpp"

namespace planner::test::label_rules_test {
namespace {

constexpr std::string_view zones = R"(
[fra.a]
managers = 1
workers  = { count = 2, labels = { disk = "ssd" } }
[fra.b]
managers = 1
workers  = 2
[fra.c]
managers = 1
workers  = 2
)";

/// A constraint that is right may still hold the service in one zone.
std::vector<text::Finding> on_labels(const std::string& spec) {
  std::vector<text::Finding> findings = judge_spec(spec);
  std::erase_if(findings, [](const text::Finding& each) { return each.rule == "application-lost-with-domain"; });
  return findings;
}

std::vector<text::Finding> with_service(const std::string& lines, const std::string& before = "") {
  return on_labels(before + std::string(zones) + "[services.api]\nimage = \"x:1\"\nreplicas = 3\n" + lines + "\n");
}

TEST_CASE("a constraint on a missing label value is reported at the service's header") {
  const std::vector<text::Finding> findings = with_service("where = [\"node.labels.disk == nvme\"]");
  REQUIRE(rules_of(findings) == std::vector<std::string>{"label-missing"});
  CHECK(findings[0].place == "api");
  CHECK(findings[0].where.line == 11);
  CHECK(findings[0].severity == text::Severity::error);
  CHECK(findings[0].help.find("values that the nodes have: ssd") != std::string::npos);
}

TEST_CASE("no message suggests declaring a label that swarmplan sets itself") {
  const std::vector<text::Finding> findings = with_service("where = [\"node.labels.zone == fra.d\"]");
  REQUIRE(rules_of(findings) == std::vector<std::string>{"label-missing"});
  CHECK(findings[0].help.find("labels = {") == std::string::npos);
  CHECK(findings[0].help.find("fra.a, fra.b and fra.c") != std::string::npos);
}

TEST_CASE("values ignore case, names of labels do not, the prefix does") {
  CHECK(with_service("where = [\"node.labels.disk == SSD\"]").empty());
  CHECK(with_service("where = [\"Node.Labels.disk == ssd\"]").empty());
  CHECK(rules_of(with_service("where = [\"node.labels.Disk == ssd\"]")) == std::vector<std::string>{"label-missing"});
}

TEST_CASE("!=, labels that some nodes have, and attributes that a spec cannot know are accepted") {
  CHECK(with_service("where = [\"node.labels.pool != spot\"]").empty());
  CHECK(with_service("where = [\"node.labels.disk == ssd\"]").empty());
  CHECK(with_service("where = [\"engine.labels.os == linux\", \"node.platform.os == linux\"]").empty());
  CHECK(with_service("where = [\"node.labels.zone == fra.b\"]").empty());
}

TEST_CASE("an explicit spread over a label that some node lacks is reported, the default never") {
  const std::vector<text::Finding> findings = with_service("spread = [\"disk\"]");
  REQUIRE(rules_of(findings) == std::vector<std::string>{"label-missing"});
  CHECK(findings[0].message.find("7 of 9 nodes") != std::string::npos);
  CHECK(rules_of(with_service("spread = [\"rack\"]")) == std::vector<std::string>{"label-missing"});
  CHECK(with_service("").empty());
  CHECK(with_service("spread = [\"zone\"]").empty());
}

TEST_CASE("a spread over the label of a constraint never asks for that label on more nodes") {
  const std::string spread = "spread = [\"disk\"]\n";
  const std::vector<text::Finding> on_one_value = with_service(spread + "where = [\"node.labels.disk == ssd\"]");
  REQUIRE(rules_of(on_one_value) == std::vector<std::string>{"spread-single-value"});
  CHECK(on_one_value[0].help == "remove the spread, or spread over another label");
  const std::vector<text::Finding> findings = with_service(spread + "where = [\"node.labels.disk != ssd\"]");
  REQUIRE(rules_of(findings) == std::vector<std::string>{"label-missing"});
  CHECK(findings[0].message.find("7 of 7 nodes that it may use") != std::string::npos);
  CHECK(findings[0].help.starts_with("remove the spread. "));
  const std::string on_labelled =
      "where = [\"node.labels.disk != hdd\", \"node.labels.zone == fra.a\", \"node.role == worker\"]";
  CHECK(only(with_service(spread + on_labelled), "label-missing").empty());
}

TEST_CASE("placeholder services and decentralized plans are not judged") {
  CHECK(judge_spec(zones).empty());
  CHECK(on_labels("[fra]\na = { loadbalancer = 1, services = 2 }\n[services.api]\nimage = \"x:1\"\nreplicas = 1\n"
                  "spread = [\"disk\"]\nwhere = [\"node.labels.disk == ssd\"]\nports = [\"80:80\"]\n")
            .empty());
}

TEST_CASE("a spread whose label has one value on the eligible nodes is reported") {
  const auto single = [](const std::string& lines) {
    return rules_of(with_service(lines)) == std::vector<std::string>{"spread-single-value"};
  };
  CHECK(single("spread = [\"region\"]"));
  CHECK(single("spread = [\"zone\"]\nwhere = [\"node.labels.disk == ssd\"]"));
  CHECK(single("spread = [\"zone\"]\nwhere = [\"node.labels.zone != fra.a\", \"node.labels.zone != fra.b\"]"));
  CHECK(rules_of(with_service("spread = [\"zone\"]\nwhere = [\"node.hostname == fra-a-worker-1\"]")) ==
        std::vector<std::string>{"spread-single-value", "hostname-pinned"});
  CHECK_FALSE(single("spread = [\"zone\"]"));
}

TEST_CASE("drained managers are not eligible for a service, active ones are") {
  const std::string service =
      "[services.api]\nimage = \"x:1\"\nreplicas = 3\non = [\"manager\", \"worker\"]\nspread = [\"zone\"]\n";
  const std::string layout =
      "[fra]\na = { managers = 1, workers = 2 }\nb = { managers = 1 }\nc = { managers = 1 }\n" + service;
  CHECK(rules_of(judge_spec(layout)) == std::vector<std::string>{"spread-single-value"});
  CHECK(judge_spec("[defaults]\nmanagers = { availability = \"active\" }\n" + layout).empty());
}

TEST_CASE("two levels of spread: an error below 28.3, a warning if the engine is not stated") {
  // All regions have the same value here, which another rule reports.
  const auto severity = [](const std::string& engine) -> std::optional<text::Severity> {
    const std::string cluster = engine.empty() ? "" : "[cluster]\nengine = \"" + engine + "\"\n";
    const std::vector<text::Finding> found =
        only(with_service("spread = [\"region\", \"zone\"]", cluster), "spread-nested-on-old-engine");
    return found.empty() ? std::nullopt : std::optional(found.front().severity);
  };
  CHECK(severity("28.2") == text::Severity::error);
  CHECK(severity("26.1.5") == text::Severity::error);
  CHECK(severity("") == text::Severity::warning);
  CHECK_FALSE(severity("28.3"));
  CHECK_FALSE(severity("29.0"));
}

}  // namespace
TEST_CASE("a suggested command quotes labels of a dump for the shell") {
  const std::vector<text::Finding> findings = only(judge_file({"nodes.json", R"([
  { "ID": "n1", "Description": { "Hostname": "a" }, "Spec": { "Labels": { "zone": "x" } } },
  { "ID": "n2", "Description": { "Hostname": "b" }, "Spec": { "Labels": { "Zone": "y; reboot" } } }
])"}),
                                                   "place-label-missing");
  REQUIRE(findings.size() == 1);
  CHECK(findings[0].help == "docker node update --label-rm Zone --label-add 'zone=y; reboot' NODE");
}

}  // namespace planner::test::label_rules_test
