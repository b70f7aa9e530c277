#include "planner/base/docker/release.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>

namespace planner::docker {

std::optional<Releases> parse_releases(std::string_view version) {
  constexpr int most = 999'999;  // so that the next number exists
  std::array<int, 3> numbers{};
  std::size_t known = 0;
  const char* at = version.data();
  const char* const end = at + version.size();
  while (known < numbers.size()) {
    const auto [after, error] = std::from_chars(at, end, numbers[known]);
    if (error != std::errc() || numbers[known] < 0) break;
    numbers[known] = std::min(numbers[known], most);
    ++known;
    if (after == end || *after != '.') break;
    at = after + 1;
  }
  if (known == 0) return std::nullopt;
  std::array<int, 3> next{};
  std::copy_n(numbers.begin(), known, next.begin());
  ++next[known - 1];
  return Releases{{numbers[0], numbers[1], numbers[2]}, {next[0], next[1], next[2]}};
}

std::string write_release(const Release& release) {
  if (release.patch == 0) return fmt::format("{}.{}", release.major, release.minor);
  return fmt::format("{}.{}.{}", release.major, release.minor, release.patch);
}

namespace {

/// "25.0.14" before 25.0.15, "28.2.x" before 28.3, "27.x" before 28.0.
std::string last_before(const Release& release) {
  if (release.patch > 0) return fmt::format("{}.{}.{}", release.major, release.minor, release.patch - 1);
  return release.minor > 0 ? fmt::format("{}.{}.x", release.major, release.minor - 1)
                           : fmt::format("{}.x", release.major - 1);
}

}  // namespace

std::string write_releases(std::span<const Releases> ranges) {
  std::string text;
  for (const Releases& range : ranges) {
    if (is_empty(range)) continue;
    if (!text.empty()) text += ", ";
    if (range.from == Release{} && range.until == kAfterAll)
      text += "all";
    else if (range.from == Release{})
      text += fmt::format("before {}", write_release(range.until));
    else if (range.until > kNewestRead)
      text += fmt::format("since {}", write_release(range.from));
    else
      text += fmt::format("{} to {}", write_release(range.from), last_before(range.until));
  }
  return text;
}

}  // namespace planner::docker
