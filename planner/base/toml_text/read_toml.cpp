// Stages: a check for valid UTF-8; the notation pass; a scan for what is too large or too deep for toml++; toml++.
// toml++ stops at its first error. After a duplicate, or an error in a one-line zone or in a value of one line, it is
// clear where the statement ends, so it is blanked and toml++ starts again. After any other error it reads only the
// text before it.
#include "planner/base/toml_text/read_toml.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <optional>
#include <utility>
#include <vector>

#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/toml_text/syntax_hints.hpp"
#include "planner/base/toml_text/token_scan.hpp"
#include "planner/base/toml_text/toml_parser.hpp"

namespace planner::toml_text {
namespace {

constexpr int kDeepest = 100;  // toml++ and later stages recurse as deep as tables and lists are nested
constexpr std::size_t kMostMistakes = 100;
constexpr std::size_t kMostBytesAgain = std::size_t{4} << 20U;  // that are read again to find further mistakes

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
  const std::string message = fmt::format("this file is not UTF-8: byte {} of line {} is 0x{:02X}",
                                          at - text.substr(0, at).rfind('\n'), text::line_of(text, at), byte);
  return text::syntax_finding(text, file, {at, 1, message, "save it as UTF-8"});
}

// Scans until the text has too many values or is nested too deep, or else to its end. Comments count as values.
TokenScan scan_to_limit(const Notation& notation) {
  TokenScan scan = scan_before(notation.toml, 0);
  scan.values = notation.comments.size();
  while (scan.at < scan.text.size() && scan.values <= text::kMostTomlValues && scan.depth <= kDeepest) scan_next(scan);
  return scan;
}

text::Mistake too_deep(const TokenScan& scan) {
  return {scan.token.begin, 1,
          scan.key_parts > kDeepest ? fmt::format("this name has more than {} parts", kDeepest)
                                    : fmt::format("tables and lists are nested more than {} deep here", kDeepest),
          ""};
}

// All lines keep their numbers.
void blank(std::string& toml, const ByteRange& stretch) {
  for (std::size_t i = stretch.begin; i < stretch.end; ++i)
    if (toml[i] != '\n') toml[i] = ' ';
}

// Blanks the statement that the scan is in, and for a header also the keys below it.
void blank_statement(std::string& toml, TokenScan scan) {
  const std::size_t begin = scan.statement;
  const bool header = !scan.header_end.empty();
  const auto ended = [&] { return scan.statement != begin && (!header || !scan.header_end.empty()); };
  while (scan.at < toml.size() && !ended()) scan_next(scan);
  blank(toml, {begin, ended() ? scan.statement : toml.size()});
}

// Blanks the key of an inline table that the scan is at, with its value and the comma before it.
void blank_pair(std::string& toml, TokenScan scan) {
  const std::size_t comma = toml.rfind(',', scan.last == Token::dot ? scan.key.begin : scan.at);
  const std::size_t level = scan.open.size();
  const auto ended = [&] { return scan.open.size() <= level && std::strchr(",]}#\n", toml[scan.at]) != nullptr; };
  while (scan.at < toml.size() && !ended()) scan_next(scan);
  blank(toml, {comma, scan.at});
}

/// Returns true if the scan is in the value of a statement that has only this line.
bool is_in_value_of_one_line(TokenScan scan) {
  const std::size_t begin = scan.statement, end = std::min(scan.text.find('\n', begin), scan.text.size());
  if (!scan.header_end.empty() || scan.text.substr(begin, scan.at - begin).find('=') == std::string_view::npos)
    return false;
  while (scan.at < end) scan_next(scan);
  const std::string_view last = text_in(scan, scan.token);
  const bool is_open_string =
      (last.starts_with('"') || last.starts_with('\'')) && !string_extent(scan.text, scan.token.begin).closed;
  return scan.at == end && scan.open.empty() && !is_open_string && !last.ends_with('\\') &&
         (scan.last == Token::value || scan.last == Token::closing);
}

/// Returns true for a line such as `workers: 3`, which is YAML.
bool is_pair_with_colon(const TokenScan& scan) {
  const std::string_view rest = scan.text.substr(scan.at, scan.text.find('\n', scan.at) - scan.at);
  return scan.open.empty() && scan.header_end.empty() && scan.last == Token::name && rest.starts_with(':') &&
         rest.find_first_of("[{|>\"'") == std::string_view::npos &&
         rest.find_first_not_of(": \t\r") != std::string_view::npos;
}

struct Parsed {
  toml::table table;
  std::vector<text::Finding> findings;
  bool stopped = false;  // a mistake ended the reading
};

struct ParseError {
  std::size_t at = 0;
  std::string description;
};

/// Returns the offset of the letter in the first \e or \x of a string in double quotes.
std::optional<std::size_t> first_new_escape(std::string_view toml, ByteRange string) {
  for (std::size_t at = string.begin; at + 1 < string.end; ++at) {
    if (toml[at] != '\\') continue;
    ++at;
    if (toml[at] == 'e' || toml[at] == 'x') return at;
  }
  return std::nullopt;
}

/// The switch of toml++ for TOML 1.1 allows more than we want: + and letters beyond ASCII in a name without quotes,
/// and hexadecimal fractions, which that standard does not, and the escapes \e and \x, which would silently change a
/// path such as "C:\etc".
std::optional<ParseError> first_unwanted_form(std::string_view toml) {
  const auto may_be_one = [](char c) { return c == '+' || c == '\\' || static_cast<unsigned char>(c) > 0x7F; };
  if (std::ranges::none_of(toml, may_be_one) && toml.find("0x") == std::string_view::npos &&
      toml.find("0X") == std::string_view::npos)
    return std::nullopt;
  for (TokenScan scan = scan_before(toml, 0); scan.at < toml.size();) {
    const std::size_t begin = scan.at;
    scan_next(scan);
    if (scan.token.begin != begin || scan.token.end <= begin) continue;  // It was a blank or a comment.
    const char first = toml[begin];
    if (const auto at = first == '"' ? first_new_escape(toml, scan.token) : std::nullopt)
      return ParseError{*at, "unknown escape sequence"};
    const std::string_view token = text_in(scan, scan.token);
    if (scan.last == Token::value && first != '"' && first != '\'' &&
        token.find_first_of("xX") != std::string_view::npos && token.find_first_of("pP") != std::string_view::npos)
      return ParseError{begin, ""};
    if (scan.last == Token::name && !is_bare_key(first) && first != '"' && first != '\'') return ParseError{begin, ""};
  }
  return std::nullopt;
}

/// Sets `table` if there is no error.
std::optional<ParseError> first_error(std::string_view toml, std::string_view mark, toml::table& table) {
  std::optional<ParseError> unwanted = first_unwanted_form(toml);
  try {
    table = toml::parse(toml, mark);
  } catch (const toml::parse_error& error) {
    const std::size_t at = offset_of(toml, error.source().begin);
    if (!unwanted || at <= unwanted->at) return ParseError{at, std::string(error.description())};
  }
  return unwanted;
}

Parsed parse_around_mistakes(Notation& notation, std::string_view file, std::string_view mark) {
  std::string& toml = notation.toml;
  Parsed parsed;
  for (std::size_t bytes_again = 0; !parsed.stopped;) {
    const std::optional<ParseError> error = first_error(toml, mark, parsed.table);
    if (!error) return parsed;
    const bool duplicate = is_redefinition(error->description);
    const text::Mistake mistake = duplicate ? explain_redefinition(notation, error->at, error->description)
                                            : explain_syntax_error(notation, error->at, error->description);
    parsed.findings.push_back(text::syntax_finding(toml, file, mistake));
    parsed.findings.back().names_cause = true;
    const bool zone = std::ranges::binary_search(notation.zone_lines, parsed.findings.back().where.line);
    const TokenScan scan = scan_before(toml, mistake.at);
    const bool has_clear_end = duplicate || zone || is_in_value_of_one_line(scan) || is_pair_with_colon(scan);
    bytes_again += error->at;
    parsed.stopped = !has_clear_end || parsed.findings.size() == kMostMistakes || bytes_again > kMostBytesAgain;
    if (parsed.stopped)
      toml.resize(scan.statement);
    else if (duplicate && !scan.open.empty())
      blank_pair(toml, scan);
    else
      blank_statement(toml, scan);
  }
  parsed.table = parse_toml(toml).value_or(toml::table());
  return parsed;
}

// Skips lines that the notation pass has already reported.
void add_findings(std::vector<text::Finding>& findings, std::vector<text::Finding> more) {
  std::vector<int> reported;
  for (const text::Finding& finding : findings) reported.push_back(finding.where.line);
  for (text::Finding& finding : more)
    if (!std::ranges::binary_search(reported, finding.where.line)) findings.push_back(std::move(finding));
  std::ranges::stable_sort(findings, {}, &text::Finding::where);
}

}  // namespace

TomlReading read_toml(std::string_view text, std::string_view file, std::string_view mark) {
  if (text.size() > text::kLargestSpec)
    return too_large(
        file, {}, fmt::format("the spec has {} bytes, at most {} MiB are read", text.size(), text::kLargestSpec >> 20));
  TomlReading reading;
  if (const std::optional<std::size_t> at = text::first_byte_not_utf8(text)) {
    reading.findings.push_back(not_utf8(text, file, *at));
    reading.complete = false;
    return reading;
  }
  Notation notation = rewrite_notation(text, file);
  const TokenScan limit = scan_to_limit(notation);
  const bool too_many = limit.values > text::kMostTomlValues;
  std::optional<text::Finding> excess;
  if (too_many || limit.depth > kDeepest) {
    excess = text::syntax_finding(notation.toml, file, too_deep(limit));
    notation.toml.resize(limit.statement);
  }
  Parsed parsed = parse_around_mistakes(notation, file, mark);
  if (too_many && !parsed.stopped)
    return too_large(file, {excess->where.line, 1, 1},
                     fmt::format("the spec has more than {} values, tables and comments: that many are not read",
                                 text::kMostTomlValues));
  if (excess && !parsed.stopped) parsed.findings.push_back(std::move(*excess));
  if (const std::optional<text::Mistake> mistake = overlooked_redefinition(notation, parsed.table))
    parsed.findings.push_back(text::syntax_finding(notation.toml, file, *mistake));
  reading.table = std::move(parsed.table);
  reading.findings = std::move(notation.findings);
  reading.comments = std::move(notation.comments);
  add_findings(reading.findings, std::move(parsed.findings));
  reading.complete = reading.findings.empty();
  return reading;
}

}  // namespace planner::toml_text
