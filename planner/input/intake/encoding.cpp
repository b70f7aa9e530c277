#include "planner/input/intake/encoding.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "planner/base/text/shell_word.hpp"
#include "planner/base/text/text_position.hpp"
#include "planner/base/text/utf8.hpp"

namespace planner::intake {
namespace {

using namespace std::string_view_literals;

/// Returns the encoding that the first bytes show, as iconv calls it, or an empty string.
std::string_view wide_encoding(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE\0\0"sv) || bytes.starts_with("\0\0\xFE\xFF"sv)) return "UTF-32";
  if (bytes.starts_with("\xFF\xFE") || bytes.starts_with("\xFE\xFF")) return "UTF-16";
  if (bytes.size() < 2 || (bytes[0] == '\0') == (bytes[1] == '\0')) return "";
  const char first = bytes[0] == '\0' ? bytes[1] : bytes[0];
  if ((first < ' ' || first > '~') && "\t\n\r\x1B"sv.find(first) == std::string_view::npos) return "";
  return bytes[0] == '\0' ? "UTF-16BE" : "UTF-16LE";  // Without a mark, these can be valid UTF-8.
}

bool has_only_returns(std::string_view bytes) {
  return bytes.find('\n') == std::string_view::npos && bytes.find('\r') < bytes.size() - 1;
}

/// Returns true if a part of the bytes is UTF-8 beyond ASCII, which a conversion would damage.
bool has_multibyte_character(std::string_view bytes) {
  for (std::size_t at = 0; at < bytes.size(); ++at)
    if (const text::Utf8Character each = text::character_at(bytes, at); each.is_valid && each.bytes > 1) return true;
  return false;
}

// Several findings may print the conversion of one file, and a second one would damage it. So these tests come first.
constexpr std::string_view kHasZeros = R"(! tr -d '\0' <{0} | cmp -s - {0} && )";
constexpr std::string_view kIsNotUtf8 = "! iconv -f UTF-8 -t UTF-8 <{0} >/dev/null 2>&1 && ";

/// The file is overwritten and not replaced, so it keeps its permissions.
std::string converting(std::string_view test, std::string_view filter, std::string_view file) {
  if (file == "<stdin>") return fmt::format("pipe it through:\n  {}", filter);
  const std::string word = text::shell_word(file);
  return fmt::format("convert it:\n  {0}t=$(mktemp) && {1} <{2} >\"$t\" && cat \"$t\" >{2} && rm \"$t\"",
                     fmt::format(fmt::runtime(test), word), filter, word);
}

}  // namespace

std::optional<text::Finding> refuse_encoding(std::string_view bytes, std::string_view file) {
  const auto refusal = [&](const char* rule, std::string cause, std::string fix, int line = 1) {
    return text::Finding{.rule = rule,
                         .message = std::move(cause),
                         .file = std::string(file),
                         .where = {.line = line},
                         .help = std::move(fix)};
  };
  if (const std::string_view wide = wide_encoding(bytes); !wide.empty())
    return refusal("invalid-syntax", fmt::format("this is {}, not UTF-8", wide),
                   converting(kHasZeros, fmt::format("iconv -f {} -t UTF-8", wide), file));
  const std::optional<std::size_t> invalid = text::first_byte_not_utf8(bytes);
  if (invalid && bytes.find('\0') != std::string_view::npos)
    return refusal("unknown-file", "this is a binary file, not text",
                   "check its name; unpack an archive, and save a spreadsheet as CSV in UTF-8");
  if (invalid) {
    const int line = text::line_of(bytes, *invalid);
    const std::string fix =
        has_multibyte_character(bytes)
            ? fmt::format("retype the character in line {}; other parts of the file are UTF-8 already", line)
            : "if it is in Windows-1252 or Latin-1, " + converting(kIsNotUtf8, "iconv -f WINDOWS-1252 -t UTF-8", file);
    return refusal("invalid-syntax", fmt::format("line {} has bytes that are not UTF-8", line), fix, line);
  }
  if (has_only_returns(bytes))
    return refusal("invalid-syntax", "the lines end with CR alone, not with LF or CR LF",
                   converting("", R"(tr '\r' '\n')", file));
  return std::nullopt;
}

std::string for_search(std::string bytes) {
  if (!refuse_encoding(bytes, "")) return bytes;
  std::erase_if(bytes, [](unsigned char byte) { return byte == 0 || byte > 0x7F; });
  if (has_only_returns(bytes)) std::ranges::replace(bytes, '\r', '\n');
  return bytes;
}

}  // namespace planner::intake
