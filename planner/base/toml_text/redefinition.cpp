// toml++ does not say where the first declaration is. To find it, toml++ reads the text before the duplicate, and the
// parts of the duplicate's key are looked up in the result.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <vector>

#include "planner/base/text/text_position.hpp"
#include "planner/base/text/wording.hpp"
#include "planner/base/toml_text/print_toml.hpp"
#include "planner/base/toml_text/syntax_hints.hpp"
#include "planner/base/toml_text/token_scan.hpp"

namespace planner::toml_text {
namespace {

// A key that stands in for the duplicate, and so marks the table that the duplicate is in.
constexpr std::string_view kMarkerKey = "\tthe duplicate\t";

struct NamedTable {
  const toml::table* table = nullptr;
  std::string path;  // "us.west", without the entries of lists
};

struct Earlier {
  const toml::key* key = nullptr;
  const toml::node* node = nullptr;
  std::string parent;  // the path of its table
  std::string path;
  ByteRange part;  // of the duplicate's key
};

std::string joined_path(const std::string& parent, std::string_view name) {
  return parent + (parent.empty() ? "" : ".") + std::string(toml_key(text::shortened(name)).text());
}

// Returns the table that a longer header continues in: the node itself, or the last entry of a [[list]].
const toml::table* open_table(const toml::node& node) {
  const toml::array* list = node.as_array();
  const toml::table* table = list != nullptr && !list->empty() ? list->back().as_table() : node.as_table();
  return table != nullptr && !table->is_inline() ? table : nullptr;
}

NamedTable marked_table(const toml::node& node, const std::string& path) {
  if (const toml::array* list = node.as_array()) return list->empty() ? NamedTable{} : marked_table(list->back(), path);
  const toml::table* table = node.as_table();
  if (table == nullptr || table->contains(kMarkerKey)) return {table, path};
  for (const auto& [key, value] : *table)
    if (NamedTable found = marked_table(value, joined_path(path, key)); found.table != nullptr) return found;
  return {};
}

std::string text_with_marker(const TokenScan& scan) {
  std::string toml = fmt::format("{}'{}' = 0", scan.text.substr(0, scan.key.begin), kMarkerKey);
  for (auto it = scan.open.rbegin(); it != scan.open.rend(); ++it) toml += scan.text[it->at] == '[' ? ']' : '}';
  return toml;
}

// Follows the parts of the last key to the one that cannot go on, or that toml++ stopped at.
Earlier find_earlier(const TokenScan& scan, NamedTable in, std::size_t at) {
  const std::string_view key = text_in(scan, scan.key);
  const std::optional<toml::table> parts = parse_toml(fmt::format("{} = 0", key));
  Earlier earlier;
  for (const toml::table* rest = parts ? &*parts : nullptr; rest != nullptr && in.table != nullptr;) {
    const toml::key& name = rest->cbegin()->first;
    const auto found = in.table->find(name);
    if (found == in.table->cend()) break;
    const ByteRange part{scan.key.begin + offset_of(key, name.source().begin),
                       scan.key.begin + offset_of(key, name.source().end)};
    earlier = {&found->first, &found->second, in.path, joined_path(in.path, name), part};
    if (part.begin == at) break;
    in = {open_table(found->second), earlier.path};
    rest = rest->cbegin()->second.as_table();
  }
  return earlier;
}

// Returns the line of a key with dots that went through a table before its header on line `header`, or 0. A header
// begins before its names, and a table that is only part of a longer header has a name on the same line.
toml::source_index dotted_line(const toml::table& table, toml::source_index header) {
  for (const auto& [key, value] : table) {
    const toml::source_position begin = value.source().begin;
    if (begin.line >= header || begin.line != key.source().begin.line) continue;
    if (key.source().begin <= begin) return begin.line;
    const toml::table* inner = value.as_table();
    const auto on_same_line = [&](const auto& child) { return child.first.source().begin.line == begin.line; };
    if (inner == nullptr || std::none_of(inner->cbegin(), inner->cend(), on_same_line)) continue;
    if (const toml::source_index line = dotted_line(*inner, header); line != 0) return line;
  }
  return 0;
}

text::Mistake mistake_at(const ByteRange& where, std::string message, std::string help = "") {
  return {where.begin, where.end - where.begin, std::move(message), std::move(help)};
}

text::Mistake header_twice(const ByteRange& where, std::string_view path, toml::source_index line, bool dots) {
  return mistake_at(
      where, fmt::format("{} is declared twice: first on line {}{}", path, line, dots ? ", by a key with dots" : ""),
      fmt::format("move the keys below this header up to line {}", line));
}

std::string closed_message(const Notation& notation, const Earlier& it) {
  const int line = static_cast<int>(it.node->source().begin.line);
  if (it.node->is_value())
    return fmt::format("{} is a plain value since line {}, so it cannot contain anything", it.path, line);
  if (it.node->is_array())
    return fmt::format("{0} was closed on line {1} by [ … ]: add the entries there, or write each as [[{0}]]", it.path,
                       line);
  return fmt::format("{0} was closed on line {1}{2}: add the keys there, or write it as [{0}] only", it.path, line,
                     std::ranges::binary_search(notation.zone_lines, line) ? ", a one-line zone" : " by { … }");
}

text::Mistake header_mistake(const Notation& notation, const TokenScan& scan, const Earlier& it) {
  const toml::source_index line = it.node->source().begin.line;
  if (open_table(*it.node) == nullptr) return mistake_at(scan.key, closed_message(notation, it));
  if (it.node->is_array())
    return mistake_at(scan.key, fmt::format("{0} is a list since line {1}, where [[{0}]] began it", it.path, line),
                      fmt::format("write [[{}]] here too", it.path));
  if (scan.header_end == "]]")
    return mistake_at(
        scan.key, fmt::format("{} is a table since line {}, not a list", it.path, line),
        fmt::format("write [[{0}]] in both places for a list, or give its keys once under [{0}]", it.path));
  text::Mistake twice = header_twice(scan.key, it.path, line, it.key->source().begin == it.node->source().begin);
  // Zones of different regions often have the same name, and moving the keys would lose one of them.
  const toml::table& first = *open_table(*it.node);
  if (it.path.find('.') == std::string::npos && (first.contains("managers") || first.contains("workers")))
    twice.help += fmt::format(". If they are two locations, write the whole name of each, as in [eu.west.{}]", it.path);
  return twice;
}

text::Mistake key_mistake(const Notation& notation, const TokenScan& scan, const Earlier& it) {
  const int line = static_cast<int>(it.node->source().begin.line);
  const std::string_view name = text_in(scan, it.part);
  if (it.part.end != scan.key.end) {
    if (open_table(*it.node) == nullptr) return mistake_at(it.part, closed_message(notation, it));
    return mistake_at(it.part, fmt::format("{} has a header of its own on line {}", it.path, line),
                      "write the rest of this key below that header");
  }
  if (line == text::line_of(scan.text, it.part.begin))
    return mistake_at(it.part,
                      fmt::format("{} is given twice on this line: at columns {} and {}", name,
                                  it.key->source().begin.column, text::column_of(scan.text, it.part.begin)),
                      "keep one of them");
  if (it.node->is_table())
    return mistake_at(it.part, fmt::format("{} is declared twice: first on line {}", it.path, line),
                      "keep one of them, or give this one a name of its own");
  return mistake_at(
      it.part,
      fmt::format("{} is given twice{}{}: first on line {}", name, it.parent.empty() ? "" : " in ", it.parent, line),
      "keep one of them");
}

// Scans up to the end of the key that begins at or before `at`.
TokenScan scan_key(std::string_view toml, std::size_t at) {
  TokenScan scan = scan_before(toml, at);
  while (scan.at < toml.size() && expects_name(scan)) scan_next(scan);
  return scan;
}

std::optional<text::Mistake> overlooked_in(std::string_view toml, const toml::node& node) {
  if (open_table(node) == nullptr) return std::nullopt;
  if (const toml::array* list = node.as_array()) {
    for (const toml::node& entry : *list)
      if (std::optional<text::Mistake> it = overlooked_in(toml, entry)) return it;
    return std::nullopt;
  }
  for (const auto& [key, value] : *node.as_table()) {
    const toml::source_position header = value.source().begin;
    const bool late_header = value.is_table() && key.source().begin.line < header.line;
    if (const toml::source_index line = late_header ? dotted_line(*value.as_table(), header.line) : 0; line != 0) {
      const TokenScan scan = scan_key(toml, offset_of(toml, header));
      return header_twice(scan.key, text_in(scan, scan.key), line, true);
    }
    if (std::optional<text::Mistake> it = overlooked_in(toml, value)) return it;
  }
  return std::nullopt;
}

}  // namespace

bool is_redefinition(std::string_view description) {
  return description.starts_with("Error while parsing table header: cannot ") ||
         description.starts_with("Error while parsing key-value pair: cannot ");
}

text::Mistake explain_redefinition(const Notation& notation, std::size_t at, std::string_view description) {
  const std::string_view toml = notation.toml;
  const bool header = description.starts_with("Error while parsing table header");
  // For some headers toml++ points at the start of the next line.
  if (header && !parse_toml(toml.substr(0, at))) at = scan_before(toml, at - 1).statement;
  const TokenScan scan = scan_key(toml, at);
  if (const std::optional<toml::table> before =
          parse_toml(header ? std::string(toml.substr(0, scan.statement)) : text_with_marker(scan))) {
    const Earlier it = find_earlier(scan, header ? NamedTable{&*before, ""} : marked_table(*before, ""), at);
    if (it.node != nullptr) return header ? header_mistake(notation, scan, it) : key_mistake(notation, scan, it);
  }
  return mistake_at(scan.key, fmt::format("{} is declared twice", text_in(scan, scan.key)), "keep one of them");
}

std::optional<text::Mistake> overlooked_redefinition(const Notation& notation, const toml::table& document) {
  return overlooked_in(notation.toml, document);
}

}  // namespace planner::toml_text
