#include "planner/commands/pipeline/stopped_update.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace planner::pipeline {

void add_stopped_update(failure::ForceUpdate& update, const live::Dump& dump) {
  const auto service = std::ranges::find(dump.services, update.service, &live::DumpedService::name);
  if (service == dump.services.end() || !service->update_state.ends_with("paused")) return;
  const std::string_view why = "its last update failed and is paused: this one starts the failed version everywhere";
  update.risk = update.risk.empty() ? std::string(why) : fmt::format("{}; {}", why, update.risk);
}

}  // namespace planner::pipeline
