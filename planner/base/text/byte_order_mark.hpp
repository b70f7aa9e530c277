#pragma once
// What Windows editors put before UTF-8 text. It has no column.
#include <string_view>

namespace planner::text {

constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

inline std::string_view without_byte_order_mark(std::string_view text) {
  if (text.starts_with(kByteOrderMark)) text.remove_prefix(kByteOrderMark.size());
  return text;
}

}  // namespace planner::text
