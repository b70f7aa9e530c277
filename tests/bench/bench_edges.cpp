// Milliseconds to judge all edges after each single loss; no assertions.
#include <fmt/format.h>

#include <chrono>
#include <cstdio>
#include <random>
#include <set>
#include <string>
#include <tuple>

#include "planner/analysis/edges/judge_edges.hpp"
#include "planner/input/layout/read_cluster.hpp"

using namespace planner;

namespace {

/// Regions in a ring with chords, each with two zones; edges with three links each; a provider for every tenth region.
std::string network(int regions, int edges, int links) {
  std::mt19937 random(1);
  std::string text;
  for (int i = 0; i < regions; ++i)
    text += fmt::format(
        "[r{0}]\na = {{ managers = {1}, loadbalancer = 1, workers = 1 }}\nb = {{ loadbalancer = 1, "
        "workers = 1 }}\n",
        i, i < 5 ? 1 : 0);
  std::set<std::pair<int, int>> joined;
  for (int i = 0; i < regions; ++i) joined.emplace(std::minmax(i, (i + 1) % regions));
  const auto between_regions = static_cast<std::size_t>(links - 3 * edges);
  while (joined.size() < between_regions) {
    const int a = static_cast<int>(random() % static_cast<unsigned>(regions));
    const int b = static_cast<int>(random() % static_cast<unsigned>(regions));
    if (a != b) joined.emplace(std::minmax(a, b));
  }
  for (const auto& [a, b] : joined)
    text += fmt::format("[[links]]\nbetween = [\"r{}\", \"r{}\"]\nrtt_ms = {}\n", a, b, 5 + random() % 200);
  for (int i = 0; i < edges; ++i) {
    const int home = static_cast<int>(random() % static_cast<unsigned>(regions));
    const auto near = [&](int step) { return (home + step) % regions; };
    text += fmt::format(
        "[pop.e{0}]\nkind = \"edge\"\nhome = [\"r{1}\", \"r{2}\", \"r{3}\"]\na = {{ loadbalancer = 1 "
        "}}\n[[links]]\nfrom = "
        "\"pop.e{0}\"\nto = [\"r{1}\", \"r{4}\", \"r{5}\"]\nrtt_ms = 10\n",
        i, home, near(7), near(13), near(20), near(31));
  }
  text += "[domains.provider]\n";
  for (int i = 0; i < 10; ++i) {
    text += fmt::format("p{} = [", i);
    for (int region = i; region < regions; region += 10) text += fmt::format("\"r{}\", ", region);
    text += "]\n";
  }
  return text;
}

}  // namespace

int main() {
  std::printf("%8s %8s %8s %12s %14s\n", "regions", "edges", "links", "ms", "µs per edge");
  for (const auto& [regions, edges, links] :
       {std::tuple{50, 50, 600}, std::tuple{50, 500, 2000}, std::tuple{100, 5000, 16000}}) {
    const layout::Reading reading = layout::read_cluster(network(regions, edges, links), "bench.toml");
    if (!reading.cluster) {
      std::printf("%s\n", reading.findings.front().message.c_str());
      return 1;
    }
    const auto start = std::chrono::steady_clock::now();
    const edges::Edges judged = edges::judge_edges(*reading.cluster);
    const double ms = std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count();
    std::printf("%8d %8d %8zu %12.1f %14.1f\n", regions, edges, reading.cluster->links.size(), ms,
                1000 * ms / static_cast<double>(judged.edges.size()));
  }
}
