// Ranks losses by their effect on the tasks.
#include <algorithm>

#include "planner/analysis/capacity/capacity_losses.hpp"
#include "planner/base/text/index.hpp"

namespace planner::capacity {
namespace {

double gravity_of(const std::vector<Shortage>& shortages) {
  double sum = 0;
  for (const Shortage& shortage : shortages) {
    const auto missing = static_cast<double>(shortage.wanted - shortage.held);
    const bool tasks = shortage.kind != Shortage::Kind::resource && shortage.kind != Shortage::Kind::packing;
    sum += tasks ? missing : missing / std::max(1.0, static_cast<double>(shortage.wanted));
  }
  return std::max(sum, 1e-9);
}

}  // namespace

double gravity(const Fit& fit) {
  if (fit.fits != Fits::no) return fit.fits == Fits::unknown ? 0 : -1;
  return gravity_of(fit.shortages);
}

bool only_member_waits(const CapacityModel& model, const Shortage& shortage) {
  return shortage.kind == Shortage::Kind::alone && model.members[at(shortage.tasks.front())];
}

double crowding(const CapacityModel& model, const Fit& fit, const std::vector<std::int64_t>& left) {
  std::vector<Shortage> crowded;
  std::ranges::copy_if(fit.shortages, std::back_inserter(crowded), [&](const Shortage& shortage) {
    if (only_member_waits(model, shortage)) return false;
    for (const int task : shortage.tasks)
      for (const int kind : model.kinds_of[at(task)])
        if (left[at(kind)] > 0) return true;
    return false;
  });
  return crowded.empty() ? -1 : gravity_of(crowded);
}

}  // namespace planner::capacity
