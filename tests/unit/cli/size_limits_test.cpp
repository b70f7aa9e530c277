// Each limit on the size of an input refuses in one line. memory_limits.py measures what they admit.
#include "planner/base/text/size_limits.hpp"

#include <doctest/doctest.h>

#include <string>

#include "planner/commands/lint/lint.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/memory_needed.hpp"
#include "planner/input/compose/given_variables.hpp"
#include "planner/input/layout/decode.hpp"
#include "planner/input/live/dump_parts.hpp"
#include "planner/input/live/read_dump.hpp"
#include "planner/input/stackfile/read_stack.hpp"
#include "tests/support/compose_case.hpp"

namespace planner::test::size_limits_test {
namespace {

using Findings = std::vector<text::Finding>;

const std::string kZone = "[r.a]\nmanagers = 1\nworkers = 1\n";

std::string times(std::size_t count, std::string_view piece) {
  std::string all;
  for (std::size_t i = 0; i < count; ++i) all += piece;
  return all;
}

std::string numbered(std::size_t count, const std::string& before, const std::string& after) {
  std::string all;
  for (std::size_t i = 0; i < count; ++i) all.append(before).append(std::to_string(i)).append(after);
  return all;
}

std::string zones(std::size_t count) { return kZone + numbered(count - 1, "[r.z", "]\nworkers = 1\n"); }

std::string services(std::size_t count, const std::string& keys) {
  return numbered(count, "[services.s", "]\nimage = 'a'\n" + keys + "\n");
}

void check_last(const Findings& findings, const std::string& words) {
  REQUIRE_MESSAGE(!findings.empty(), words);
  CAPTURE(findings.back().message);
  CHECK(findings.back().rule == "too-large");
  CHECK(findings.back().message.find(words) != std::string::npos);
  CHECK(!findings.back().help.empty());
}

void check_refused(const Findings& findings, const std::string& words) {
  check_last(findings, words);
  CHECK(findings.size() == 1);
}

Findings open(const std::string& layout) { return pipeline::open_layout(layout, "x.toml", {}).errors; }

Findings read_objects(const std::string& objects) { return live::read_dump("[" + objects + "{}]", "x.json").findings; }

}  // namespace

TEST_CASE("limits: values of TOML") {
  check_refused(open("x = [" + times(text::kMostTomlValues, "[],") + "]\n"), "more than 800000 values");
}

TEST_CASE("limits: comments, and each part of a dotted key, count as values") {
  check_refused(open(times(text::kMostTomlValues - 5, "#\n") + "[a.b.c]\nd.e.f = 1\n"), "more than 800000 values");
}

TEST_CASE("limits: pools and other records") {
  layout::Decoder decoder{"x.toml", {}, true, {}};
  for (std::size_t i = 0; i < text::kMostRecords; ++i) decoder.count_record({});
  CHECK_THROWS_AS(decoder.count_record({}), layout::TooLarge);
  check_refused(decoder.findings, "more than 150000 locations, pools");
}

TEST_CASE("limits: keys that are given twice in one statement, below a long name") {
  const Findings findings =
      open("[" + std::string(5000, 'k') + "]\nx = {" + times(3000, "a.b = 1, a = 1, ") + "c = 1}\n");
  CHECK(findings.size() == 100);
  for (const text::Finding& finding : open("[" + std::string(5000, 'k') + "]\na = 1\na = 1\n"))
    CHECK(finding.message.size() < 200);
}

TEST_CASE("limits: errors in a spec") {
  const Findings findings = open(kZone + "nodes = [" + times(6000, "{},\n") + "]\n");
  CHECK(findings.size() == text::kMostSpecErrors + 1);
  check_last(findings, "more than 10000 errors");
}

TEST_CASE("limits: managers of all places together") {
  CHECK(open("[r.a]\nmanagers = 9999\n[r.b]\nmanagers = 1\n").empty());
  check_refused(open(numbered(10, "[r.z", "]\nmanagers = 9999\n")), "up to r.z1 has 19998 managers, at most 10000");
}

TEST_CASE("limits: domains of all kinds together") {
  check_refused(open(kZone + numbered(3, "[domains.k", "]\n" + numbered(6667, "d", " = []\n"))),
                "20001 domains, at most 20000");
}

TEST_CASE("limits: members of domains, also of those inside others") {
  const std::string large = "[r.a]\nworkers = 3000\n[domains]\nall = ['r']\n";
  check_refused(open(large + "many = [" + times(1000, "'all',") + "]\n"),
                "with many the domains have more than 3000000");
  check_refused(open(large + "many = [" + times(1000, "'r',") + "]\n"), "with many the domains have more than 3000000");
}

TEST_CASE("limits: a default counts for each pool") {
  check_refused(open("[defaults.workers]\nlabels.a = '" + std::string(50'000, 'v') + "'\n[r.a]\nworkers = [" +
                     times(1000, "1,") + "]\n"),
                "more than 50 MB");
}

TEST_CASE("limits: a service that is split counts for each zone") {
  check_refused(open(zones(101) + services(100, "replicas = 1\nstrict_zone = true")), "up to 10100 services");
}

TEST_CASE("limits: the estimate of the memory names its largest part") {
  CHECK(open(zones(2000) + services(310, "replicas = 1")).empty());
  check_refused(open(zones(2000) + services(330, "replicas = 1")),
                "for 330 services in 2000 zones, and the limit is 400");
  check_refused(open("[r.a]\nworkers = 4000\nlabels = {" + numbered(999, "k", " = 'v', ") + "k = 'v'}\n"),
                "4000000 labels");
  check_refused(open(zones(260) + services(1, "per_zone = 1\ncommand = [" + times(2000, "'a',") + "]")), "settings");
  check_refused(open("[network]\nwireguard_port = 1\n" + numbered(1300, "[r", ".a]\nworkers = 1\n")), "tunnels");
  check_refused(open(numbered(5000, "[r.z", "]\nmanagers = 1\n")), "managers in 5000 of 5000 zones");
}

TEST_CASE("limits: the estimate adds up parts that are admitted alone") {
  const std::string tasks = "[services.a]\nimage = 'a'\nreplicas = 1000000\n";
  CHECK(open(zones(200) + tasks).empty());
  check_refused(open(zones(200) + tasks + services(1500, "replicas = 1")), "1001500 tasks");
}

TEST_CASE("limits: compose files") {
  check_refused(open(kZone + "[stack]\ncompose = [" + numbered(101, "'", ".yml',") + "]\n"), "101 compose files");
  const std::string value(100'000, 'v');
  const std::string head = "services:\n  a:\n    image: a\n    ";
  check_refused(
      run({.compose = head + "command: [" + times(301, "$A, ") + "]\n", .variables = model::Variables{{"A", value}}})
          .findings,
      "more than 30 MB");
  check_refused(run({.compose = "services:\n" + numbered(310, "  s", ": {image: a, env_file: e}\n"),
                     .files = {{"e", "B\n"}},
                     .variables = model::Variables{{"B", value}}})
                    .findings,
                "more than 30 MB");
}

TEST_CASE("limits: env files") {
  const std::string stack = "services:\n  a: {image: a, env_file: e}\n  b: {image: a, env_file: e}\n";
  const std::string large(text::kLargestEnvFile + 1, '\n');
  check_refused(run({.compose = stack, .files = {{"e", large}}}).findings, "e has 1048577 bytes, at most 1 MiB");
  const model::InputFiles inputs{
      .read = {}, .variables = {}, .size = [&](const std::string&) { return model::FileFound{large.size()}; }};
  Findings findings = lint::lint({{"x.yml", stack}}, std::vector<std::string>{"x.yml"}, inputs).findings;
  std::erase_if(findings, [](const text::Finding& finding) { return finding.rule != "too-large"; });
  check_refused(findings, "e has 1048577 bytes, at most 1 MiB");
  text::VariableScope variables;
  CHECK(compose::add_variables(large, variables, {}).find("at most 1 MiB") != std::string::npos);
  CHECK(compose::add_variables(times(301, "B=$A\n"), variables, {{"A", std::string(100'000, 'v')}})
            .starts_with("line 301"));
}

TEST_CASE("limits: stack files") {
  const auto read = [](const std::string& yaml) { return stackfile::read_stack_file(yaml, "x.yml").findings; };
  check_refused(read("x: [" + times(text::kMostYamlValues, "a,") + "]\n"), "more than 400000 values");
  check_refused(read("services:\n" + numbered(30'001, "  s", ":\n")), "30001 services");
  check_refused(read("services:\n  ? " + std::string(50'000, 'n') + "\n  : [" + times(800, "a,") + "]\n"),
                "names of the services");
}

TEST_CASE("limits: findings of one file") {
  Findings findings(text::kMostFindingsOfFile + 6, {.rule = "a", .message = "", .file = "x.yml"});
  findings.front().file = "w.yml";
  pipeline::cut_many_findings(findings);
  CHECK(findings.size() == text::kMostFindingsOfFile + 2);
  check_last(findings, "30005 findings, only the first 30000");
}

TEST_CASE("limits: values of an object in a dump") {
  check_refused(read_objects(R"({"x":[)" + times(text::kMostJsonValues, "0,") + "0]},"), "more than 300000 values");
}

TEST_CASE("limits: objects of a dump") {
  check_refused(read_objects(times(10'001, R"({"Spec":{"TaskTemplate":1}},)")), "more than 10000 services");
  CHECK(live::why_too_large({.objects = 300'000, .nodes = 100'000, .services = 10'000, .entries = 400'000}).empty());
  CHECK(live::why_too_large({.objects = 300'001}).find("300000 objects") != std::string::npos);
  CHECK(live::why_too_large({.nodes = 100'001}).find("100000 nodes") != std::string::npos);
  CHECK(live::why_too_large({.entries = 400'001}).find("400000 labels") != std::string::npos);
  live::read_json(R"({"Labels":{"a":"1"},"Ports":[{},{}],"Plugins":[1]})",
                  [](const live::JsonValue& value) { CHECK(live::entries_in(value) == 3); });
}

TEST_CASE("limits: tasks of a dump") {
  check_refused(
      open(R"([{"ID":"n"},{"Spec":{"Name":"s","TaskTemplate":{},"Mode":{"Replicated":{"Replicas":2000000}}}}])"),
      "2000000 tasks");
}

}  // namespace planner::test::size_limits_test
