#include "planner/output/recipes/traefik_flags.hpp"

#include <algorithm>

#include "planner/base/text/ascii.hpp"

namespace planner::recipes {
namespace {

/// Removes the first word and its dot.
std::string_view take_word(std::string_view& words) {
  const std::string_view word = words.substr(0, words.find('.'));
  words.remove_prefix(std::min(word.size() + 1, words.size()));
  return word;
}

}  // namespace

std::string TraefikFlag::text() const { return "--" + name + "=" + value; }

bool TraefikFlag::is(std::string_view other) const { return text::same_word(name, other); }

bool TraefikFlag::is_under(std::string_view pattern) const {
  std::string_view rest = name;
  while (!pattern.empty()) {
    const std::string_view wanted = take_word(pattern), word = take_word(rest);
    if (word.empty() || (wanted != "*" && !text::same_word(wanted, word))) return false;
  }
  return true;
}

std::string TraefikFlag::subject() const {
  std::string_view rest = name;
  take_word(rest);
  return std::string(take_word(rest));
}

std::vector<TraefikFlag> traefik_flags_in(const std::vector<std::string>& words) {
  std::vector<TraefikFlag> flags;
  for (const std::string& word : words) {
    const std::size_t equals = word.find('=');
    if (word.starts_with("--") && equals != std::string::npos)
      flags.push_back({word.substr(2, equals - 2), word.substr(equals + 1)});
    else if (word.starts_with("--"))
      flags.push_back({word.substr(2), "true"});
    else if (!flags.empty())
      flags.back().value = word;
  }
  return flags;
}

}  // namespace planner::recipes
