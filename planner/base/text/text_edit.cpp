#include "planner/base/text/text_edit.hpp"

#include <algorithm>
#include <utility>

namespace planner::text {

bool collide(const TextEdit& a, const TextEdit& b) {
  if (a.at == b.at) return a.size == b.size || (a.size > 0 && b.size > 0);
  return a.at < b.at ? a.at + a.size > b.at : b.at + b.size > a.at;
}

std::string apply_edits(std::string_view text, std::vector<TextEdit> edits) {
  std::ranges::stable_sort(edits, {}, [](const TextEdit& edit) { return std::pair(edit.at, edit.size); });
  std::string result;
  std::size_t at = 0;
  for (const TextEdit& edit : edits) {
    result += text.substr(at, edit.at - at);
    result += edit.text;
    at = edit.at + edit.size;
  }
  result += text.substr(at);
  return result;
}

}  // namespace planner::text
