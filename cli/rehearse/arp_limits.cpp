#include "cli/rehearse/arp_limits.hpp"

#include <unistd.h>

#include <array>
#include <fstream>
#include <optional>

namespace cli {
inline namespace rehearse {
namespace {

using ArpLimits = std::array<long, 3>;

std::string file_of_arp_limit(const ArpFiles& files, std::size_t index) {
  return files.settings + "/gc_thresh" + std::to_string(index + 1);
}

std::optional<ArpLimits> current_arp_limits(const ArpFiles& files) {
  ArpLimits limits{};
  for (std::size_t i = 0; i < limits.size(); ++i)
    if (!(std::ifstream(file_of_arp_limit(files, i)) >> limits[i])) return std::nullopt;
  return limits;
}

std::optional<ArpLimits> recorded_arp_limits(const ArpFiles& files) {
  ArpLimits limits{};
  std::ifstream record(files.record);
  for (long& limit : limits) record >> limit;
  if (!record || limits.back() <= 0) return std::nullopt;
  return limits;
}

}  // namespace

void raise_arp_limits(const ArpFiles& files, std::size_t engines) {
  const std::optional<ArpLimits> limits = current_arp_limits(files);
  if (!limits) return;
  if (!recorded_arp_limits(files)) {
    std::ofstream record(files.record);
    for (const long limit : *limits) record << limit << '\n';
  }
  const long increase = static_cast<long>(engines * engines) * 2;
  for (std::size_t i = limits->size(); i-- > 0;)  // The largest comes first, so that they stay in order.
    std::ofstream(file_of_arp_limit(files, i)) << (*limits)[i] + increase;
}

void restore_arp_limits(const ArpFiles& files) {
  if (!current_arp_limits(files)) return;  // The record stays for a rehearsal that can restore them.
  if (const std::optional<ArpLimits> limits = recorded_arp_limits(files))
    for (std::size_t i = 0; i < limits->size(); ++i) std::ofstream(file_of_arp_limit(files, i)) << (*limits)[i];
  unlink(files.record.c_str());
}

}  // namespace rehearse
}  // namespace cli
