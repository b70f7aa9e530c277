// These tests check on random applications that the simulated scheduler breaks no guarantee of the evaluator, and that
// no command contradicts another.
#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>
#include <set>

#include "planner/analysis/failure/application_after.hpp"
#include "planner/analysis/failure/swarm_layout.hpp"
#include "planner/analysis/placement/orchestrator.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/operations/steps/swarm_steps.hpp"
#include "planner/output/report/report_formats.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/unit/analysis/application/busy_application.hpp"

namespace planner::test::one_answer_test {
namespace {

using application::State;
using nlohmann::json;
using Names = std::vector<std::string>;
using Seen = std::map<std::string, int>;

constexpr int kScheduled = 400, kCompared = 250;  // Both numbers count applications.
constexpr std::uint64_t kRuns = 6;

State state_of(const json& name) {
  const Names names{"works", "recovers", "unknown", "may_stop", "stops"};
  return static_cast<State>(std::ranges::find(names, name.get<std::string>()) - names.begin());
}

struct Drawn : BusyApplication {
  std::vector<text::SourceFile> files;
  model::InputFiles inputs;
  pipeline::Assessed assessed;

  explicit Drawn(int seed)
      : BusyApplication(draw_busy_application(static_cast<std::uint64_t>(seed))),
        files{{"stack.yml", stack}},
        inputs(input_files_of(files)),
        assessed(pipeline::assess(spec, "cluster.toml", inputs, {.depth = pipeline::Depth::verdict, .within = 1})) {}

  bool is_valid() const { return assessed.report && assessed.compose.empty(); }
  Names losses() const {
    Names all = hosts;
    for (const auto& [id, level] : domains) all.push_back(id);
    return all;
  }
  std::pair<json, bool> simulate(const Names& fail, const std::string& max = "") const {
    const pipeline::WhatIfAnswer answer =
        pipeline::simulate(spec, "cluster.toml", {fail, {}, {}, max, 1}, "json", inputs);
    return {json::parse(answer.content), answer.holds};
  }
};

/// Records one run of the scheduler: how many tasks of each service survive the loss, and how many run afterwards.
struct Run {
  std::map<std::string, int> left, later;
  std::set<std::string> moved_zone;  // These services got a task in a zone where they had none.
};

Run run_scheduler(const failure::SwarmLayout& swarm, bool quorum, std::uint64_t seed) {
  placement::State state = placement::start(swarm.layout, seed);
  std::vector<placement::ServiceIndex> services(state.services.size());
  std::iota(services.begin(), services.end(), placement::ServiceIndex());
  state.random.shuffle(services);
  for (const placement::ServiceIndex service : services) placement::create_service(state, service);
  Run run;
  std::set<std::pair<std::string, int>> zones;
  const auto count = [&](std::map<std::string, int>& tasks, bool before) {
    for (const placement::ServiceIndex service : services)
      state.services[service].on_node.for_each([&](placement::NodeIndex node, int here) {
        const std::string& name = swarm.layout.services[service].name;
        if (here > 0 && zones.emplace(name, swarm.layout.nodes[node].zone).second && !before)
          run.moved_zone.insert(name);
        tasks[name] += std::ranges::count(swarm.down, node) > 0 ? 0 : here;
      });
  };
  count(run.left, true);
  std::vector<placement::NodeIndex> down = quorum ? swarm.down : std::vector<placement::NodeIndex>();
  state.random.shuffle(down);
  if (seed % 2 == 0) placement::nodes_fail(state, down);
  for (std::size_t i = 0; i < down.size() && seed % 2 == 1; ++i)
    placement::nodes_fail(state, std::span(down).subspan(i, 1));
  count(run.later, false);
  return run;
}

void check_promise(const Drawn& drawn, const std::string& lost, const application::Part& part, State state, Run run) {
  const BusyService& service = drawn.services.at(part.id);
  const bool server_lost = service.data == DataLocation::on_server && service.server == lost;
  REQUIRE(!server_lost);
  REQUIRE(run.later[part.id] > 0);
  if (state == State::works) REQUIRE(run.left[part.id] > 0);
  if (run.left[part.id] > 0) return;
  REQUIRE(service.data <= DataLocation::in_zone);
  if (service.data == DataLocation::in_zone) REQUIRE(!run.moved_zone.contains(part.id));
}

void check_with_scheduler(const Drawn& drawn, const std::string& lost, Seen& seen) {
  const rules::Facts& facts = drawn.assessed.report->facts;
  const failure::Failure failure = failure::read_failure(facts.cluster.topology, {{lost}, {}, {}}).failure;
  failure::Simulation simulation = failure::simulate_failure(facts.cluster, {}, failure);
  failure::add_application(facts.cluster, facts.application, failure, simulation);
  const failure::SwarmLayout swarm = failure::swarm_layout(facts.cluster, facts.stack, failure, simulation);
  seen["partitions"] += simulation.sides.size() > 1 ? 1 : 0;
  for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
    Run run = run_scheduler(swarm, simulation.quorum->kept, seed);
    for (std::size_t i = 0; i < simulation.parts.size(); ++i) {
      const application::Part& part = facts.application.parts[i];
      const application::Outcome& outcome = simulation.parts[i];
      if (part.kind != application::PartKind::service) continue;
      INFO(lost, " ", part.id, " ", std::string(name_of(outcome.state)));
      ++seen[std::string(name_of(outcome.state))];
      seen["no room"] += outcome.cause == application::Cause::free_capacity ? 1 : 0;
      if (outcome.promised()) check_promise(drawn, lost, part, outcome.state, run);
      if (outcome.state == State::stops && outcome.cause == application::Cause::pinned)
        REQUIRE(run.later[part.id] == 0);
    }
  }
}

/// Compares the report with `simulate`, for every single loss if `all` is set and otherwise for a few.
void compare_report(const Drawn& drawn, const json& report, bool all, std::map<std::string, json>& after) {
  Names losses = drawn.losses();
  if (!all) losses = {drawn.leaving.empty() ? losses[0] : drawn.leaving, losses[drawn.hosts.size()], losses.back()};
  std::map<std::string, State> worst;
  for (const std::string& lost : losses) {
    INFO(lost);
    const auto [told, holds] = drawn.simulate({lost});
    const State state = state_of(told["application"]["state"]);
    State& known = worst[drawn.domains.contains(lost) ? drawn.domains.at(lost) : "node"];
    known = std::max(known, state);
    if (state != State::unknown) REQUIRE(holds == (state < State::unknown));
    for (std::size_t i = 0; i < told["parts"].size(); ++i) {
      const json& part = report["parts"][i];
      const bool fatal =
          part[drawn.domains.contains(lost) ? "fatal" : "fatal_nodes"].get<std::set<std::string>>().contains(lost);
      INFO(part["id"].dump());
      REQUIRE(fatal == (state_of(told["parts"][i]["state"]) >= State::may_stop));
    }
    after[lost] = told;
  }
  bool weak = false;
  for (const auto& entry : report["verdict"].items()) {
    const std::string& level = entry.key();
    const json& name = entry.value();
    INFO(level);
    REQUIRE(
        (!all || (level == "node" && drawn.pools) ? state_of(name) >= worst[level] : state_of(name) == worst[level]));
    weak = weak || state_of(name) > State::recovers;
  }
  REQUIRE(report["weakest"].is_null() == !weak);
}

void compare_lint(const Drawn& drawn, const json& verdict, Seen& seen) {
  const std::vector<text::Finding>& findings = drawn.assessed.report->findings;
  const auto stops = [](const json& state) { return state_of(state) >= State::may_stop; };
  const auto warns = [](const text::Finding& finding) { return finding.severity != text::Severity::info; };
  if (std::ranges::any_of(verdict, stops)) REQUIRE(std::ranges::any_of(findings, warns));
  if (std::ranges::none_of(verdict, stops)) REQUIRE(only(findings, "application-lost-with-domain").empty());
  const bool missed = drawn.goal && state_of(verdict["zone"]) > State::recovers;
  REQUIRE(only(findings, "application-goal-missed").empty() == !missed);
  seen["goals met"] += drawn.goal && !missed ? 1 : 0;
}

/// Checks with `simulate` the steps that the commands call safe. The application must work before any node is stopped.
void compare_steps(const Drawn& drawn, const std::map<std::string, json>& after, Seen& seen) {
  const auto is_safe = [&](const Names& nodes) {
    return state_of(drawn.simulate(nodes).first["application"]["state"]) <= State::recovers;
  };
  const json order =
      json::parse(pipeline::maintain({"cluster.toml", drawn.spec}, std::nullopt, "", {"json"}, drawn.inputs).content);
  for (const json& batch : order["batches"]) {
    INFO(batch.dump());
    const auto nodes = batch["nodes"].get<Names>();
    if (nodes.size() == 1 && !after.contains(nodes[0])) continue;
    const bool safe =
        nodes.size() == 1 ? state_of(after.at(nodes[0])["application"]["state"]) <= State::recovers : is_safe(nodes);
    REQUIRE((safe || (nodes.size() == 1 && !batch["effects"].empty())));
    ++seen[!safe ? "careful batches" : nodes.size() > 1 ? "large batches" : "other batches"];
  }
  const json largest = drawn.simulate({}, drawn.hosts.size() % 2 == 0 ? "node" : "zone").first["max"]["with_services"];
  Names stopped = largest["set"].get<Names>();
  for (const json& other : largest["others"]) stopped.push_back(other.get<std::string>());
  REQUIRE_MESSAGE(is_safe(stopped), largest.dump());
  if (drawn.leaving.empty()) return;
  const json& told = after.at(drawn.leaving);
  if (drawn.simulate({drawn.leaving}, "zone").second)
    REQUIRE(state_of(told["application"]["state"]) <= State::recovers);
  const pipeline::StepsAnswer steps =
      pipeline::migrate({"cluster.toml", drawn.spec}, {"smaller.toml", drawn.smaller}, {"json"}, drawn.inputs);
  if (!steps.findings.empty()) return;  // The smaller layout has too few members for the quorum.
  INFO(drawn.leaving, steps.content);
  if (state_of(told["application"]["state"]) == State::stops) REQUIRE(!steps.complete);
  const auto is_promised = [](const json& part) { return state_of(part["state"]) <= State::recovers; };
  if (std::ranges::all_of(told["parts"], is_promised) && told["quorums"].empty()) REQUIRE(steps.complete);
  ++seen[steps.complete ? "migrations" : "migrations held back"];
}

}  // namespace

TEST_CASE("the scheduler breaks no promise of the report") {
  Seen seen;
  for (int seed = 1; seen["applications"] < cases(kScheduled); ++seed) {
    const Drawn drawn(seed);
    REQUIRE(seed < seen["applications"] * 11 / 10 + 20);
    if (!drawn.is_valid()) continue;  // For example, a quorum may have too few members.
    INFO(drawn.spec, drawn.stack);
    ++seen["applications"];
    for (const std::string& lost : drawn.losses()) check_with_scheduler(drawn, lost, seen);
  }
  for (const char* kind : {"works", "recovers", "unknown", "may_stop", "stops", "no room", "partitions"})
    CHECK_MESSAGE(seen[kind] > cases(kScheduled) / 10, std::string(kind));
}

TEST_CASE("no command contradicts another") {
  Seen seen;
  for (int seed = 1; seen["applications"] < cases(kCompared); ++seed) {
    const Drawn drawn(seed);
    if (!drawn.is_valid()) continue;
    INFO(drawn.spec, drawn.stack);
    ++seen["applications"];
    const json report = json::parse(report::emit_report_json(*drawn.assessed.report).text())["application"];
    std::map<std::string, json> after;
    compare_report(drawn, report, seed % 10 == 0, after);
    compare_lint(drawn, report["verdict"], seen);
    if (drawn.simulate({}).first["application"]["state"] == "works") compare_steps(drawn, after, seen);
  }
  for (const char* kind : {"goals met", "careful batches", "large batches", "migrations", "migrations held back"})
    CHECK_MESSAGE(seen[kind] > cases(kCompared) / 200, std::string(kind));
}

}  // namespace planner::test::one_answer_test
