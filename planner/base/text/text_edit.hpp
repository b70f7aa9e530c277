#pragma once
// Changes parts of a text and leaves the rest as it is.
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace planner::text {

/// `size` bytes from the offset `at` on give way to `text`.
struct TextEdit {
  std::size_t at = 0, size = 0;
  std::string text{};

  friend bool operator==(const TextEdit&, const TextEdit&) = default;
};

/// Returns whether two edits change the same bytes, or insert at the same place.
bool collide(const TextEdit& a, const TextEdit& b);

/// Applies edits that do not collide, except insertions at one place: those follow each other in the given order.
std::string apply_edits(std::string_view text, std::vector<TextEdit> edits);

}  // namespace planner::text
