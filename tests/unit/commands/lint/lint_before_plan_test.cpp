// These tests check that lint never passes a spec that plan refuses. They use the repository's specs, and generated
// specs with centralized and decentralized layouts.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>
#include <random>
#include <string>
#include <vector>

#include "tests/support/fuzz/made_compose.hpp"
#include "tests/support/fuzz/made_spec.hpp"
#include "tests/support/outcome.hpp"

namespace cli::test::lint_before_plan_test {
namespace {

namespace fs = std::filesystem;

struct Tally {
  int refused = 0, planned = 0;

  /// With `in_folder`, lint must also fail when it finds the spec by itself.
  void check(const fs::path& spec, bool in_folder = false) {
    const TemporaryFolder out;
    const Outcome plan = run({"plan", spec.string(), "-o", out.file("plan")});
    INFO(read_file(spec), plan.err);
    REQUIRE(plan.code <= 2);
    ++(plan.code == 0 ? planned : refused);
    if (plan.code == 0) return;
    CHECK(run({"lint", spec.string()}).code != 0);
    if (in_folder) CHECK(run({"lint", spec.parent_path().string()}).code != 0);
  }
};

std::string some_bytes(std::mt19937& random) {
  std::string bytes(400, '\0');
  std::ranges::generate(bytes, [&] { return static_cast<char>(random()); });
  return bytes;
}

const std::vector<std::string> kLayouts{
    "[fra]\na = { managers = 1, workers = 2 }\n[stack]\ncompose = [\"a.yml\", \"b.yml\"]\n",
    "[fra]\na = { loadbalancer = 1, services = 2 }\n[stack]\ncompose = [\"a.yml\", \"b.yml\"]\n"};

}  // namespace

TEST_CASE("lint fails for each spec of the repository that plan refuses") {
  Tally tally;
  for (const char* folder : {"examples", "tests/data/specs"})
    for (const auto& entry : fs::recursive_directory_iterator(repository(folder)))
      if (entry.path().extension() == ".toml") tally.check(entry.path());
  CHECK(tally.planned > 20);
  CHECK(tally.refused > 0);
}

TEST_CASE("lint fails for each generated spec that plan refuses") {
  std::mt19937 random(1);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same cases in every run
  Tally tally;
  for (int i = 0; i < 30; ++i) {
    const TemporaryFolder folder;
    tally.check(folder.write("cluster.toml", planner::test::made_spec(some_bytes(random))), true);
  }
  CHECK(tally.planned > 5);
}

TEST_CASE("lint fails for all generated compose files that plan refuses, in both layouts") {
  std::mt19937 random(2);  // NOLINT(cert-msc32-c,cert-msc51-cpp): the same cases in every run
  for (const std::string& layout : kLayouts) {
    Tally tally;
    for (int i = 0; i < 80; ++i) {
      const TemporaryFolder folder;
      std::string set = planner::test::made_compose_set(some_bytes(random));
      for (const std::string kind : {"secrets", "configs"})  // Service hosts have no external secrets or configs.
        for (std::size_t at = 0; (at = set.find(kind + ": {a: {external: true}}")) != std::string::npos;)
          set.replace(set.find("external: true", at), std::string("external: true").size(), "file: a.yml");
      CAPTURE(set);
      folder.write("a.yml", set.substr(0, set.find('\n')));
      folder.write("b.yml", set.substr(set.find('\n') + 1));
      tally.check(folder.write("cluster.toml", layout), true);
    }
    CHECK(tally.planned > 0);
    CHECK(tally.refused > 0);
  }
}

}  // namespace cli::test::lint_before_plan_test
