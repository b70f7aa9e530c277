// Capacity after losses, from a spec: tries every loss node by node, without classes and flows.
#include "planner/analysis/capacity/capacity.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <random>

#include "planner/analysis/capacity/capacity_losses.hpp"
#include "planner/analysis/capacity/capacity_words.hpp"
#include "planner/base/text/index.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/brute_fit.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::capacity_test {
namespace {

model::Cluster read(const std::string& text) {
  layout::Reading reading = read_with_services(text, "cluster.toml");
  REQUIRE(reading.cluster.has_value());
  return *reading.cluster;
}

capacity::Capacity judge(const std::string& text) {
  const model::Cluster cluster = read(text);
  const std::optional<capacity::Capacity> capacity = capacity::judge_capacity(cluster, stackfile::make_stack(cluster));
  REQUIRE(capacity.has_value());
  return *capacity;
}

const capacity::LevelCapacity& level(const capacity::Capacity& capacity, std::string_view name) {
  const auto found = std::ranges::find(capacity.levels, name, &capacity::LevelCapacity::level);
  REQUIRE(found != capacity.levels.end());
  return *found;
}

/// Three zones of two nodes with 4 CPUs.
std::string six_nodes(const std::string& rest) {
  std::string text = rest.find("[goals]") == 0 ? rest.substr(0, rest.find("[services")) : "";
  for (const char zone : {'a', 'b', 'c'})
    text += fmt::format("[fra.{}]\nmanagers = 1\nworkers = {{ count = 2, cpus = 4, memory = \"8GiB\" }}\n", zone);
  return text + rest.substr(rest.find("[services"));
}

std::string api(int replicas, const std::string& more) {
  return fmt::format("[services.api]\nimage = \"api\"\nreplicas = {}\n{}\n", replicas, more);
}

/// By kind of question, with every domain of a level and every node tried.
struct Tried {
  int failing = 0, domains = 0;
};

Tried try_level(const model::Cluster& cluster, const capacity::CapacityModel& model, const std::string& name) {
  Tried tried;
  const model::Topology& topology = cluster.topology;
  const auto look = [&](const std::vector<model::NodeIndex>& dead) {
    IndexedVector<model::NodeIndex, bool> down(topology.nodes.size(), false);
    IndexedVector<model::PoolIndex, bool> down_pools(topology.pools.size(), false);
    bool usable = false;
    for (const model::NodeIndex node : dead) {
      down[node] = true;
      usable = usable || std::ranges::any_of(model.runs, [&](const capacity::NodeRange& run) {
                 return node >= run.first && node < run.first + run.count;
               });
    }
    if (!usable) return;
    ++tried.domains;
    if (!fits_by_trying(capacity::with_nodes(model, capacity::count_left(topology, model, down, down_pools))))
      ++tried.failing;
  };
  if (name == "node")
    for (const model::NodeIndex node : topology.nodes.indices()) look({node});
  for (const model::FailureDomain& domain : topology.domains)
    if (domain.level == name) look(model::nodes_of(topology, domain));
  return tried;
}

std::string random_text(std::mt19937& random) {
  const auto below = [&](unsigned bound) { return static_cast<int>(random() % bound); };
  std::string text;
  for (int region = 0; region < 2; ++region)
    for (int zone = 0; zone < 1 + below(2); ++zone)
      text += fmt::format(
          "[r{}.z{}]\nmanagers = {{ count = 1, availability = \"{}\", cpus = 1, memory = \"1GiB\" }}\n"
          "workers = {{ count = {}, cpus = {}, memory = \"{}GiB\" }}\n",
          region, zone, below(3) == 0 ? "active" : "drain", 1 + below(2), 1 + below(4), 1 + below(4));
  if (below(2) == 0) text += "[domains.feed]\na = [\"r0\"]\nb = [\"r0.z0\", \"r1.z0\"]\n";
  for (int service = 0; service < 1 + below(3); ++service) {
    text += fmt::format("[services.s{}]\nimage = \"x\"\n", service);
    const int kind = below(8);
    text += kind == 0   ? "global = true\n"
            : kind == 1 ? "per_zone = 1\n"
                        : fmt::format("replicas = {}\n{}", 1 + below(3), kind == 2 ? "strict_zone = true\n" : "");
    const int cpus = below(3);
    if (below(4) > 0)
      text += fmt::format("reserve = {{ {}memory = \"{}GiB\" }}\n", cpus > 0 ? fmt::format("cpus = {}, ", cpus) : "",
                          1 + below(2));
    if (below(4) == 0) text += "ports = [ { target = 80, published = 80, mode = \"host\" } ]\n";
    if (below(4) == 0 && kind != 0) text += "max_per_node = 1\n";
    if (below(6) == 0) text += "on = [\"manager\", \"worker\"]\n";
    if (below(6) == 0) text += "where = [\"node.hostname != r0-z0-worker-1\"]\n";
  }
  return text;
}

}  // namespace

TEST_CASE("capacity: everything fits, and one zone fails") {
  const capacity::Capacity capacity = judge(six_nodes(api(9, "reserve = { cpus = 2 }")));
  CHECK(capacity.judged());
  CHECK(capacity.now.fits == capacity::Fits::yes);
  CHECK(level(capacity, "node").failing == 0);
  const capacity::LevelCapacity& zone = level(capacity, "zone");
  CHECK(zone.domains == 3);
  CHECK(zone.failing == 3);
  REQUIRE(zone.worst.has_value());
  CHECK(zone.worst->lost == std::vector<std::string>{"fra.a"});
  CHECK(bottlenecks_words(*zone.worst) ==
        "9 replicas of api need nodes with 2 CPUs free, but fra.b and fra.c have room for only 8");
  REQUIRE(zone.worst->cure.has_value());
  CHECK(zone.worst->cure->count == 1);
  CHECK(zone.worst->cure->like == "fra-b-worker-1");
}

TEST_CASE("capacity: ports, max_per_node and generic resources count like reservations") {
  CHECK(
      bottlenecks_words(judge(six_nodes(api(7, "ports = [ { target = 80, published = 80, mode = \"host\" } ]"))).now) ==
      "7 replicas of api need nodes with port 80/tcp free, but fra.a, fra.b and fra.c have room for only 6");
  CHECK(bottlenecks_words(judge(six_nodes(api(13, "max_per_node = 2"))).now) ==
        "13 replicas of api need nodes (at most 2 on each), but fra.a, fra.b and fra.c have room for only 12");
  const capacity::CapacityAfter pieces = judge(six_nodes(api(1, "reserve = { generic = { gpu = 1 } }"))).now;
  CHECK(bottlenecks_words(pieces) == "1 replica of api needs nodes with 1 gpu free, but there is none");
  CHECK_FALSE(pieces.cure.has_value());
  CHECK_FALSE(judge(six_nodes(api(100, ""))).limited);
}

TEST_CASE("capacity: nodes without a size, and services without reservations") {
  const capacity::Capacity unsized =
      judge("[fra]\na = { managers = 1, workers = 2 }\n" + api(9, "reserve = { cpus = 2 }"));
  CHECK_FALSE(unsized.judged());
  CHECK(unsized.unsized == std::vector<std::string>{"cpus"});
  CHECK(unsized.now.fits == capacity::Fits::yes);
  const capacity::Capacity nothing = judge(six_nodes(api(9, "")));
  CHECK_FALSE(nothing.judged());
  CHECK_FALSE(nothing.reserves);
}

TEST_CASE("capacity: an autoscaled pool counts with its minimum") {
  const std::string text =
      "[fra]\na = { managers = 1, workers = { count = 4, min = 2, max = 9, cpus = 4, memory = \"8GiB\" } }\n";
  const capacity::Capacity capacity = judge(text + api(5, "reserve = { cpus = 2 }"));
  CHECK(bottlenecks_words(capacity.now) ==
        "5 replicas of api need nodes with 2 CPUs free, but fra.a has room for only 4");
  CHECK(capacity.now.cure->like == "fra.a:worker");
  const capacity::Capacity after = judge(text + api(4, "reserve = { cpus = 2 }"));
  CHECK(level(after, "node").failing == 2);
  CHECK(level(after, "node").worst->lost == std::vector<std::string>{"fra.a:worker"});
}

TEST_CASE("capacity: a missed goal names the loss") {
  const std::string goal = "[goals]\ncapacity = { zone = 2 }\n";
  CHECK(judge(six_nodes(goal + api(4, "reserve = { cpus = 2 }"))).goals.at(0).met);
  const capacity::CapacityGoalJudged missed = judge(six_nodes(goal + api(5, "reserve = { cpus = 2 }"))).goals.at(0);
  CHECK_FALSE(missed.met);
  CHECK(missed.worst->lost == std::vector<std::string>{"fra.a", "fra.b"});
}

TEST_CASE("capacity: per_zone tasks of a lost zone are not replaced, strict_zone tasks are") {
  const std::string goal = "[goals]\ncapacity = { zone = 1 }\n", rest = "reserve = { cpus = 1 }\n";
  CHECK(judge(six_nodes(goal + "[services.c]\nimage = \"c\"\nper_zone = 2\n" + rest)).goals.at(0).met);
  CHECK_FALSE(judge(six_nodes(goal + "[services.c]\nimage = \"c\"\nreplicas = 3\nstrict_zone = true\n" + rest))
                  .goals.at(0)
                  .met);
}

TEST_CASE("capacity: a start-first update needs room for one extra task") {
  const std::string first = "update = { order = \"start-first\" }\n";
  CHECK(judge(six_nodes(api(12, "reserve = { cpus = 2 }\n" + first))).stuck.at(0).lost.empty());
  CHECK(judge(six_nodes(api(8, "reserve = { cpus = 2 }\n" + first))).stuck.at(0).lost == "fra.a");
  CHECK(judge(six_nodes(api(7, "reserve = { cpus = 2 }\n" + first))).stuck.empty());
  CHECK(judge(six_nodes(api(12, "reserve = { cpus = 2 }\n"))).stuck.empty());
  CHECK(
      judge(six_nodes("[services.p]\nimage = \"p\"\nglobal = true\nreserve = { cpus = 2.5 }\n" + first)).stuck.size() ==
      1);
  CHECK(judge(six_nodes("[services.p]\nimage = \"p\"\nglobal = true\nreserve = { cpus = 2 }\n" + first)).stuck.empty());
}

TEST_CASE("capacity: random specs equal brute force for every domain of every level") {
  std::mt19937 random(23);
  int failing = 0, holding = 0, overlapping = 0;
  for (int round = 0; round < test::cases(150); ++round) {
    const std::string text = random_text(random);
    CAPTURE(text);
    const model::Cluster cluster = read(text);
    const stackfile::Stack stack = stackfile::make_stack(cluster);
    const std::optional<capacity::CapacityModel> model = capacity::model_capacity(cluster, stack);
    REQUIRE(model.has_value());
    const std::optional<capacity::Capacity> capacity = capacity::judge_capacity(cluster, stack);
    REQUIRE(capacity.has_value());
    CHECK(capacity->now.fits == (fits_by_trying(model->question) ? capacity::Fits::yes : capacity::Fits::no));
    for (const capacity::LevelCapacity& judged : capacity->levels) {
      const Tried tried = try_level(cluster, *model, judged.level);
      CAPTURE(judged.level);
      CHECK(judged.unknown == 0);
      CHECK(judged.domains == tried.domains);
      CHECK(judged.failing == tried.failing);
      failing += tried.failing;
      holding += tried.domains - tried.failing;
      overlapping += judged.level == "feed" ? 1 : 0;
    }
  }
  CHECK(failing > 50);
  CHECK(holding > 100);
  CHECK(overlapping > 20);
}

TEST_CASE("capacity: a goal of two domains uses the worst pair, including domains without usable nodes") {
  std::mt19937 random(29);
  int missed = 0, met = 0;
  for (int round = 0; round < test::cases(150); ++round) {
    const std::string text = random_text(random);
    CAPTURE(text);
    model::Cluster cluster = read(text);
    for (const std::string& name : cluster.topology.levels) cluster.goals.capacity.push_back({name, 2, {}});
    const stackfile::Stack stack = stackfile::make_stack(cluster);
    const std::optional<capacity::CapacityModel> model = capacity::model_capacity(cluster, stack);
    const std::optional<capacity::Capacity> capacity = capacity::judge_capacity(cluster, stack);
    REQUIRE(model.has_value());
    REQUIRE(capacity.has_value());
    const std::vector<capacity::LossLevel> levels = capacity::loss_levels(cluster.topology, *model);
    for (std::size_t i = 0; i < levels.size(); ++i) {
      std::vector<const capacity::LossDomain*> domains;
      for (const capacity::LossClass& each : levels[i].classes)
        for (const capacity::LossDomain& domain : each.domains) domains.push_back(&domain);
      for (const capacity::LossDomain& domain : levels[i].idle_first) domains.push_back(&domain);
      if (domains.size() < 2) continue;
      bool all_fit = true;
      for (std::size_t a = 0; a < domains.size(); ++a)
        for (std::size_t b = 0; b < a; ++b)
          all_fit = all_fit &&
                    fits_by_trying(capacity::with_nodes(
                        *model, capacity::kinds_left(
                                    *model, capacity::runs_left(cluster.topology, *model, {domains[a], domains[b]}))));
      CHECK(capacity->goals[i].met == all_fit);
      CHECK(capacity->goals[i].proved);
      ++(all_fit ? met : missed);
    }
  }
  CHECK(missed > 50);
  CHECK(met > 50);
}

}  // namespace planner::test::capacity_test
