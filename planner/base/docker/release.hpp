#pragma once
// Releases of Docker Engine and of programs that are numbered like it.
#include <compare>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace planner::docker {

struct Release {
  int major = 0;
  int minor = 0;
  int patch = 0;

  friend constexpr auto operator<=>(const Release&, const Release&) = default;
};

/// Every release from `from` on that comes before `until`.
struct Releases {
  Release from;
  Release until;
};

constexpr bool is_empty(const Releases& releases) { return releases.until <= releases.from; }

/// As `until`, of what stays so.
inline constexpr Release kAfterAll{1'000'000, 0, 0};

/// As `until`, of what the newest release that was read still has and a later one may not.
inline constexpr Release kNewestRead{29, 10, 2};
inline constexpr Release kAfterNewest{29, 10, 3};

/// The releases that a version may mean: "28.2" any 28.2.N, "28" any 28.N. Ignores what follows the numbers, as in
/// "20.10.24+dfsg1". Returns nullopt if it does not begin with a number.
std::optional<Releases> parse_releases(std::string_view version);

/// "28.3" for 28.3.0, else all three numbers.
std::string write_release(const Release& release);

/// "before 25.0.12, 26.0 to 28.2.x, since 29.0"
std::string write_releases(std::span<const Releases> ranges);

}  // namespace planner::docker
