// These tests cover fixes that the advice offers beside the usual one, and follow each of them.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::offered_fixes_test {

TEST_CASE("two services on different nodes may publish one port in host mode") {
  const auto linted = [](const std::string& mode) {
    std::string services;
    for (const std::string node : {"w1", "w2"})
      services += "  on-" + node + ":\n    image: web:1\n    ports: [{published: 80, target: 80, mode: " + mode +
                  "}]\n    deploy: {placement: {constraints: [node.hostname == " + node + "]}}\n";
    return GivenStack(services).words({"lint", "nodes.txt", "stack.yml"});
  };
  CHECK(has(linted("ingress"), "publish the port with `mode: host` in both"));
  CHECK_FALSE(has(linted("host"), "port-clash"));
}

TEST_CASE("no fix keeps the Docker socket published, or a mount writable that was meant to be read-only") {
  const std::string linted = GivenStack(
                                 "  api: {image: 'relay:1', ports: ['2375:2375'], volumes: "
                                 "['/var/run/docker.sock:/var/run/docker.sock', '/etc:/host:readonly']}\n")
                                 .words({"lint", "stack.yml"});
  CHECK(has(linted, "fix: remove the port, because it opens Docker's API"));
  CHECK(has(linted, "the container may write there"));
  CHECK(has(linted, "fix: write ro instead"));
}

TEST_CASE("middlewares on the containers are an error until they are beside their router") {
  const std::string router =
      "'traefik.http.routers.web.rule=Path(`/`)', traefik.http.services.web.loadbalancer.server.port=80";
  const std::string login = "traefik.http.routers.web.middlewares=login@file";
  const auto linted = [](const std::string& of_containers, const std::string& of_service) {
    return GivenStack("  web: {image: 'web:1', labels: [" + of_containers + "], deploy: {labels: [" + of_service +
                      "]}}\n")
        .words({"lint", "stack.yml"});
  };
  CHECK(has(linted(login, router), "error: services.web: the router web has its middlewares only in the labels"));
  CHECK_FALSE(has(linted("", router + ", " + login), "proxy-labels-unread"));
  CHECK_FALSE(has(linted(login, router + ", " + login), "proxy-labels-unread"));
}

TEST_CASE("the jobs of a Compose file are not left out in silence") {
  const GivenStack given("  web: {image: 'web:1'}\njobs: {backup: {image: 'backup:1'}}\n");
  CHECK(has(given.words({"lint", "cluster.toml"}), "warning: the top-level key jobs is left out of the stack"));
}

TEST_CASE("an external volume may be on network storage already") {
  const auto report = [](const std::string& volume, const std::string& labels,
                         const std::string& image = "nginx:1.27") {
    const GivenStack given("");
    given.folder.write("stack.yml", "services:\n  web:\n    image: " + image + "\n    volumes: ['files:/srv']\n" +
                                        ("    deploy: {replicas: 3, labels: [" + labels + "]}\n") +
                                        "volumes:\n  files: " + volume + "\n");
    return given.words({"report", "nodes.txt", "stack.yml"});
  };
  const std::string external = report("{external: true}", "");
  CHECK(has(external, "If files is on network storage already, replace `external` with its `driver_opts`"));
  CHECK(has(external, "set the label swarmplan.data=all"));
  CHECK(has(report("{external: true}", "", "own:1"), "If files is on network storage already"));
  CHECK_FALSE(has(report("{}", ""), "network storage already"));
  CHECK(has(report("{external: true}", "swarmplan.data=all"), "SURVIVES"));
  CHECK(has(report("{name: files-2, driver_opts: {type: nfs, o: addr=nas, device: ':/files'}}", ""), "SURVIVES"));
}

TEST_CASE("simulate says how to shorten a pause, and does not call a manager a worker") {
  const auto simulated = [](const std::string& deploy) {
    return GivenStack("  web: {image: 'web:1', deploy: " + deploy + "}\n")
        .words({"simulate", "nodes.txt", "stack.yml", "--fail", "w1"});
  };
  const std::string usual = simulated("{replicas: 1}"), fast = simulated("{restart_policy: {delay: 0s}}");
  CHECK(has(usual, "4 of 5 nodes are left to run tasks, counting the active managers"));
  CHECK(has(usual, "WITHIN 25 s"));
  CHECK(has(usual, "lower restart_policy.delay, which is up to 5 s here"));
  CHECK(has(fast, "WITHIN 20 s"));
  CHECK_FALSE(has(fast, "restart_policy.delay"));
  CHECK(has(fast, "--dispatcher-heartbeat"));
  CHECK_FALSE(has(simulated("{mode: global}"), "shorten"));
}

}  // namespace cli::test::offered_fixes_test
