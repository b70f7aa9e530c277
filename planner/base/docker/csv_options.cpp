#include "planner/base/docker/csv_options.hpp"

namespace planner::docker {

std::string csv_options(std::span<const std::pair<std::string, std::string>> parts) {
  std::string line;
  for (const auto& [key, value] : parts) {
    if (key.empty()) continue;
    const std::string field = value.empty() ? key : key + "=" + value;
    if (!line.empty()) line += ',';
    if (field.find_first_of(",\"\r\n") == std::string::npos) {
      line += field;
      continue;
    }
    line += '"';
    for (const char c : field) line += c == '"' ? std::string(2, c) : std::string(1, c);
    line += '"';
  }
  return line;
}

}  // namespace planner::docker
