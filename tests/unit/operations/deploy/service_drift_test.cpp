// How `drift` words the comparison of a deploy. tests/comparisons/deploy/drift_cases.py has the real client.
#include "planner/operations/deploy/service_drift.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <nlohmann/json.hpp>

#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::service_drift_test {
namespace {

constexpr const char* kDeploy = "swarmplan deploy shop_web";

struct DriftCase : DeployCase {
  /// Returns a line for each difference: what, the value in the Swarm, the planned one, and the fix.
  std::string differences() {
    found = {};
    add_service_drift(request, cluster, read(), {"cluster.toml"}, found);
    std::string lines;
    for (const drift::Difference& each : found.differences)
      lines +=
          fmt::format("{}|{}|{}|{}\n", each.what, each.live.value_or("-"), each.planned.value_or("-"), each.mend.words);
    return lines;
  }

  model::Cluster cluster;
  drift::Drift found;
};

}  // namespace

TEST_CASE_FIXTURE(DriftCase, "each setting that differs is named alone, with values only where they are no secret") {
  cluster.stacks.emplace_back().name = "shop";
  cluster.stacks.back().files.emplace_back();
  const Service planned =
      web().env("A=1").volume("shop_data", "/d").label("tier", "front").where("node.role == manager");
  const std::pair<Service, std::string> changes[] = {
      {planned.replicas(2), "replicas|2|1"},
      {planned.image("web:0"), "image|" + built("web:0") + "|web:1"},
      {planned.where("node.labels.a == b"),
       "constraints|node.labels.a == b, node.role == manager|node.role == manager"},
      {planned.port(80), "ports|80:80|none"},
      {planned.container("Env/0", "A=2"), "environment A|set otherwise|set"},
      {planned.container("Env", Body::array()), "environment A|-|set"},
      {planned.container("Mounts/0/VolumeOptions/Subpath", "public"), "mount /d|set otherwise|set"},
      {planned.label("tier", "back"), "label tier|set otherwise|set"},
      {planned.with("UpdateConfig", {{"Parallelism", 5}}), "update policy|parallelism 5|parallelism 1"}};
  ask({planned});
  start(planned);
  CHECK(differences() == "");
  for (const auto& change : changes) {
    start(change.first);
    CHECK(differences() == fmt::format("{}|{}\n", change.second, kDeploy));
  }
}

TEST_CASE_FIXTURE(DriftCase, "what a snapshot masks or a variable leaves open is named as not compared") {
  const auto with_password = [](const std::string& word) { return web().container("Args", {"--password", word}); };
  start(with_password("***masked***").env("A").env("B=2"));
  ask({with_password("x").env("A=1").env(fmt::format("B={}", kUnsetValue))});
  CHECK(differences() == Has{"environment A|set otherwise"});
  api_version = "";
  CHECK(differences() == "");
  CHECK(fmt::format("{}", fmt::join(found.not_compared, "; ")) ==
        "what the snapshot masks or leaves out: environment A of shop_web, command of shop_web; "
        "settings with a variable that is not set: environment B of shop_web");
}

TEST_CASE_FIXTURE(DriftCase, "a spec without files gets no deploy that would remove a limit or a part of a setting") {
  const Service planned = web().container("Healthcheck/Retries", 2);
  ask({planned});
  SUBCASE("a limit") { start(planned.task("Resources/Limits/MemoryBytes", 1 << 30)); }
  SUBCASE("the test of a health check") { start(planned.container("Healthcheck/Test", {"CMD", "true"})); }
  CHECK(differences() == Has{"would remove the settings that cluster.toml omits"});
}

TEST_CASE_FIXTURE(DriftCase, "a name without a value, and the config of a snapshot, are not compared") {
  create(object("config", "shop_page", {{"Data", nullptr}}));
  start(web().env("PASSWORD=x").config("shop_page", "/page"));
  ask({web().env("PASSWORD").config("shop_page", "/page")}, {object("config", "shop_page", {{"Data", "eA=="}})});
  CHECK(differences() == "");
  CHECK(fmt::format("{}", fmt::join(found.not_compared, "; ")) == Has{"the content of the config shop_page"});
  CHECK(found.not_compared.back() == Has{"not set: environment PASSWORD of shop_web"});
}

TEST_CASE_FIXTURE(DriftCase, "no deploy is proposed that would do harm") {
  ask({web()});
  CHECK(differences() == fmt::format("|-|1 replica|{}\n", kDeploy));
  start(web().env("DB=db"));
  CHECK(differences() == Has{"would remove the settings that cluster.toml omits"});
  start(web().mode("Global"));
  CHECK(differences() == Has{"mode|one on every node|1 replica|Swarm cannot change the mode"});
  start(web().once().image("web:0"));
  CHECK(differences() == Has{"it runs once, and any change runs it again"});
  remove("shop_web");
  store(web())["Spec"].update({{"Name", "web"}, {"Labels", Body::object()}});
  CHECK(differences() == Has{"web runs outside of any stack"});
}

TEST_CASE_FIXTURE(DriftCase,
                  "a task on a node that its constraints exclude is a difference, and so is a further service") {
  start(web().on("n1"), {"n2"});
  start(Service("shop_old", "old:1"));
  ask({web().on("n1")});
  CHECK(differences() == Has{"|1 task|-|unless it has local data there"});
  CHECK(differences() == Has{"|1 replica|-|add it to cluster.toml"});
}

TEST_CASE_FIXTURE(DriftCase, "a stack that was not converted is never taken for equal") {
  request.stacks.push_back({.name = "shop", .problems = {{"", "the variable N has no value"}}});
  CHECK(differences() == "");
  CHECK(found.lacks_services);
  CHECK(found.not_compared == Names{"the services of shop: the variable N has no value"});
}

}  // namespace planner::deploy::test::service_drift_test
