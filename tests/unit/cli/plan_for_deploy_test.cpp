// These tests cover what `plan` prepares for the deploy: the order of the stacks, their spread, the env files and
// deploy.json.
#include <doctest/doctest.h>

#include "tests/support/dumps.hpp"
#include "tests/support/given_stack.hpp"
#include "tests/support/saved_forms.hpp"

namespace cli::test::plan_for_deploy_test {
namespace {

using nlohmann::json;

const std::string kCluster =
    "[cluster]\nname = \"shop\"\nplace_labels = false\n[home.a]\nnodes = [{ hostname = \"m1\", role = \"manager\" }]\n";
const std::string kShop = "[stack]\ncompose = \"shop.yml\"\n";
const std::string kMigrate = "[stacks.migrate]\ncompose = \"migrate.yml\"\n";
const std::string kAfter = "after = [\"migrate\"]\n";

/// The job of the stack migrate joins the network of shop.
struct Shop : GivenStack {
  Shop() : GivenStack("") {
    folder.write("shop.yml", "services:\n  web: {image: 'shop:${TAG:-1}', deploy: {replicas: 2}}\n");
    folder.write("migrate.yml",
                 "services:\n  job: {image: 'shop:1', deploy: {mode: replicated-job}}\n"
                 "networks: {default: {name: shop_default, external: true}}\n");
  }

  Outcome plan(const std::string& tables) const {
    folder.write("cluster.toml", kCluster + tables);
    return run({"plan", "cluster.toml"});
  }

  Names order(const std::string& tables) const {
    const Outcome planned = plan(tables);
    REQUIRE_MESSAGE(planned.code == 0, planned.err);
    const json record = json::parse(read_file("plan/deploy.json"));
    Names names;
    for (const json& stack : record["stacks"]) names.push_back(stack["name"]);
    return names;
  }
};

}  // namespace

TEST_CASE("after puts a stack behind one that joins its network, wherever the tables stand") {
  const Shop shop;
  const std::string named = "[stacks.shop]\ncompose = \"shop.yml\"\n";
  CHECK(shop.order(kShop + kMigrate) == Names{"shop", "migrate"});
  CHECK(shop.order(kShop + kAfter + kMigrate) == Names{"migrate", "shop"});
  CHECK(shop.order(named + kAfter + kMigrate) == Names{"migrate", "shop"});
  CHECK(shop.order(kMigrate + named + kAfter) == Names{"migrate", "shop"});
  const std::string seed = "[stacks.seed]\n" + kAfter + "services.job.image = \"seed:1\"\n";
  CHECK(shop.order(kMigrate + seed + named + "after = \"seed\"\n") == Names{"migrate", "seed", "shop"});
}

TEST_CASE("after under [stack] needs its own stack, known names and no cycle") {
  const Shop shop;
  for (const auto& [tables, message] : std::map<std::string, std::string>{
           {kShop + kAfter, "stack.after: the spec has no stack migrate"},
           {kShop + "after = \"migrat\"\n" + kMigrate, "did you mean migrate?"},
           {kShop + kAfter + kMigrate + "after = \"shop\"\n", "shop comes after migrate comes after shop"},
           {"[stack]\n" + kAfter + kMigrate, "the spec has neither"}}) {
    const Outcome planned = shop.plan(tables);
    CHECK(planned.code == 2);
    CHECK_MESSAGE(has(planned.err, message), planned.err);
  }
}

TEST_CASE("without place labels, a stack spreads over the zones only if the spec labels a node or asks for it") {
  const Shop shop;
  for (const auto& [tables, spreads] :
       std::map<std::string, bool>{{kShop, false},
                                   {"[services.web]\nimage = \"shop:1\"\nreplicas = 2\n", false},
                                   {kShop + "[cluster.labels]\n\"disk=ssd\" = [\"m1\"]\n", false},
                                   {kShop + "[cluster.labels]\n\"zone=a\" = [\"m1\"]\n", true},
                                   {kShop + "[services.web]\nspread = [\"zone\"]\n", true}}) {
    const std::string spec = tables;
    CAPTURE(spec);
    REQUIRE(shop.plan(spec).code < 2);
    CHECK(has(read_file("plan/stack.yml"), "node.labels.zone") == spreads);
  }
  shop.plan(kShop);
  CHECK_FALSE(has(GivenStack::words({"report", "cluster.toml", "--details"}), "adds a placement preference"));
}

TEST_CASE("deploy.json belongs to the plan, however it is formatted") {
  const Shop shop;
  for (const int indent : {-1, 2, 4}) {
    CAPTURE(indent);
    REQUIRE(shop.plan(kShop).code == 0);
    shop.folder.write("plan/deploy.json", json::parse(read_file("plan/deploy.json")).dump(indent));
    CHECK(run({"plan", "cluster.toml", "--check"}).code == 0);
    const Outcome again = shop.plan(kShop + kMigrate);
    CHECK(again.code == 0);
    CHECK_FALSE(has(again.err, "Not compared"));
    CHECK(has(read_file("plan/deploy.json"), "migrate"));
  }
  shop.folder.write("plan/deploy.json", R"({"stacks": [], "swarmplan_record": 1})");
  CHECK(run({"plan", "cluster.toml", "--check"}).code == 1);
  const std::string own = R"({"about": "swarmplan_record", "inner": {"swarmplan_record": 1}})";
  shop.folder.write("plan/deploy.json", own);
  CHECK(has(shop.plan(kShop).err, "deploy.json: was edited since swarmplan wrote it"));
  CHECK(read_file("plan/deploy.json") == own);
}

TEST_CASE("the deploy gets the same values from an env file with a mark or CRLF") {
  const Shop shop;
  shop.folder.write("own.yml", "services:\n  web: {image: 'shop:1', env_file: a.env}\n");
  const SavedForms forms = utf8_forms("TAG=2\nMODE=fast\n");
  for (const std::string& tables : {kShop + "env_file = \"a.env\"\n", std::string("[stack]\ncompose = \"own.yml\"\n")})
    for (const auto& [form, bytes] : forms) {
      const std::string called = tables + form;
      CAPTURE(called);
      shop.folder.write("a.env", bytes);
      CHECK(shop.plan(tables).code == 0);
      CHECK(has(run({"stack", "cluster.toml", "--values"}).out, has(tables, "own.yml") ? "TAG=2" : "shop:2"));
    }
}

TEST_CASE("plan refuses a value that is not UTF-8") {
  const Shop shop;
  shop.folder.write("a.env", "TAG=2\nCITY=K\xF6ln\n");
  const Outcome planned = shop.plan(kShop + "env_file = \"a.env\"\n");
  CHECK(planned.code == 2);
  CHECK(has(planned.err, "line 2 has bytes that are not UTF-8"));
}

}  // namespace cli::test::plan_for_deploy_test
