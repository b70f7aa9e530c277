#include "planner/base/text/path.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "planner/base/text/ascii.hpp"

namespace planner::text {

std::string path_from(std::string_view folder, std::string_view path) {
  const std::string whole = path.starts_with('/') ? std::string(path) : std::string(folder) + std::string(path);
  std::string normal = std::filesystem::path(whole).lexically_normal().string();
  while (normal.size() > 1 && normal.ends_with('/')) normal.pop_back();
  return normal;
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
