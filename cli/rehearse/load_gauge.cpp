#include "cli/rehearse/load_gauge.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "cli/process/process.hpp"
#include "planner/commands/drills/machine_load.hpp"

namespace cli {
inline namespace rehearse {
namespace {

constexpr const char* kLoadLog = "/run/load";

// The times are in seconds.
constexpr double kBetweenSamples = 1;
constexpr double kWorkOfSample = 0.02;

double processor_time() { return static_cast<double>(std::clock()) / CLOCKS_PER_SEC; }

/// Returns the ratio of wall time to CPU time for a piece of work. The ratio also reveals a limit of our control group,
/// and a host that is slow to run our virtual machine.
double own_slowdown() {
  const double due = now() + kBetweenSamples;
  pause_for(kBetweenSamples);
  const double before = processor_time();
  while (processor_time() < before + kWorkOfSample) continue;
  return (now() - due) / (processor_time() - before);
}

/// Returns the number of other runnable threads per processor. The containers share one control group, so they can keep
/// each other waiting while this process is not slowed down.
double threads_for_each_processor() {
  std::ifstream file("/proc/stat");
  double processors = 0, threads = 0;
  for (std::string line; std::getline(file, line);) {
    std::istringstream words(line);
    std::string name;
    double count = 0;
    words >> name >> count;
    if (name.starts_with("cpu") && name != "cpu") ++processors;
    if (name == "procs_running") threads = count - 1;
  }
  return threads / std::max(processors, 1.0);
}

}  // namespace

void start_load_gauge() {
  if (fork() != 0) return;
  std::ofstream log(kLoadLog);
  for (;;) {
    const double own = own_slowdown();
    log << fmt::format("{:.3f} {:.1f}\n", now(), std::max(own, threads_for_each_processor())) << std::flush;
  }
}

bool machine_was_busy(double from, double to) {
  std::vector<planner::drills::LoadSample> samples;
  std::ifstream log(kLoadLog);
  for (planner::drills::LoadSample sample; log >> sample.time >> sample.slowdown;) samples.push_back(sample);
  return planner::drills::was_busy(samples, from, to);
}

}  // namespace rehearse
}  // namespace cli
