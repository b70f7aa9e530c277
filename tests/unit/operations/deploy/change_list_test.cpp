// The list and the JSON that a deploy prints.
#include "planner/operations/deploy/change_list.hpp"

#include <doctest/doctest.h>

#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::change_list_test {

TEST_CASE_FIXTURE(DeployCase, "the list names what differs in each service") {
  const Service worker("shop_worker", "web:1"), other("shop_other", "web:1");
  request.spec = {"cluster.toml", "this-swarm"};
  builds["postgres:17"] = 2;
  start(web().image("registry.example/web:3").env("DB_HOST=a").env("SAME=1").secret("one", "api_key"));
  for (const Service& service : {worker.replicas(4), database(), other}) start(service);
  ask({web()
           .image("registry.example/web:4")
           .env("DB_HOST=b")
           .env("SAME=1")
           .env("SMTP_PASSWORD=c")
           .secret("two", "api_key"),
       worker.replicas(2), Service("shop_mailer", "mail:1"), database(), other});
  CHECK(list() ==
        "shop\n"
        "    db       unchanged; postgres:17 has a new build, which `swarmplan deploy shop_db` deploys\n"
        "  + mailer   new\n"
        "  ~ web      image: registry.example/web:3 -> registry.example/web:4; variable DB_HOST; "
        "new variable SMTP_PASSWORD; "
        "secret api_key\n"
        "  ~ worker   replicas: 4 -> 2 (no restart)\n"
        "    1 other service is unchanged.\n");
}

TEST_CASE_FIXTURE(DeployCase, "the JSON has each service with its action, and each problem with its --allow") {
  start(database().on("n1"));
  start(web());
  ask({database().on("n2"), web().image("web:2").env("DB_HOST=db")});
  const Changes& changes = plan();
  const Body json = Body::parse(json_of_deploy("refused", changes, changes.refusals));
  CHECK(json["result"] == "refused");
  Body changed = json["services"][1];
  CHECK(changed["old_image"].get<std::string>().starts_with("web:1@sha256:"));
  CHECK(changed["new_image"].get<std::string>().starts_with("web:2@sha256:"));
  changed.erase("old_image");
  changed.erase("new_image");
  CHECK(changed == Body::parse(R"({"stack": "shop", "name": "shop_web", "action": "update", "restarts": true,
      "settings": ["image", "environment.DB_HOST"], "added": ["environment.DB_HOST"], "removed": []})"));
  REQUIRE(json["problems"].size() == 1);
  CHECK(json["problems"][0]["service"] == "shop_db");
  CHECK(json["problems"][0]["allow"] == "data:shop_db");
}

TEST_CASE_FIXTURE(DeployCase, "no value of a variable reaches the list or the JSON") {
  const auto with_value = [](const std::string& value) {
    return web()
        .env("PASSWORD=" + value)
        .label("auth", value)
        .label(value, "in the key")
        .container("Labels/auth", value)
        .container("Args", {"--password", value})
        .container("Command", {value})
        .container("User", value)
        .container("Hostname", value)
        .container("Healthcheck/Test", {"CMD", value})
        .container("Sysctls/" + value, value)
        .container("Future", value)
        .task("LogDriver/Options/token", value)
        .volume("shop_files", "/files", {{"Options", {{"type", "cifs"}, {"o", "password=" + value}}}});
  };
  const auto all_output = [&] {
    const Changes& changes = plan();
    const std::string json = json_of_deploy("checked", changes, changes.refusals);
    return json + list() + refusals() + notes();
  };
  create(object("config", "shop_site"));
  create(object("network", "shop_back"));
  ask({with_value("new-hush")},
      {object("config", "shop_site", {{"Data", "hush"}}), object("secret", "shop_key", {{"Data", "hush"}}),
       object("network", "shop_back", {{"Options", {{"token", "hush"}}}})});
  CHECK(all_output() != Has{"hush"});
  start(with_value("old-hush"));
  CHECK(all_output() == Has{"environment.PASSWORD"});
  CHECK(all_output() != Has{"hush"});
}

TEST_CASE_FIXTURE(DeployCase, "the list shows no control character of a name") {
  start(web());
  ask({web().env("A\x1b[2J=1")});
  CHECK(list() == Has{"variable A"});
  CHECK(list() != Has{"\x1b"});
}

TEST_CASE_FIXTURE(DeployCase, "an answer that is no list is not taken for an empty Swarm") {
  for (std::string live::SwarmAnswers::*answer :
       {&live::SwarmAnswers::nodes, &live::SwarmAnswers::services, &live::SwarmAnswers::tasks,
        &live::SwarmAnswers::networks, &live::SwarmAnswers::secrets, &live::SwarmAnswers::configs}) {
    live::SwarmAnswers broken = answers();
    broken.*answer = "<html>Bad Gateway</html>";
    CHECK_FALSE(read_swarm(broken).has_value());
  }
}

}  // namespace planner::deploy::test::change_list_test
