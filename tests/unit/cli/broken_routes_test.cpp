// These tests check when a route that a proxy does not serve stops the application, and when it only adds a condition
// to the verdict. tests/comparisons/routes reproduces the mistakes on a real Traefik.
#include <doctest/doctest.h>

#include "tests/support/given_stack.hpp"

namespace cli::test::broken_routes_test {
namespace {

const std::string kSocket = "'/var/run/docker.sock:/var/run/docker.sock'";
const std::string kHost = "routers.web.rule=Host(`shop.example`)";
const std::string kTwoHosts = "routers.web.rule=Host(`shop.example`, `www.shop.example`)";

std::string traefik(const std::string& tag = "v3.7.1", const std::string& flags = "--providers.swarm",
                    const std::string& more = "volumes: [" + kSocket + "]") {
  return "  edge: {image: 'traefik:" + tag + "', command: [" + flags + "], ports: ['80:80'], " + more +
         ", deploy: {mode: global, placement: {constraints: [node.role == manager]}}}\n";
}

/// Returns a service behind Traefik. Each of `labels` gets the prefix "traefik.http.".
std::string routed(const Names& labels, const std::string& name = "web", const std::string& more = "",
                   const std::string& replicas = "2") {
  std::string list = "traefik.http.services." + name + ".loadbalancer.server.port=80";
  for (const std::string& label : labels) list += ", 'traefik.http." + label + "'";
  return "  " + name + ": {image: shop/app:1, " + more + "deploy: {replicas: " + replicas + ", labels: [" + list +
         "]}}\n";
}

/// Returns the verdict for the loss of a node, followed by its conditions.
std::string verdict_with_conditions(const std::string& services) {
  const GivenStack given(services);
  const nlohmann::json application = GivenStack::application();
  std::string words = application["verdict"]["node"];
  for (const nlohmann::json& condition : application["only_if"]) words += " if " + condition["text"].get<std::string>();
  return words;
}

/// Returns a line such as "warning: FIX" for each finding of a rule on proxies.
Names advice_on(const std::string& services) {
  const GivenStack given(services);
  const nlohmann::json result = GivenStack::json_of({"lint", "stack.yml"});
  Names advice;
  for (const nlohmann::json& finding : result["findings"])
    if (finding["rule"].get<std::string>().starts_with("proxy-"))
      advice.push_back(finding["severity"].get<std::string>() + ": " + finding["help"].get<std::string>());
  return advice;
}

TEST_CASE("the syntax of a rule is that of the Traefik in the files") {
  const std::string web = routed({kTwoHosts});
  CHECK(verdict_with_conditions(traefik() + web) == "stops");
  CHECK(verdict_with_conditions(traefik("latest") + web) == "stops");
  CHECK(verdict_with_conditions(traefik("v2.11", "--providers.docker.swarmMode") + web) == "works");
  CHECK(verdict_with_conditions(traefik("v3.7.1", "--providers.swarm, --core.defaultRuleSyntax=v2") + web) == "works");
  const std::string unseen = "works if Traefik reads the rules of web in the syntax of version 2";
  CHECK(verdict_with_conditions(web) == unseen);
  CHECK(verdict_with_conditions(traefik("v3.7.1", "--providers.swarm, --configFile=/own.yml") + web) == unseen);
  CHECK(advice_on(web) == Names{"info: write the rule as Host(`shop.example`) || Host(`www.shop.example`)"});
}

TEST_CASE("a corrected rule keeps its variables, and a variable is not a mistake") {
  CHECK(advice_on(traefik() + routed({"routers.web.rule=Host(`${A:-a.example}`,`${B:-b.example}`) && Path(`/`)"})) ==
        Names{"warning: write the rule as (Host(`${A:-a.example}`) || Host(`${B:-b.example}`)) && Path(`/`)"});
  for (const std::string rule : {"${RULE}", "Host(`${DOMAIN?give a name, please}`)", "PathPrefix(`${BASE}`)",
                                 "${HOSTS} || Host(`shop.example`)"}) {
    CAPTURE(rule);
    CHECK(advice_on(traefik() + routed({"routers.web.rule=" + rule})).empty());
    CHECK(verdict_with_conditions(traefik() + routed({"routers.web.rule=" + rule})).starts_with("works"));
  }
}

TEST_CASE("a broken router is only a condition if clients have another route") {
  const std::string with_other_route = "works if no client needs the broken Traefik router old of web";
  const std::string missing = "routers.old.middlewares=absent";
  CHECK(verdict_with_conditions(traefik() + routed({kHost, "routers.old.rule=Host(`shop.example`)", missing})) ==
        with_other_route);
  CHECK(verdict_with_conditions(traefik() + routed({"routers.old.rule=Host(`a.example`)", missing}, "web",
                                                   "ports: ['81:80'], ")) == with_other_route);
  CHECK(verdict_with_conditions(traefik() + routed({kHost, "routers.old.rule=Host(`a.example`)", missing})) ==
        with_other_route);
  const Names only_redirect{kHost, "routers.web.middlewares=tls", "middlewares.tls.redirectscheme.scheme=https",
                            "routers.old.rule=Host(`shop.example`)", missing};
  CHECK(verdict_with_conditions(traefik() + routed(only_redirect)) == "stops");
}

TEST_CASE("a middleware that something unseen may define is a condition") {
  const std::string from_file = routed({kHost, "routers.web.middlewares=login@file"});
  const std::string from_labels = routed({kHost, "routers.web.middlewares=login"});
  const std::string with_file = traefik("v3.7.1", "--providers.swarm, --providers.file.directory=/routes");
  CHECK(verdict_with_conditions(traefik() + from_file) == "stops");
  CHECK(verdict_with_conditions(with_file + from_file) ==
        "works if Traefik's file provider defines the middleware login@file");
  CHECK(verdict_with_conditions(with_file + from_labels) == "stops");
  CHECK(has(advice_on(with_file + from_labels).at(0), "login@file"));
  const std::string elsewhere = "works if another stack defines the middleware login for Traefik";
  CHECK(verdict_with_conditions(from_labels) == elsewhere);
  CHECK(advice_on(from_labels).at(0).starts_with("info"));
}

TEST_CASE("a middleware of another stack that is given is found") {
  const GivenStack given(routed({kHost, "routers.web.middlewares=zip"}));
  given.folder.write("edge.yml", "services:\n" + traefik() + routed({"middlewares.zip.compress=true"}, "base"));
  for (const std::string command : {"lint", "report"})
    CHECK_FALSE(has(GivenStack::words({command, "--stack", "edge=edge.yml", "--stack", "shop=stack.yml"}), "zip"));
}

TEST_CASE("chains that contain each other end the search") {
  CHECK(advice_on(traefik() + routed({kHost, "routers.web.middlewares=a", "middlewares.a.chain.middlewares=b",
                                      "middlewares.b.chain.middlewares=a,absent"}))
            .size() == 1);
}

TEST_CASE("a service without tasks takes no name of a router") {
  const Names blog{"routers.web.rule=Host(`blog.example`)"};
  CHECK(advice_on(traefik() + routed({kHost}) + routed(blog, "blog")).size() == 2);
  CHECK(advice_on(traefik() + routed({kHost}) + routed(blog, "blog", "", "0")).empty());
}

TEST_CASE("a public route that Traefik does not read stops a service that others use, with one fix for all") {
  const auto unread = [](const std::string& name, const std::string& more) {
    return "  " + name + ": {image: shop/app:1, " + more + "labels: ['traefik.http.routers." + name + ".rule=Host(`" +
           name + ".example`)']}\n";
  };
  const GivenStack given(traefik() + unread("api", "") + unread("ui", "environment: {API_URL: 'http://api:80'}, "));
  const std::string report = GivenStack::words({"report", "stack.yml"});
  CHECK(has(report, "api and ui CANNOT BE REACHED"));
  CHECK(has(report, "For api and ui, move the Traefik labels to deploy.labels"));
}

TEST_CASE("a rule on the containers is unread although the service has another Traefik label") {
  const std::string web =
      "  web: {image: shop/app:1, labels: ['traefik.http." + kHost + "'], deploy: {labels: [traefik.enable=true]}}\n";
  CHECK(advice_on(traefik() + web) == Names{"warning: move the Traefik labels to deploy.labels"});
}

TEST_CASE("what a later Traefik may know or lack is a condition") {
  const std::string web = routed({kHost, "routers.web.novelty=true"});
  CHECK(verdict_with_conditions(traefik() + web) == "stops");
  CHECK(verdict_with_conditions(traefik("v3") + web) ==
        "works if Traefik knows the option novelty in the labels of web");
  CHECK(verdict_with_conditions(traefik("v3.7.1", "--providers.docker.swarmMode") + routed({kHost})) == "stops");
  CHECK(verdict_with_conditions(traefik("latest", "--providers.docker.swarmMode") + routed({kHost})) ==
        "works if every node has Traefik 2 as the image of edge");
}

TEST_CASE("the recipe for Traefik is evaluated like any other file") {
  const GivenStack given(routed({kTwoHosts, "routers.web.entrypoints=web"}) + routed({}, "idle"));
  REQUIRE(run({"init", "--recipe", "traefik"}).code == 0);
  const Names report{"report", "stack.yml", "recipes/traefik/stack.yml"};
  CHECK(has(GivenStack::words(report), "web CANNOT BE REACHED: Traefik ignores its route, because exposedByDefault"));
  CHECK_FALSE(has(GivenStack::words({"lint", "recipes/traefik/stack.yml"}), "[proxy-"));
}

TEST_CASE("nginx-proxy reaches only the tasks on its own node") {
  const auto proxy = [](const std::string& image, const std::string& volumes) {
    return "  edge: {image: " + image + ", ports: ['80:80'], volumes: [" + volumes +
           "], deploy: {mode: global, placement: {constraints: [node.role == manager]}}}\n";
  };
  const auto web = [](const std::string& deploy) {
    return "  web: {image: shop/app:1, environment: [VIRTUAL_HOST=shop.example], deploy: {" + deploy + "}}\n";
  };
  const std::string socket = "'/var/run/docker.sock:/tmp/docker.sock:ro'";
  for (const std::string image : {"nginxproxy/nginx-proxy", "jwilder/docker-gen", "shop/own-nginx"})
    CHECK(verdict_with_conditions(proxy(image, socket) + web("replicas: 3")) == "unknown");
  const std::string usual = proxy("nginxproxy/nginx-proxy", socket);
  CHECK(verdict_with_conditions(usual + web("placement: {constraints: [node.role == worker]}")) == "stops");
  CHECK(verdict_with_conditions(usual + web("mode: global")) == "works");
  CHECK(verdict_with_conditions(proxy("shop/nginx-proxy", "") + web("replicas: 3")) == "works");
  CHECK(verdict_with_conditions(web("replicas: 3")) ==
        "works if the proxy that reads VIRTUAL_HOST sees the containers of web on every node");
}

TEST_CASE("caddy-docker-proxy reads the labels of all services, and those of the containers on its own node") {
  const std::string proxy = "  edge: {image: lucaslorentz/caddy-docker-proxy, ports: ['80:80'], volumes: [" + kSocket +
                            "], deploy: {mode: global, placement: {constraints: [node.role == manager]}}}\n";
  const std::string labels = "labels: {caddy: shop.example, caddy.reverse_proxy: '{{upstreams 80}}'}";
  CHECK(verdict_with_conditions(proxy + "  web: {image: shop/app:1, " + labels + "}\n") == "unknown");
  CHECK(verdict_with_conditions(proxy + "  web: {image: shop/app:1, deploy: {" + labels + "}}\n") == "recovers");
}

}  // namespace
}  // namespace cli::test::broken_routes_test
