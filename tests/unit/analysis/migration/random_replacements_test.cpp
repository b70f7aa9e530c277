// On random applications whose nodes are replaced, each drain of migrate gets the answer that simulate gives.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <map>
#include <nlohmann/json.hpp>

#include "planner/analysis/placement/map_order.hpp"
#include "planner/commands/pipeline/simulate.hpp"
#include "planner/operations/steps/swarm_steps.hpp"
#include "tests/support/judge.hpp"
#include "tests/support/random_cases.hpp"

namespace planner::test::random_replacements_test {
namespace {

using nlohmann::json;
using Names = std::vector<std::string>;
using Seen = std::map<std::string, int>;

struct ServiceKind {
  std::string name;
  std::string keys;    // The service has these YAML keys. REPLICAS stands for a number.
  bool stays = false;  // A task on a new node cannot replace an old task.
  bool optional = false;
};

const std::string kVolume = "volumes: ['data:/var/lib/postgresql/data']";
const std::string kOnFirst = "placement: {constraints: [node.hostname == old1]}";
const std::string kVault = R"(image: hashicorp/vault:1.17, command: server, environment: {VAULT_LOCAL_CONFIG: )"
                           R"('{"storage": {"postgresql": {"connection_url": "postgres://db.example.com/v"}}}'})";

const std::vector<ServiceKind> kKinds{
    {"web", "image: web:1, deploy: {replicas: REPLICAS}"},
    {"agent", "image: agent:1, deploy: {mode: global}"},
    {"fast", "image: fast:1, deploy: {replicas: REPLICAS, placement: {constraints: [node.labels.disk == ssd]}}"},
    {"pinned", "image: pinned:1, deploy: {" + kOnFirst + "}"},
    {"reports", "image: reports:1, deploy: {labels: [swarmplan.optional=true], " + kOnFirst + "}", false, true},
    {"archive", "image: postgres:16, " + kVolume + ", deploy: {labels: [swarmplan.optional=true]}", true, true},
    {"shared", "image: files:1, volumes: ['data:/data'], deploy: {labels: [swarmplan.data=all]}"},
    {"loose", "image: postgres:16, " + kVolume, true},
    {"db", "image: postgres:16, " + kVolume + ", deploy: {placement: {constraints: [node.labels.disk == ssd]}}", true},
    {"vault", kVault + ", deploy: {replicas: REPLICAS}", true},
    {"store", "image: store:1, deploy: {mode: global, labels: [swarmplan.quorum=store]}", true},
};

struct Drawn {
  std::string start, target, both;  // Each string is the text of a spec.
  std::string stack = "volumes: {data: {}}\nservices:\n";
  std::map<std::string, const ServiceKind*> kinds;
  Names leaving;
  Names old_with_ssd, new_with_ssd;

  explicit Drawn(int seed) {
    placement::Random random(static_cast<std::uint64_t>(seed));
    start = "[cluster]\nname = \"shop\"\n[stack]\ncompose = \"stack.yml\"\n";
    start += "[fra.a]\nmanagers = { count = 3, availability = \"drain\" }\n";
    target = both = start;
    const int old_nodes = 3 + random.below(3);
    const int new_nodes = random.below(4);
    for (int i = 1; i <= old_nodes + new_nodes; ++i) {
      const bool is_old = i <= old_nodes;
      const std::string name = fmt::format("{}{}", is_old ? "old" : "new", i);
      const bool has_ssd = i == 2 || random.below(3) == 0;
      if (has_ssd) (is_old ? old_with_ssd : new_with_ssd).push_back(name);
      const std::string node = fmt::format("[[fra.a.nodes]]\nhostname = \"{}\"\nrole = \"worker\"\n{}", name,
                                           has_ssd ? "labels = { disk = \"ssd\" }\n" : "");
      const bool leaves = is_old && random.below(3) > 0;
      if (leaves) leaving.push_back(name);
      if (is_old) start += node;
      if (!leaves) target += node;
      both += node;
    }
    for (int more = 1 + random.below(3); more > 0; --more)
      add(kKinds[at(random.below(static_cast<int>(kKinds.size())))], random);
  }

  /// Returns the new nodes that stay drained, because their label would let the database start away from its only node.
  Names waiting() const { return kinds.contains("db") && old_with_ssd.size() == 1 ? new_with_ssd : Names(); }

  void add(const ServiceKind& kind, placement::Random& random) {
    if (!kinds.emplace(kind.name, &kind).second) return;
    std::string keys = kind.keys;
    const std::string mark = "REPLICAS";
    if (const std::size_t found = keys.find(mark); found != std::string::npos)
      keys.replace(found, mark.size(), std::to_string(1 + random.below(3)));
    stack += fmt::format("  {}: {{{}}}\n", kind.name, keys);
  }
};

/// Returns the kinds of the required parts that stop or may stop. A service that cannot move runs only on the old
/// nodes.
Names stopped_by(const Drawn& drawn, const Names& drained, const model::InputFiles& inputs) {
  Names stopped;
  for (const bool stays : {false, true}) {
    Names away = stays ? Names() : drawn.waiting();
    away.insert(away.end(), drained.begin(), drained.end());
    const pipeline::WhatIfAnswer answer =
        pipeline::simulate(stays ? drawn.start : drawn.both, "cluster.toml", {{}, away, {}, "", 1}, "json", inputs);
    const json told = json::parse(answer.content);
    for (const json& part : told["parts"]) {
      const auto kind = drawn.kinds.find(part["id"]);
      if (kind == drawn.kinds.end() || kind->second->stays != stays || kind->second->optional) continue;
      if (part["state"] == "stops" || part["state"] == "may_stop") stopped.push_back(kind->first);
    }
  }
  return stopped;
}

bool has_drain(const json& list, const std::string& node) {
  return std::ranges::any_of(list, [&](const json& each) { return each["action"] == "drain" && each["node"] == node; });
}

void compare(const Drawn& drawn, Seen& seen) {
  const std::vector<text::SourceFile> files{{"stack.yml", drawn.stack}};
  const model::InputFiles inputs = input_files_of(files);
  const pipeline::StepsAnswer answer =
      pipeline::migrate({"old.toml", drawn.start}, {"new.toml", drawn.target}, {"json"}, inputs);
  if (!answer.findings.empty()) return;  // The target has too few members for the quorum.
  INFO(drawn.start, drawn.target, drawn.stack, answer.content);
  const json plan = json::parse(answer.content);
  Names drained;
  for (const std::string& node : drawn.leaving) {
    INFO(node);
    drained.push_back(node);
    const Names stopped = stopped_by(drawn, drained, inputs);
    REQUIRE(has_drain(plan["steps"], node) == stopped.empty());
    REQUIRE(has_drain(plan["held_back"], node) == !stopped.empty());
    for (const std::string& kind : stopped) ++seen["held back for " + kind];
    if (!stopped.empty()) drained.pop_back();
  }
  Names unlabelled;
  for (const json& withheld : plan["held_back"])
    if (withheld["action"] == "label") unlabelled.push_back(withheld["node"]);
  REQUIRE(unlabelled == drawn.waiting());
  REQUIRE(answer.complete == (drained == drawn.leaving && unlabelled.empty()));
  if (drained.size() < 2) return;
  for (const auto& each : drawn.kinds) ++seen["several drains with " + each.first];
}

}  // namespace

TEST_CASE("each drain of a migration is approved or withheld in agreement with simulate") {
  Seen seen;
  for (int seed = 1; seed <= cases(200); ++seed) compare(Drawn(seed), seen);
  for (const std::string kind : {"fast", "pinned", "loose", "db", "vault", "store"})
    CHECK_MESSAGE(seen["held back for " + kind] > 0, kind);
  for (const std::string kind : {"web", "agent", "reports", "archive", "shared", "db", "vault"})
    CHECK_MESSAGE(seen["several drains with " + kind] > 0, kind);
}

}  // namespace planner::test::random_replacements_test
