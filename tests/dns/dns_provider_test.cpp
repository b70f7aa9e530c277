// Files for DNS providers, in addition to provider_files_test.py: when they are written, and hostile names.
#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tests/cli/outcome.hpp"

namespace cli::test::dns_provider_test {
namespace {

std::string region(const std::string& id, const std::string& balancer) {
  return "[" + id + "]\nlocation = { lat = 50.123, lon = -8.7 }\n" + balancer + "\n";
}

std::string at(const std::string& address) {
  std::string name = "lb-" + address;
  std::ranges::replace(name, ':', '-');
  return "a = { services = 1, nodes = [{ role = \"loadbalancer\", hostname = \"" + name + "\", public = \"" + address +
         "\" }] }";
}

/// The names of the files of providers in the plan.
std::vector<std::string> planned(const TemporaryFolder& folder, const std::string& spec) {
  const Outcome made = run({"plan", folder.write("cluster.toml", spec), "--force", "-o", folder.file("plan")});
  CHECK_MESSAGE(made.code == 0, made.err);
  std::vector<std::string> files;
  for (const char* name : {"bunny.json", "octodns.yaml", "route53.json"})
    if (std::filesystem::exists(folder.path / "plan" / name)) files.emplace_back(name);
  return files;
}

nlohmann::json json_of(const TemporaryFolder& folder, const std::string& name) {
  return nlohmann::json::parse(read_file(folder.path / "plan" / name));
}

using Files = std::vector<std::string>;

TEST_CASE("a plan has the files of the providers that it names, or of all") {
  const std::string fra = region("fra", at("198.51.100.1"));
  const auto files = [](const std::string& spec) { return planned(TemporaryFolder(), spec); };
  CHECK(files("[dns]\nzone = \"cdn.example\"\n" + fra) == Files{"bunny.json", "octodns.yaml", "route53.json"});
  CHECK(files("[dns]\nzone = \"cdn.example\"\nproviders = \"bunny\"\n" + fra) == Files{"bunny.json"});
  CHECK(files(fra).empty());
  CHECK(files("[dns]\nrecords = \"www\"\n" + fra).empty());
  CHECK(files("[dns]\nzone = \"cdn.example\"\n" + region("fra", "a = { loadbalancer = 1, services = 1 }")).empty());
}

TEST_CASE("IPv6 addresses are published only if every region has one") {
  const auto types = [](const std::string& second) {
    const TemporaryFolder folder;
    planned(folder, "[dns]\nzone = \"cdn.example\"\n" +
                        region("fra", at("198.51.100.1") + "\nb" + at("2001:db8::1").substr(1)) +
                        region("par", second));
    std::string found;
    const nlohmann::json zone = json_of(folder, "bunny.json");
    for (const nlohmann::json& record : zone.at("Records")) found += record.at("Type").get<std::string>() + " ";
    return found;
  };
  CHECK(types(at("198.51.100.2")) == "A A ");
  CHECK(types(at("198.51.100.2") + "\nb" + at("2001:db8::2").substr(1)) == "A A AAAA AAAA ");
}

TEST_CASE("the health check is what each provider can do") {
  const auto plan = [](const TemporaryFolder& folder, const std::string& check) {
    planned(folder, "[dns]\nzone = \"cdn.example\"\ncheck = { " + check + " }\n" + region("fra", at("198.51.100.1")));
  };
  const TemporaryFolder web, plain;
  plan(web, "path = \"/up\", port = 80, interval = \"30s\", threshold = 20");
  const nlohmann::json http =
      json_of(web, "route53.json").at("Resources").at("Check1").at("Properties").at("HealthCheckConfig");
  CHECK(http ==
        nlohmann::json::parse(R"({"Type": "HTTP", "IPAddress": "198.51.100.1", "Port": 80, "ResourcePath": "/up",
    "FullyQualifiedDomainName": "www.cdn.example", "RequestInterval": 30, "FailureThreshold": 10})"));
  CHECK(json_of(web, "bunny.json").at("Records")[0].at("MonitorType") == "Http");
  plan(plain, "port = 8443");
  const nlohmann::json tcp =
      json_of(plain, "route53.json").at("Resources").at("Check1").at("Properties").at("HealthCheckConfig");
  CHECK(tcp.at("Type") == "TCP");
  CHECK_FALSE(tcp.contains("ResourcePath"));
  CHECK(json_of(plain, "bunny.json").at("Records")[0].at("MonitorType") == "Ping");  // it can ask port 80 only
}

TEST_CASE("Route 53 takes thirty regions") {
  std::string spec = "[dns]\nzone = \"cdn.example\"\n";
  for (int i = 1; i <= 30; ++i) spec += region("r" + std::to_string(i), at("198.51.100." + std::to_string(i)));
  CHECK(planned(TemporaryFolder(), spec) == Files{"bunny.json", "octodns.yaml", "route53.json"});
  spec += region("r31", at("198.51.100.31"));
  CHECK(planned(TemporaryFolder(), spec) == Files{"bunny.json", "octodns.yaml"});
}

TEST_CASE("a name of a file that breaks out of a comment stays one") {
  const TemporaryFolder folder;
  const std::string spec =
      folder.write("a\nwww: {}\n#.toml", "[dns]\nzone = \"cdn.example\"\n" + region("fra", at("198.51.100.1")));
  REQUIRE(run({"plan", spec, "-o", folder.file("plan")}).code == 0);
  const std::string octodns = read_file(folder.path / "plan" / "octodns.yaml");
  CHECK(octodns.find("\nwww: {}") == std::string::npos);
}

}  // namespace
}  // namespace cli::test::dns_provider_test
