#include "planner/edits/file_edits/shared_paths.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/sha256.hpp"

namespace planner::file_edits {
namespace {

constexpr std::array<std::string_view, 6> kStarts{"/", "./", "../", "~/", "${PWD}/", "$PWD/"};

}  // namespace

std::string below_root(std::string_view source) {
  const std::string whole = std::string(source) + "/";
  std::string_view rest = whole;
  const auto begins_it = [&](std::string_view start) { return rest.starts_with(start); };
  for (const auto* start = std::ranges::find_if(kStarts, begins_it); start != kStarts.end();
       start = std::ranges::find_if(kStarts, begins_it))
    rest.remove_prefix(start->size());
  return without_last_slash(std::string(rest));
}

std::string below_root(const ServiceMount& bind) {
  const std::string inner = below_root(bind.written);
  return inner.find('$') == std::string::npos ? inner : below_root(*bind.mount->source);
}

std::string volume_name_for(const std::string& folder) {
  constexpr std::size_t kLettersOfHash = 12;
  std::string name = below_root(folder);
  std::ranges::replace(name, '/', '-');
  const auto is_allowed = [](char letter) {
    return text::is_ascii_alnum(letter) || letter == '_' || letter == '.' || letter == '-';
  };
  if (text::is_ascii_alnum(name.front()) && std::ranges::all_of(name, is_allowed)) return name;
  std::string hash = text::sha256_in_base64(folder);
  std::erase_if(hash, [](char letter) { return !text::is_ascii_alnum(letter); });
  return "shared-" + hash.substr(0, kLettersOfHash);
}

bool SharedPaths::take(const std::string& folder) {
  const MountIndex& mounts = input_.mounts();
  const auto inside = taken_.lower_bound(folder + "/");
  if (!mounts.under(folder).empty() || (inside != taken_.end() && inside->starts_with(folder + "/"))) return false;
  for (std::string outer = folder; outer.size() > root_.size(); outer.resize(outer.rfind('/')))
    if (taken_.contains(outer) || !mounts.at_path(outer).empty()) return false;
  taken_.insert(folder);
  return true;
}

std::string SharedPaths::take_for_volume(const std::string& volume) {
  for (int number = 1;; ++number) {
    const std::string name = number == 1 ? volume : fmt::format("{}-{}", volume, number);
    const auto has_bind = [&](std::string_view start) {
      return std::ranges::any_of(input_.mounts().under(std::string(start) + name), &ServiceMount::is_bind);
    };
    std::string folder = root_ + "/" + name;
    const bool is_free = std::ranges::none_of(kStarts, has_bind) && !input_.mounts().has_name(volume_name_for(folder));
    if (is_free && take(folder)) return folder;
  }
}

}  // namespace planner::file_edits
