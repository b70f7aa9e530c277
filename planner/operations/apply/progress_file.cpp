#include "planner/operations/apply/progress_file.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

namespace planner::apply {

void MaintenanceProgress::remember(const std::string& key, const std::string& value) {
  const std::string kind = key.substr(0, key.find('/')), name = key.substr(key.rfind('/') + 1);
  if (key == "task") {
    task = value;
  } else if (key == "swarm") {
    swarm = value;
  } else if (kind == "was") {
    nodes[name] = {.was = value};
    if (std::ranges::count(unfinished, name) == 0) unfinished.push_back(name);
  } else if (kind == "seen") {
    nodes[name].seen = value;
  } else if (kind == "worked") {
    nodes[name].worked = value;
  } else if (kind == "boot") {
    nodes[name].boot = value;
  } else if (kind == "tasks") {
    std::from_chars(value.data(), value.data() + value.size(), had[name]);
  } else if (kind == "spread") {
    spread.insert(name);
  } else if (kind == "done") {
    unfinished.clear();
    had.clear();
    spread.clear();
  }
}

bool MaintenanceProgress::is_of(const std::string& release, bool reboots) const {
  const bool is_checksum = !task.empty() && task.find_first_not_of("0123456789 ") == std::string::npos;
  if (task != "maintain:" + release && !is_checksum) return false;
  return std::ranges::all_of(nodes, [&](const auto& each) {
    const NodeProgress& node = each.second;
    return node.boot.empty() ? node.worked.empty() || !reboots : reboots;
  });
}

MaintenanceProgress read_progress_file(std::string_view text) {
  MaintenanceProgress progress;
  std::istringstream lines{std::string(text)};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string key, value;
    words >> key >> value;
    progress.remember(key, value);
  }
  return progress;
}

}  // namespace planner::apply
