#include "planner/base/docker/format_version.hpp"

#include <charconv>
#include <string>

#include "planner/base/docker/compose_keys.hpp"

namespace planner::docker {

std::optional<int> parse_format_version(std::string_view text) {
  if (text.empty() || text == "3") return kNewestFormat;
  if (!text.starts_with("3.")) return std::nullopt;
  const std::string_view digits = text.substr(2);
  int minor = -1;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), minor);
  const bool plain = error == std::errc() && end == digits.data() + digits.size() && digits == std::to_string(minor);
  return plain && minor >= 0 && minor <= kNewestFormat ? std::optional(minor) : std::nullopt;
}

}  // namespace planner::docker
