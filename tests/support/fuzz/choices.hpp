#pragma once
// Any bytes as a row of choices. A fuzzer that changes a byte changes a choice, not the syntax, so its inputs get past
// the readers.
#include <map>
#include <span>
#include <string>
#include <string_view>

namespace planner::test {

/// Patterns by name, for `Choices::fill`.
using Grammar = std::map<std::string, std::string, std::less<>>;

/// Takes a byte for each choice. When none are left, the first is chosen.
class Choices {
 public:
  explicit Choices(std::string_view bytes) : bytes_(bytes) {}

  std::size_t below(std::size_t limit);
  std::string of(std::span<const std::string_view> words) { return std::string(words[below(words.size())]); }
  bool ended() const { return bytes_.empty(); }

  /// Returns the pattern with one of a, b, c in place of each `<a|b|c>`, which may be nested. A choice that is a name
  /// in the grammar becomes that pattern.
  std::string fill(std::string_view pattern, const Grammar& grammar = {});

 private:
  std::string_view bytes_;
};

}  // namespace planner::test
