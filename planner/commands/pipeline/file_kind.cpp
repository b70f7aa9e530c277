// JSON begins with { or a list of objects, which TOML never does. A JSON object with services is a stack file, since
// JSON is valid YAML. The first statement separates TOML from YAML: TOML begins with a header or KEY = VALUE; YAML with
// KEY: and a space or line end, or with %, --- or ?. Comments look alike in both.
#include "planner/commands/pipeline/file_kind.hpp"

#include <algorithm>

#include "planner/base/text/byte_order_mark.hpp"

namespace planner::pipeline {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

std::string_view without_blanks_in_front(std::string_view text) {
  return text.substr(std::min(text.find_first_not_of(kBlanks), text.size()));
}

bool is_json(std::string_view text) {
  if (text.starts_with('{')) {
    const std::string_view inside = without_blanks_in_front(text.substr(1));
    return (inside.starts_with('"') || inside.starts_with('}')) && text.find("\"services\"") == std::string_view::npos;
  }
  if (!text.starts_with('[')) return false;
  const std::string_view inside = without_blanks_in_front(text.substr(1));
  return inside.starts_with('{') || inside.starts_with(']');
}

/// The first line that is not blank, a comment or the start of a YAML document.
std::string_view first_statement(std::string_view text) {
  while (!(text = without_blanks_in_front(text)).empty()) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    if (!line.starts_with('#') && line != "---") return line;
    text.remove_prefix(line.size());
  }
  return {};
}

bool is_yaml(std::string_view line) {
  if (line.starts_with('%') || line.starts_with("---") || line.starts_with("? ") || line.starts_with('{')) return true;
  const std::size_t colon = line.find(':');
  const bool ends_key = colon != std::string_view::npos &&
                        (colon + 1 == line.size() || kBlanks.find(line[colon + 1]) != std::string_view::npos);
  std::string_view key = line.substr(0, colon);
  while (!key.empty() && kBlanks.find(key.back()) != std::string_view::npos) key.remove_suffix(1);
  return ends_key && key.find_first_of("=[ \t") == std::string_view::npos;
}

}  // namespace

FileKind kind_of(std::string_view name, std::string_view text) {
  if (name.ends_with(".toml")) return FileKind::spec;
  if (name.ends_with(".yml") || name.ends_with(".yaml")) return FileKind::stack;
  if (name.ends_with(".json")) return FileKind::dump;
  text = text::without_byte_order_mark(text);
  if (is_json(without_blanks_in_front(text))) return FileKind::dump;
  const std::string_view line = first_statement(text);
  if (is_yaml(line)) return FileKind::stack;
  const bool is_toml = line.empty() || line.starts_with('[') || line.find('=') != std::string_view::npos;
  return is_toml || name == "-" || name == "<stdin>" ? FileKind::spec : FileKind::unknown;
}

}  // namespace planner::pipeline
