#include "planner/base/text/path.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "planner/base/text/ascii.hpp"

namespace planner::text {

std::string path_from(std::string_view folder, std::string_view path) {
  const std::string whole = path.starts_with('/') ? std::string(path) : std::string(folder) + std::string(path);
  std::vector<std::string_view> parts;
  const std::string_view text = whole;
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find('/', begin), text.size());
    const std::string_view part = text.substr(begin, end - begin);
    begin = end + 1;
    if (part.empty() || part == ".") continue;
    if (part == ".." && !parts.empty() && parts.back() != "..")
      parts.pop_back();
    else if (part != ".." || !text.starts_with('/'))
      parts.push_back(part);
  }
  if (parts.empty() && !text.empty()) return text.starts_with('/') ? "/" : ".";
  return (text.starts_with('/') ? "/" : "") + fmt::format("{}", fmt::join(parts, "/"));
}

std::string uri_of(std::string_view path) {
  while (path.starts_with("./")) path.remove_prefix(2);
  std::string uri = path.starts_with('/') ? "file://" : "";
  for (const char c : path) {
    if (is_ascii_alnum(c) || std::string_view("-._~/").find(c) != std::string_view::npos)
      uri += c;
    else
      uri += fmt::format("%{:02X}", static_cast<unsigned char>(c));
  }
  return uri;
}

}  // namespace planner::text
