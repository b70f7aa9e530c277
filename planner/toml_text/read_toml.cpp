// Stages: check for valid UTF-8; notation pass; our own grammar check, which reports every mistake that we can
// describe; toml++, which gets only what passed. Statements with mistakes are blanked line by line, so that all values
// keep their positions.
#include "planner/toml_text/read_toml.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/text/size_limits.hpp"
#include "planner/text/text_position.hpp"
#include "planner/toml_text/check_toml.hpp"

namespace planner::toml_text {
namespace {

TomlReading too_large(std::string_view file, text::SourceRange where, std::string message) {
  TomlReading reading;
  reading.findings.push_back({.rule = "too-large",
                              .message = std::move(message),
                              .file = std::string(file),
                              .where = where,
                              .help = "write counts (workers = 1000) instead of single nodes"});
  reading.complete = false;
  return reading;
}

text::Finding not_utf8(std::string_view text, std::string_view file, std::size_t at) {
  const auto byte = static_cast<unsigned char>(text[at]);
  const bool wide = text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF");
  const std::string message = wide ? "this file is UTF-16; a spec is UTF-8"
                                   : fmt::format("this file is not UTF-8: byte {} of line {} is 0x{:02X}",
                                                 at - text.substr(0, at).rfind('\n'), text::line_of(text, at), byte);
  return text::syntax_finding(text, file, {at, 1, message, "save it as UTF-8"});
}

void blank(std::string& toml, const Stretch& stretch) {
  for (std::size_t i = stretch.begin; i < stretch.end; ++i)
    if (toml[i] != '\n') toml[i] = ' ';
}

// Skips lines that the notation pass has already reported.
void add_mistakes(std::vector<text::Finding>& findings, const std::vector<text::Mistake>& mistakes,
                  std::string_view toml, std::string_view file) {
  std::vector<int> reported;
  for (const text::Finding& finding : findings) reported.push_back(finding.where.line);
  for (const text::Mistake& mistake : mistakes) {
    text::Finding finding = text::syntax_finding(toml, file, mistake);
    if (!std::binary_search(reported.begin(), reported.end(), finding.where.line))
      findings.push_back(std::move(finding));
  }
  std::stable_sort(findings.begin(), findings.end(),
                   [](const text::Finding& a, const text::Finding& b) { return a.where < b.where; });
}

// If toml++ refuses a text that passed our check, only the line is reported, and the table is empty. The tests search
// for such differences.
void parse(TomlReading& reading, std::string_view toml, std::string_view file) {
  try {
    reading.table = toml::parse(toml, std::string_view());
  } catch (const toml::parse_error& error) {
    const int line = static_cast<int>(error.source().begin.line);
    reading.findings.push_back({"invalid-syntax",
                                text::Severity::error,
                                "this is not TOML, or more than swarmplan reads of it",
                                std::string(file),
                                {std::max(1, line), 1, 1},
                                "",
                                ""});
    reading.complete = false;
  }
}

}  // namespace

TomlReading read_toml(std::string_view text, std::string_view file) {
  if (text.size() > text::kLargestSpec)
    return too_large(
        file, {}, fmt::format("the spec has {} MiB, at most {} are read", text.size() >> 20, text::kLargestSpec >> 20));
  TomlReading reading;
  if (const std::optional<std::size_t> at = text::first_byte_not_utf8(text)) {
    reading.findings.push_back(not_utf8(text, file, *at));
    reading.complete = false;
    return reading;
  }
  Notation notation = rewrite_notation(text, file);
  const TomlCheck check = check_toml(notation);
  if (check.too_large)
    return too_large(file, {text::line_of(notation.toml, *check.too_large), 1, 1},
                     fmt::format("the spec has more than {} values, tables and comments: that many are not read",
                                 text::kMostTomlValues));
  reading.findings = std::move(notation.findings);
  reading.comments = std::move(notation.comments);
  add_mistakes(reading.findings, check.mistakes, notation.toml, file);
  reading.complete = reading.findings.empty();
  notation.toml.resize(check.readable);
  for (const Stretch& stretch : check.unreadable) blank(notation.toml, stretch);
  parse(reading, notation.toml, file);
  return reading;
}

}  // namespace planner::toml_text
