// Realistic specs, intact and damaged, through all stages.
#include <doctest/doctest.h>

#include <algorithm>
#include <filesystem>

#include "planner/input/layout/read_cluster.hpp"
#include "tests/support/fuzz/whole_spec_properties.hpp"
#include "tests/support/spec_corpus.hpp"
#include "tests/support/toml_generator.hpp"
#include "tests/support/repository.hpp"

namespace planner::test::whole_spec_test {

namespace fs = std::filesystem;

namespace {

struct Seed {
  std::string text;
  fs::path folder;
};

std::vector<Seed> specs() {
  std::vector<Seed> seeds;
  for (const char* folder : {"examples", "tests/data/golden/simulate", "tests/data/specs"})
    for (const auto& entry : fs::recursive_directory_iterator(repository(folder))) {
      if (entry.path().extension() != ".toml") continue;
      seeds.push_back({read_file(entry.path()), entry.path().parent_path()});
    }
  std::ranges::sort(seeds, {}, &Seed::text);
  return seeds;
}

/// The files in the folder of the spec.
model::InputFiles inputs(const Seed& seed) {
  const auto read = [&seed](const std::string& path) -> model::FileReading {
    if (!fs::is_regular_file(seed.folder / path)) return {std::nullopt, "there is no such file"};
    return {read_file(seed.folder / path), ""};
  };
  return {read, std::nullopt};
}

}  // namespace

TEST_CASE("intact and damaged specs pass through all stages") {
  const std::vector<Seed> seeds = specs();
  CHECK(seeds.size() > 20);
  Random random{7};
  int valid = 0;
  for (const Seed& seed : seeds) {
    CAPTURE(seed.text);
    REQUIRE(broken_on_the_way(seed.text, inputs(seed)) == "");
  }
  for (int i = 0; i < 40; ++i) {
    const Seed& seed = seeds[pick(random, seeds.size())];
    const std::string text = damaged(random, seed.text);
    CAPTURE(text);
    REQUIRE(broken_on_the_way(text, inputs(seed)) == "");
    valid += layout::read_cluster(text, "spec.toml").cluster.has_value();
  }
  CHECK(valid > 1);
}

}  // namespace planner::test::whole_spec_test
