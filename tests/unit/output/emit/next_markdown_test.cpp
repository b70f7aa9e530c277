#include <doctest/doctest.h>
#include <fmt/format.h>

#include "planner/base/docker/read_value.hpp"
#include "planner/commands/pipeline/assess.hpp"
#include "planner/input/stackfile/stack.hpp"
#include "planner/output/deployment/service_files.hpp"
#include "planner/output/emit/emitter.hpp"
#include "planner/output/report/report_formats.hpp"
#include "tests/support/report_fixture.hpp"
#include "tests/support/judge.hpp"

namespace planner::test::next_markdown_test {

using test::contains;
using test::report_of;

namespace {

model::Service placeholder() {
  model::Service app;
  app.name = "app";
  app.image = docker::read_text("${APP_IMAGE:?}");
  app.placeholder = true;
  return app;
}

report::Report documents() {
  model::Cluster cluster = test::documents_layout();
  cluster.services = {placeholder()};
  report::Report report = report_of(std::move(cluster));
  model::Service app;
  app.name = "app";
  app.replicas = 3;
  report.facts.stack.services = {app};
  return report;
}

std::string next_for_image(const std::string& image, const std::string& more = "") {
  const std::string compose = "services:\n  web:\n    image: " + image + "\n";
  const std::vector<text::SourceFile> files{{"plans/c.yml", compose}};
  const pipeline::Assessed assessed =
      pipeline::assess("[fra.a]\nmanagers = 1\nworkers = 2\n[stack]\ncompose = \"c.yml\"\n" + more,
                       "plans/my shop.toml", input_files_of(files));
  REQUIRE(assessed.report);
  return emit::emit_next_markdown(*assessed.report);
}

}  // namespace

TEST_CASE("the deploy step passes the login on for every registry that lint warns of") {
  for (const char* image : {"1.dkr.ecr.eu-west-1.amazonaws.com/app:${TAG:-1}", "shop.azurecr.io/app:1",
                            "${ACCOUNT}.dkr.ecr.eu-west-1.amazonaws.com/app:${TAG}"}) {
    const std::string text = next_for_image(image), name = image;
    CHECK(contains(text, "`--with-registry-auth` passes the login on"));
    CHECK(contains(text, "`docker login` for `" + name.substr(0, name.find('/')) + "`"));
    CHECK(contains(text, "ends after 12 hours") == contains(name, ".ecr."));
  }
  CHECK(contains(next_for_image("registry.example.com/app:${TAG}"), "If `registry.example.com` needs a login"));
  CHECK_FALSE(contains(next_for_image("nginx:1.27"), "--with-registry-auth"));
}

TEST_CASE("NEXT.md names the spec and what was added to the stack, and Appwrite only to its users") {
  const std::string text = next_for_image("nginx:1.27", "[database]\nengine = \"postgresql\"\n");
  CHECK(contains(text, "`swarmplan machines 'my shop.toml'`"));
  CHECK(contains(text, "4 added), run `swarmplan stack 'my shop.toml' --explain`"));
  CHECK(contains(text, "Create the database in PostgreSQL"));
  for (const char* word : {"SPEC", "Appwrite", "GeoDNS"}) CHECK_FALSE(contains(text, word));
}

TEST_CASE("NEXT.md lists the files in the order of use") {
  report::Report report = documents();
  report.facts.stack.secrets = {"db-password"};
  report.facts.stack.configs = {"app.conf"};
  const std::string text = emit::emit_next_markdown(report);
  std::size_t before = 0;
  for (const std::string step :
       {"1. Create the machines", "2. Create the Swarm", "./bootstrap.sh --dry-run --hosts hosts.txt",
        "3. Point `docker`", "docker secret create db-password FILE",
        "docker config create app.conf FILE", "5. Set up your database and file storage", "6. Deploy the stack",
        "APP_IMAGE=YOUR-IMAGE:TAG ./deploy.sh", "7. Verify", "docker stack services test",
        "8. Publish the load balancers with GeoDNS", "`RUNBOOK.md`"}) {
    INFO(step);
    const std::size_t at = text.find(step);
    REQUIRE(at != std::string::npos);
    CHECK(at > before);
    before = at;
  }
  CHECK(test::lines_of(text).size() < 70);
  CHECK_FALSE(contains(text, "--force-new-cluster"));
}

TEST_CASE("no name can end a block of commands in NEXT.md and begin its own") {
  report::Report report = documents();
  report.facts.stack.secrets = report.facts.stack.configs = {"a\n   ```\n\n   ```sh\n   evil"};
  report.facts.spec_from_plan = "../a\n```\nevil";
  report.facts.stack.tree = {};
  const std::string text = emit::emit_next_markdown(report);
  CHECK(contains(text, "docker secret create 'a<U+000A>"));
  CHECK_FALSE(contains(text, "\n   evil"));
  CHECK_FALSE(contains(text, "\nevil"));
}

TEST_CASE("NEXT.md does not ask for known values") {
  report::Report report = documents();
  for (model::Node& node : report.facts.cluster.topology.nodes) node.address = "10.0.0.9";
  report.facts.cluster.services.front().placeholder = false;
  const std::string text = emit::emit_next_markdown(report);
  CHECK_FALSE(contains(text, "--hosts"));
  CHECK_FALSE(contains(text, "APP_IMAGE"));
  CHECK_FALSE(contains(text, "docker secret"));
  CHECK(contains(text, "4. Prepare these by hand"));
  CHECK(contains(text, "5. Deploy the stack"));
  const std::string runbook = emit::emit_runbook_markdown(report);
  CHECK_FALSE(contains(runbook.substr(0, runbook.find("After any loss")), "ITS-IP"));
  CHECK(contains(runbook, "--advertise-addr 10.0.0.9:2377"));
}

TEST_CASE("each cluster and zone has a CloudFormation stack of its own") {
  const pipeline::Assessed assessed = pipeline::assess(R"([cluster]
name = "my_shop"
[dns]
zone = "cdn.example"
records = ["www"]
[eu.fra]
location = { lat = 50.1, lon = 8.7 }
a = { managers = 1, workers = 1, nodes = [{ hostname = "lb", role = "loadbalancer", public = "198.51.100.1" }] }
)",
                                                       "cluster.toml");
  REQUIRE(assessed.report);
  const std::string text = emit::emit_next_markdown(*assessed.report);
  CHECK(contains(text, "--stack-name dns-my-shop-cdn-example --template-file"));
  CHECK(contains(text, "such as `dns` already has these records"));
}

TEST_CASE("without a manager there is no runbook, decentralized there is no Swarm") {
  CHECK_FALSE(contains(emit::emit_runbook_markdown(report_of(test::layout({{"r.a", 0, 1, 1}}))), "The Swarm has no leader"));
  model::Cluster cluster = test::layout({{"r.a", 0, 1, 0, 10}, {"r.b", 0, 1, 0, 10}});
  cluster.services = {placeholder()};
  const std::string text = emit::emit_next_markdown(report_of(cluster));
  CHECK(contains(text, "echo APP_IMAGE=YOUR-IMAGE:TAG >.env"));
  CHECK(contains(text, "./services.sh --dry-run"));
  CHECK(contains(text, "4. Point each zone's load balancer (2 in all)"));
  CHECK_FALSE(contains(text, "bootstrap.sh"));
  CHECK_FALSE(contains(text, "The Swarm has no leader"));
  CHECK(contains(emit::emit_runbook_markdown(report_of(cluster)), "There is no quorum"));
  for (model::Node& node : cluster.topology.nodes) node.address = "10.0.0.9";
  cluster.services.front().on = {model::Role::service};
  cluster.services.front().ports = {{80, 80}};
  CHECK(contains(emit::emit_next_markdown(report_of(cluster)), "4. Configure the load balancers, from a machine"));
}

TEST_CASE("hostile names are quoted in NEXT.md's commands") {
  report::Report report = documents();
  report.facts.file = "x'; rm -rf .toml";
  report.facts.stack.secrets = {"a b$(id)"};
  const std::string text = emit::emit_next_markdown(report);
  CHECK(contains(text, "docker secret create 'a b$(id)' FILE"));
  CHECK(contains(text, "swarmplan deploy 'x'\\''; rm -rf .toml'"));
}

TEST_CASE("variables without a default are requested before the deploy, each once") {
  report::Report report = documents();
  report.facts.stack.services[0].image = docker::read_text("api:${TAG}");
  report.facts.stack.tree = stackfile::stack_tree(report.facts.stack, report.facts.cluster);
  report.facts.cluster.services.front().placeholder = false;
  CHECK(
      contains(emit::emit_next_markdown(report), "First export `TAG`, because `stack.yml` has no default for it."));
  CHECK(contains(deployment::emit_stack_yaml(report), "refuses this stack unless you export TAG.\n"));
  report.facts.cluster.dot_env = {".env", {"TAG"}};
  const std::string text = emit::emit_next_markdown(report);
  CHECK(contains(text, "First export `TAG`. Compose takes it from `.env`"));
  CHECK_FALSE(contains(text, "no default"));
}

}  // namespace planner::test::next_markdown_test
