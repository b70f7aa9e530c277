#include "cli/rehearse/estimate.hpp"

#include <fmt/format.h>
#include <sched.h>
#include <sys/utsname.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <limits>
#include <sstream>

#include "cli/console/question_errors.hpp"

namespace cli::inline rehearse {
namespace {

constexpr std::int64_t kMiB = std::int64_t{1} << 20;
constexpr std::int64_t kEngine = 100 * kMiB;
constexpr std::int64_t kDiskOfEngine = 200 * kMiB;  // with some room for volumes and logs
constexpr std::int64_t kBase = 300 * kMiB;  // client, scripts, and the rest of the machine

std::int64_t number_in(const std::string& file) {
  std::int64_t number = 0;
  return std::ifstream(file) >> number ? number : std::numeric_limits<std::int64_t>::max();
}

/// Free memory of the control group, version 1 or 2.
std::int64_t left_in_group() {
  std::int64_t left = std::numeric_limits<std::int64_t>::max();
  for (const auto& [limit, used] :
       {std::pair{"/sys/fs/cgroup/memory/memory.limit_in_bytes", "/sys/fs/cgroup/memory/memory.usage_in_bytes"},
        std::pair{"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory.current"}}) {
    const std::int64_t most = number_in(limit), now = number_in(used);
    if (most != std::numeric_limits<std::int64_t>::max() && now <= most) left = std::min(left, most - now);
  }
  return left;
}

/// "--scale worker=1 --scale loadbalancer=2"
std::string scale_options(const planner::drills::SmallerLayout& layout) {
  std::string options;
  for (const auto& [role, count] : layout.at_most)
    options += fmt::format("{}{} {}={}", options.empty() ? "" : " ", option_of(planner::model::Asking::scale),
                           planner::model::name_of(role), count);
  return options;
}

std::int64_t bytes_in(const std::filesystem::path& path) {
  namespace fs = std::filesystem;
  std::error_code failed;
  if (fs::is_regular_file(path, failed)) return static_cast<std::int64_t>(fs::file_size(path, failed));
  std::int64_t bytes = 0;
  for (fs::recursive_directory_iterator entry(path, failed), end; !failed && entry != end; entry.increment(failed))
    if (std::error_code gone; fs::is_regular_file(entry->symlink_status(gone))) bytes += bytes_in(entry->path());
  return bytes;
}

}  // namespace

std::string gigabytes(std::int64_t bytes) {
  return fmt::format("{:.1f} GiB", static_cast<double>(bytes) / (1024.0 * static_cast<double>(kMiB)));
}

std::int64_t disk_needed(std::int64_t images, std::size_t engines, std::span<const std::string> copied) {
  std::int64_t of_node = kDiskOfEngine;
  for (const std::string& path : copied) of_node += bytes_in(path);
  return 2 * images + static_cast<std::int64_t>(engines) * of_node;  // docker load keeps a copy while it unpacks
}

std::int64_t memory_needed(std::size_t engines) { return kBase + static_cast<std::int64_t>(engines) * kEngine; }

std::int64_t memory_available() {
  std::ifstream file("/proc/meminfo");
  std::int64_t available = std::numeric_limits<std::int64_t>::max();
  for (std::string line; std::getline(file, line);) {
    std::istringstream words(line);
    std::string name;
    std::int64_t kibibytes = 0;
    if (words >> name >> kibibytes && name == "MemAvailable:") available = kibibytes * 1024;
  }
  return std::min(available, left_in_group());
}

planner::pipeline::RehearsalMachine this_machine() {
  planner::pipeline::RehearsalMachine machine;
  cpu_set_t usable;
  CPU_ZERO(&usable);
  machine.cpus = sched_getaffinity(0, sizeof usable, &usable) == 0 ? CPU_COUNT(&usable) : 1;
  std::ifstream file("/proc/meminfo");
  std::string name;
  file >> name >> machine.memory;  // "MemTotal:", in KiB
  machine.memory *= 1024;
  utsname system{};
  const std::string arch = uname(&system) == 0 ? system.machine : "";
  machine.arch = arch == "x86_64" ? "amd64" : arch == "aarch64" ? "arm64" : arch;
  return machine;
}

std::string too_large(std::size_t engines, std::int64_t available,
                      std::span<const planner::drills::SmallerLayout> smaller, std::int64_t tasks) {
  if (memory_needed(engines) + tasks <= available) return "";
  const std::string text = fmt::format("{} engines{} need about {} of memory, and {} are available here", engines,
                                       tasks > 0 ? " and their tasks" : "", gigabytes(memory_needed(engines) + tasks),
                                       gigabytes(std::max<std::int64_t>(available, 0)));
  for (const planner::drills::SmallerLayout& layout : smaller)
    if (memory_needed(layout.engines) + tasks <= available)
      return fmt::format("{}; {} would fit: {} engines, {}", text, scale_options(layout), layout.engines,
                         gigabytes(memory_needed(layout.engines) + tasks));
  if (tasks > memory_needed(engines))
    return fmt::format(
        "{}; the tasks need {} of it, going by their reservations: lower these or the replicas in a "
        "second stack file",
        text, gigabytes(tasks));
  return fmt::format("{}; no {} makes it small enough: managers are never scaled", text,
                     option_of(planner::model::Asking::scale));
}

}  // namespace cli::inline rehearse
