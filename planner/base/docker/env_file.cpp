#include "planner/base/docker/env_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstdint>

#include "planner/base/docker/names.hpp"
#include "planner/base/docker/template.hpp"
#include "planner/base/text/byte_order_mark.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/text/utf8.hpp"

namespace planner::docker {
namespace {

constexpr std::size_t kLongestRawLine = 65'536;  // Go's scanner refuses lines of this length
constexpr std::string_view kBlanks = " \t\r\v\f";
constexpr std::string_view kSpaces = " \t\r\v\f\n";

std::string_view trimmed_right(std::string_view text) {
  const std::size_t end = text.find_last_not_of(kSpaces);
  return text.substr(0, end == std::string_view::npos ? 0 : end + 1);
}

bool in_name(char c) {
  return text::is_ascii_alnum(c) || c == '_' || c == '.' || c == '-' || c == '[' || c == ']' || (c & 0x80) != 0;
}

/// Returns the first character beyond ASCII that Compose refuses in a name, or 0. Most of them cannot be seen, like the
/// byte order mark of a file that was appended to another.
char32_t refused_character(std::string_view name) {
  for (std::size_t at = 0; at < name.size();) {
    const text::Utf8Character each = text::character_at(name, at);
    if (each.is_valid && each.bytes > 1 && !text::is_letter_or_number(each.code)) return each.code;
    at += each.bytes;
  }
  return 0;
}

/// Doubles each dollar that starts no variable.
std::string as_template(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    result += text[i];
    if (text[i] != '$') continue;
    const char next = i + 1 < text.size() ? text[i + 1] : ' ';
    if (next == '$') ++i;
    if (next == '$' || !(next == '_' || next == '{' || (text::is_ascii_alnum(next) && (next < '0' || next > '9'))))
      result += '$';
  }
  return result;
}

/// Reads the text after a backslash. Returns the number of characters read, 0 if it is not an escape.
std::size_t read_escape(std::string_view rest, std::string& out) {
  constexpr std::string_view letters = "abfnrtv\"\\", meant = "\a\b\f\n\r\t\v\"\\";
  if (rest.empty()) return 0;
  if (rest[0] == '$') {
    out += "$$";
    return 1;
  }
  if (const std::size_t at = letters.find(rest[0]); at != std::string_view::npos) {
    out += meant[at];
    return 1;
  }
  if (rest[0] != '0') return 0;
  const std::size_t digits =
      std::min(rest.substr(0, 4).find_first_not_of("0123456789", 1), std::min<std::size_t>(rest.size(), 4));
  const std::string_view octal = rest.substr(1, digits - 1);
  unsigned code = 0;
  const auto [end, error] = std::from_chars(octal.data(), octal.data() + octal.size(), code, 8);
  if (octal.size() == 3 && error == std::errc() && end == octal.data() + octal.size() && code < 256)
    out += text::utf8_of(code);
  else
    out += "\\" + std::string(octal);  // compose-go keeps it unchanged
  return digits;
}

std::string unescaped(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::size_t read = text[i] == '\\' ? read_escape(text.substr(i + 1), result) : 0;
    if (read == 0) result += text[i];
    i += read;
  }
  return result;
}

class EnvReader {
 public:
  explicit EnvReader(std::string_view text) : text_(text) {}
  EnvFile read();

 private:
  bool ended() const { return at_ == text_.size(); }
  void skip(std::string_view characters) {
    for (; !ended() && characters.find(text_[at_]) != std::string_view::npos; ++at_)
      if (text_[at_] == '\n') ++line_;
  }
  std::string_view rest_of_line() const { return text_.substr(at_, text_.find('\n', at_) - at_); }
  bool keep(EnvLine line) {
    file_.lines.push_back(std::move(line));
    return true;
  }
  bool trouble(int line, std::string why) {
    file_.trouble = EnvTrouble{line, std::move(why)};
    return false;
  }
  bool statement();
  bool bare_value(EnvLine line, std::string_view written);
  bool quoted_value(EnvLine line, char quote);

  std::string_view text_;
  std::size_t at_ = 0;
  int line_ = 1;
  EnvFile file_;
};

EnvFile EnvReader::read() {
  for (skip(kSpaces); !ended(); skip(kSpaces)) {
    if (text_[at_] == '#')
      at_ += rest_of_line().size();
    else if (!statement())
      break;
  }
  return std::move(file_);
}

/// Reads NAME and its value. Returns false after reporting an error.
bool EnvReader::statement() {
  constexpr std::string_view prefix = "export";
  std::string_view rest = rest_of_line();
  const bool exports =
      rest.starts_with(prefix) && kBlanks.find((std::string(rest.substr(prefix.size())) + "=")[0]) != std::string::npos;
  if (exports) {
    at_ += prefix.size();
    skip(kBlanks);
    rest = rest_of_line();
  }
  const std::size_t end = std::min(rest.find_first_of("=:"), rest.size());
  EnvLine line;
  line.line = line_;
  line.name = std::string(trimmed_right(rest.substr(0, end)));
  if (const char32_t code = refused_character(line.name); code != 0)
    return trouble(line_, code == 0xFEFF ? "has a byte order mark (U+FEFF) before or in its name"
                                         : fmt::format("has the character U+{:04X} in its name", std::uint32_t{code}));
  if (line.name.empty() || !std::ranges::all_of(line.name, in_name)) return trouble(line_, "is not NAME=value");
  at_ += end;
  if (end == rest.size()) return keep(std::move(line));
  line.reads_otherwise = exports || rest[end] == ':' || end != line.name.size();
  ++at_;
  skip(kBlanks);
  const char quote = ended() ? '\0' : text_[at_];
  if (quote == '"' || quote == '\'') return quoted_value(std::move(line), quote);
  return bare_value(std::move(line), rest.substr(end + 1));
}

bool EnvReader::bare_value(EnvLine line, std::string_view written) {
  const std::string_view rest = rest_of_line();
  at_ += rest.size();
  const std::string_view value = trimmed_right(rest.substr(0, rest.find(" #")));
  line.written = value;
  line.value = as_template(value);
  if (written.ends_with('\r')) written.remove_suffix(1);
  line.reads_otherwise = line.reads_otherwise || value != written || value.find('$') != std::string_view::npos;
  return keep(std::move(line));
}

bool EnvReader::quoted_value(EnvLine line, char quote) {
  const int first = line_;
  std::string value;
  for (++at_; !ended() && text_[at_] != quote; ++at_) {
    if (text_[at_] == '\n') ++line_;
    if (text_[at_] == '\\' && at_ + 1 < text_.size()) {
      if (text_[at_ + 1] != quote) value += '\\';
      ++at_;
      if (text_[at_] == '\n') ++line_;
    }
    value += text_[at_];
  }
  if (ended()) return trouble(first, fmt::format("starts a text with {} that is never closed", quote));
  ++at_;
  skip(kBlanks);
  if (!ended() && text_[at_] != '\n' && text_[at_] != '#') return trouble(line_, "has text after the closing quote");
  if (quote == '"') line.written = unescaped(value);
  line.value = quote == '"' ? as_template(line.written) : escape_dollars(value);
  line.reads_otherwise = true;
  return keep(std::move(line));
}

constexpr std::string_view kNotUtf8 = "has bytes that are not UTF-8";

std::string_view without_mark(std::string_view text) {
  text = text::without_byte_order_mark(text);
  return text;
}

}  // namespace

EnvFile read_env_file(std::string_view text) {
  if (const std::size_t nul = text.find('\0'); nul != std::string_view::npos)
    return {{},
            EnvTrouble{1 + static_cast<int>(std::ranges::count(text.substr(0, nul), '\n')),
                       "has a NUL byte, which no variable can hold"}};
  EnvFile file = EnvReader(without_mark(text)).read();
  for (const EnvLine& line : file.lines)
    if (!file.trouble && text::first_byte_not_utf8(line.name + line.value.value_or("")))
      file.trouble = EnvTrouble{line.line, std::string(kNotUtf8), true};
  return file;
}

bool is_utf8_outside_comments(std::string_view bytes) {
  const std::optional<std::size_t> other = text::first_byte_not_utf8(bytes);
  const bool has_only_returns =
      bytes.find('\n') == std::string_view::npos && bytes.find('\r') != std::string_view::npos;
  return other && !has_only_returns && !read_env_file(bytes).trouble;
}

EnvFile read_raw_env_file(std::string_view text) {
  EnvFile file;
  text = without_mark(text);
  for (int number = 1; !text.empty(); ++number) {
    std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (line.size() >= kLongestRawLine) file.trouble = EnvTrouble{number, "has 65536 bytes or more"};
    if (!file.trouble && text::first_byte_not_utf8(line))
      file.trouble = EnvTrouble{number, std::string(kNotUtf8), true};
    if (file.trouble) return file;
    if (line.ends_with('\r')) line.remove_suffix(1);
    line.remove_prefix(std::min(line.find_first_not_of(kBlanks), line.size()));
    if (line.empty() || line[0] == '#') continue;
    const std::size_t equals = std::min(line.find('='), line.size());
    EnvLine entry;
    entry.line = number;
    entry.name = std::string(line.substr(0, equals));
    if (entry.name.empty() || entry.name.find_first_of(" \t") != std::string::npos) {
      file.trouble = EnvTrouble{number, "is not NAME=value"};
      return file;
    }
    if (equals < line.size()) entry.value = escape_dollars(line.substr(equals + 1));
    file.lines.push_back(std::move(entry));
  }
  return file;
}

}  // namespace planner::docker
