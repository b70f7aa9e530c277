// These tests check what rehearse says about the user's own application before it needs root. They also cover the rule
// proxy-keeps-stopped-tasks.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "cli/console/error.hpp"
#include "cli/rehearse/disk.hpp"
#include "cli/rehearse/estimate.hpp"
#include "tests/support/given_stack.hpp"

namespace cli::test::own_application_test {
namespace {

std::string refusal(const Names& arguments) {
  const Outcome outcome = run(arguments);
  CHECK(outcome.code == 2);
  return outcome.err;
}

/// Returns the fix of proxy-keeps-stopped-tasks for a site behind Traefik, or an empty string without that finding.
std::string fix_for(const std::string& options, const std::string& order, const std::string& label) {
  const GivenStack given("  proxy: {image: 'traefik:v3.7', command: [" + options + "]}\n" +
                         "  site: {image: 'site:1', deploy: {update_config: {order: " + order +
                         "}, labels: [traefik.enable=true, " + label + "]}}\n");
  const nlohmann::json linted = GivenStack::json_of({"lint", "stack.yml"});
  for (const nlohmann::json& finding : linted.at("findings"))
    if (finding.at("rule") == "proxy-keeps-stopped-tasks") return finding.at("help");
  return "";
}

}  // namespace

TEST_CASE("without images, rehearse prints the command that saves them") {
  const GivenStack given("  web: {image: 'shop/web:1'}\n  db: {image: 'postgres:17'}\n");
  for (const Names& files : {Names{"stack.yml"}, {"cluster.toml", "stack.yml"}, {"cluster.toml", "--wait", "9"}}) {
    Names arguments{"rehearse"};
    arguments.insert(arguments.end(), files.begin(), files.end());
    CHECK(has(refusal(arguments), "\ndocker save -o images.tar postgres:17 shop/web:1\n"));
  }
  CHECK(has(refusal({"rehearse", "stack.yml", "--images", "mine.tar"}), "\ndocker save -o mine.tar postgres:17"));
  CHECK(has(refusal({"rehearse", "stack.yml", "--images", "nodes.txt"}), "is not a whole archive of docker save"));
}

TEST_CASE("options that cannot work together are refused") {
  const GivenStack given("  web: {image: 'shop/web:1'}\n");
  CHECK(has(refusal({"rehearse", "stack.yml", "--write", "true"}), "--write and --read belong together"));
  CHECK(has(refusal({"rehearse", "stack.yml", "--network"}), "--network runs placeholders"));
  CHECK(has(refusal({"rehearse", "stack.yml", "--fail", "web"}), "its nodes are manager-1, "));
}

TEST_CASE("a command that cannot start is refused before anything boots") {
  const GivenStack given("  web: {image: 'shop/web:1'}\n");
  const auto refusal_of = [](const char* command) {
    return refusal({"rehearse", "stack.yml", "--write", command, "--read", "true"});
  };
  CHECK(has(refusal_of("./put.sh"), "--write: there is no file ./put.sh"));
  std::ofstream("put.sh") << "#!/bin/sh\r\n";
  CHECK(has(refusal_of("put.sh"), "write ./put.sh"));
  CHECK(has(refusal_of("./put.sh -v"), "run chmod +x ./put.sh"));
  std::filesystem::permissions("put.sh", std::filesystem::perms::owner_all);
  CHECK(has(refusal_of("./put.sh"), "has the line ends of Windows"));
  CHECK(has(refusal_of("no-such-client $1"), "the program no-such-client is not in PATH"));
  CHECK(has(refusal_of("echo 'open"), "the shell cannot read the command"));
  CHECK(has(refusal_of("{ true; }"), "`{ true; } \"$1\"`"));
  for (const char* command :
       {"A=b env", "if true; then echo $1; fi", "put () { true; }; put", "cd . && true", "\"$CLIENT\" put"})
    CHECK(has(refusal_of(command), "1 image is missing"));
}

TEST_CASE("too little disk or memory is refused with a fix") {
  constexpr std::int64_t kGiB = std::int64_t{1} << 30;
  CHECK_THROWS_WITH_AS(Disk{kGiB * kGiB}, doctest::Contains("sudo TMPDIR=FOLDER"), Error);
  CHECK(has(too_large(3, 4 * kGiB, {}, 8 * kGiB), "the tasks need 8.0 GiB of it"));
  CHECK(too_large(3, 4 * kGiB, {}, kGiB).empty());
}

TEST_CASE("a Traefik that is set up by variables gets a variable, and an older one the label that it knows") {
  const GivenStack given(
      "  proxy: {image: 'traefik:v3.1', environment: [TRAEFIK_PROVIDERS_SWARM=true]}\n"
      "  site: {image: 'site:1', deploy: {update_config: {order: start-first}, labels: [traefik.enable=true]}}\n");
  CHECK(has(GivenStack::words({"lint", "stack.yml"}),
            "add TRAEFIK_PROVIDERS_SWARM_REFRESHSECONDS=1s to the environment of proxy, or give the service the label "
            "traefik.docker.lbswarm=true"));
}

TEST_CASE("the fix for a missing label is valid TOML") {
  const GivenStack given(
      "  db: {image: 'redis:8', deploy: {placement: {constraints: [node.labels.shop.db == true]}}}\n");
  CHECK(has(GivenStack::words({"lint", "cluster.toml"}), R"(labels = { "shop.db" = "true" })"));
}

TEST_CASE("a Traefik that keeps stopped tasks gets a fix that suits the service") {
  const std::string swarm = "--providers.swarm";
  CHECK(has(fix_for(swarm, "start-first", "a=b"), "traefik.swarm.lbswarm=true"));
  CHECK(has(fix_for(swarm, "start-first", "traefik.docker.network=web"), "traefik.docker.lbswarm=true"));
  CHECK(fix_for(swarm, "start-first", "traefik.http.services.s.loadbalancer.sticky.cookie=true") ==
        "add --providers.swarm.refreshSeconds=1s to the command of proxy");
  CHECK(has(fix_for("--providers.docker.swarmMode=true", "start-first", "a=b"), "swarmModeRefreshSeconds=1s"));
  CHECK(has(fix_for(swarm + ".refreshSeconds=10", "start-first", "a=b"), "refreshSeconds=1s"));
  CHECK(fix_for(swarm + ".refreshSeconds=1", "start-first", "a=b").empty());
  CHECK(fix_for(swarm, "start-first", "traefik.docker.lbswarm=true").empty());
  CHECK(fix_for(swarm, "stop-first", "a=b").empty());
}

}  // namespace cli::test::own_application_test
