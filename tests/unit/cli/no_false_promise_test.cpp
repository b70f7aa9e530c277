// These tests check guarantees in the output by running the command that shows whether each one holds.
#include <doctest/doctest.h>

#include "tests/support/docker_client.hpp"
#include "tests/support/given_stack.hpp"

namespace cli::test {

TEST_CASE("no manager is called spare while the managers reach each other only through a third") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("s.toml", "[a.x]\nmanagers = 2\n[b.x]\nmanagers = 2\n[c.x]\nmanagers = 1\n");
  REQUIRE(run({"simulate", spec, "--cut", "a:b", "--fail", "c"}).code == 1);
  const std::string said = GivenStack::words({"simulate", spec, "--cut", "a:b"});
  CHECK(has(said, "it depends on which one fails next"));
  CHECK_FALSE(has(said, "more managers may fail"));
  CHECK(has(GivenStack::words({"simulate", spec, "--cut", "a:b", "--fail", "b"}), "No further manager may fail"));
}

TEST_CASE("a goal on the application keeps a reserve of managers too") {
  const std::string spec = repository("examples/postgres/cluster.toml");
  REQUIRE(run({"simulate", spec, "--fail", "a-manager,fra.b"}).code == 1);
  for (const char* node : {"a-manager", "a-db"}) {
    const std::string said = GivenStack::words({"simulate", spec, "--fail", node, "--max", "node"});
    CHECK_MESSAGE(has(said, "may break application.zone"), said);
    CHECK_MESSAGE(!has(said, "NOT MET EVEN NOW"), said);
  }
  CHECK(has(GivenStack::words({"simulate", spec, "--max", "node"}), "but no manager"));
}

TEST_CASE("an answer that names the entry does not claim to count only managers") {
  const std::string spec = "[fra]\na = {managers = 1, loadbalancer = 1}\nb = {managers = 1}\nc = {managers = 1}\n";
  const std::string said = run({"simulate", "-", "--fail", "fra.a", "--max", "zone"}, spec).out;
  CHECK(has(said, "THE INGRESS STOPS"));
  CHECK(has(said, "services not checked"));
}

TEST_CASE("no manager is called spare after the loss of a zone if its own zone is not known") {
  const GivenStack given("  web: {image: x}\n");
  given.folder.write("places.csv", "host,zone\nw1,a\nw2,b\n");
  const std::string said = GivenStack::words({"report", "nodes.txt", "--places", "places.csv"});
  CHECK(has(said, "IT IS UNKNOWN"));
  CHECK_MESSAGE(!has(said, "After the loss of one zone"), said);
}

TEST_CASE("a report does not deny the links of a spec with WireGuard") {
  CHECK(has(GivenStack::words({"report", "--details", repository("examples/edge/network.toml")}),
            "cuts of links, because with WireGuard only `simulate --cut` tries them"));
}

TEST_CASE("an imported spec has the nodes and the numbers of its dump, and drift proposes no deploy from it" *
          doctest::skip(lacks_client())) {
  const std::string dump = repository("tests/data/fuzz/examples/live/shop.json"), spec = run({"import", dump}).out;
  REQUIRE(has(spec, "\"node\""));
  const auto drift = nlohmann::json::parse(run({"drift", "-", dump, "--format", "json"}, spec).out);
  REQUIRE_FALSE(drift["differences"].empty());
  for (const auto& each : drift["differences"]) {
    CAPTURE(each.dump());
    CHECK(((each["kind"] == "service" || each["what"] == "network shop_default") && each["by_hand"] == true));
    CHECK((each["what"] != "image" && each["what"] != "replicas" && each["what"] != "ports"));
  }
}

TEST_CASE("advice puts no proxy that needs a manager on a worker, and no member away from its data") {
  const std::string on_label = "placement: {constraints: [node.labels.front == yes]}";
  std::string members;
  for (const std::string name : {"a1", "b1", "c1"})
    members += "  e" + name +
               ": {image: etcd, command: 'etcd --initial-cluster a=http://ea1,b=http://eb1,c=http://ec1', " +
               "volumes: ['data" + name + ":/d'], deploy: {" +
               (name == "a1" ? on_label : "placement: {constraints: [node.hostname == " + name + "]}") + "}}\n";
  const std::string proxy = "  proxy: {image: 'traefik:v3', volumes: ['/var/run/docker.sock:/var/run/docker.sock'], ";
  for (const std::string& services : {proxy, members + "  web: {image: x, "}) {
    const GivenStack given(services + "deploy: {mode: global, " + on_label + "}}\n");
    given.folder.write("own.toml",
                       "[stack]\ncompose = 'stack.yml'\n[defaults]\nmanagers = {availability = 'active'}\n"
                       "[cluster.labels]\n'front=yes' = ['f-a-manager-1']\n[f]\na = {managers = 1, workers = 1}\n"
                       "b = {managers = 1, nodes = [{hostname = 'b1', role = 'worker'}]}\n"
                       "c = {managers = 1, nodes = [{hostname = 'c1', role = 'worker'}]}\n");
    const nlohmann::json fixes = GivenStack::application({"own.toml"})["fixes"];
    CHECK_FALSE(fixes.empty());
    for (const nlohmann::json& fix : fixes) CHECK_MESSAGE(!has(fix["changes"].dump(), "labels = { front"), fix.dump());
  }
}

TEST_CASE("services that run nowhere get the line that starts them, and no advice on machines") {
  const GivenStack given(
      "  web: {image: x, deploy: {placement: {constraints: [node.role == manager]}}}\n"
      "  api: {image: x, deploy: {placement: {constraints: [node.hostname == nobody]}}}\n");
  const std::string said = GivenStack::words({"report", "--details", "cluster.toml"});
  CHECK_MESSAGE(has(said, "[defaults.managers] availability = \"active\""), said);
  CHECK_MESSAGE(has(said, "meets node.hostname == nobody"), said);
  CHECK_MESSAGE(!has(said, "more machines"), said);
}

TEST_CASE("a port that the nodes always need stops the application, and its fix is said once") {
  const auto gateway = [](const std::string& ports) {
    return "  gateway: {image: 'shop/gateway:1', ports: [" + ports + "], deploy: {replicas: 3}}\n";
  };
  {
    const GivenStack given(gateway("'7946:7946', '7946:7946/udp'"));
    CHECK(GivenStack::application({"nodes.txt", "stack.yml"})["verdict"]["node"] == "stops");
    const std::string report = GivenStack::words({"report", "nodes.txt", "stack.yml"});
    REQUIRE(has(report, "17946:7946"));
    CHECK(report.find("17946:7946") == report.rfind("17946:7946"));
  }
  const GivenStack given(gateway("'22:22'"));  // A host may have moved ssh to another port.
  CHECK(GivenStack::application({"nodes.txt", "stack.yml"})["only_if"].size() == 1);
}

}  // namespace cli::test
