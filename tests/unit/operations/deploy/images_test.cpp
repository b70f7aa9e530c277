// Which build of an image a service gets, and which registry login.
#include <doctest/doctest.h>

#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::images_test {
namespace {

constexpr const char* kPrivate = "registry.example/web:1";

struct WithLogin : DeployCase {
  WithLogin() {
    private_images = {kPrivate};
    login = valid_login;
  }

  const Service service = web().image(kPrivate);
};

}  // namespace

TEST_CASE_FIXTURE(DeployCase, "a service gets the digest and the platforms that the registry names") {
  ask({web()});
  const Body task = sent()["TaskTemplate"];
  CHECK(task["ContainerSpec"]["Image"] == built("web:1"));
  CHECK(task["Placement"]["Platforms"] == Body::parse(R"([{"Architecture": "amd64", "OS": "linux"}])"));
}

TEST_CASE_FIXTURE(DeployCase, "a new build under the same tag is a change") {
  start(web());
  ask({web()});
  builds["web:1"] = 2;
  CHECK(actions() == "update shop_web, restarts: image");
  CHECK(change().image.image == built("web:1", 2));
  CHECK(list() == Has{"a new build of web:1"});
}

TEST_CASE_FIXTURE(DeployCase, "a database, cache or queue keeps its build until it is named") {
  request.spec = {"cluster.toml", "this-swarm"};
  for (const std::string image : {"postgres:17", "redis:7", "rabbitmq:4"}) {
    CAPTURE(image);
    builds[image] = 2;
    start(Service("shop_db", image));
    ask({Service("shop_db", image)});
    for (const std::set<std::string>& names : {std::set<std::string>{}, {"shop"}}) {
      request.names = names;
      CHECK(actions() == "");
      CHECK(list() == Has{"unchanged; " + image + " has a new build, which `swarmplan deploy shop_db` deploys"});
    }
    request.names = {"shop_db"};
    CHECK(change("shop_db").image.image == built(image, 2));
  }
}

TEST_CASE_FIXTURE(DeployCase, "a database keeps its build through other changes, but not with --resolve-image always") {
  builds["postgres:17"] = 2;
  start(database().on("n1"));
  ask({database().on("n1").env("TZ=UTC")});
  CHECK(actions() == "update shop_db, restarts: environment.TZ");
  request.resolve = Resolve::always;
  CHECK(actions() == "update shop_db, restarts: image, environment.TZ");
}

TEST_CASE_FIXTURE(DeployCase, "a database keeps its lack of a digest, and needs no registry") {
  start(database().on("n1"), {"n1"}, false);
  ask({database().on("n1")});
  CHECK(actions() == "");
  is_registry_down = true;
  CHECK(actions() + refusals() + unconfirmed() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a tag that is not confirmed gets the digest that the Swarm has for it") {
  const Service known = web().container("Image", built("web:1", 5));
  SUBCASE("in the spec") { start(known); }
  SUBCASE("in the previous spec") {
    store(known);
    start(web().image("web:2"));
  }
  SUBCASE("in a task") {
    start(known);
    start(web().image("web:2"));
    start(web().image("web:3"));
  }
  SUBCASE("in another service") { start(Service("blog_web", built("web:1", 5))); }
  is_registry_down = true;
  ask({web().env("A=1")});
  CHECK(sent()["TaskTemplate"]["ContainerSpec"]["Image"] == built("web:1", 5));
  CHECK(sent()["TaskTemplate"]["Placement"]["Platforms"].size() == 1);
  CHECK(refusals() == "");
  CHECK(unconfirmed() == Has{"web:1"});
}

TEST_CASE_FIXTURE(DeployCase, "an image that is not confirmed holds back no other") {
  start(web());
  start(Service("shop_api", "api:1"));
  absent_images = {"api:1"};
  ask({web().image("web:2"), Service("shop_api", "api:1")});
  CHECK(actions() == "update shop_web, restarts: image");
  CHECK(refusals() == "");
  CHECK(unconfirmed() == Has{"api:1"});
}

TEST_CASE_FIXTURE(DeployCase, "any other new or changed image that is not confirmed is refused") {
  SUBCASE("for a new service") {}
  SUBCASE("for a running one") { start(web()); }
  SUBCASE("although a tag that begins alike is known") { start(web().image("web:21")); }
  for (const std::string& image : {std::string("web:2"), built("web", 0), built("web:1", 0)}) {
    CAPTURE(image);
    absent_images = {image};
    ask({web().image(image)});
    CHECK(way_out() == "refused");
    CHECK(refusals() == Has{"manifest unknown"});
  }
}

TEST_CASE_FIXTURE(DeployCase, "an invalid name of an image is refused, also without lookups") {
  request.resolve = Resolve::never;
  for (const std::string image : {"Web:1", "web:", "web:feature/x"}) {
    CAPTURE(image);
    ask({web().image(image)});
    CHECK(refusals() == Has{"not a valid name"});
  }
}

TEST_CASE_FIXTURE(DeployCase, "an unchanged image without a digest is kept if it is not confirmed") {
  start(web(), {"n1"}, false);
  absent_images = {"web:1"};
  ask({web()});
  CHECK(actions() + refusals() == "");
  CHECK(unconfirmed() == Has{"web:1"});
}

TEST_CASE_FIXTURE(DeployCase, "an image on the engine counts as confirmed only if the Swarm has one node") {
  absent_images = images_on_engine = {"web:1"};
  ask({web()});
  CHECK(way_out() == "refused");
  nodes.erase("n2");
  nodes.erase("n3");
  CHECK(refusals() + unconfirmed() == "");
  CHECK(change().image.image == "web:1");
  start(web(), {"n1"}, false);
  CHECK(actions() + refusals() + unconfirmed() == "");
  images_on_engine = {};
  CHECK(unconfirmed() == Has{"web:1"});
}

TEST_CASE_FIXTURE(DeployCase, "--resolve-image changed looks up only changed images") {
  request.resolve = Resolve::changed;
  start(web());
  ask({web()});
  builds["web:1"] = 2;
  CHECK(actions() + unconfirmed() == "");
  CHECK(lookups.empty());
  ask({web().image("web:2")});
  CHECK(change().image.image == built("web:2"));
  is_registry_down = true;
  CHECK(way_out() == "refused");
}

TEST_CASE_FIXTURE(DeployCase, "--resolve-image never looks up nothing, and keeps only the digest that runs") {
  request.resolve = Resolve::never;
  start(web());
  start(web().image("web:2"));
  for (const auto& [tag, image] :
       {std::pair<std::string, std::string>{"web:1", "web:1"}, {"web:2", built("web:2")}, {"web:3", "web:3"}}) {
    ask({web().image(tag)});
    CHECK(change().image.image == image);
    CHECK(refusals() + unconfirmed() == "");
    CHECK(lookups.empty());
  }
}

TEST_CASE_FIXTURE(DeployCase, "services with the same image share one lookup") {
  ask({web(), Service("shop_worker", "web:1")});
  plan();
  CHECK(lookups.size() == 1);
}

TEST_CASE_FIXTURE(WithLogin, "a new service whose image needs the login is refused without --with-registry-auth") {
  ask({service});
  CHECK(refusals() == Has{"--with-registry-auth"});
  request.with_registry_auth = true;
  CHECK(refusals() == "");
  CHECK(change().login == valid_login);
}

TEST_CASE_FIXTURE(WithLogin, "lookups use the login, and only --with-registry-auth stores it") {
  start(service);
  builds[kPrivate] = 2;
  ask({service, Service("shop_public", "nginx:1")});
  CHECK(refusals() + unconfirmed() == "");
  CHECK(change().image.image == built(kPrivate, 2));
  CHECK(change().login == "");
  CHECK(change("shop_public").login == "");
}

TEST_CASE_FIXTURE(WithLogin, "a stored login is replaced only by one that the registry has accepted") {
  request.with_registry_auth = true;
  start(service);
  ask({service});
  CHECK(actions() == "log in shop_web");
  CHECK(sent() == stored("shop_web")["Spec"]);
  SUBCASE("not by a wrong one") { login = wrong_login; }
  SUBCASE("not by an empty one") { login = "e30="; }
  SUBCASE("not while the registry is down") { is_registry_down = true; }
  ask({service.env("LEVEL=debug")});
  CHECK(actions() == "update shop_web, restarts: environment.LEVEL");
  CHECK(change().login == "");
}

// Swarm replaces a task if both its login and its placement differ from those of the service.
TEST_CASE_FIXTURE(WithLogin, "a login is never renewed at the cost of a restart") {
  request.with_registry_auth = true;
  start(service);
  ask({service.on("n1")});
  CHECK(actions() == "update shop_web: deploy.placement.constraints");
  CHECK(change().login == "");
  store(service.on("n1"));
  CHECK(actions() == "");
  CHECK(notes() == Has{"login of shop_web is not renewed"});
  ask({service.on("n1").env("A=1")});
  CHECK(change().login == valid_login);
}

TEST_CASE_FIXTURE(WithLogin, "without swarm_id, an unchanged deploy passes and renews no login") {
  request.with_registry_auth = true;
  request.spec = {"cluster.toml", ""};
  start(service);
  ask({service});
  CHECK(actions() + refusals() == "");
  request.allowed = {"swarm"};
  CHECK(actions() == "log in shop_web");
}

TEST_CASE_FIXTURE(WithLogin, "a job that needs its stored login is not removed if it would get none") {
  store(service.once());
  add_task("shop_web", "complete");
  request.names = {"shop_web"};
  SUBCASE("without --with-registry-auth") {}
  SUBCASE("without a login") {
    request.with_registry_auth = true;
    login = "";
  }
  SUBCASE("with a wrong login") {
    request.with_registry_auth = true;
    login = wrong_login;
  }
  ask({service.once()});
  CHECK(way_out() == "refused");

  request.with_registry_auth = true;
  login = valid_login;
  ask({service.once()});
  CHECK(refusals() == "");
  CHECK(change().login == valid_login);
}

}  // namespace planner::deploy::test::images_test
