// Networks, secrets and configs, the choice of services by name, and --prune.
#include <doctest/doctest.h>

#include "planner/operations/deploy/sending.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::objects_test {
namespace {

/// The conversion names a secret after its content.
std::string key(char version) { return "shop_key-" + std::string(12, version); }

struct WithObjects : DeployCase {
  Names objects_with(Action action) {
    Names names;
    for (const ObjectChange& each : plan().stacks.at(0).objects)
      if (each.action == action) names.push_back(each.object().name);
    return names;
  }
};

}  // namespace

TEST_CASE_FIXTURE(DeployCase, "an external network, secret or config must exist") {
  const Service service = web().network("edge").secret("token", "token").config("site", "/site");
  ask({service});
  CHECK(way_out() == "refused");
  for (const char* fix : {"docker network create --driver overlay edge", "secret create token", "config create site"})
    CHECK(refusals() == Has{fix});
  for (const Recorded& each : {object("network", "edge"), object("secret", "token"), object("config", "site")})
    create(each);
  CHECK(refusals() == "");
  ask({web().network("host")});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a stack may use the network of an earlier stack, but not of a later one") {
  ask({Service("migrate_job", "web:1").once().network("shop_default")});
  ask({web().network("shop_default")}, {object("network", "shop_default")});
  CHECK(refusals() == "- The network shop_default does not exist.\n    swarmplan deploy shop\n");
  std::swap(request.stacks[0], request.stacks[1]);
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a network that differs from its file is refused") {
  const Body plain = Body::parse(R"({"Options": {"com.docker.network.driver.overlay.vxlanid_list": "4097"},
                                     "IPAM": {"Config": [{"Subnet": "10.0.1.0/24"}]}})");
  create(object("network", "shop_back", plain));
  ask({web().network("shop_back")}, {object("network", "shop_back")});
  CHECK(refusals() == "");
  for (const char* wish : {R"({"Internal": true})", R"({"Options": {"encrypted": ""}})"}) {
    ask({web().network("shop_back")}, {object("network", "shop_back", Body::parse(wish))});
    CHECK(way_out() == "network:shop_back");
  }
}

TEST_CASE_FIXTURE(WithObjects, "a config may get new labels under its old name, but no new content") {
  create(object("config", "shop_site"));
  ask({web()}, {object("config", "shop_site", {{"Labels", {{"key", "b"}}}})});
  CHECK(objects_with(Action::update) == Names{"shop_site"});
  CHECK(refusals() == "");
  ask({web()}, {object("config", "shop_site", {{"Data", "dHdv"}})});
  CHECK(way_out() == "refused");
  CHECK(refusals() == Has{"Swarm cannot change a config. Give it a new `name:` in shop.yml."});
}

TEST_CASE_FIXTURE(DeployCase, "a secret that keeps its name is sent with its old labels, for Swarm to compare") {
  create(object("secret", "shop_key"));
  ask({web()}, {object("secret", "shop_key", {{"Data", "dHdv"}, {"Labels", {{"new", "label"}}}})});
  const ObjectChange& secret = plan().stacks.at(0).objects.at(0);
  REQUIRE(secret.is_uncompared);
  CHECK(Body::parse(body_of_secret_probe(secret)) ==
        Body::parse(object("secret", "shop_key", {{"Data", "dHdv"}}).body));
}

TEST_CASE_FIXTURE(DeployCase, "--wait refuses a config or network that differs") {
  const auto refusals_of_wait = [&](const Recorded& wanted) {
    ask({web()}, {wanted});
    swarm = read();
    return plan_wait(request, swarm).refusals.size();
  };
  start(web());
  create(object("config", "shop_site"));
  create(object("network", "shop_back"));
  CHECK(refusals_of_wait(object("config", "shop_site")) == 0);
  CHECK(refusals_of_wait(object("config", "shop_site", {{"Data", "dHdv"}})) == 1);
  CHECK(refusals_of_wait(object("network", "shop_back", {{"Internal", true}})) == 1);
  request.allowed = {"network:shop_back"};
  CHECK(refusals_of_wait(object("network", "shop_back", {{"Internal", true}})) == 0);
}

TEST_CASE_FIXTURE(DeployCase, "a return to an older secret is named") {
  for (const char version : {'1', '2'}) create(object("secret", key(version)));
  start(web().secret(key('2'), "api_key"));
  ask({web().secret(key('1'), "api_key")}, {object("secret", key('1'))});
  CHECK(list() == Has{"~ web   secret api_key\n"});
  CHECK(sent()["TaskTemplate"]["ContainerSpec"]["Secrets"][0]["SecretID"] == "id-" + key('1'));
}

TEST_CASE_FIXTURE(WithObjects, "a named service is deployed alone, with the objects that it uses") {
  start(Service("shop_old", "web:1"));
  ask({web().secret("shop_a", "a"), Service("shop_worker", "web:1").secret("shop_b", "b")},
      {object("secret", "shop_a"), object("secret", "shop_b")});
  ask({Service("blog_web", "web:1")});
  request.names = {"shop_web"};
  request.prune = true;
  CHECK(actions() == "create shop_web");
  CHECK(objects_with(Action::create) == Names{"shop_a"});
  request.names = {"blog", "shop_web", "shop_old", "web"};
  CHECK(unknown_names(request) == Names{"shop_old", "web"});
}

TEST_CASE_FIXTURE(DeployCase, "only --prune removes a service, and only one of its stack") {
  for (const char* name : {"shop_web", "shop_old", "blog_web"}) start(Service(name, "web:1"));
  ask({web()});
  CHECK(actions() == "");
  CHECK(notes() == Has{"shop_old"});
  request.prune = true;
  CHECK(actions() == "remove shop_old");
  CHECK(list() == Has{"- old   removed\n"});
}

TEST_CASE_FIXTURE(WithObjects, "--prune removes the older versions of a secret that no running or previous spec uses") {
  for (const char version : {'1', '2', '3', '4', '5'}) create(object("secret", key(version)));
  create(object("secret", "shop_undeclared-" + std::string(12, '1')));
  create(object("secret", "shop_key-by-hand"));
  create(object("config", key('1')));
  create(object("config", "swarmplan-record-0123456789ab"));
  start(Service("blog_web", "web:1").secret(key('2'), "key"));
  start(web().secret(key('3'), "key"));
  start(web().secret(key('4'), "key"));
  ask({web().secret(key('4'), "key")}, {object("secret", key('4'))}).services_table = "services";
  CHECK(objects_with(Action::remove).empty());
  request.prune = true;
  CHECK(objects_with(Action::remove) == Names{key('1'), key('5')});

  ask({web().secret(key('5'), "key")}, {object("secret", key('5'))}).services_table = "services";
  CHECK(objects_with(Action::remove) == Names{key('1'), key('3')});
}

}  // namespace planner::deploy::test::objects_test
