#include "planner/input/live/task.hpp"

#include <string_view>
#include <tuple>
#include <utility>

namespace planner::live {

TaskPhase Task::phase() const {
  constexpr std::pair<std::string_view, TaskPhase> kPhases[] = {
      {"running", TaskPhase::running},   {"shutdown", TaskPhase::stopped},  {"failed", TaskPhase::failed},
      {"complete", TaskPhase::complete}, {"rejected", TaskPhase::rejected}, {"pending", TaskPhase::pending},
      {"starting", TaskPhase::starting}, {"new", TaskPhase::unallocated},   {"orphaned", TaskPhase::stopped},
      {"remove", TaskPhase::stopped}};
  for (const auto& [word, known] : kPhases)
    if (state == word) return known;
  return TaskPhase::preparing;
}

// Swarm gives an evicted task the state Rejected, although it has run.
bool Task::has_run() const {
  return (phase() >= TaskPhase::running && phase() != TaskPhase::rejected) || was_evicted();
}

bool Task::was_evicted() const { return error.find("no longer meets") != std::string::npos; }

bool Task::has_no_suitable_node() const { return is_pending() && error.starts_with("no suitable node"); }

bool is_newer(const Task& first, const Task& second) {
  return std::tie(first.created, first.created_nanosecond) > std::tie(second.created, second.created_nanosecond);
}

}  // namespace planner::live
