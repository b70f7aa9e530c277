#include "planner/emit/markdown_text.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "planner/text/visible_text.hpp"
#include "planner/text/wording.hpp"

namespace planner::emit {
namespace {

Markdown list_indent(int depth) { return Markdown("{:{}}", "", 3 * depth); }

std::size_t longest_ticks(std::string_view text) {
  std::size_t run = 0, longest = 0;
  for (const char c : text) {
    run = c == '`' ? run + 1 : 0;
    longest = std::max(longest, run);
  }
  return longest;
}

Markdown print(const report::Paragraph& paragraph) {
  Markdown line = list_indent(paragraph.depth);
  if (!paragraph.marker.empty()) line += Markdown("{} ", paragraph.marker);
  if (!paragraph.lead.empty()) line += "**" + Markdown::of(paragraph.lead) + "**";
  if (!paragraph.lead.empty() && !paragraph.text.empty()) line += " ";
  return line + markdown_sentence(paragraph.text) + "\n";
}

Markdown print(const report::Command& command) {
  return MarkdownLanguage::fenced("sh", text::visible_text(command.text), 3 * command.depth);
}

Markdown print(const report::Names& names) {
  Markdown line = Markdown("{}- {}:", list_indent(names.depth), Markdown::of(names.label));
  for (const std::string& name : names.names) line += " " + markdown_code(name);
  return line + "\n";
}

Markdown print(const report::Table& table) {
  Markdown text;
  const auto row = [&](const std::vector<std::string>& cells) {
    text += "|";
    for (const std::string& cell : cells) text += " " + Markdown::of(cell) + " |";
    text += "\n";
  };
  row(table.head);
  text += "|";
  for (std::size_t i = 0; i < table.head.size(); ++i) text += " --- |";
  text += "\n";
  for (const std::vector<std::string>& cells : table.rows) row(cells);
  if (table.left_out > 0) text += Markdown("\nand {} more: `report --format json`\n", table.left_out);
  return text;
}

Markdown print(const report::FindingList& list) {
  Markdown text;
  for (const text::Finding& finding : list.findings)
    text +=
        Markdown("- {} {}: {}\n", finding.severity == text::Severity::info ? "hint" : text::name_of(finding.severity),
                 markdown_code(finding.rule), Markdown::of(finding.message));
  if (list.findings.size() < list.all)
    text += Markdown("- all {}: {}\n", text::counted(static_cast<int>(list.all), "finding"),
                     markdown_code("swarmplan lint " + list.file));
  return text;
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

Markdown markdown_block(const report::Block& block) {
  return std::visit([](const auto& each) { return print(each); }, block);
}

}  // namespace planner::emit
