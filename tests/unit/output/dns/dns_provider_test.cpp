// Files for DNS providers, in addition to provider_files_test.py: when they are written, and hostile names.
#include <doctest/doctest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "tests/support/outcome.hpp"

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
    for (const nlohmann::json& record : zone.at("Records")) found += record.at("Type").dump() + " ";
    return found;
  };
  CHECK(types(at("198.51.100.2")) == "0 0 ");  // Bunny's number for A; 1 is AAAA
  CHECK(types(at("198.51.100.2") + "\nb" + at("2001:db8::2").substr(1)) == "0 0 1 1 ");
}

TEST_CASE("the health check is what each provider can do") {
  const auto plan = [](const TemporaryFolder& folder, const std::string& check) {
    planned(folder, "[dns]\nzone = \"cdn.example\"\ncheck = { " + check + " }\n" + region("fra", at("198.51.100.1")));
  };
  const TemporaryFolder web, plain;
  plan(web, "path = \"/up\", port = 80, interval = \"30s\", threshold = 20");
  const nlohmann::json http =
      json_of(web, "route53.json").at("Resources").front().at("Properties").at("HealthCheckConfig");
  CHECK(http ==
        nlohmann::json::parse(R"({"Type": "HTTP", "IPAddress": "198.51.100.1", "Port": 80, "ResourcePath": "/up",
    "FullyQualifiedDomainName": "www.cdn.example", "RequestInterval": 30, "FailureThreshold": 10})"));
  CHECK(json_of(web, "bunny.json").at("Records")[0].at("MonitorType") == 2);  // HTTP
  plan(plain, "port = 8443");
  const nlohmann::json tcp =
      json_of(plain, "route53.json").at("Resources").front().at("Properties").at("HealthCheckConfig");
  CHECK(tcp.at("Type") == "TCP");
  CHECK_FALSE(tcp.contains("ResourcePath"));
  CHECK(json_of(plain, "bunny.json").at("Records")[0].at("MonitorType") == 1);  // a ping: it can ask port 80 only
}

TEST_CASE("Route 53 takes thirty regions") {
  std::string spec = "[dns]\nzone = \"cdn.example\"\n";
  for (int i = 1; i <= 30; ++i) spec += region("r" + std::to_string(i), at("198.51.100." + std::to_string(i)));
  CHECK(planned(TemporaryFolder(), spec) == Files{"bunny.json", "octodns.yaml", "route53.json"});
  spec += region("r31", at("198.51.100.31"));
  CHECK(planned(TemporaryFolder(), spec) == Files{"bunny.json", "octodns.yaml"});
}

/// Regions with `balancers` IPv4 addresses each, and as many names.
std::string many(int regions, int balancers, int names, const std::string& provider) {
  std::string spec = "[dns]\nzone = \"cdn.example\"\nproviders = \"" + provider + "\"\nrecords = [";
  for (int i = 0; i < names; ++i) spec += "\"n" + std::to_string(i) + "\", ";
  spec += "]\n";
  for (int r = 1; r <= regions; ++r) {
    std::string zones;
    for (int i = 1; i <= balancers; ++i)
      zones += "z" + std::to_string(i) + at("198.18." + std::to_string(r) + "." + std::to_string(i)).substr(1) + "\n";
    spec += region("r" + std::to_string(r), zones);
  }
  return spec;
}

bool lint_says(const std::string& spec, const std::string& words) {
  return run({"lint", "-", "--format", "json"}, spec).out.find(words) != std::string::npos;
}

TEST_CASE("lint knows the quotas of Route 53") {
  CHECK_FALSE(lint_says(many(25, 8, 1, "route53"), "dns-provider-"));
  CHECK(lint_says(many(26, 8, 1, "route53"), "needs 208 health checks"));
  CHECK(lint_says(many(31, 1, 1, "route53"), "this plan has 31 regions"));
  CHECK(lint_says(many(1, 101, 1, "route53"), "a region has 101 load balancers"));
  CHECK_FALSE(lint_says(many(25, 1, 39, "route53"), "dns-provider-"));
  CHECK(lint_says(many(25, 1, 40, "route53"), "1000 records in one change, and this plan has 1025"));
  CHECK(lint_says(many(7, 1, 30, "octodns"), "up to 210 health checks"));
}

TEST_CASE("the command for Route 53 names a bucket if the template needs one") {
  for (const int names : {1, 20}) {
    const TemporaryFolder folder;
    planned(folder, many(8, 2, names, "route53"));
    const bool large = read_file(folder.path / "plan/route53.json").size() > 51200;
    CHECK(large == (names == 20));
    CHECK((read_file(folder.path / "plan/NEXT.md").find("--s3-bucket") != std::string::npos) == large);
  }
}

TEST_CASE("the health checks of Route 53 keep their names when another load balancer leaves") {
  const TemporaryFolder before, after;
  const std::string dns = "[dns]\nzone = \"cdn.example\"\n", par = region("par", at("198.51.100.2"));
  planned(before, dns + region("fra", at("198.51.100.1")) + par);
  planned(after, dns + par);
  nlohmann::json left = json_of(after, "route53.json").at("Resources");
  left.erase("Records");
  REQUIRE(left.size() == 1);
  CHECK(json_of(before, "route53.json").at("Resources").at(left.begin().key()) == left.front());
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
