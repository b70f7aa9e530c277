// A service cannot use another with which it shares no network.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::common_network_test {
namespace {

/// Returns `application` of the report on the services web and api. The arguments give their further YAML keys.
nlohmann::json application_with(const std::string& web, const std::string& api = "networks: [back]") {
  const GivenStack given("");
  given.folder.write("stack.yml", fmt::format(R"(services:
  web: {{image: 'shop/web:1', ports: ['80:80'], deploy: {{replicas: 2}}, {}}}
  api: {{image: 'shop/api:1', deploy: {{replicas: 2}}, {}}}
networks: {{front: {{}}, shop_front: {{external: true}}, back: {{name: inner}}, same: {{name: inner, external: true}}}}
)",
                                              web, api));
  const nlohmann::json application = GivenStack::application();
  CHECK(GivenStack::application({"cluster.toml"})["verdict"]["node"] == application["verdict"]["node"]);
  return application;
}

std::string state_with(const std::string& web, const std::string& api = "networks: [back]") {
  return application_with(web, api)["verdict"]["node"];
}

TEST_CASE("an address on another network stops its user") {
  CHECK(state_with("environment: ['API_URL=http://api:8080'], networks: [front]") == "stops");
  CHECK(state_with("environment: [API_HOST=api]") == "stops");
  CHECK(state_with("command: 'serve tasks.api:8080', networks: [front]") == "stops");
  CHECK(state_with("environment: [API_HOST=rest], networks: [front]",
                   "networks: {front: {}, back: {aliases: [rest]}}") == "stops");
}

TEST_CASE("a name with a number is not surely an address, and a key does not stand for another") {
  CHECK(state_with("command: 'chown api:999 /srv', networks: [front]") == "works");
  CHECK(state_with("environment: [RESTIC_HOST=api], networks: [front]") == "works");
  const GivenStack given("");
  given.folder.write("stack.yml", R"(services:
  web: {image: 'shop/web:1', ports: ['80:80'], environment: [API_HOST=api], networks: [web_back]}
  api: {image: 'shop/api:1', networks: [back]}
networks: {back: {}, web_back: {}}
)");
  CHECK(GivenStack::application()["verdict"]["node"] == "stops");
}

/// Returns the report on api, which has these networks and further labels, behind a Traefik on the network front.
std::string behind_traefik(const std::string& networks, const std::string& labels = "") {
  const GivenStack given("");
  given.folder.write("stack.yml", fmt::format(R"(services:
  traefik:
    image: traefik:v3.7.11
    command: [--providers.swarm, '--entrypoints.web.address=:80', '--entrypoints.side.address=:81']
    networks: [front]
    ports: ['80:80']
    volumes: ['/var/run/docker.sock:/var/run/docker.sock']
    deploy: {{mode: global, placement: {{constraints: [node.role == manager]}}}}
  api:
    image: shop/api:1
    networks: [{}]
    deploy:
      replicas: 2
      labels: ['traefik.http.routers.api.rule=Path(`/`)', traefik.http.services.api.loadbalancer.server.port=80, {}]
networks: {{front: {{}}, back: {{}}}}
)",
                                              networks, labels));
  return GivenStack::words({"report", "stack.yml"});
}

TEST_CASE("Traefik reaches a service only over a network that both are on") {
  CHECK(has(behind_traefik("back"), "api CANNOT BE REACHED"));
  CHECK(has(behind_traefik("front, back", "traefik.swarm.network=shop_back"), "api CANNOT BE REACHED"));
  CHECK(has(behind_traefik("front, back"), "only if Traefik picks a network that reaches api"));
  for (const std::string& sound :
       {behind_traefik("front"), behind_traefik("front, back", "traefik.swarm.network=shop_front")}) {
    CHECK(has(sound, "THE APPLICATION SURVIVES"));
    CHECK_FALSE(has(sound, "only if"));
  }
}

TEST_CASE("a route on an entry point whose port is not published is a condition") {
  CHECK(has(behind_traefik("front", "traefik.http.routers.api.entrypoints=side"), "needs the entry point side"));
  CHECK_FALSE(has(behind_traefik("front", "traefik.http.routers.api.entrypoints=web"), "only if"));
}

TEST_CASE("a member that cannot start does not count among those that take the same port") {
  const GivenStack given("");
  std::string stack = "networks: {back: {}}\nservices:\n";
  for (const char* name : {"a", "b", "c"})
    stack += fmt::format(R"(  {}:
    image: etcd:3.5
    ports: [{{target: 2379, published: 2379, mode: host}}]
    environment: ['ETCD_INITIAL_CLUSTER=a=http://a:2380,b=http://b:2380,c=http://c:2380']
    networks: [{}]
)",
                         name,
                         *name == 'a'   ? "back"
                         : *name == 'b' ? "back, default"
                                        : "default");
  given.folder.write("stack.yml", stack);
  CHECK(GivenStack::application()["verdict"]["node"] == "stops");
}

TEST_CASE("a common network, or a name that is not an address, changes nothing") {
  CHECK(state_with("environment: [API_HOST=api], networks: [front, back]") == "works");
  CHECK(state_with("environment: [API_HOST=api], networks: [same]") == "works");
  CHECK(state_with("environment: [API_HOST=api], networks: [shop_front]", "networks: [front]") == "works");
  CHECK(state_with("environment: [API_HOST=api], networks: [front], extra_hosts: ['api:192.0.2.7']") == "works");
  CHECK(state_with("environment: [ROLE=api, 'CORS_ORIGIN=http://api:8080'], networks: [front]") == "works");
  CHECK(state_with("environment: ['API_URL=https://api.example.com'], networks: [front]") == "works");
}

TEST_CASE("a variable that all services get may not be read, so it is a condition") {
  const nlohmann::json application = application_with("environment: [API_HOST=api], networks: [front]",
                                                      "environment: [API_HOST=api], networks: [back]");
  CHECK(application["verdict"]["node"] == "works");
  CHECK(has(application["only_if"].dump(), "web works without api, with which it shares no network"));
}

}  // namespace
}  // namespace cli::test::common_network_test
