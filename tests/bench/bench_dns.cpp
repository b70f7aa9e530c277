// Milliseconds for the table of what DNS answers to each country, and for every file made from it; no assertions.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdio>
#include <random>
#include <string>
#include <tuple>
#include <utility>

#include "planner/analysis/geodns/decision_table.hpp"
#include "planner/input/layout/read_cluster.hpp"
#include "planner/output/emit/emitter.hpp"

using namespace planner;

namespace {

std::string world(int regions, int balancers) {
  std::mt19937 random(1);
  std::string text = "[dns]\nzone = \"cdn.example\"\ncheck = { path = \"/health\", port = 8080 }\n";
  for (int i = 0; i < regions; ++i) {
    text += fmt::format(
        "[r{}]\nlocation = {{ lat = {}, lon = {} }}\na = {{ managers = {}, loadbalancer = {{ count = {}, ", i,
        static_cast<int>(random() % 110) - 50, static_cast<int>(random() % 360) - 180, i < 5 ? 1 : 0, balancers);
    for (int k = 0; k < balancers; ++k)
      text += fmt::format("{}\"198.{}.{}.{}\"", k == 0 ? "address = [" : ", ", 18 + i / 256, i % 256, k + 1);
    text += "] } }\n";
  }
  return text;
}

/// The least of several runs: the machine may be busy.
template <class Work>
double milliseconds(Work work) {
  double least = 1e9;
  for (int run = 0; run < 9; ++run) {
    const auto start = std::chrono::steady_clock::now();
    work();
    least =
        std::min(least, std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
  }
  return least;
}

}  // namespace

int main() {
  std::printf("%8s %10s  %-14s %8s %8s\n", "regions", "balancers", "what", "ms", "kB");
  for (const auto& [regions, balancers] : {std::pair{6, 2}, std::pair{50, 10}, std::pair{250, 10}}) {
    layout::Reading reading = layout::read_cluster(world(regions, balancers), "bench.toml");
    if (!reading.cluster) {
      std::printf("%s\n", reading.findings.front().message.c_str());
      return 1;
    }
    report::Report report;
    report.facts.file = "bench.toml";
    report.facts.cluster = std::move(*reading.cluster);
    double sum = milliseconds([&] { report.facts.dns = geodns::make_decision_table(report.facts.cluster); });
    std::printf("%8d %10d  %-14s %8.1f\n", regions, regions * balancers, "table", sum);
    for (const emit::Emitter& emitter : emit::all_emitters()) {
      const std::string_view kind = emitter.name.substr(0, emitter.name.find('-'));
      if (kind != "dns" && std::ranges::count(geodns::kKnownProviders, kind) == 0) continue;
      std::size_t bytes = 0;
      const double ms = milliseconds([&] { bytes = emitter.emit(report).size(); });
      std::printf("%8s %10s  %-14s %8.1f %8zu\n", "", "", std::string(emitter.file).c_str(), ms, bytes / 1000);
      sum += ms;
    }
    std::printf("%8s %10s  %-14s %8.1f\n", "", "", "all", sum);
  }
}
