// The data of new services and stacks, which may take the place of running ones.
#include <doctest/doctest.h>

#include "planner/operations/deploy/needed_paths.hpp"
#include "tests/unit/operations/deploy/deploy_case.hpp"

namespace planner::deploy::test::new_services_test {
namespace {

Service database_as(const std::string& name, const std::string& volume) {
  return Service(name, "postgres:17").volume(volume, kPostgresFolder).on("n1");
}

}  // namespace

TEST_CASE_FIXTURE(DeployCase, "a new database needs a pin, because its volume may be on some node already") {
  ask({database()}).with_local_data = {"db"};
  CHECK(way_out() == "unpinned:shop_db");
  ask({database().on("n2")}).with_local_data = {"db"};
  CHECK(refusals() == "");
  ask({database()}).with_local_data = {"db"};
  nodes.erase("n2");
  nodes.erase("n3");
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a stack that seems to be renamed is refused") {
  start(web());
  start(database().on("n1"));
  ask({Service("store_web", "web:1"), database_as("store_db", "store_data")});
  CHECK(way_out() == "new:store");
  CHECK(refusals() == Has{"use the name shop"});
  ask({web(), database().on("n1")});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "another application may have services and volumes with the same names") {
  start(web());
  start(database().on("n1"));
  ask({Service("blog_web", "blog:1"), database_as("blog_db", "blog_data"), Service("blog_mail", "mail:1"),
       Service("blog_search", "search:1")});
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "a renamed service keeps its volume and its node, and does not run twice") {
  start(database().on("n1"));
  ask({database_as("shop_postgres", "shop_data")});
  CHECK(refusals() == Has{"would both write"});
  CHECK(refusals() == Has{"Add --prune"});
  request.prune = true;
  CHECK(refusals() == "");
  ask({database_as("shop_postgres", "shop_other")});
  CHECK(way_out() == "data:shop_postgres");
  ask({Service("shop_postgres", "postgres:17").volume("shop_data", kPostgresFolder).on("n2")});
  CHECK(way_out() == "data:shop_postgres");
}

TEST_CASE_FIXTURE(DeployCase, "a service that moves to another stack keeps its volume") {
  start(database().on("n1"));
  ask({web()});
  ask({database_as("db_db", "db_data")});
  CHECK(refusals() == Has{"name: shop_data"});
  request.prune = true;
  CHECK(refusals() == Has{"name: shop_data"});
  request.allowed = {"new:db"};
  CHECK(refusals() == "");

  request.allowed = {};
  ask({database_as("db_db", "shop_data")});
  CHECK(refusals() == "");
  request.names = {"db"};
  CHECK(refusals() == Has{"docker service rm shop_db"});
  request.names = {};
  request.prune = false;
  CHECK(refusals() == Has{"would both write"});
}

TEST_CASE_FIXTURE(DeployCase, "a stack that is merged into another keeps its volume") {
  const Service blog("blog_web", "web:1");
  start(blog);
  start(database().on("n1"));
  ask({blog, database_as("blog_db", "blog_data")});
  CHECK(refusals() == Has{"name: shop_data"});
  start(web());
  start(Service("shop_worker", "web:1"));  // Now shop is another project.
  CHECK(refusals() == "");
  ask({blog, database_as("blog_db", "shop_data")});
  CHECK(refusals() == Has{"would both write"});
}

TEST_CASE_FIXTURE(DeployCase, "the services of a new stack that pass files through a local volume need one node") {
  const Service writer = Service("shop_app", "app:1").volume("shop_data", "/files");
  const Service reader = web().image("nginx:1.27").volume("shop_data", "/srv").container("Mounts/0/ReadOnly", true);
  ask({writer.on("n1"), reader.on("n2")});
  CHECK(refusals() == Has{"Pin both services to the same node"});
  ask({writer.on("n2"), reader.where("node.labels.zone == fra.b")});
  CHECK(refusals() == "");
  ask({writer, reader});
  CHECK(refusals() == Has{"shop_app and shop_web share files through the local volume data"});
  CHECK(way_out() == "unpinned:shop_web");
  start(web().image("nginx:1.27"));
  CHECK(refusals() == "");
}

TEST_CASE_FIXTURE(DeployCase, "the paths of bind mounts are named with their nodes") {
  const LocalMachine here{
      [](const std::string& path) { return path == "/srv/site" ? LocalPath::folder : LocalPath::absent; }};
  const auto paths = [&] { return needed_paths(plan().stacks.at(0), request, swarm, here); };
  ask({web().bind("/var/run/docker.sock", "/var/run/docker.sock")});
  CHECK(paths() == "");
  ask({web().bind("/srv/site", "/site", true),
       Service("shop_db", "postgres:17").on("n2").bind("/srv/db", kPostgresFolder)});
  CHECK(paths() == Has{"  /srv/db on n2\n  /srv/site on n1 n2 n3\n"});
  CHECK(paths() == Has{"for node in n2; do ssh \"$node\" sudo mkdir -p /srv/db; done"});
}

}  // namespace planner::deploy::test::new_services_test
