#include "planner/base/toml_text/print_toml.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/visible_text.hpp"
#include "planner/base/toml_text/character.hpp"

namespace planner::toml_text {

std::string TomlLanguage::quote(std::string_view text) {
  std::string result = "\"";
  for (std::size_t at = 0; at < text.size();) {
    const char c = text[at];
    const std::size_t bytes = character_bytes(text, at);
    const bool broken = bytes == 1 && static_cast<unsigned char>(c) >= 0x80;
    if (broken)
      result += "\\uFFFD";
    else if (c == '"' || c == '\\')
      result += {'\\', c};
    else if (is_control(c))
      result += fmt::format("\\u{:04X}", static_cast<unsigned char>(c));
    else
      result += text.substr(at, bytes);
    at += bytes;
  }
  return result + '"';
}

Toml TomlLanguage::key(std::string_view key) {
  return !key.empty() && std::ranges::all_of(key, is_bare_key) ? Toml::unchecked(std::string(key)) : Toml::of(key);
}

Toml TomlLanguage::comment(std::string_view text) { return Toml::unchecked("# " + text::visible_text(text) + "\n"); }

}  // namespace planner::toml_text
