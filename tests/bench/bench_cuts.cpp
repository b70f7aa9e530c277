// Milliseconds to count and list minimal cut sets: for docs/evidence.md; no assertions.
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <vector>

#include "planner/analysis/quorum/counting.hpp"
#include "planner/analysis/quorum/levels.hpp"
#include "planner/base/text/index.hpp"

using namespace planner;

namespace {

template <class Work>
double milliseconds(Work&& work) {
  double best = 1e300;
  for (int run = 0; run < 5; ++run) {
    const auto start = std::chrono::steady_clock::now();
    work();
    const std::chrono::duration<double, std::milli> taken = std::chrono::steady_clock::now() - start;
    if (taken.count() < best) best = taken.count();
  }
  return best;
}

void count(int managers) {
  const std::vector<int> weights(at(managers), 1);
  std::string decimal;
  const double ms = milliseconds([&] { decimal = quorum::count_cuts(weights, managers / 2 + 1).decimal; });
  std::printf("%d single managers: counted exactly, %zu digits   %.3f ms\n", managers, decimal.size(), ms);
}

/// Zones of three managers in a ring, and as many domains that each take one manager of `width` adjacent zones.
void overlap(int zones, int width) {
  std::vector<std::string> ids;
  for (int i = 0; i < 2 * zones; ++i) ids.push_back((i < zones ? "zone-" : "power-") + std::to_string(i % zones));
  std::vector<quorum::Domain> domains;
  for (int zone = 0; zone < zones; ++zone) domains.push_back({ids[at(zone)], {}});
  for (int i = 0; i < 3 * zones; ++i) domains[at(i / 3)].managers.push_back(i);
  for (int feed = 0; feed < zones; ++feed) {
    quorum::Domain domain{ids[at(zones + feed)], {}};
    for (int i = 0; i < width; ++i) domain.managers.push_back((3 * (feed + i) + i % 3) % (3 * zones));
    std::sort(domain.managers.begin(), domain.managers.end());
    domains.push_back(domain);
  }
  quorum::CutSets cuts;
  const double ms = milliseconds([&] { cuts = quorum::judge_mixed(domains, 3 * zones); });
  std::printf("%d managers, %d zones of 3, %d domains of %d across: smallest %d, %s%s sets   %.0f ms\n", 3 * zones,
              zones, zones, width, cuts.smallest.value_or(0), cuts.count.exact ? "" : "at least ",
              cuts.count.decimal.c_str(), ms);
}

}  // namespace

int main() {
  count(101);
  count(1001);
  overlap(6, 4);
  overlap(20, 6);
  overlap(20, 12);
}
