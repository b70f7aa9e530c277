#include "tests/support/fuzz/choices.hpp"

#include <vector>

namespace planner::test {
namespace {

/// Removes `<a|b|c>` from the front of the pattern and returns a, b and c.
std::vector<std::string_view> take_alternatives(std::string_view& pattern) {
  std::vector<std::string_view> alternatives;
  std::size_t start = 1, end = 1;
  for (int depth = 1; depth > 0; ++end) {
    const char c = pattern.at(end);
    depth += (c == '<') - (c == '>');
    if (depth > 0 && (depth > 1 || c != '|')) continue;
    alternatives.push_back(pattern.substr(start, end - start));
    start = end + 1;
  }
  pattern.remove_prefix(end);
  return alternatives;
}

}  // namespace

std::size_t Choices::below(std::size_t limit) {
  if (bytes_.empty() || limit == 1) return 0;
  const auto byte = static_cast<unsigned char>(bytes_.front());
  bytes_.remove_prefix(1);
  return byte % limit;
}

std::string Choices::fill(std::string_view pattern, const Grammar& grammar) {
  std::string text;
  for (std::size_t open = pattern.find('<'); open != std::string_view::npos; open = pattern.find('<')) {
    text += pattern.substr(0, open);
    pattern.remove_prefix(open);
    const std::string chosen = of(take_alternatives(pattern));
    const auto named = grammar.find(chosen);
    text += fill(named == grammar.end() ? chosen : named->second, grammar);
  }
  return text += pattern;
}

}  // namespace planner::test
