#include "planner/operations/deploy/task_log.hpp"

#include <algorithm>
#include <sstream>

#include "planner/base/docker/passwords.hpp"
#include "planner/base/text/base64.hpp"

namespace planner::deploy {
namespace {

/// Without a TTY, each piece has eight bytes in front: its stream, three zeros, and its length.
/// Source: https://docs.docker.com/reference/api/engine/version/v1.47/#tag/Container/operation/ContainerAttach
std::string without_frames(std::string_view answer) {
  constexpr std::size_t kHead = 8, kLengthAt = 4;
  std::string text;
  while (answer.size() >= kHead && answer.substr(1, 3) == std::string_view("\0\0\0", 3)) {
    std::size_t length = 0;
    for (const char byte : answer.substr(kLengthAt, kHead - kLengthAt))
      length = length << 8U | static_cast<unsigned char>(byte);
    text += answer.substr(kHead, length);
    answer.remove_prefix(std::min(answer.size(), kHead + length));
  }
  return text.append(answer);
}

std::vector<std::string> lines_in(const std::string& text) {
  std::vector<std::string> lines;
  std::istringstream all(text);
  for (std::string line; std::getline(all, line);) {
    if (line.ends_with('\r')) line.pop_back();
    if (!line.empty()) lines.push_back(std::move(line));
  }
  return lines;
}

/// A short value such as 1 or true would mask much of any log, so it counts only as a password.
void add_values(const ServiceSpec& service, const RequestedStack& stack, std::vector<std::string>& known) {
  constexpr std::size_t kShortestValue = 6;
  for (const char* keys : {"Env", "Command", "Args", "Healthcheck/Test"})
    for (const Spec& word : list_at(at(*service.json, "TaskTemplate/ContainerSpec"), keys))
      for (const std::string& value : stack.values)
        if (value.size() >= kShortestValue && text_at(word, "").find(value) != std::string::npos)
          std::ranges::move(lines_in(value), std::back_inserter(known));
  for (const model::Pair& variable : service.env) {
    const std::string& value = *variable.value;
    if (value.size() >= kShortestValue || docker::may_name_password(*variable.name))
      std::ranges::move(lines_in(value), std::back_inserter(known));
    for (const docker::Password& each : docker::passwords_in_value(*variable.name, value))
      std::ranges::move(lines_in(value.substr(each.at, each.size)), std::back_inserter(known));
  }
}

}  // namespace

std::vector<std::string> masked_log(std::string_view answer, const RequestedStack& stack,
                                    const ServiceChange& service) {
  std::vector<std::string> known;
  add_values(service.target, stack, known);
  if (service.running != nullptr) add_values(*service.running, stack, known);
  for (const Object& object : stack.objects)
    if (object.kind == "secret")
      std::ranges::move(lines_in(text::from_base64(text_at(*object.json, "Data"))), std::back_inserter(known));
  std::vector<std::string> lines = lines_in(without_frames(answer));
  for (std::string& line : lines) line = docker::masked_value("", docker::masked_repeats(line, known));
  return lines;
}

}  // namespace planner::deploy
