#include "cli/rehearse/timed_changes.hpp"

#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "cli/process/process.hpp"
#include "cli/rehearse/docker.hpp"

namespace cli::inline rehearse {
namespace {

constexpr int kAlone = 5, kInARow = 10;  // changes for each manager
constexpr int kLimit = 60;               // seconds for one

/// The leader, then the first manager of each other zone.
std::vector<planner::drills::ChangesSeen> managers_to_ask(RehearsalContext& context) {
  const std::vector<planner::drills::EngineIndex> managers = managers_on(context);
  const auto zone_of = [&](planner::drills::EngineIndex engine) -> const std::string& {
    return context.plan.engines[engine].zone;
  };
  std::vector<planner::drills::ChangesSeen> asked;
  const auto nodes = nodes_at(context.programs, context.at(managers.front()));
  if (const auto leader = nodes ? leader_among(context, *nodes) : std::nullopt)
    asked.push_back({*leader, true, {}, {}, 0});
  for (const planner::drills::EngineIndex manager : managers)
    if (std::ranges::none_of(asked, [&](const auto& each) { return zone_of(each.asked) == zone_of(manager); }))
      asked.push_back({manager, false, {}, {}, 0});
  return asked;
}

}  // namespace

// Asks the engine itself: the docker client needs about 100 ms of its own.
std::optional<double> time_change(const Engine& engine, const std::string& name, int seconds) {
  const std::string body = fmt::format(R"({{"Name":"{}","Data":"Yw==","Labels":{{"swarmplan":"rehearsal"}}}})", name);
  const std::string request = fmt::format(
      "POST /configs/create HTTP/1.1\r\nHost: docker\r\nContent-Type: application/json\r\n"
      "Content-Length: {}\r\nConnection: close\r\n\r\n{}",
      body.size(), body);
  const std::string path = socket_of(engine).substr(std::string_view("unix://").size());
  sockaddr_un address{AF_UNIX, {}};
  std::strncpy(address.sun_path, path.c_str(), sizeof address.sun_path - 1);
  const int to = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const timeval limit{seconds, 0};
  setsockopt(to, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof limit);
  std::array<char, 64> answer{};
  const double start = now();
  const bool asked = connect(to, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
                     write(to, request.data(), request.size()) == static_cast<ssize_t>(request.size());
  const ssize_t got = asked ? read(to, answer.data(), answer.size()) : 0;
  const double ms = (now() - start) * 1000;
  close(to);
  const std::string_view line(answer.data(), static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  return line.starts_with("HTTP/1.1 201") ? std::optional<double>(ms) : std::nullopt;
}

std::vector<planner::drills::ChangesSeen> time_changes(RehearsalContext& context) {
  double longest = 0;  // ms
  for (const std::vector<double>& row : context.plan.distances->ms)
    for (const double ms : row)
      if (std::isfinite(ms)) longest = std::max(longest, ms);
  std::vector<planner::drills::ChangesSeen> asked = managers_to_ask(context);
  for (planner::drills::ChangesSeen& each : asked) {
    const Engine& engine = context.at(each.asked);
    context.speaker.doing(1, fmt::format("timing changes asked of {}", engine.name));
    for (int i = 0; i < kAlone + kInARow; ++i) {
      // Until the other managers have heard of the change before, which takes three round trips.
      if (i <= kAlone) pause_for(0.2 + 4 * longest / 1000);
      if (const auto ms = time_change(engine, fmt::format("timed-{}-{}", each.asked.value(), i), kLimit))
        (i < kAlone ? each.alone_ms : each.in_a_row_ms).push_back(*ms);
      else
        ++each.refused;
    }
  }
  return asked;
}

}  // namespace cli::inline rehearse
