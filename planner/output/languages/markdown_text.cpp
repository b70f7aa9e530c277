#include "planner/output/languages/markdown_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/base/text/visible_text.hpp"

namespace planner {
inline namespace languages {
namespace {

std::size_t longest_ticks(std::string_view text) {
  std::size_t run = 0, longest = 0;
  for (const char c : text) {
    run = c == '`' ? run + 1 : 0;
    longest = std::max(longest, run);
  }
  return longest;
}

}  // namespace

std::string MarkdownLanguage::quote(std::string_view text) {
  constexpr std::string_view special = "\\`*_{}[]<>|#~&!";
  std::string result;
  for (const char c : text::visible_text(text)) {
    if (special.find(c) != std::string_view::npos) result += '\\';
    result += c;
  }
  return result;
}

Markdown MarkdownLanguage::code(std::string_view text) {
  const std::string fence(longest_ticks(text) + 1, '`');
  const std::string pad = fence.size() > 1 ? " " : "";
  return Markdown::unchecked(fence + pad + text::visible_text(text) + pad + fence);
}

Markdown MarkdownLanguage::fenced(const Markdown& kind, std::string_view lines, int indent) {
  const std::string margin = fmt::format("{:{}}", "", indent);
  const std::string fence = margin + std::string(std::max<std::size_t>(3, longest_ticks(lines) + 1), '`');
  std::string block = fence + kind.text() + "\n";
  while (!lines.empty()) {
    const std::string_view line = lines.substr(0, lines.find('\n'));
    block += margin + text::visible_text(line) + "\n";
    lines.remove_prefix(std::min(line.size() + 1, lines.size()));
  }
  return Markdown::unchecked(block + fence + "\n");
}

Markdown markdown_commands(const Shell& commands, int depth) {
  return MarkdownLanguage::fenced("sh", commands, 3 * depth);
}

Markdown markdown_sentence(std::string_view text) {
  if (std::ranges::count(text, '`') % 2 != 0) return Markdown::of(text);
  Markdown result;
  for (bool code = false;; code = !code) {
    const std::size_t tick = text.find('`');
    const std::string_view part = text.substr(0, tick);
    result += code ? markdown_code(part) : Markdown::of(part);
    if (tick == std::string_view::npos) return result;
    text.remove_prefix(tick + 1);
  }
}

}  // namespace languages
}  // namespace planner
