// Why double quotes and not yaml-cpp's emitter: it prints yes, 1.10, 012, 22:22:22 and 2024-01-01 without quotes, which
// YAML 1.1 reads as a boolean, numbers and a date. Our pattern for text without quotes is narrow: it begins with a
// letter or slash, so it is no number, date or indicator, and it contains no space and no "#".
#include "planner/base/yaml/print_yaml.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>

#include "planner/base/text/ascii.hpp"
#include "planner/base/text/utf8.hpp"
#include "planner/base/yaml/yaml_scalar.hpp"

namespace planner::yaml {
namespace {

constexpr std::size_t kLongestKey = 1000;  // YAML requires "? " before a key of more than 1024 characters

/// For each byte, whether a text without quotes may hold it.
constexpr std::array<bool, 256> kIsPlain = [] {
  std::array<bool, 256> plain{};
  for (char c = ' '; c <= '~'; ++c)
    plain[static_cast<unsigned char>(c)] =
        text::is_ascii_alnum(c) || std::string_view("_./:-").find(c) != std::string_view::npos;
  return plain;
}();

bool is_plain(std::string_view text) {
  static constexpr std::array<std::string_view, 13> kWords = {"y",     "n",    "yes",  "no",  "on",  "off",      "true",
                                                              "false", "null", "none", "nan", "inf", "undefined"};
  if (text.empty() || text.size() > 200 || text.back() == ':') return false;
  const bool letter = text::is_ascii_alnum(text[0]) && !text::is_digit(text[0]);
  if (!letter && text[0] != '/') return false;
  if (!std::all_of(text.begin(), text.end(), [](char c) { return kIsPlain[static_cast<unsigned char>(c)]; }))
    return false;
  return std::ranges::none_of(
      kWords, [&](std::string_view word) { return word.size() == text.size() && text::same_word(word, text); });
}

/// Escapes control characters, line breaks of any YAML version, and characters that are invisible or change the text
/// direction.
bool needs_escape(char32_t code) {
  if (code < 0x20) return true;
  if (code < 0x7F) return false;
  return code <= 0xA0 || code == 0xAD || code == 0x061C || (code >= 0x2000 && code <= 0x200F) ||
         (code >= 0x2028 && code <= 0x202F) || (code >= 0x205F && code <= 0x206F) || code == 0x3000 || code == 0xFEFF ||
         (code >= 0xE000 && code <= 0xF8FF) || (code & 0xFFFEU) == 0xFFFEU || code >= 0xE0000;
}

std::string escaped(char32_t code) {
  const auto value = static_cast<std::uint32_t>(code);
  if (code == '\n') return "\\n";
  if (code == '\t') return "\\t";
  if (code == '\r') return "\\r";
  if (code < 0x100) return fmt::format("\\x{:02x}", value);
  return code < 0x10000 ? fmt::format("\\u{:04x}", value) : fmt::format("\\U{:08x}", value);
}

void append_escaped(std::string_view text, std::string_view backslashed, std::string& out) {
  while (!text.empty()) {
    const auto [code, bytes, is_valid] = text::character_at(text, 0);
    if (!is_valid) {
      out += "\xEF\xBF\xBD";
    } else if (needs_escape(code)) {
      out += escaped(code);
    } else {
      if (code < 0x80 && std::ranges::count(backslashed, static_cast<char>(code)) > 0) out += '\\';
      for (const char byte : text.substr(0, bytes)) out += byte;
    }
    text.remove_prefix(bytes);
  }
}

void append_quoted(std::string_view text, std::string& out) {
  if (is_plain(text)) {
    out += text;
    return;
  }
  out += '"';
  append_escaped(text, "\"\\", out);
  out += '"';
}

bool needs_no_quotes(const YamlValue& scalar) {
  const ScalarType type = type_of(scalar);
  return type == ScalarType::integer || type == ScalarType::real || type == ScalarType::boolean;
}

/// Prints a scalar or an empty collection, which fit on the line of their key or "-", and ends that line.
void print_inline(const YamlValue& value, std::string& out) {
  if (!value.is_scalar())
    out += value.is_mapping() ? "{}" : value.is_sequence() ? "[]" : "null";
  else if (needs_no_quotes(value))
    out += value.text;
  else
    append_quoted(value.text, out);
  out += '\n';
}

void print_key(std::string_view key, std::size_t indent, std::string& out) {
  const std::size_t begin = out.size();
  append_quoted(key, out);
  if (out.size() - begin > kLongestKey) out.insert(begin, "? ").append("\n").append(indent, ' ');
  out += ':';
}

bool is_block(const YamlValue& value) { return !value.items.empty() || !value.entries.empty(); }

void print_comment(const YamlField& entry, std::size_t indent, std::string& out) {
  for (const std::string& line : entry.comment) out.append(indent, ' ') += "# " + yaml_comment(line) + "\n";
}

/// The comment of an item's first key stands above the dash.
void print_collection(const YamlValue& value, std::size_t indent, bool first_line_begun, std::string& out) {
  for (const YamlValue& item : value.items) {
    if (!first_line_begun && !item.entries.empty()) print_comment(item.entries.front(), indent, out);
    if (!std::exchange(first_line_begun, false)) out.append(indent, ' ');
    out += "- ";
    if (is_block(item))
      print_collection(item, indent + 2, true, out);
    else
      print_inline(item, out);
  }
  for (const YamlField& entry : value.entries) {
    if (!first_line_begun) print_comment(entry, indent, out);
    if (!std::exchange(first_line_begun, false)) out.append(indent, ' ');
    print_key(entry.key, indent, out);
    out += is_block(entry.value) ? '\n' : ' ';
    if (is_block(entry.value))
      print_collection(entry.value, indent + 2, false, out);
    else
      print_inline(entry.value, out);
  }
}

}  // namespace

std::string yaml_quote(std::string_view text) {
  std::string out;
  append_quoted(text, out);
  return out;
}

std::string yaml_comment(std::string_view text) {
  std::string out;
  append_escaped(text, "", out);
  return out;
}

std::string print_yaml(const YamlValue& document) {
  std::string out;
  if (is_block(document))
    print_collection(document, 0, false, out);
  else
    print_inline(document, out);
  return out;
}

}  // namespace planner::yaml
