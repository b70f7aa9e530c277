// These tests check the conditions of a verdict, how findings change it, and the advice on keys that would improve it.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::conditions_test {
namespace {

std::string report() { return GivenStack::words({"report", "--details", "stack.yml"}); }

std::string traefik(const std::string& provider) {
  return "  edge: {image: 'traefik:v3.6.1', command: [--providers." + provider +
         "=true], ports: ['80:80'], volumes: ['/var/run/docker.sock:/var/run/docker.sock'],\n"
         "         deploy: {placement: {constraints: [node.role == manager]}}}\n";
}

const std::string kRoute = "[traefik.enable=true, traefik.http.services.web.loadbalancer.server.port=80]";

TEST_CASE("a file of one machine is a condition in the report and in a simulation, unless only a tool needs it") {
  const GivenStack given(
      "  kiosk: {image: shop/kiosk:1, ports: ['80:80'], volumes: ['./kiosk.conf:/etc/kiosk.conf:ro']}\n"
      "  graphs: {image: grafana/grafana, volumes: ['./grafana.ini:/etc/grafana/grafana.ini:ro']}\n");
  const nlohmann::json application = GivenStack::application();
  CHECK(application["verdict"]["node"] == "recovers");
  CHECK(application["only_if"] == nlohmann::json::parse(R"([{"part": "kiosk", "text": "every node has ./kiosk.conf",
          "kind": "path-on-each-node", "subject": ["./kiosk.conf"]}])"));
  CHECK(has(report(), "come in through it. This holds only if every node has ./kiosk.conf."));
  CHECK(has(report(), "into a config"));
  CHECK(
      has(GivenStack::words({"simulate", "stack.yml", "--fail", "worker-1"}), "only if every node has ./kiosk.conf."));
}

TEST_CASE("a plain service has no condition") {
  const GivenStack given("  web: {image: shop/web:1, ports: ['80:80']}\n");
  CHECK(GivenStack::application()["only_if"].empty());
  CHECK(GivenStack::application({"cluster.toml"})["only_if"].empty());
}

TEST_CASE("clients must follow a host port, unless every node has it") {
  const std::string inlet = "  inlet: {image: shop/inlet:1, ports: [{target: 443, published: 443, mode: host}]";
  {
    const GivenStack given(inlet + "}\n");
    CHECK(has(report(), "This holds only if clients can reach inlet at a new address"));
  }
  const GivenStack given(inlet + ", deploy: {mode: global}}\n");
  CHECK(GivenStack::application()["only_if"].empty());
}

TEST_CASE("network storage must outlive the loss") {
  const GivenStack given("  web: {image: shop/web:1, ports: ['80:80'], volumes: ['/mnt/nfs/media:/media']}\n");
  CHECK(has(GivenStack::words({"report", "cluster.toml"}),
            "only if the storage behind the path /mnt/nfs/media outlives the loss"));
}

TEST_CASE("a RabbitMQ whose name changes comes back empty, also if a comment allows the finding") {
  const std::string broker = "  jobs: {image: 'rabbitmq:4', volumes: ['/mnt/nfs/jobs:/var/lib/rabbitmq']";
  for (const std::string comment : {"", "  # swarmplan: allow rabbitmq-name-changes because we know\n"}) {
    const GivenStack given(comment + broker + "}\n");
    CHECK(GivenStack::application()["verdict"]["node"] == "may_stop");
    CHECK(GivenStack::part(GivenStack::application(), "jobs")["restarts_empty"] == true);
    CHECK(has(report(), "hostname: \"jobs\""));
    CHECK(run({"simulate", "stack.yml", "--fail", "worker-1"}).code == 1);
  }
  const GivenStack given(broker + ", hostname: jobs}\n");
  CHECK(GivenStack::application()["verdict"]["node"] == "recovers");
}

TEST_CASE("a proxy must see its services") {
  const std::string on_service = "  web: {image: shop/web:1, deploy: {labels: " + kRoute + "}}\n";
  const std::string on_containers = "  web: {image: shop/web:1, labels: " + kRoute + "}\n";
  const auto state = [](const std::string& services, const std::string& file = "stack.yml") {
    const GivenStack given(services, "[defaults]\nmanagers = { availability = \"active\" }\n");
    return GivenStack::application({file})["verdict"]["node"];
  };
  CHECK(state(traefik("swarm") + on_service) == "recovers");
  CHECK(state(traefik("swarm") + on_containers) == "stops");
  CHECK(state(traefik("docker") + on_service) == "stops");
  CHECK(state(traefik("docker") + on_containers) == "unknown");
  // The plan constrains web to the workers.
  CHECK(state(traefik("docker") + on_containers, "cluster.toml") == "stops");
  const GivenStack given(traefik("docker") + on_service);
  CHECK(has(report(), "web CANNOT BE REACHED:"));
  CHECK(has(report(), "--providers.swarm"));
}

TEST_CASE("a service with clients inside the Swarm does not stop for a broken route") {
  const GivenStack given(traefik("swarm") + "  api: {image: shop/api:1, labels: " + kRoute + "}\n" +
                         "  worker: {image: shop/worker:1, environment: {API_URL: 'http://api:8080'}}\n");
  CHECK(GivenStack::application()["verdict"]["node"] == "recovers");
  CHECK(has(report(), "only if no client outside the Swarm has to reach api"));
}

TEST_CASE("lint and report agree on a proxy in a stack of its own") {
  const GivenStack given("  web: {image: shop/web:1, deploy: {labels: " + kRoute + "}}\n");
  given.folder.write("edge.yml", "services:\n" + traefik("docker"));
  CHECK(has(GivenStack::words({"report", "--stack", "edge=edge.yml", "--stack", "shop=stack.yml"}),
            "DOES NOT WORK NOW shop_web cannot be reached"));
  CHECK(
      has(GivenStack::words({"lint", "--stack", "edge=edge.yml", "--stack", "shop=stack.yml"}), "proxy-sees-one-node"));
}

TEST_CASE("data that is declared disposable may be lost with a name") {
  const GivenStack given(
      "  jobs: {image: 'rabbitmq:4', volumes: ['data:/var/lib/rabbitmq'], deploy: {labels: "
      "[swarmplan.data=disposable]}}\n");
  CHECK(GivenStack::application()["verdict"]["node"] == "recovers");
}

TEST_CASE("a database in the Swarm that the files lack is a condition, and one with a public name is not") {
  const GivenStack given(
      "  web: {image: shop/web:1, environment: {DATABASE_URL: 'postgres://shop@pg:5432/shop', REDIS_HOST: "
      "r.example.com}}\n");
  CHECK(has(report(), "only if pg, which these files name and do not define, survives the loss too"));
}

TEST_CASE("a comment on another line does not let a missed goal pass") {
  const GivenStack given(
      "  # swarmplan: allow application-goal-missed because it is a test\n  side: {image: shop/side:1}\n"
      "  web: {image: shop/web:1, deploy: {labels: " +
          kRoute + "}}\n",
      "[goals]\napplication = { node = 1 }\n");
  given.folder.write("edge.yml",
                     "services:\n  edge: {image: 'traefik:v3.6.1', command: [--providers.docker], ports: ['80:80']}\n");
  const Outcome outcome = run({"report", "--details", "cluster.toml", "--stack", "edge=edge.yml", "--stack",
                               "shop=stack.yml", "--fail-on", "error"});
  CHECK(has(outcome.out, "GOAL MISSED"));
  CHECK(outcome.code == 1);
}

TEST_CASE("a goal that cannot be evaluated fails --fail-on error, in report and in lint") {
  const GivenStack given("  web: {image: shop/web:1, env_file: absent.env}\n");
  const std::string nodes =
      "[fra]\na = { managers = 1, workers = 1 }\nb = { managers = 1, workers = 1 }\nc = { managers = 1, workers = 1 "
      "}\n";
  given.folder.write("plain.yml", "version: '3.8'\nservices:\n  web: {image: shop/web:1}\n");
  given.folder.write("goal.toml", "[goals]\napplication = { node = 1 }\n" + nodes);
  CHECK(run({"report", "goal.toml", "plain.yml", "--fail-on", "error"}).code == 0);
  // An absent env file is a condition of the goal, as it is for a stack that the spec lists.
  const Outcome conditional = run({"report", "goal.toml", "stack.yml", "--fail-on", "error"});
  CHECK(conditional.code == 0);
  CHECK(has(conditional.out, "only if you put absent.env in place"));
  CHECK(run({"lint", "goal.toml", "stack.yml"}).code == 0);
  for (const std::string goal : {"downtime = \"1h\"", "commit_latency = \"50ms\"", "capacity = { zone = 1 }"}) {
    CAPTURE(goal);
    given.folder.write("goal.toml", "[goals]\n" + goal + "\n" + nodes);
    CHECK(run({"report", "goal.toml", "plain.yml", "--fail-on", "error"}).code == 1);
    CHECK(run({"lint", "goal.toml", "plain.yml"}).code == 1);
  }
}

TEST_CASE("the key that turns recovers into works is printed, and it does") {
  const Names files{"cluster.toml", "stack.yml"};
  {
    const GivenStack given(
        "  web: {image: shop/web:1, ports: ['80:80'], deploy: {replicas: 2}}\n  beat: {image: shop/beat:1}\n");
    const nlohmann::json fixes = GivenStack::application(files)["fixes"];
    REQUIRE(fixes.size() == 1);  // The service beat is a scheduler, which may have to run alone.
    CHECK(has(fixes[0].dump(), "spread: node.labels.zone"));
  }
  {
    const GivenStack given("  web: {image: shop/web:1, ports: ['80:80']}\n");
    CHECK(has(report(), "replicas: 2"));
  }
  const GivenStack given(
      "  web: {image: shop/web:1, ports: ['80:80'], deploy: {replicas: 2, placement: {preferences: [spread: "
      "node.labels.zone]}}}\n");
  CHECK(GivenStack::application(files)["verdict"]["zone"] == "works");
  CHECK(GivenStack::application(files)["fixes"].empty());
}

std::string etcd(const std::string& name, const std::string& label) {
  return "  " + name + ": {image: quay.io/coreos/etcd:v3.5.17, deploy: {placement: {constraints: [node.labels." +
         label +
         "]}},\n"
         "       environment: {ETCD_INITIAL_CLUSTER: 'e1=http://e1:2380,e2=http://e2:2380,e3=http://e3:2380'}}\n";
}

TEST_CASE("labels that no node has are given to the machines that are there") {
  const GivenStack given(etcd("e1", "db == 1") + etcd("e2", "db == 2") + etcd("e3", "db == 3"),
                         "[goals]\napplication = { zone = 1 }\n");
  const std::string words = GivenStack::words({"report", "--details", "cluster.toml"});
  CHECK(has(words, "db=1 to a1, db=2 to b1, and db=3 to c1"));
  CHECK_FALSE(has(words, "more machines"));
}

TEST_CASE("a label called role, and two members with one label, get advice") {
  for (const std::string& services :
       {std::string("  ui: {image: shop/ui:1, deploy: {placement: {constraints: [node.labels.role == web,\n"
                    "                                                               node.labels.host == a]}}}\n"),
        etcd("e1", "db == 1") + etcd("e2", "db == 1") + etcd("e3", "db == 2")}) {
    CAPTURE(services);
    const GivenStack given(services);
    CHECK(GivenStack::application()["fixes"][0]["complete"] == true);
  }
}

TEST_CASE("members that a deploy keeps apart need only one key") {
  const GivenStack given(
      "  sql: {image: 'bitnami/mariadb-galera:11', environment: {MARIADB_GALERA_CLUSTER_ADDRESS: "
      "'gcomm://tasks.sql'},\n"
      "        volumes: ['data:/bitnami/mariadb'], deploy: {replicas: 3, placement: {constraints: [node.labels.sql == "
      "yes]}}}\n");
  CHECK(has(report(), "it survives as deployed"));
  CHECK(has(report(), "max_replicas_per_node: 1"));
  CHECK_FALSE(has(report(), "--label-add"));
}

}  // namespace
}  // namespace cli::test::conditions_test
