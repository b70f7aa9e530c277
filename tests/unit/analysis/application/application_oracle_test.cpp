// These tests compare the analysis of random layouts with brute force over all placements and losses.
#include <doctest/doctest.h>

#include <algorithm>
#include <bit>
#include <nlohmann/json.hpp>

#include "planner/analysis/failure/application_after.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/output/report/report_formats.hpp"
#include "tests/support/random_application.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::application_oracle_test {
namespace {

using nlohmann::json;

/// Maps the id of each domain and each host to the hosts that fail with it.
std::map<std::string, HostNames> single_losses(const DrawnApplication& drawn) {
  std::map<std::string, HostNames> losses = drawn.domains;
  for (const DrawnHost& host : drawn.hosts) losses[host.name] = {host.name};
  return losses;
}

/// Returns the domains and nodes whose loss stops each part, according to the JSON report.
std::map<std::string, HostNames> reported_fatal(const std::string& spec) {
  const pipeline::Assessed assessed = pipeline::assess(spec, "spec.toml");
  REQUIRE(assessed.report.has_value());
  const json report = json::parse(report::emit_report_json(*assessed.report).text());
  std::map<std::string, HostNames> fatal;
  for (const json& part : report.at("application").at("parts")) {
    HostNames& ids = fatal[part.at("id").get<std::string>()] = part.at("fatal").get<HostNames>();
    ids.merge(part.at("fatal_nodes").get<HostNames>());
  }
  return fatal;
}

/// Returns every union of one set in `before` with `count` different domains of the level.
std::vector<HostNames> unions_of(const DrawnApplication& drawn, const std::string& level, int count,
                                 const std::vector<HostNames>& before) {
  std::vector<HostNames> domains, unions;
  for (const auto& [id, hosts] : single_losses(drawn))
    if ((drawn.levels.contains(id) ? drawn.levels.at(id) : "node") == level) domains.push_back(hosts);
  for (unsigned mask = 0; mask < 1U << domains.size(); ++mask) {
    if (std::popcount(mask) != std::min(count, static_cast<int>(domains.size()))) continue;
    for (HostNames lost : before) {
      for (std::size_t i = 0; i < domains.size(); ++i)
        if ((mask >> i & 1U) != 0) lost.insert(domains[i].begin(), domains[i].end());
      unions.push_back(std::move(lost));
    }
  }
  return unions;
}

/// Several replicas that do not vote are taken as evenly spread, which excludes some of the placements.
bool takes_any_placement(const DrawnService& service) { return service.votes || service.replicas < 2; }

json simulated(const std::string& spec, const pipeline::WhatIf& question) {
  return json::parse(pipeline::simulate(spec, "spec.toml", question, "json").content);
}

}  // namespace

TEST_CASE("the fatal losses of each part are those that brute force finds") {
  int survived = 0, stopped = 0;
  for (int seed = 1; seed <= cases(150); ++seed) {
    const DrawnApplication drawn = draw_application(static_cast<std::uint64_t>(seed));
    INFO(drawn.spec);
    const std::map<std::string, HostNames> fatal = reported_fatal(drawn.spec);
    for (const auto& loss : single_losses(drawn)) {
      const std::string& id = loss.first;
      INFO(id);
      const bool stops = quorum_by_force(drawn, loss.second).may_stop();
      ++(stops ? stopped : survived);
      REQUIRE(fatal.at("q").contains(id) == stops);
      REQUIRE(fatal.at("swarm").contains(id) == managers_stop(drawn, loss.second));
      for (const DrawnService& service : drawn.services) {
        INFO(service.name);
        REQUIRE(fatal.contains(service.name) == !all_placements(drawn, service).front().empty());
        if (!fatal.contains(service.name)) continue;
        const bool may = service_may_stop(drawn, service, loss.second), said = fatal.at(service.name).contains(id);
        REQUIRE((takes_any_placement(service) ? said == may : !said || may));
      }
    }
  }
  CHECK(survived > 300);
  CHECK(stopped > 300);
}

TEST_CASE("the loss of any domains of some levels has the outcome that brute force finds") {
  const std::vector<application::AnyLoss> questions{{{"zone", 1}}, {{"zone", 2}},   {{"node", 1}},
                                                    {{"node", 2}}, {{"domain", 2}}, {{"zone", 1}, {"node", 1}}};
  for (int seed = 1; seed <= cases(60); ++seed) {
    const DrawnApplication drawn = draw_application(static_cast<std::uint64_t>(seed));
    INFO(drawn.spec);
    const model::Cluster cluster = open_application(drawn.spec);
    const application::Application parts = failure::find_application(cluster, stackfile::make_stack(cluster));
    for (const application::AnyLoss& any : questions) {
      INFO(any.size(), " levels, first ", any.front().second, " ", any.front().first);
      std::vector<HostNames> losses{{}};
      for (const auto& [level, count] : any) losses = unions_of(drawn, level, count, losses);
      const auto outcome_for = [&](const std::string& id) {
        return application::outcome_of_any(parts, cluster.topology,
                                           *std::ranges::find(parts.parts, id, &application::Part::id), any);
      };
      int least = 1000;
      std::size_t fatal = 0;
      for (const HostNames& lost : losses) {
        const QuorumByForce quorum = quorum_by_force(drawn, lost);
        least = std::min(least, quorum.least_left);
        fatal += quorum.may_stop() ? 1U : 0U;
      }
      const application::AnyOutcome outcome = outcome_for("q");
      REQUIRE(outcome.least_left == least);
      REQUIRE((outcome.stops == application::Frequency::never) == (fatal == 0));
      if (any.size() == 1) REQUIRE((outcome.stops == application::Frequency::always) == (fatal == losses.size()));
      for (const DrawnService& service : drawn.services) {
        INFO(service.name);
        if (!takes_any_placement(service) || all_placements(drawn, service).front().empty()) continue;
        REQUIRE(outcome_for(service.name).worst.stops() == std::ranges::any_of(losses, [&](const HostNames& lost) {
                  return service_may_stop(drawn, service, lost);
                }));
      }
    }
  }
}

TEST_CASE("simulate counts the members that brute force counts") {
  for (int seed = 1; seed <= cases(60); ++seed) {
    const DrawnApplication drawn = draw_application(static_cast<std::uint64_t>(seed));
    INFO(drawn.spec);
    HostNames lost = drawn.domains.at("east.z1");
    lost.insert(drawn.hosts.back().name);
    const json quorum =
        simulated(drawn.spec, {{"east.z1", drawn.hosts.back().name}, {}, {}, "", 1}).at("quorums").at(0);
    const QuorumByForce expected = quorum_by_force(drawn, lost);
    REQUIRE(quorum.at("members").get<int>() == expected.members);
    REQUIRE(quorum.at("left").get<int>() == expected.least_left);
    REQUIRE(quorum.at("left_at_best").get<int>() == expected.most_left);
    REQUIRE(quorum.at("kept").get<bool>() == !expected.may_stop());
  }
}

TEST_CASE("no reboot batch and no largest stop takes a data quorum, unless it is one node and says so") {
  int together = 0, named = 0;
  for (int seed = 1; seed <= cases(160); ++seed) {
    const DrawnApplication drawn = draw_application(static_cast<std::uint64_t>(seed));
    INFO(drawn.spec);
    if (quorum_by_force(drawn, {}).may_stop()) continue;
    const json answer = simulated(drawn.spec, {{}, {}, {}, "node", 1});
    for (const json& batch : answer.at("reboot").at("batches")) {
      const auto nodes = batch.at("nodes").get<HostNames>();
      const bool stops = quorum_by_force(drawn, nodes).may_stop();
      REQUIRE(batch.at("quorums_lost").get<HostNames>().contains("q") == stops);
      REQUIRE((!stops || (nodes.size() == 1 && !batch.at("services").get<bool>())));
      together += nodes.size() > 1 ? 1 : 0;
      named += stops ? 1 : 0;
    }
    const json& largest = answer.at("max").at("with_services");
    HostNames stopped = largest.at("set").get<HostNames>();
    stopped.merge(largest.at("others").get<HostNames>());
    REQUIRE(!quorum_by_force(drawn, stopped).may_stop());
  }
  CHECK(together > 5);
  CHECK(named > 5);
}

}  // namespace planner::test::application_oracle_test
