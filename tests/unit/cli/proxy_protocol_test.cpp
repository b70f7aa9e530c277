// These tests cover what lint, the report and the plan say about `proxy_protocol`.
#include <doctest/doctest.h>

#include <string>
#include <vector>

#include "tests/support/outcome.hpp"

namespace cli::test::proxy_protocol_test {
namespace {

const std::string kKey = "[network]\nproxy_protocol = [443]\n";
const std::string kSwarm = R"([fra]
a = { managers = 1, workers = 1, loadbalancer = { count = 1, address = ["10.1.0.2"] } }
[lis]
kind = "edge"
home = ["fra"]
a = { loadbalancer = { count = 1, address = ["10.9.0.1"], public = ["198.51.100.9"] } }
)";
const std::string kHosts = R"([fra]
a = { loadbalancer = { count = 1, address = ["10.1.0.2"] }, services = { count = 1, address = ["10.1.0.3"] } }
b = { loadbalancer = { count = 1, address = ["10.1.1.2"] }, services = { count = 1, address = ["10.1.1.3"] } }
)";
const std::string kHostPort = "on = \"loadbalancer\"\nports = [{ published = 443, target = 8443, mode = \"host\" }]\n";
const std::string kPort = "ports = [\"443:8443\"]\n";

std::string traefik(const std::string& port, const std::string& option) {
  return "[services.proxy]\nimage = \"traefik:3.6\"\nglobal = true\n" + port +
         "command = [\"--entrypoints.tls.address=:8443\"" +
         (option.empty() ? "" : ", \"--entrypoints.tls.proxyprotocol." + option + "\"") + "]\n";
}

bool has(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

Outcome on_spec(const std::string& command, const std::string& spec) {
  const TemporaryFolder folder;
  return run({command, folder.write("cluster.toml", spec)});
}

std::string next_steps(const std::string& spec) {
  const TemporaryFolder folder;
  const std::string path = folder.write("cluster.toml", spec);
  REQUIRE(run({"plan", path, "-o", path + ".plan"}).code == 0);
  return read_file(path + ".plan/NEXT.md");
}

}  // namespace

TEST_CASE("NEXT.md lists the addresses to trust, or says whose address the services see") {
  const std::string proxy = traefik(kHostPort, "trustedips=10.9.0.1");
  CHECK(has(next_steps(kKey + kSwarm + proxy), "```text\n   10.9.0.1\n"));
  CHECK_FALSE(has(next_steps(kKey + kSwarm + proxy), "in place of the client's"));
  CHECK(has(next_steps(kSwarm + proxy), "On port 443, services see the address of the edge"));
  CHECK(has(next_steps(kHosts + traefik(kPort, "")), "On port 443, services see the address of the load balancer"));
  // Port 80 has X-Forwarded-For.
  CHECK_FALSE(has(next_steps(kHosts + traefik("ports = [\"80:80\"]\n", "")), "services see"));

  std::string over_internet = kSwarm;
  over_internet.replace(over_internet.find("10.1.0.2"), 8, "198.51.100.2");
  CHECK(has(next_steps(kKey + over_internet + proxy), "```text\n   10.9.0.1,198.51.100.9\n"));
}

TEST_CASE("lint compares the addresses that Traefik trusts with those that send the PROXY protocol") {
  const auto linted = [](const std::string& option) {
    return on_spec("lint", kKey + kSwarm + traefik(kHostPort, option)).out;
  };
  for (const char* option : {"trustedips=10.9.0.1", "trustedips=10.2.0.1, 10.9.0.0/24"})
    CHECK_FALSE(has(linted(option), "proxy-protocol-mismatch"));
  CHECK(has(linted(""), "error: HAProxy sends the PROXY protocol to port 443, where proxy does not expect it"));
  CHECK(has(linted(""), "--entryPoints.tls.proxyProtocol.trustedIPs=10.9.0.1"));
  CHECK(has(linted("trustedips=10.8.0.1"), "does not trust the PROXY protocol from 10.9.0.1"));
  CHECK(has(on_spec("lint", kSwarm + traefik(kHostPort, "trustedips=10.9.0.1")).out,
            "info: proxy trusts the PROXY protocol from the load balancers, which send none on port 443"));
  CHECK(
      has(on_spec("lint", kKey + kHosts + traefik("ports = [\"443:8443\", \"444:8443\"]\n", "trustedips=10.1.0.2")).out,
          "warning: proxy trusts the PROXY protocol from the load balancers, which send none on port 444"));
  for (const char* option : {"insecure", "trustedips=0.0.0.0/0", "trustedips=0.0.0.0/1,128.0.0.0/1"})
    CHECK(has(linted(option), "can choose its own address"));
  CHECK(has(on_spec("lint", kKey + kSwarm + traefik(kPort, "trustedips=10.9.0.1")).out, "in the routing mesh"));
  CHECK(has(on_spec("lint", kKey + kHosts + traefik("ports = [\"80:80\"]\n", "")).out, "HAProxy forwards only 80"));
}

TEST_CASE("the report makes no promise if the proxy refuses every connection") {
  CHECK(has(on_spec("report", kKey + kHosts + traefik(kPort, "")).out, "only if you make proxy accept the PROXY"));
  CHECK_FALSE(has(on_spec("report", kKey + kHosts + traefik(kPort, "trustedips=192.0.2.1")).out, "PROXY"));
}

TEST_CASE("a form with which Traefik does not start, or works by chance, is an error that changes the verdict") {
  const std::string again = "\", \"--entrypoints.tls.proxyprotocol.trustedips=";
  for (const std::string& option : std::vector<std::string>{
           "trustedips='10.9.0.1'", "trustedips=10.9.0.1,edge", "trustedips=", "trustedips[0]=10.9.0.1",
           "insecure=false", "trustedips\", \"10.9.0.1", "trustedips=10.9.0.1" + again + "10.2.0.1"}) {
    CAPTURE(option);
    const std::string spec = kKey + kSwarm + traefik(kHostPort, option);
    const Outcome linted = on_spec("lint", spec);
    CHECK(has(linted.out, "error: the entry point tls of proxy takes the PROXY protocol, but has "));
    CHECK(has(linted.out, "--entryPoints.tls.proxyProtocol.trustedIPs=10.9.0.1 once"));
    CHECK(linted.code == 1);
    const std::string report = on_spec("report", spec).out;
    CHECK((has(report, "proxy CANNOT BE REACHED") || has(report, "proxy MAY NOT WORK")));
    CHECK(has(on_spec("report", kKey + kHosts + traefik(kPort, option)).out, "only if you make proxy accept"));
  }
}

TEST_CASE("a shell or Docker removes the quotes around the addresses, and a variable may be right") {
  const auto is_refused = [](const std::string& keys) {
    const TemporaryFolder folder;
    const std::string stack = folder.write("stack.yml", "services:\n  proxy:\n    image: traefik:3.6\n    " + keys);
    return has(run({"lint", stack}).out, "proxy-protocol-mismatch");
  };
  const std::string flag = "--entrypoints.tls.proxyprotocol.trustedips=";
  const std::string variable = "TRAEFIK_ENTRYPOINTS_TLS_PROXYPROTOCOL_TRUSTEDIPS";
  CHECK(is_refused("command:\n      - " + flag + "\"10.9.0.1\"\n"));
  CHECK(is_refused("environment:\n      - " + variable + "=\"10.9.0.1\"\n"));
  CHECK_FALSE(is_refused("command: " + flag + "\"10.9.0.1\"\n"));
  CHECK_FALSE(is_refused("command: [sh, -c, 'exec traefik " + flag + "\"10.9.0.1\" 2>&1']\n"));
  CHECK_FALSE(is_refused("command: [sh, -c, 'exec traefik " + flag + "$$(cat /run/edges)']\n"));
  CHECK_FALSE(is_refused("command: " + flag + "10.9.0.1 -api\n"));
  CHECK_FALSE(is_refused("command: ['" + flag + "${EDGES}']\n"));
  CHECK_FALSE(is_refused("environment: [" + variable + "]\n"));
}

TEST_CASE("proxy_protocol takes one port or an array of ports") {
  CHECK(on_spec("report", "[network]\nproxy_protocol = 443\n" + kHosts).code == 0);
  for (const char* value : {"true", "[0]", "[65536]", "[443.5]", "[\"https\"]"})
    CHECK(on_spec("report", "[network]\nproxy_protocol = " + std::string(value) + "\n" + kHosts).code == 2);
}

}  // namespace cli::test::proxy_protocol_test
