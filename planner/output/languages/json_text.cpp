#include "planner/output/languages/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "planner/base/text/visible_text.hpp"

namespace planner {
inline namespace languages {
namespace {

/// "<U+202E>", as a terminal shows a hidden character, in the words of JSON: "\u202e". Two units above U+FFFF.
std::string json_escape(std::string_view shown) {
  const unsigned long code = std::stoul(std::string(shown.substr(3)), nullptr, 16);
  if (code < 0x10000) return fmt::format("\\u{:04x}", code);
  return fmt::format("\\u{:04x}\\u{:04x}", 0xD800 + ((code - 0x10000) >> 10), 0xDC00 + ((code - 0x10000) & 0x3FF));
}

}  // namespace

Json json_object_for(std::size_t keys) {
  Json object = Json::object();
  object.get_ref<Json::object_t&>().reserve(keys);
  return object;
}

std::string JsonLanguage::quote(std::string_view text) {
  // A JSON value for each of 100,000 host names would be slow.
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  return std::ranges::all_of(text, is_plain) ? '"' + std::string(text) + '"' : value(text, -1).text();
}

JsonText JsonLanguage::value(const Json& value, int indent) {
  const std::string json = value.dump(indent, ' ', false, Json::error_handler_t::replace);
  const auto beyond_ascii = [](char c) { return static_cast<unsigned char>(c) >= 0x7F; };
  std::string text;
  for (std::size_t at = 0; at < json.size();) {
    const auto next = std::find_if(json.begin() + static_cast<std::ptrdiff_t>(at), json.end(), beyond_ascii);
    text.append(json.begin() + static_cast<std::ptrdiff_t>(at), next);
    at = static_cast<std::size_t>(next - json.begin());
    if (next == json.end()) break;
    const text::VisibleCharacter character = text::visible_character(json, at);
    text += character.text.starts_with("<U+") ? json_escape(character.text) : character.text;
    at += character.bytes;
  }
  return JsonText::unchecked(std::move(text));
}

}  // namespace languages
}  // namespace planner
