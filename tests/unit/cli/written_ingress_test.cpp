// The verdict, the files for DNS and `dns resolve` agree on which load balancers serve the clients.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/support/given_stack.hpp"
#include "tests/support/repository.hpp"

namespace cli::test::written_ingress_test {
namespace {

std::string region(const std::string& name, int longitude, const std::string& entry) {
  return fmt::format("[{}]\nlocation = {{ lat = 40, lon = {} }}\n{}\n[{}.a]\nmanagers = 1\nworkers = 1\n", name,
                     longitude, entry, name);
}

std::string balancer(const std::string& name, const std::string& addresses) {
  return fmt::format("b.nodes = [{{ role = 'loadbalancer', hostname = '{}', public = {} }}]", name, addresses);
}

struct Project : GivenStack {
  Project() : GivenStack("") {}

  /// `others` is the way into each of the regions beside fra, whose addresses are `first`.
  void write(const std::string& first, const Names& others, const std::string& engine = "29.8.0") const {
    folder.write("cluster.toml", "[cluster]\nengine = '" + engine +
                                     "'\n[goals]\napplication = { region = 1 }\n[dns]\nzone = 'shop.example'\n"
                                     "[services.web]\nimage = 'nginx:1.27'\nglobal = true\nports = ['443:443']\n" +
                                     region("fra", 9, balancer("lb-1", first)) + region("iad", -77, others.at(0)) +
                                     region("sgp", 104, others.at(1)));
    REQUIRE(run({"plan"}).code == 0);
  }

  static bool meets_goal() { return json_of({"report"})["goals"][0]["state"] == "met"; }
  static int code_without_fra() { return run({"dns", "resolve", "--from", "FR", "--down", "fra"}).code; }
};

}  // namespace

TEST_CASE_FIXTURE(Project, "a region that is in no record serves nobody") {
  write("'198.51.100.1'", {balancer("lb-2", "'198.51.100.2'"), balancer("lb-3", "'198.51.100.3'")});
  CHECK(meets_goal());
  CHECK(code_without_fra() == 0);
  for (const Names& others : {Names{"endpoint = 'us.lb.example'", "endpoint = 'ap.lb.example'"},
                              Names{balancer("lb-2", "'2001:db8::2'"), balancer("lb-3", "'2001:db8::3'")}}) {
    INFO(others.front());
    write("'198.51.100.1'", others);
    CHECK_FALSE(meets_goal());
    CHECK(code_without_fra() == 1);
    CHECK(has(words({"dns", "resolve", "--from", "FR", "--down", "fra"}), "so it is in no record"));
    CHECK(json_of({"simulate", "--fail", "fra"})["application"]["state"] == "stops");
  }
}

TEST_CASE_FIXTURE(Project, "DNS gets no IPv6 address at which the routing mesh does not answer") {
  const Names others{balancer("lb-2", "['198.51.100.2', '2001:db8::2']"),
                     balancer("lb-3", "['198.51.100.3', '2001:db8::3']")};
  write("['198.51.100.1', '2001:db8::1']", others);
  CHECK(has(planner::test::read_file("plan/gdnsd.conf"), "2001:db8::1"));
  write("['198.51.100.1', '2001:db8::1']", others, "28.5.2");
  CHECK_FALSE(has(planner::test::read_file("plan/gdnsd.conf"), "2001:db8::1"));
  CHECK(has(words({"lint"}), "the routing mesh does not answer at the IPv6 addresses"));
  CHECK(meets_goal());
}

TEST_CASE_FIXTURE(Project, "a conversion that drops the only port stops a plan with load balancers") {
  const auto stops = [&](const std::string& nodes, const std::string& port, const std::string& lines = "") {
    folder.write("stack.yml", "services:\n  web: {image: 'web:1', ports: ['" + port + "']}\n");
    folder.write("cluster.toml", fmt::format("stack.compose = 'stack.yml'\napplication = {{ zone = 1 }}\n{1}\n[fra]\n"
                                             "a = {0}\nb = {0}\nc = {0}\n",
                                             "{ loadbalancer = 1, " + nodes + " }", lines));
    const bool is_stopped = has(words({"plan"}), "[only-port-dropped]");
    CHECK(meets_goal() != is_stopped);
    return is_stopped;
  };
  CHECK(stops("managers = 1, workers = 1", "127.0.0.1:80:80"));
  CHECK(stops("managers = 1, workers = 1", "80:80", "services.web.per_zone = 1"));
  CHECK(stops("services = 1", "127.0.0.1:80:80"));
  CHECK_FALSE(stops("managers = 1, workers = 1", "80:80"));
  CHECK_FALSE(stops("services = 1", "80:80"));
}

TEST_CASE("recovery behind nginx with dnsrr is named as an assumption") {
  const std::string proxy = "  proxy: {image: 'nginx:1.27', ports: ['80:80']}\n";
  const auto names_resolver = [&](const std::string& mode) {
    const GivenStack given(proxy + "  api: {image: 'api:1', deploy: {endpoint_mode: " + mode + "}}\n");
    return has(GivenStack::words({"report", "--details"}), "nginx uses `resolver` to find new tasks of api");
  };
  CHECK(names_resolver("dnsrr"));
  CHECK_FALSE(names_resolver("vip"));
}

}  // namespace cli::test::written_ingress_test
