// On the same nodes' locations, managers that survive less never give lint a better exit code.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <set>

#include "tests/support/given_stack.hpp"

namespace cli::test::fewer_managers_test {
namespace {

using Counts = std::vector<int>;

struct Locations {
  std::vector<std::string> places;         // Each has a worker.
  std::vector<std::vector<int>> together;  // These places fail together. No entry has all of them.
  std::string more = {};                   // The spec ends with this text.
};

struct Judged {
  std::string spec;
  std::set<int> survived;  // It has indices of `together`, and -1 for the loss of any one node.
  int on_error = 0, on_warning = 0;
};

/// Returns every way to put one to five managers into the places, with at most three in each.
std::vector<Counts> all_counts(std::size_t places) {
  std::vector<Counts> all;
  for (int code = 1; code < 1 << (2 * places); ++code) {
    Counts counts;
    for (std::size_t i = 0; i < places; ++i) counts.push_back((code >> (2 * i)) & 3);
    if (std::reduce(counts.begin(), counts.end()) <= 5) all.push_back(counts);
  }
  return all;
}

Judged judged(const Locations& locations, const Counts& counts) {
  Judged result;
  for (std::size_t i = 0; i < counts.size(); ++i)
    result.spec += fmt::format("[{}]\nmanagers = {}\nworkers = 1\n", locations.places[i], counts[i]);
  result.spec += locations.more;

  const int managers = std::reduce(counts.begin(), counts.end());
  const auto survives = [&](int lost) { return 2 * (managers - lost) > managers; };
  if (survives(1)) result.survived.insert(-1);
  for (std::size_t i = 0; i < locations.together.size(); ++i) {
    int lost = 0;
    for (const int place : locations.together[i]) lost += counts[static_cast<std::size_t>(place)];
    if (survives(lost)) result.survived.insert(static_cast<int>(i));
  }

  const TemporaryFolder folder;
  const std::string file = folder.write("cluster.toml", result.spec);
  result.on_error = run({"lint", file}).code;
  // These two warn of a manager that is wasted and of a setting, and not of what the managers survive.
  result.on_warning =
      run({"lint", file, "--fail-on", "warning", "--ignore", "manager-count-even,healthy-nodes-marked-down"}).code;
  return result;
}

void check_order(const Locations& locations) {
  std::vector<Judged> all;
  for (const Counts& counts : all_counts(locations.places.size())) all.push_back(judged(locations, counts));
  const auto every = [&](const Judged& each) { return each.survived.size() == locations.together.size() + 1; };
  for (const Judged& worse : all) {
    INFO(worse.spec);
    REQUIRE(worse.on_error < 2);
    // lint passes exactly the layouts that survive every single loss, so no order can be reversed.
    CHECK(worse.on_warning == (every(worse) ? 0 : 1));
    const auto fails_with_more = [&](const Judged& better) {
      return better.survived != worse.survived && std::ranges::includes(better.survived, worse.survived) &&
             better.on_error > worse.on_error;
    };
    const auto better = std::ranges::find_if(all, fails_with_more);
    CHECK_MESSAGE(better == all.end(), (better == all.end() ? "" : better->spec));
  }
}

}  // namespace

TEST_CASE("managers that survive less never get a better exit code") {
  const std::vector<std::vector<int>> three{{0}, {1}, {2}};
  check_order({{"fra.a"}, {}});
  check_order({{"fra.a", "fra.b"}, {{0}, {1}}});
  check_order({{"fra.a", "fra.b", "fra.c"}, three});
  check_order({{"fra.a", "fra.b", "fra.c"}, three, "[goals]\nsurvive = { node = 1 }\n"});
  check_order({{"fra.a.racks.r1", "fra.a.racks.r2", "fra.a.racks.r3"}, three});
  check_order({{"fra.a", "fra.b", "fra.c", "ams.a"}, {{0}, {1}, {2}, {3}, {0, 1, 2}}});
  check_order({{"fra.a", "fra.b", "fra.c", "fra.d"},
               {{0}, {1}, {2}, {3}, {0, 1, 2}},
               "[domains]\npower = ['fra.a', 'fra.b', 'fra.c']\n"});
}

TEST_CASE("one manager is an error only among several zones") {
  const TemporaryFolder folder;
  const auto code_of = [&](const std::string& spec) { return run({"lint", folder.write("cluster.toml", spec)}).code; };
  CHECK(code_of("lab.a = { managers = 1 }") == 0);
  CHECK(code_of("lab.a = { managers = 1, workers = 4 }") == 0);
  CHECK(code_of("lab.a = { managers = 1 }\nlab.b = { workers = 1 }") == 1);
}

TEST_CASE("a finding on the managers of an environment is at its nodes, where a comment allows it") {
  const TemporaryFolder folder;
  const WorkingFolder working(folder.path);
  folder.write("base.toml", "[cluster]\nname = 'shop'\n");
  folder.write("test.toml", "extends = 'base.toml'\n\nlab.a = { managers = 1 }\n");
  CHECK(run({"lint", "."}).out.starts_with("test.toml:3:"));
  folder.write("test.toml",
               "extends = 'base.toml'\n# swarmplan: allow manager-count-low because it is a test\n"
               "lab.a = { managers = 1 }\n");
  CHECK(run({"lint", ".", "--fail-on", "warning"}).code == 0);
}

TEST_CASE("two spellings of a provider fail together") {
  const TemporaryFolder folder;
  const std::string spec = folder.write("cluster.toml",
                                        "[goals]\nsurvive = { provider = 1 }\n[fra]\na.managers = 1\nb.managers = 1\n"
                                        "c.managers = 1\n[domains.provider]\nAcme = ['fra.a']\nacme = ['fra.b']\n"
                                        "other = ['fra.c']\n");
  CHECK(has(run({"report", spec}).out, "GOAL MISSED"));
}

}  // namespace cli::test::fewer_managers_test
