// The tokens before an error tell which context of a statement it is in. The first hint for that context whose pattern
// fits the text gives the message.
#include "planner/base/toml_text/syntax_hints.hpp"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <optional>
#include <string>

#include "planner/base/text/ascii.hpp"
#include "planner/base/toml_text/character.hpp"
#include "planner/base/toml_text/token_scan.hpp"
#include "planner/base/toml_text/toml_parser.hpp"
#include "planner/base/toml_text/typed_number.hpp"
#include "planner/base/toml_text/zone_header.hpp"

namespace planner::toml_text {
namespace {

// Each context has its own bit, so that one hint can serve several.
enum SyntaxContext : unsigned {
  kLineStart = 1U << 0U,
  kHeaderStart = 1U << 1U,
  kAfterHeaderName = 1U << 2U,
  kAfterHeader = 1U << 3U,
  kAfterDot = 1U << 4U,
  kAfterKey = 1U << 5U,
  kAfterEquals = 1U << 6U,
  kAfterValue = 1U << 7U,
  kBeforeItem = 1U << 8U,  // An item belongs to a list.
  kAfterItem = 1U << 9U,
  kBeforePair = 1U << 10U,  // A pair belongs to an inline table or a one-line zone.
  kAfterPair = 1U << 11U,
  kWord = 1U << 12U,    // The error is in a value without quotes.
  kEscape = 1U << 13U,  // The error is at a backslash in a string.
  kName = kLineStart | kHeaderStart | kAfterDot | kBeforePair,
};

enum class Underline { here, key, token, bracket, statement };

struct Hint {
  unsigned contexts;
  // Bars separate these fnmatch patterns. They match the word in lower case for kWord, and else the rest of the line.
  std::string_view patterns;
  std::string_view message;
  std::string_view help;
  Underline underline = Underline::here;
};

constexpr std::string_view kStartsName = "[A-Za-z0-9_\"'-]*";
constexpr std::string_view kOwnLine = "write each key on its own line";
constexpr std::string_view kNameRule = "use only A-Z a-z 0-9 _ and - in a name, or put it in quotes";
constexpr std::string_view kBackslash = R"(write \\ for a backslash, or put the text in single quotes)";

constexpr std::array kHints{
    Hint{kLineStart, "[]}]*", "{found} closes nothing", "take it out"},
    Hint{kLineStart, "[;/]*", "{found} cannot begin a line", "begin a comment with #"},
    Hint{kHeaderStart, "|]*", "this header has no name", "write a name between the brackets", Underline::statement},
    Hint{kBeforePair | kBeforeItem, ",*", "there is nothing before this comma", "take it out"},
    Hint{kAfterDot, "|[]}=]*", "a name is missing after the dot", "write the name, or take the dot out"},
    Hint{kName, "[=.]*", "a name is missing before {found}", "write the name"},
    Hint{kName, "\"\"\"*|'''*", "a name cannot be in three quotes", "write it in one pair of quotes"},
    Hint{kName, "*", "{found} cannot begin a name", kNameRule},

    Hint{kAfterHeaderName | kAfterKey, "[! -~]*", "{found} cannot be part of a name", kNameRule},
    Hint{kAfterHeaderName, "|[]#]*", "{close} is missing at the end of this header", "write {close} after the name",
         Underline::statement},
    Hint{kAfterHeaderName, kStartsName, "a name cannot contain a blank",
         "join the words with - or _, or put a dot between two names"},
    Hint{kAfterHeaderName, "*", "{found} cannot be part of a name", kNameRule},
    Hint{kAfterHeader, kStartsName, "a key follows a header", "write keys on the lines below it"},
    Hint{kAfterHeader, "*", "{found} follows a header", "write keys on the lines below it"},

    Hint{kAfterKey, "|[,}#]*", "{key} has no value", "write {key} = and a value", Underline::key},
    Hint{kAfterKey, ":*", "= is missing after {key}", "write = where YAML and JSON have a colon"},
    Hint{kAfterKey, "*", "= is missing after {key}", "write a key as name = value"},
    Hint{kAfterEquals, "=*", "there is a second =", "take one out"},
    Hint{kAfterEquals, "|[],}#]*", "{key} has no value", "write one after ="},
    Hint{kAfterEquals | kBeforeItem, "*", "{found} cannot begin a value", "put text in quotes"},

    Hint{kAfterValue, ",*", "a comma follows the value", kOwnLine},
    Hint{kAfterValue, "[A-Za-z0-9_\"'-]*=*", "there is a second key on this line", kOwnLine},
    Hint{kAfterValue, "*", "{found} follows the value of a key", "write each key on its own line, and text in quotes"},
    Hint{kAfterPair, kStartsName, "a comma is missing between two keys", ""},
    Hint{kAfterItem, "[!;=}]*", "a comma is missing between two values", ""},
    Hint{kAfterPair | kAfterItem, "*", "{found} follows a value", "write a comma or {close} there"},

    Hint{kWord, "true|yes|on", "{word} has no quotes", "write true, or the word in quotes if it is text"},
    Hint{kWord, "false|no|off", "{word} has no quotes", "write false, or the word in quotes if it is text"},
    Hint{kWord, "[!0-9.+-]*", "{word} has no quotes", R"(write "{word}")"},
    Hint{kWord, "[0-9][0-9][0-9][0-9]-*|[0-9][0-9]:*", "{word} is not a date or a time",
         "write a date as 2026-01-31, a time as 23:59:00, and anything else in quotes"},
    Hint{kWord, "*[!0-9.+-]*|*.*.*|?*[+-]*", "{word} is not a number, and text needs quotes", R"(write "{word}")"},
    Hint{kWord, ".[0-9]*|[+-].[0-9]*", "{word} has no digit before its point", "write 0 before the point"},
    Hint{kWord, "*[0-9].", "{word} has no digit after its point", "take the point out"},
    Hint{kWord, "0[0-9]*|[+-]0[0-9]*", "{word} begins with 0, which a number must not",
         "take the leading zeros out, or put it in quotes if it is text"},
    Hint{kWord, "*", "{word} is not a number, and text needs quotes", R"(write "{word}")"},

    Hint{kEscape, "?u*", R"(\u needs the 4 hexadecimal digits of a character)", kBackslash},
    Hint{kEscape, "?U*", R"(\U needs the 8 hexadecimal digits of a character)", kBackslash},
    Hint{kEscape, "*", "a backslash before {next} means nothing", kBackslash},
};

bool fits_pattern(std::string_view patterns, const std::string& text) {
  for (std::size_t from = 0; from <= patterns.size();) {
    const std::size_t bar = std::min(patterns.find('|', from), patterns.size());
    if (fnmatch(std::string(patterns.substr(from, bar - from)).c_str(), text.c_str(), 0) == 0) return true;
    from = bar + 1;
  }
  return false;
}

SyntaxContext context_after(const TokenScan& scan) {
  const char bracket = open_bracket(scan);
  switch (scan.last) {
    case Token::none: return kLineStart;
    case Token::header_start: return kHeaderStart;
    case Token::header_end: return kAfterHeader;
    case Token::name: return scan.header_end.empty() ? kAfterKey : kAfterHeaderName;
    case Token::dot: return kAfterDot;
    case Token::equals: return kAfterEquals;
    case Token::comma:
    case Token::opening: return bracket == '{' ? kBeforePair : kBeforeItem;
    default: return bracket == '{' ? kAfterPair : bracket == '[' ? kAfterItem : kAfterValue;
  }
}

std::string rest_of_line(std::string_view toml, std::size_t at) {
  std::string_view rest = toml.substr(at, toml.find('\n', at) - at);
  if (rest.ends_with('\r')) rest.remove_suffix(1);
  return std::string(rest);
}

ByteRange underlined(const TokenScan& scan, Underline underline, ByteRange here) {
  if (underline == Underline::key) return scan.key;
  if (underline == Underline::token) return scan.token;
  if (underline == Underline::bracket) return {scan.open.back().at, scan.open.back().at + 1};
  if (underline == Underline::statement) return {past_blanks(scan.text, scan.statement), here.begin};
  return here;
}

// The user did not write the braces of a one-line zone, so the messages call its closing brace the end of the line.
text::Mistake hinted(const Notation& notation, const TokenScan& scan, SyntaxContext context, std::size_t at) {
  const std::string_view word = text_in(scan, scan.token);
  const std::string seen = context == kWord ? text::lower_case(word) : rest_of_line(scan.text, at);
  const Hint& hint = *std::ranges::find_if(
      kHints, [&](const Hint& it) { return (it.contexts & context) != 0 && fits_pattern(it.patterns, seen); });
  const auto zone = std::ranges::lower_bound(notation.zone_ends, at);
  const bool in_zone = zone != notation.zone_ends.end() && *zone < scan.text.find('\n', at);
  const std::string found = in_zone && *zone == at ? "the end of the line" : describe_character(scan.text, at);
  std::string_view close = open_bracket(scan) == '{' ? "}" : "]";
  if (in_zone && scan.open.size() == 1) close = "a line break";
  if (!scan.header_end.empty()) close = scan.header_end;
  const auto filled = [&](std::string_view pattern) {
    return fmt::format(fmt::runtime(pattern), fmt::arg("found", found), fmt::arg("word", word),
                       fmt::arg("key", text_in(scan, scan.key)), fmt::arg("close", close),
                       fmt::arg("next", describe_character(scan.text, at + 1)));
  };
  const std::size_t length = context == kWord ? word.size() : context == kEscape ? 2 : 1;
  const ByteRange where = underlined(scan, hint.underline, {at, at + length});
  return {where.begin, where.end - where.begin, filled(hint.message), filled(hint.help)};
}

// Reports a character that is invisible, or that only looks like one of TOML's.
std::optional<text::Mistake> odd_character(std::string_view toml, std::size_t at) {
  if (const std::optional<Pasted> pasted = pasted_at(toml, at))
    return text::Mistake{at, pasted->bytes, pasted->described, pasted->help};
  const bool ends_line = at >= toml.size() || toml[at] == '\n' || toml.substr(at, 2) == "\r\n";
  if (ends_line || toml[at] == '\t' || !is_control(toml[at])) return std::nullopt;
  return text::Mistake{at, 1, fmt::format("{} is not allowed here", describe_character(toml, at)), "take it out"};
}

text::Mistake open_string(const TokenScan& scan, bool multiline) {
  const std::size_t begin = scan.token.begin;
  const std::string_view quote = scan.text.substr(begin, multiline ? 3 : 1);
  const std::string help = fmt::format("write {} where the text ends", quote);
  if (multiline) return {begin, 3, fmt::format("the {} that begins here is never closed", quote), help};
  for (std::size_t at = begin; at < scan.token.end; ++at)
    if (const std::optional<Pasted> pasted = pasted_at(scan.text, at); pasted && pasted->instead == quote)
      return {at, pasted->bytes, pasted->described, pasted->help};
  return {begin, scan.token.end - begin, fmt::format("the {} that begins here is not closed on its line", quote), help};
}

std::optional<text::Mistake> string_mistake(const Notation& notation, const TokenScan& scan, std::size_t at,
                                            std::string_view description) {
  const char first = peek(scan.text, scan.token.begin);
  if (scan.last == Token::none || (first != '"' && first != '\'')) return std::nullopt;
  const StringExtent extent = string_extent(scan.text, scan.token.begin);
  if (!extent.closed) return open_string(scan, extent.multiline);
  if (at >= extent.end) return std::nullopt;
  if (fits_pattern("*escape sequence*|*scalar sequence*|*backslashes*", std::string(description)))
    return hinted(notation, scan, kEscape, scan.text.rfind('\\', at - 1));
  return text::Mistake{at, 1, fmt::format("{} is not allowed in a string", describe_character(scan.text, at)),
                       fmt::format("write it as \\u{:04X} in double quotes", static_cast<unsigned>(scan.text[at]))};
}

// toml++ may stop anywhere in a value without quotes, or just after it, so the value is tried alone.
std::optional<text::Mistake> word_mistake(const Notation& notation, const TokenScan& scan,
                                          std::string_view description) {
  const std::string_view word = text_in(scan, scan.token);
  if (scan.last != Token::value || parse_toml(fmt::format("a = {}", word))) return std::nullopt;
  for (std::size_t at = scan.token.begin; at < scan.token.end; ++at)
    if (std::optional<text::Mistake> odd = odd_character(scan.text, at)) return odd;
  if (fits_pattern("*in 64 bits|*be interpreted*|*length limit*|*too long*", std::string(description)))
    return text::Mistake{scan.token.begin, word.size(), fmt::format("{} does not fit in 64 bits", word),
                         "write a shorter number, or put it in quotes if it is text"};
  return hinted(notation, scan, kWord, scan.token.begin);
}

// Reports a goal or a rate with a decimal comma or a percent sign. In an inline table, the error shows only after the
// digits that follow the comma, so the number is found from the last = of the line.
std::optional<text::Mistake> mistyped_number(std::string_view toml, std::size_t at) {
  const std::size_t equals = toml.substr(0, at).find_last_of("=\n");
  if (equals == std::string_view::npos || toml[equals] != '=') return std::nullopt;
  std::string_view key = toml.substr(0, toml.substr(0, equals).find_last_not_of(" \t") + 1);
  key.remove_prefix(key.find_last_of(" \t\n{,.") + 1);
  const std::size_t begin = past_blanks(toml, equals + 1);
  std::string_view typed = toml.substr(begin, toml.find_first_not_of("0123456789.,% ", begin) - begin);
  typed = typed.substr(0, typed.find_last_not_of(", ") + 1);
  const std::string number = number_to_write(key, typed);
  if (number.empty() || typed.find_first_of(",%") == std::string_view::npos) return std::nullopt;
  return text::Mistake{begin, typed.size(),
                       fmt::format("{} is not a number in TOML, which has a decimal point and no percent sign", typed),
                       "write " + number};
}

// Reports values with commas between them and no brackets around them. 1,5 and 1,000 are meant as one number.
std::optional<text::Mistake> list_without_brackets(const TokenScan& scan) {
  const std::size_t equals = past_blanks(scan.text, scan.key.end);
  if (!scan.open.empty() || scan.key.begin < scan.statement || peek(scan.text, equals) != '=') return std::nullopt;
  const std::size_t begin = past_blanks(scan.text, equals + 1);
  std::string_view typed = scan.text.substr(begin, scan.text.find_first_of("#\r\n", begin) - begin);
  typed = typed.substr(0, typed.find_last_not_of(" \t") + 1);
  if (typed.find(',') == std::string_view::npos || typed.find_first_of("=[]{}") != std::string_view::npos ||
      fits_pattern("[0-9],[0-9]*|[0-9][0-9],[0-9]*|[0-9][0-9][0-9],[0-9]*", std::string(typed)))
    return std::nullopt;
  std::string items;
  for (std::size_t from = 0; from <= typed.size();) {
    const std::size_t comma = std::min(typed.find(',', from), typed.size());
    const std::string_view item = typed.substr(0, comma).substr(past_blanks(typed, from));
    const bool is_value = parse_toml(fmt::format("a = {}", item)).has_value();
    if (!is_value && (item.empty() || item.find_first_of(" \t\"'\\") != std::string_view::npos)) return std::nullopt;
    items += fmt::format("{0}{1}{2}{1}", from == 0 ? "" : ", ", is_value ? "" : "\"", item);
    from = comma + 1;
  }
  return text::Mistake{begin, typed.size(), "several values need brackets", fmt::format("write [{}]", items)};
}

// Returns whether the line begins with `name =` or with a header.
bool begins_statement(std::string_view toml, std::size_t line) {
  const std::size_t first = past_blanks(toml, line);
  const std::size_t name = std::min(toml.find_first_not_of('[', first), toml.size());
  std::size_t end = name;
  while (is_bare_key(peek(toml, end)) || peek(toml, end) == '.') ++end;
  if (name > first) return is_letter(peek(toml, name)) && peek(toml, end) == ']';
  return end > name && peek(toml, past_blanks(toml, end)) == '=';
}

// The error of a list without its ] shows only at the next statement, or at the end of the file.
std::optional<text::Mistake> open_list(const TokenScan& scan, std::size_t at) {
  if (scan.open.empty()) return std::nullopt;
  const std::size_t line = scan.text.substr(0, at).rfind('\n') + 1;
  const bool at_end = at == scan.text.size() && open_bracket(scan) == '[';
  if (!at_end && !begins_statement(scan.text, line)) return std::nullopt;
  const TokenScan before = at_end ? scan : scan_before(scan.text, line);
  if (open_bracket(before) != '[') return std::nullopt;
  return text::Mistake{before.open.back().at, 1, "the [ that opens here is never closed",
                       "write ] after its last value"};
}

// An inline table may have several lines, so the error of one without its } shows only later too.
std::optional<text::Mistake> open_table(TokenScan scan, std::size_t at) {
  if (open_bracket(scan) != '{') return std::nullopt;
  const std::size_t begin = scan.open.back().at, depth = scan.open.size();
  if (at < scan.text.size() && scan.text.find('\n', begin) >= at) return std::nullopt;
  while (scan.at < scan.text.size() && scan.open.size() >= depth) scan_next(scan);
  if (scan.open.size() < depth && scan.text[scan.token.begin] == '}') return std::nullopt;
  return text::Mistake{begin, 1, "the { that opens here is never closed", "write } after its last value"};
}

}  // namespace

text::Mistake explain_syntax_error(const Notation& notation, std::size_t at, std::string_view description) {
  const std::string_view toml = notation.toml;
  // toml++ points after a lone carriage return, and may read past the line break after a quote that ends the file.
  if (description.find("after '\\r'") != std::string_view::npos ||
      (description.ends_with("string: encountered end-of-file") && toml.ends_with('\n')))
    --at;
  TokenScan scan = scan_before(toml, at);
  if (std::optional<text::Mistake> it = string_mistake(notation, scan, at, description)) return *it;
  if (std::optional<text::Mistake> it = open_list(scan, at)) return *it;
  if (std::optional<text::Mistake> it = open_table(scan, at)) return *it;
  if (std::optional<text::Mistake> it = odd_character(toml, at)) return *it;
  if (std::optional<text::Mistake> it = mistyped_number(toml, at)) return *it;
  if (std::optional<text::Mistake> it = list_without_brackets(scan)) return *it;
  if ((context_after(scan) & (kAfterEquals | kBeforeItem)) != 0 && end_of_bare_value(toml, at) > at) scan_next(scan);
  if (std::optional<text::Mistake> it = word_mistake(notation, scan, description)) return *it;
  return hinted(notation, scan, context_after(scan), past_blanks(toml, std::max(at, scan.token.end)));
}

}  // namespace planner::toml_text
