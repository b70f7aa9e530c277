#include "planner/operations/apply/progress_file.hpp"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "planner/base/text/sha256.hpp"

namespace planner::apply {

void MaintenanceProgress::remember(const std::string& key, const std::string& value) {
  const std::string kind = key.substr(0, key.find('/')), name = key.substr(key.rfind('/') + 1);
  if (key == "task") {
    task = value;
  } else if (key == "swarm") {
    swarm = value;
  } else if (key == "commands") {
    commands = value;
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

bool MaintenanceProgress::has_worked() const {
  return nodes.size() > unfinished.size() || std::ranges::any_of(nodes, [](const auto& each) {
           return !each.second.worked.empty() || !each.second.boot.empty();
         });
}

bool MaintenanceProgress::is_of(const std::string& release, bool reboots) const {
  const bool is_checksum = !task.empty() && task.find_first_not_of("0123456789 ") == std::string::npos;
  if (task != "maintain:" + release && !is_checksum) return false;
  return std::ranges::all_of(nodes, [&](const auto& each) {
    const NodeProgress& node = each.second;
    return node.boot.empty() ? node.worked.empty() || !reboots : reboots;
  });
}

std::string digest_of_commands(const std::vector<std::string>& befores, const std::vector<std::string>& runs) {
  std::string all;
  for (const std::string& command : befores) all += "--before " + command + '\0';
  for (const std::string& command : runs) all += "--run " + command + '\0';
  return text::sha256_in_base64(all);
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
