// What the fuzzers try, on the inputs that they once found and on a few random ones.
#include "tests/support/fuzz/fuzzers.hpp"

#include <doctest/doctest.h>

#include <filesystem>
#include <random>

#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/fuzz/choices.hpp"
#include "tests/support/fuzz/made_folder.hpp"
#include "tests/support/fuzz/made_inputs.hpp"
#include "tests/support/fuzz/made_spec.hpp"
#include "tests/support/fuzz/made_stacks.hpp"
#include "tests/support/fuzz/plan_properties.hpp"
#include "tests/support/outcome.hpp"
#include "tests/support/random_cases.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::fuzzers_test {
namespace {

std::string random_bytes(std::mt19937& random, std::size_t most) {
  std::string bytes(random() % most, '\0');
  for (char& byte : bytes) byte = static_cast<char>(random() % 256);
  return bytes;
}

const Fuzzer& named(const std::string& name) {
  const auto found = std::ranges::find(fuzzers(), name, &Fuzzer::name);
  REQUIRE(found != fuzzers().end());
  return *found;
}

}  // namespace

TEST_CASE("bytes choose among the alternatives of a pattern") {
  CHECK(Choices("").fill("a<b|c>d") == "abd");
  CHECK(Choices("\1\2\1").fill("<|x<1|2|N>y>.", {{"N", "<p|q>"}}) == "xqy.");
}

TEST_CASE("inputs that once broke a property keep all of them") {
  for (const auto& folder : std::filesystem::directory_iterator(repository("tests/data/fuzz/found")))
    for (const auto& file : std::filesystem::directory_iterator(folder)) {
      CAPTURE(file.path());
      CHECK(named(folder.path().filename()).broken(read_file(file)) == "");
    }
}

TEST_CASE("the examples that fuzzers begin with keep their properties") {
  const std::pair<const char*, const char*> examples[] = {
      {"dump", "live/shop.json"},      {"places", "racks.csv"},
      {"places", "zones.csv"},         {"env", "web.env"},
      {"lint-files", "ignored.lint"},  {"lint-files", "settings.lint"},
      {"lint-files", "baseline.lint"}, {"certificate", "authority.pem"},
      {"pieces", "live/shop.json"},    {"tables", "../../docker_output/28.5/node-ls.txt"},
      {"saved", "pasted.toml"},        {"judged-stack", "../../../../examples/shop/stack.yml"},
      {"deploy-lines", "up.script"},   {"record", "../../golden/three-zones/deploy.json"},
      {"saved", "powershell.txt"},     {"judged-stack", "stores.yml"},
      {"engine", "live/shop.json"}};
  for (const auto& [name, file] : examples) {
    const std::string path = repository("tests/data/fuzz/examples/") + file;
    CAPTURE(path);
    CHECK(named(name).broken(read_file(path)) == "");
  }
}

TEST_CASE("a table and a stack that survives keep their properties, whichever way their size chooses") {
  for (std::size_t more = 0; more < 8; ++more) {
    const std::string end(more, '\n');
    CHECK(named("tables").broken(read_file(repository("examples/shop/nodes.txt")) + end) == "");
    CHECK(named("judged-stack").broken("services:\n  web: {image: x, deploy: {replicas: 2}}\n" + end) == "");
  }
}

TEST_CASE("inputs made of random choices keep their properties") {
  std::mt19937 random(20260501);
  const std::pair<const char*, int> rounds[] = {{"made-dump", 150},   {"changed-dump", 30}, {"made-spec", 20},
                                                {"made-compose", 40}, {"brute-force", 20},  {"scripts", 4},
                                                {"made-stacks", 20}};
  for (const auto& [name, count] : rounds)
    for (int round = 0; round < count; ++round) {
      const std::string input = named(name).make(random_bytes(random, 300));
      CAPTURE(input);
      REQUIRE(named(name).broken(input) == "");
    }
  for (int round = 0; round < test::cases(300); ++round) REQUIRE(broken_by_arguments(random_bytes(random, 20)) == "");
  for (int round = 0; round < test::cases(100); ++round) REQUIRE(broken_by_manifest(random_bytes(random, 40)) == "");
}

TEST_CASE("many made specs are valid, so that they reach the later stages") {
  std::mt19937 random(7);
  int valid = 0;
  for (int round = 0; round < test::cases(40); ++round)
    valid += layout::read_cluster(made_spec(random_bytes(random, 300)), "spec.toml").cluster.has_value();
  CHECK(valid >= 15);
}

TEST_CASE("many made projects with several stacks are valid, so that they get a verdict") {
  std::mt19937 random(7);
  int valid = 0;
  for (int round = 0; round < 40; ++round) {
    const cli::test::TemporaryFolder folder;
    const cli::test::WorkingFolder working(folder.path);
    for (const auto& [path, content] : files_of_project(made_stacks(random_bytes(random, 300))))
      folder.write(path, content);
    valid += cli::test::run({"report", "cluster.toml"}).code != 2;
  }
  CHECK(valid >= 15);
}

TEST_CASE("the stubs notice a value that is run, here or on the other machine") {
  CHECK(broken_script("ssh host \"echo '\\$(canary)'\"") == "");
  CHECK(broken_script("ssh host 'echo $(canary)'") != "");
  CHECK(broken_script("echo \"$(canary)\"") != "");
  CHECK(broken_script("exit\necho '") != "");
}

}  // namespace planner::test::fuzzers_test
