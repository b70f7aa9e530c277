// Each prerequisite of a deploy must appear as a condition of the verdict and as a step of NEXT.md.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::deployable_green_test {
namespace {

std::string on_label(const std::string& label, int replicas, const std::string& keys = "") {
  return fmt::format(
      "  web: {{image: shop/web:1, {} deploy: {{replicas: {}, placement: {{constraints: [node.labels.{}]}}}}}}\n", keys,
      replicas, label);
}

TEST_CASE("the labels of a recipe are a condition, with the commands that set them") {
  const GivenStack given("  web: {image: shop/web:1, environment: [DB_HOST=db], deploy: {replicas: 2}}\n");
  REQUIRE(run({"init", "--recipe", "postgres"}).code == 0);
  const std::string alone = GivenStack::words({"report", "--details", "stack.yml", "recipes/postgres/stack.yml"});
  CHECK(has(alone, "THE APPLICATION SURVIVES"));
  CHECK(has(alone, "you have labelled nodes with db-member=1, db-member=2 and db-member=3"));
  CHECK(has(alone,
            "docker node update --label-add db-member=1 NODE_1 docker node update --label-add db-member=2 NODE_2 "
            "docker node update --label-add db-member=3 NODE_3"));
  CHECK(has(
      GivenStack::words({"report", "--details", "nodes.txt", "stack.yml", "recipes/postgres/stack.yml"}),
      "db-member=1 w1 docker node update --label-add db-member=2 w2 docker node update --label-add db-member=3 m1"));
}

TEST_CASE("a service without data needs its label on two nodes, however many replicas it has") {
  for (const int replicas : {1, 2, 16})
    for (const Names& files : {Names{"stack.yml"}, Names{"nodes.txt", "stack.yml"}}) {
      const GivenStack given(on_label("app == true", replicas));
      const nlohmann::json application = GivenStack::application(files);
      CHECK(application["weakest"].is_null());
      CHECK(has(application["only_if"].dump(), "at least 2 nodes have the label app=true"));
    }
}

TEST_CASE("a label pins a service with data, and so does one that names a node") {
  for (const std::string& service :
       {on_label("app == true", 1, "volumes: ['data:/data'],"), on_label("host == a", 1)}) {
    const GivenStack given(service);
    CHECK(GivenStack::application()["weakest"] == "web");
    CHECK(GivenStack::application({"nodes.txt", "stack.yml"})["weakest"] == "web");
  }
}

TEST_CASE("a reboot does not count on a second node with the label") {
  const GivenStack given(on_label("app == true", 1));
  CHECK(has(GivenStack::words({"maintain", "nodes.txt", "stack.yml"}), "CAREFUL"));
}

TEST_CASE("a required variable is a condition until it has a value") {
  const GivenStack given(
      "  web: {image: shop/web:1, ports: ['80:80'], environment: ['KEY=${KEY?}', 'A=${A:?set}', 'B=$${B?}', "
      "'C=$C']}\n");
  for (const char* file : {"stack.yml", "cluster.toml"})
    CHECK(GivenStack::application({file})["only_if"] ==
          nlohmann::json::parse(R"([{"part": null, "text": "you set A and KEY in the shell that deploys",
          "kind": "required-variables", "subject": ["A", "KEY"]}])"));
  given.folder.write("values.env", "KEY=1\nA=2\n");
  CHECK(GivenStack::application({"stack.yml", "--env-file", "values.env"})["only_if"].empty());
}

TEST_CASE("NEXT.md names the mounts and networks that the stack needs") {
  const GivenStack given("", "shared = [\"/mnt/pool\"]\n");
  given.folder.write("stack.yml", R"(services:
  web:
    image: shop/web:1
    networks: [public]
    volumes: ["files:/files", "/srv/theme:/theme:ro", "/etc/localtime:/etc/localtime:ro"]
volumes:
  files: {driver_opts: {type: none, o: bind, device: /mnt/pool/files}}
networks:
  public: {external: true}
)");
  REQUIRE(run({"plan", "cluster.toml"}).code == 0);
  const std::string next = read_file(given.folder.path / "plan/NEXT.md");
  CHECK(has(next, "Mount the shared storage at `/mnt/pool` before Docker starts, on every node that may run web."));
  CHECK(has(next, "The path `/mnt/pool/files` must exist on every node"));
  CHECK(has(next, "The path `/srv/theme` must exist on every node"));
  CHECK(has(next, "`docker network create --driver overlay public`"));
  CHECK_FALSE(has(next, "/etc/localtime"));
  CHECK(next.find("/mnt/pool") < next.find("Deploy the stack"));
}

TEST_CASE("the stack file warns its reviewer of a database that comes back empty") {
  const GivenStack given(
      "  # swarmplan: allow volume-left-behind because it is new\n"
      "  db: {image: 'postgres:17', volumes: ['data:/var/lib/postgresql/data']}\n");
  CHECK(has(GivenStack::words({"stack", "cluster.toml"}), "Swarm may start db without the data"));
}

const std::string kWeb = "  web: {image: shop/web:1, ports: ['80:80'], deploy: {replicas: 2}}\n";

TEST_CASE("a service with 0 replicas that nothing uses and that publishes nothing is turned off") {
  const GivenStack given(kWeb + "  loader: {image: shop/web:1, deploy: {replicas: 0}}\n");
  CHECK(GivenStack::application()["verdict"]["node"] == "works");
  CHECK(GivenStack::application()["turned_off"] == nlohmann::json{"loader"});
  CHECK(has(GivenStack::words({"report", "--details", "stack.yml"}),
            "The application does not need loader (0 replicas)."));
}

TEST_CASE("it still stops the application if it is used, published or declared as needed") {
  for (const char* services :
       {"  api: {image: shop/api:1, ports: ['81:81'], deploy: {replicas: 0}}\n",
        "  api: {image: shop/api:1, deploy: {replicas: 0, labels: [swarmplan.optional=false]}}\n",
        "  api: {image: shop/api:1, deploy: {replicas: 0}}\n"
        "  job: {image: shop/job:1, environment: [API_HOST=api]}\n"}) {
    const GivenStack given(kWeb + services);
    CHECK_MESSAGE(GivenStack::application()["verdict"]["node"] == "stops", services);
  }
}

TEST_CASE("a scale to 0 fails --against") {
  std::string before;
  {
    const GivenStack given(kWeb + "  worker: {image: shop/worker:1, deploy: {replicas: 2}}\n");
    before = run({"report", "stack.yml", "--format", "json"}).out;
  }
  const GivenStack given(kWeb + "  worker: {image: shop/worker:1, deploy: {replicas: 0}}\n");
  given.folder.write("before.json", before);
  const Outcome outcome = run({"report", "stack.yml", "--against", "before.json"});
  CHECK(outcome.code == 1);
  CHECK(has(outcome.out, "0 replicas"));
}

TEST_CASE("a required variable in a constraint is a condition, and its name stands in the label") {
  const GivenStack given(
      "  web: {image: shop/web:1, deploy: {placement: {constraints: ['node.labels.${STACK?not set}.web == true']}}}\n");
  const std::string report = GivenStack::words({"report", "stack.yml"});
  CHECK(has(report, "you set STACK in the shell that deploys"));
  CHECK(has(report, "the label STACK.web=true"));
}

TEST_CASE("files that only some nodes may have are conditions") {
  const GivenStack given(
      "  web: {image: shop/web:1, ports: ['80:80'], volumes: ['data:/certs:ro']}\n"
      "  db:\n    image: postgres:17\n    volumes: ['data1:/var/lib/postgresql/data', "
      "'/srv/sql:/docker-entrypoint-initdb.d']\n"
      "    deploy: {labels: [swarmplan.quorum=db], placement: {constraints: [node.labels.db == 1]}}\n");
  const std::string conditions = GivenStack::application()["only_if"].dump();
  CHECK(has(conditions, "every node has the files in the volume data"));
  CHECK(has(conditions, "the node of each member has /srv/sql"));
}

}  // namespace
}  // namespace cli::test::deployable_green_test
